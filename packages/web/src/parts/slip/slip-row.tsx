import { games, offer, preferences, refreshes, serverClock, slip } from "../../client.ts";
import { gameName, outcomeName } from "../../format/market-names.ts";
import { formatMoney } from "../../format/money.ts";
import { formatOdds } from "../../format/odds.ts";
import { type EntryState, entryId, isInFlight, type SlipEntry } from "../../stores/slip.ts";
import { strings } from "../../strings.ts";
import { useKeptFocus } from "../controls/use-kept-focus.ts";
import { useReading } from "../controls/use-reading.ts";
import type { CheckedPick } from "./checked-picks.ts";
import { StakeField } from "./stake-field.tsx";

/** @param pick absent once the entry was sent */
export function SlipRow({ entry, pick }: { entry: SlipEntry; pick: CheckedPick | undefined }) {
  const { state } = entry;
  const box = useKeptFocus<HTMLLIElement>(`${state.type} ${pick?.movedTo}`);
  useReading(() => readGameOf(entry), []);
  const game = games.find(entry.gameId)?.value;
  const outcome = game?.outcomes.find(({ key }) => key === entry.outcome);
  const label = game && outcome ? outcomeName(game, outcome.label) : strings.loading;
  const odds = state.type === "placed" ? state.bet.odds : (pick?.odds ?? entry.odds);
  return (
    <li
      ref={box}
      tabIndex={-1}
      class="slip-row"
      data-testid={`slip-${entryId(entry)}`}
      data-state={state.type}
    >
      <div class="slip-row-head">
        <strong>{label}</strong>
        <span class="odds" translate={false}>
          {formatOdds(odds, preferences.oddsFormat.value)}
        </span>
        <button
          type="button"
          class="icon-button"
          disabled={isInFlight(entry)}
          aria-label={strings.slip.remove(label)}
          onClick={() => slip.remove(entryId(entry))}
        >
          ×
        </button>
      </div>
      <p class="hint">{game && gameName(game)}</p>
      {pick && <StakeField pick={pick} label={label} />}
      <div class="slip-progress" role="status">
        <Progress state={state} />
      </div>
    </li>
  );
}

/** A pick from before a reload may be on a game that the page has not read. */
async function readGameOf(entry: SlipEntry): Promise<boolean> {
  if (refreshes.peek() === 1 && games.peek(entry.gameId)) return true;
  const answer = await offer.readGame(entry.gameId);
  if (!answer.ok && answer.problem.code === "game_not_found") slip.remove(entryId(entry));
  return answer.ok;
}

function Progress({ state }: { state: EntryState }) {
  const words = strings.slip;
  switch (state.type) {
    case "placing":
    case "checking":
    case "unknown":
      return <p>{words[state.type]}</p>;
    case "waiting":
      return (
        <p class="slip-waiting">
          {/* Screen readers hear the sentence once, and not each second. */}
          <b aria-hidden="true" data-testid="countdown">
            {Math.max(1, Math.round((state.decideAt - serverClock.exact()) / 1000))}
          </b>
          {words.waiting}
        </p>
      );
    case "placed": {
      const { id, stake, odds, potentialPayout } = state.bet;
      return (
        <>
          <strong class="gain">✓ {words.placed(id)}</strong>
          <p>
            {words.placedReturns(
              formatMoney(stake),
              formatOdds(odds, preferences.oddsFormat.value),
              formatMoney(potentialPayout),
            )}
          </p>
        </>
      );
    }
    case "editing":
    case "moved":
    case "refused":
      return null;
    default:
      return state satisfies never;
  }
}
