import type { ImportItem, NewFixture } from "@quorumbook/client";
import { useRef, useState } from "preact/hooks";
import { commands, notices, serverClock } from "../../client.ts";
import { allowsSureWin, marketTitle, overround } from "../../format/desk-markets.ts";
import { formatOdds, formatPercent } from "../../format/odds.ts";
import { startOfDay } from "../../format/time.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { Table } from "../controls/table.tsx";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";
import { usePreview } from "../staff/use-preview.ts";
import { startText } from "./match-state.tsx";

type NewMarket = NonNullable<NewFixture["markets"]>[number];
interface Line {
  readonly item: ImportItem;
  readonly fixture: NewFixture;
}

/** A match with more markets lists only these many, and those with a warning. */
const MARKETS_SHOWN = 4;
const { columns, import: words } = strings;

/** Rows of a spreadsheet become matches. The server reads them, so the preview shows what it understood. */
export function ImportDialog({ onImported, onClose }: { onImported: () => void; onClose: () => void }) {
  const [table, setTable] = useState<string | Blob>("");
  const picker = useRef<HTMLInputElement>(null);
  const isEmpty = typeof table === "string" && table.trim() === "";
  const { value: preview, problem } = usePreview(
    table,
    isEmpty ? null : () => commands.importFixtures(table, { dryRun: true, echo: true }),
  );
  const counts = countsOf(preview?.items ?? []);
  const type = (text: string): void => {
    if (picker.current) picker.current.value = "";
    setTable(text);
  };
  // A copy of the bytes: what is imported is what was previewed, even if the file is saved again meanwhile.
  const pick = async (file: File | undefined): Promise<void> =>
    setTable(file ? new Blob([await file.arrayBuffer()]) : "");
  return (
    <ActionDialog
      title={words.title}
      action={words.confirm(counts)}
      reason="none"
      isWide
      disabled={counts.created + counts.changed === 0}
      send={() => commands.importFixtures(table)}
      onDone={({ items }) => {
        const done = countsOf(items);
        notices.show(done.refused > counts.refused ? "bad" : "good", words.done(done));
        onImported();
      }}
      onClose={onClose}
    >
      <label>
        <span>{words.paste}</span>
        <textarea
          rows={6}
          wrap="off"
          spellcheck={false}
          value={typeof table === "string" ? table : ""}
          onInput={(event) => type(event.currentTarget.value)}
        />
      </label>
      <label>
        <span>{words.file}</span>
        <input
          ref={picker}
          type="file"
          accept=".csv,.tsv,.txt"
          onClick={(event) => {
            event.currentTarget.value = "";
          }}
          onChange={(event) => void pick(event.currentTarget.files?.[0])}
        />
      </label>
      {isEmpty && (
        <p class="quiet">
          {words.hint}{" "}
          <button type="button" class="link" onClick={() => type(example())}>
            {words.example}
          </button>
        </p>
      )}
      {!isEmpty && (preview ? <Preview {...preview} /> : <Pending problem={problem} />)}
    </ActionDialog>
  );
}

function countsOf(items: readonly ImportItem[]): Record<ImportItem["result"], number> {
  const counts = { created: 0, changed: 0, same: 0, refused: 0 };
  for (const { result } of items) counts[result] += 1;
  return counts;
}

function example(): string {
  const start = new Date(startOfDay(serverClock.now.peek(), 1));
  start.setHours(15);
  const time = `${start.toISOString().slice(0, 16)}Z`;
  const match = `ars-che-${time.slice(0, 10)},Premier League,Arsenal,Chelsea,${time}`;
  return `ref,competition,home,away,startsAt,type,line,odds\n${match},1x2,,1.95 3.6 4.1\n${match},total,2.5,1.9 1.95\n`;
}

/** Matches with problems come first. */
function Preview({
  items,
  fixtures = [],
}: {
  items: readonly ImportItem[];
  fixtures?: readonly NewFixture[];
}) {
  const lines = items.flatMap((item, position) =>
    fixtures[position] ? [{ item, fixture: fixtures[position] }] : [],
  );
  const urgency = ({ item, fixture }: Line): number =>
    item.result === "refused" ? 2 : fixture.markets?.some(isSureWin) ? 1 : 0;
  return (
    <Table
      testId="import-preview"
      rows={lines.sort((a, b) => urgency(b) - urgency(a))}
      keyOf={({ item }) => item.ref}
      columns={[
        {
          name: columns.match,
          kind: "title",
          cell: ({ fixture }) => (
            <>
              {fixture.name ?? fixture.participants.join(" – ")}{" "}
              <small class="match-note">{`${startText(fixture.startsAt)} · ${fixture.competition}`}</small>
            </>
          ),
        },
        {
          name: words.markets,
          kind: "wide",
          cell: ({ fixture }) => <Markets markets={fixture.markets ?? []} />,
        },
        {
          name: words.outcome,
          kind: "wide",
          cell: ({ item }) =>
            item.result === "refused" ? (
              <span class="loss">{`✗ ${problemText({ ...item, status: 400, facts: item })}`}</span>
            ) : (
              <span class={item.result === "same" ? "level" : "gain"}>{words.results[item.result]}</span>
            ),
        },
      ]}
    />
  );
}

function Markets({ markets }: { markets: readonly NewMarket[] }) {
  const shown = markets.filter((market, position) => position < MARKETS_SHOWN || isSureWin(market));
  return (
    <>
      {shown.map((market) => {
        const { odds = [] } = market.pricing;
        return (
          <div key={marketTitle(market)}>
            {`${marketTitle(market)}: ${odds.map((price) => (price === null ? "–" : formatOdds(price, "decimal"))).join(" ")} `}
            <span class="level">{`(${formatPercent(overround(odds, placesOf(market)))})`}</span>{" "}
            {isSureWin(market) && <mark>{words.sureWin}</mark>}
          </div>
        );
      })}
      {shown.length < markets.length && (
        <span class="level">{words.more(markets.length - shown.length)}</span>
      )}
    </>
  );
}

function placesOf({ type, line = 1 }: NewMarket): number {
  return type === "doubleChance" ? 2 : type === "outright" ? line : 1;
}

function isSureWin(market: NewMarket): boolean {
  return allowsSureWin(market.pricing.odds ?? [], placesOf(market));
}
