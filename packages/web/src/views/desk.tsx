import type { ExposedFixture, Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { formatMoney } from "../format/money.ts";
import { DialogButton } from "../parts/controls/dialog-button.tsx";
import { Segmented } from "../parts/controls/segmented.tsx";
import { ImportDialog } from "../parts/desk/import-dialog.tsx";
import { hasResult } from "../parts/desk/match-state.tsx";
import { ResultDialog } from "../parts/desk/result-dialog.tsx";
import { Sheet } from "../parts/desk/sheet.tsx";
import { changeMatches, StopReason, SuspendAll } from "../parts/desk/stops.tsx";
import { ROWS_STEP, toSettleCount, useDesk, type View, VIEWS } from "../parts/desk/use-desk.ts";
import { BetTicker } from "../parts/house/bet-ticker.tsx";
import { Screen, Signed } from "../parts/staff/panel.tsx";
import { Pending, Trouble } from "../parts/staff/trouble.tsx";
import { strings } from "../strings/staff.ts";

const words = strings.desk;

/** Prices, risk, stops, results and imports for a whole day. */
export function DeskPage() {
  const [view, setView] = useState<View>("ahead");
  const [query, setQuery] = useState("");
  const [most, setMost] = useState(ROWS_STEP);
  const [marked, setMarked] = useState<readonly number[]>([]);
  const [reason, setReason] = useState<string>(words.reasons[0]);
  const [settling, setSettling] = useState<Fixture | null>(null);
  const { matches, hasMore, problem, reload } = useDesk(view, query, most);
  // A match that has left the sheet is not changed unseen.
  const ticked = marked.filter((id) => matches?.some((match) => match.id === id));
  const views = VIEWS.map((value) => ({
    value,
    text: value === "toSettle" ? words.toSettle(toSettleCount.value) : words.views[value],
  }));
  const onImported = (): void => {
    setView("ahead");
    reload();
  };
  return (
    <Screen
      title={words.title}
      tools={
        <>
          <Totals matches={matches ?? []} hasMore={hasMore} />
          <div class="button-row">
            <DialogButton
              text={strings.import.title}
              dialog={(close) => <ImportDialog onImported={onImported} onClose={close} />}
            />
            <SuspendAll />
          </div>
        </>
      }
    >
      <div class="desk-tools">
        <Segmented label={words.view} choices={views} value={view} onChange={setView} />
        <input
          type="search"
          aria-label={words.search}
          placeholder={words.search}
          maxLength={200}
          onInput={(event) => setQuery(event.currentTarget.value.trim())}
        />
        {(["suspend", "resume"] as const).map((action) => (
          <button
            key={action}
            type="button"
            class="button small"
            disabled={ticked.length === 0}
            onClick={() => void changeMatches(ticked, action, reason)}
          >
            {words.ticked(strings.admin[action], ticked.length)}
          </button>
        ))}
        <StopReason value={reason} onChange={setReason} />
      </div>
      {matches ? <Trouble of={problem} /> : <Pending problem={problem} />}
      {matches?.length === 0 && (
        <p class="panel empty">{query === "" ? words.empty[view] : words.noHit(query)}</p>
      )}
      {matches && matches.length > 0 && (
        <Sheet matches={matches} ticked={ticked} reason={reason} onTick={setMarked} onResult={setSettling} />
      )}
      {hasMore && (
        <button type="button" class="button wide" onClick={() => setMost(most + ROWS_STEP)}>
          {strings.showMore}
        </button>
      )}
      <div hidden={!matches && !problem}>
        <BetTicker />
      </div>
      {settling && <ResultDialog fixture={settling} onClose={() => setSettling(null)} />}
    </Screen>
  );
}

function Totals({ matches, hasMore }: { matches: readonly ExposedFixture[]; hasMore: boolean }) {
  const open = matches.filter((match) => !hasResult(match)).map(({ exposure }) => exposure);
  const outcomes = open.flatMap(({ markets }) => markets).flatMap((market) => market.outcomes);
  return (
    <p class="quiet desk-totals" data-testid="desk-totals">
      {hasMore && `${words.onlyFirst(matches.length)} · `}
      {strings.columns.staked}{" "}
      <strong>{formatMoney(outcomes.reduce((sum, { staked }) => sum + staked, 0))}</strong>
      {` · ${words.allAtWorst} `}
      <strong>
        <Signed amount={open.reduce((sum, { worst }) => sum + worst.result, 0)} />
      </strong>
    </p>
  );
}
