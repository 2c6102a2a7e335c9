import type { AuditItem } from "@quorumbook/client";
import { fieldLabel } from "@quorumbook/server-kit/text";
import { inParallel } from "../api/in-parallel.ts";
import { commands, games, readGame } from "../page/client.ts";
import { amountCell, fieldsText } from "../audit/audit-rows.ts";
import type { Cell } from "../audit/csv.ts";
import { fieldText } from "../audit/field-text.ts";
import { formatCount } from "../text/number.ts";
import { formatTimeExact } from "../text/time.ts";
import type { Column } from "../parts/controls/table.tsx";
import { ExportButton } from "../parts/staff/export-button.tsx";
import { Subject, userName } from "../parts/staff/links.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { strings } from "../strings/staff.ts";

const { columns, audit: words } = strings;

const COLUMNS: readonly Column<AuditItem>[] = [
  { name: columns.what, kind: "title", cell: ({ action }) => words.actions[action] ?? action },
  { name: columns.time, cell: ({ at }) => formatTimeExact(at) },
  { name: columns.who, cell: ({ actor }) => userName(actor) },
  { name: columns.entry, kind: "number", cell: ({ index }) => formatCount(index) },
  { name: columns.on, kind: "wide", cell: (item) => <Subject {...item} betId={betOf(item)} /> },
  {
    name: strings.reason,
    kind: "wide",
    cell: ({ action, actor, reason }) =>
      action === "closeGame" && actor === "system" ? strings.closingTimePassed : reason,
  },
  { name: columns.change, kind: "wide", cell: (item) => <Changes item={item} /> },
];

const gameOf = ({ gameId = 0 }: AuditItem) => games.peek(gameId);

const EXPORTED: Readonly<Record<string, (item: AuditItem) => Cell>> = {
  index: (item) => item.index,
  at: (item) => item.at,
  actor: (item) => item.actor,
  action: (item) => item.action,
  gameId: (item) => item.gameId,
  userId: (item) => item.userId,
  reason: (item) => item.reason,
  before: (item) => fieldsText(item.before, gameOf(item)),
  after: (item) => fieldsText(item.after, gameOf(item)),
  fixtureId: (item) => item.fixtureId,
  houseBefore: (item) => amountCell(item.before, "house"),
  houseAfter: (item) => amountCell(item.after, "house"),
  paid: (item) => amountCell(item.after, "paid"),
};

/** A page of the log, with the games whose outcomes its entries name. */
async function readWithGames(cursor: string | null) {
  const page = await commands.audit(cursor);
  const unread = (page.ok ? page.value.items : []).filter(
    (item) => !gameOf(item) && /"opt\d/.test(JSON.stringify([item.before, item.after])),
  );
  await inParallel(
    [...new Set(unread.flatMap(({ gameId }) => gameId ?? []))],
    async (id) => void (await readGame(id)),
  );
  return page;
}

/** What admins did to the book. */
export function AuditPage() {
  const read = (cursor: string | null) => commands.audit(cursor);
  return (
    <Screen
      title={words.title}
      tools={<ExportButton isMain file="audit.csv" read={readWithGames} columns={EXPORTED} />}
    >
      <div class="panel">
        <PagedTable
          testId="audit"
          isLogged
          read={read}
          columns={COLUMNS}
          keyOf={(item) => [item.index, item.action, item.gameId, item.userId].join()}
        />
      </div>
    </Screen>
  );
}

function betOf({ before, after }: AuditItem): number | undefined {
  const betId = after?.["betId"] ?? before?.["betId"];
  return typeof betId === "number" ? betId : undefined;
}

function Changes({ item: { before = {}, after = {}, gameId = 0 } }: { item: AuditItem }) {
  const game = games.find(gameId)?.peek();
  return Object.keys({ ...before, ...after }).map((name) => {
    const [old, now] = [before, after].map((fields) => inWords(name, fieldText(name, fields[name], game)));
    // The amount of a payment says what the entry is about, also if it stays.
    const isKept = old === now;
    return isKept && name !== "amount" ? null : (
      <div key={name} class="difference">
        <span class="quiet">{words.fields[name] ?? fieldLabel(name)}</span>{" "}
        {old !== "" && !isKept && <del>{old}</del>} <ins>{now}</ins>
      </div>
    );
  });
}

/** The log has the book's own words, such as "final, 2-1". */
function inWords(name: string, text: string): string {
  if (name === "by") return words.deciders[text] ?? text;
  if (name !== "facts") return text;
  const states: Readonly<Record<string, string>> = strings.desk.states;
  return text
    .replace(/^(\w+),?/, (_, state: string) => states[state] ?? state)
    .replaceAll(/(\d)-(?=\d)/g, "$1–");
}
