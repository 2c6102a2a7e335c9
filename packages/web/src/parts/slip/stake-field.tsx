import { useEffect, useId, useState } from "preact/hooks";
import { preferences, slip } from "../../client.ts";
import { currency, formatMoney } from "../../format/money.ts";
import { formatOdds } from "../../format/odds.ts";
import { potentialReturn } from "../../format/potential-return.ts";
import { isPool, stakeMovesOdds } from "../../format/strategy.ts";
import { problemText, strings } from "../../strings.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import type { CheckedPick } from "./checked-picks.ts";

/** Stakes at one press, in whole units. A currency without decimals has small units: there they are hundreds. */
const AMOUNTS = [5, 10, 25, 50];
/** A new price cannot be accepted during this time, to prevent an accidental tap. */
const ACCEPT_AFTER_MS = 600;

export function StakeField({ pick, label }: { pick: CheckedPick; label: string }) {
  const noteId = useId();
  const words = strings.slip;
  const { id, entry, game, stake, limit, obstacle, movedTo } = pick;
  return (
    <>
      <div class="stake">
        <input
          inputMode="decimal"
          autocomplete="off"
          placeholder={words.stake}
          aria-label={words.stakeFor(label)}
          aria-invalid={obstacle !== null}
          aria-describedby={noteId}
          value={entry.stakeText}
          onInput={(event) => slip.setStake(id, event.currentTarget.value)}
        />
        {movedTo === null ? <Amounts pick={pick} /> : <Accept id={id} from={entry.odds} to={movedTo} />}
      </div>
      <p class="stake-note">
        <span id={noteId} class={obstacle === null ? "hint" : "trouble"} data-testid="stake-note">
          {obstacle ??
            (entry.state.type === "moved"
              ? `${strings.problems.odds_changed} ${words.untouched}`
              : words.upTo(formatMoney(limit.most), words.setBy[limit.setBy]))}
        </span>
        {stake !== null && obstacle === null && movedTo === null && (
          <strong>
            <span aria-hidden="true">→ </span>
            <span class="visually-hidden">{words.returns} </span>
            <span data-testid="returns">{formatMoney(potentialReturn(stake, pick.odds))}</span>
          </strong>
        )}
      </p>
      {stakeMovesOdds(game) && <p class="hint">{words.stakeMovesOdds}</p>}
      {isPool(game) && <p class="hint">{words.pool}</p>}
      {entry.state.type === "refused" && (
        <p class="trouble" role="alert">{`${problemText(entry.state.problem)} ${words.untouched}`}</p>
      )}
    </>
  );
}

function Amounts({ pick }: { pick: CheckedPick }) {
  const { exponent } = currency.value;
  return AMOUNTS.map((amount) => (exponent === 0 ? amount * 100 : amount)).map((amount) => (
    <button
      key={amount}
      type="button"
      class="button small"
      disabled={amount * 10 ** exponent > pick.limit.most}
      onClick={() => slip.setStake(pick.id, String(amount))}
    >
      {amount}
    </button>
  ));
}

/** Takes the room of the amounts, so that the slip keeps its height. It never takes the focus. */
function Accept({ id, from, to }: { id: string; from: number; to: number }) {
  const [readable, setReadable] = useState<number | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setReadable(to), ACCEPT_AFTER_MS);
    return () => clearTimeout(timer);
  }, [to]);
  const chosen = preferences.oddsFormat.value;
  // A small movement may not show in a fraction.
  const format = formatOdds(from, chosen) === formatOdds(to, chosen) ? "decimal" : chosen;
  return (
    <span class="accept" data-testid="price-moved">
      <BusyButton
        type="button"
        class="button small wide"
        isBusy={readable !== to}
        onClick={() => slip.acceptOdds(id, to)}
      >
        <span>
          {strings.slip.accept}{" "}
          <span translate={false}>{`${formatOdds(from, format)} → ${formatOdds(to, format)}`}</span>
          <span aria-hidden="true">{to > from ? " ▲" : " ▼"}</span>
        </span>
      </BusyButton>
    </span>
  );
}
