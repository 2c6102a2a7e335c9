import { games, serverClock } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { multipleName } from "../../betting/multiple-name.ts";
import { multipleReturn } from "../../betting/potential-return.ts";
import type { EntryState } from "../../stores/slip.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { returnsText } from "../bets/bet-terms.ts";
import { Icon } from "../graphics/icon.tsx";

/** How an order is doing. Its box is always there, so that screen readers announce what appears in it. */
export function SlipAnswer({ state }: { state: EntryState | undefined }) {
  return (
    <div class="slip-answer" role="status">
      {state && <Answer state={state} />}
    </div>
  );
}

function Answer({ state }: { state: EntryState }) {
  const words = strings.slip;
  switch (state.type) {
    case "editing":
      return null;
    case "placing":
    case "checking":
    case "unknown":
      return <p>{words[state.type]}</p>;
    case "waiting":
      return (
        <>
          {/* Screen readers hear the sentence once, and not each second. */}
          <i aria-hidden="true" data-testid="countdown">
            {Math.max(1, Math.round((state.decideAt - serverClock.exact()) / 1000))}
          </i>
          <p>
            <b>{words.waiting}</b> <small>{words.held}</small>
          </p>
        </>
      );
    case "placed": {
      if ("legs" in state.bet) {
        const text = strings.multiples.returnsUpTo(
          formatMoney(state.bet.cost),
          formatMoney(multipleReturn(state.bet)),
        );
        return <Placed title={strings.multiples.placed(multipleName(state.bet))} text={text} />;
      }
      const { id, gameId } = state.bet;
      return <Placed title={words.placed(id)} text={returnsText(state.bet, games.find(gameId)?.value)} />;
    }
    case "moved":
      return <p class="trouble">{`${strings.problems.odds_changed} ${words.untouched}`}</p>;
    case "refused":
      return <p class="trouble">{`${problemText(state.problem)} ${words.untouched}`}</p>;
    default:
      return state satisfies never;
  }
}

function Placed({ title, text }: { title: string; text: string }) {
  return (
    <>
      <i>
        <Icon name="check" />
      </i>
      <p>
        <b>{title}</b> <small>{text}</small>
      </p>
    </>
  );
}
