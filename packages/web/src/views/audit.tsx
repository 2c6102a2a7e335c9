import type { AuditItem } from "@quorumbook/client";
import { commands, games } from "../client.ts";
import { fieldText, plainText } from "../format/field-text.ts";
import { formatCount } from "../format/number.ts";
import { formatTimeExact } from "../format/time.ts";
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
  { name: strings.reason, kind: "wide", cell: ({ reason }) => reason },
  { name: columns.change, kind: "wide", cell: (item) => <Changes item={item} /> },
];

const EXPORTED = [
  "index",
  "at",
  "actor",
  "action",
  "gameId",
  "userId",
  "reason",
  "before",
  "after",
  "fixtureId",
] as const;

/** What admins did to the book. */
export function AuditPage() {
  const read = (cursor: string | null) => commands.audit(cursor);
  const exported = Object.fromEntries(
    EXPORTED.map((name) => [name, (item: AuditItem) => plainText(item[name])]),
  );
  return (
    <Screen title={words.title} tools={<ExportButton file="audit.csv" read={read} columns={exported} />}>
      <div class="panel">
        <PagedTable
          testId="audit"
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
    const [old, now] = [before, after].map((fields) => fieldText(name, fields[name], game));
    return old === now ? null : (
      <div key={name} class="difference">
        <span class="quiet">{name}</span> {old !== "" && <del>{old}</del>} <ins>{now}</ins>
      </div>
    );
  });
}
