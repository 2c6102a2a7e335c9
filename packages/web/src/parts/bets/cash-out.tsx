// Sells an open bet back to the house. The button shows the amount, and a second press sells at that amount.
// In between, a slider chooses a part of the stake.
import type { Answer, CashOutQuote, Fixture, Problem } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { isPool } from "../../betting/strategy.ts";
import type { BetRecord } from "../../stores/bets.ts";
import { type CashOutDesk, type CashOutState, isUndecided } from "../../stores/cash-outs.ts";
import type { LiveGame } from "../../stores/games.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { cashOuts } from "../../sync/sync-cash-outs.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { useKeptFocus } from "../controls/use-kept-focus.ts";
import { useSteady } from "../controls/use-steady.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import { Icon } from "../graphics/icon.tsx";
import { standingOf } from "./leg.tsx";
import { PartSlider } from "./part-slider.tsx";

/** A user may ask for 20 prices a second, so this serves all the cards that a page shows. */
const QUOTE_EVERY_MS = 3_000;

export function BetCashOut(props: {
  bet: BetRecord;
  game: LiveGame | undefined;
  fixture: Fixture | undefined;
}) {
  const { bet, game } = props;
  const words = strings.cashOut;
  const isUnderWay = cashOuts.states.value.has(bet.id);
  if (!isUnderWay && standingOf(bet, game, props.fixture) === "won")
    return (
      <span class="badge won">
        <Icon name="check" />
        {words.alreadyWon}
      </span>
    );
  // A pool never has a price.
  if (!game || isPool(game)) return null;
  if (!isUnderWay && game.status !== "open") return <span class="badge">{words.notNow}</span>;
  return (
    <CashOut
      desk={cashOuts}
      id={bet.id}
      stakeLeft={bet.stakeLeft ?? bet.stake}
      lines={1}
      quote={() => commands.cashOutQuote(bet.id)}
      prices={String(game.version)}
      testId={`cash-out-${bet.id}`}
    />
  );
}

interface CashOutProps {
  readonly desk: Pick<CashOutDesk, "states" | "ask" | "reconsider" | "sell" | "dismiss">;
  readonly id: number;
  /** A multiple has what is left of its stake on each of its lines. */
  readonly stakeLeft: number;
  readonly lines: number;
  readonly quote: () => Promise<Answer<Pick<CashOutQuote, "price" | "inParts">>>;
  /** Changes whenever the price may have changed. */
  readonly prices: string;
  readonly testId: string;
}

export function CashOut({ desk, id, stakeLeft, lines, quote, prices, testId }: CashOutProps) {
  const state = desk.states.value.get(id);
  const { value, problem } = useAnswer(
    quote,
    [useThrottled(prices, QUOTE_EVERY_MS), state === undefined, stakeLeft],
    ONCE,
  );
  const box = useKeptFocus<HTMLDivElement>(state?.type);
  const words = strings.cashOut;
  return (
    <div ref={box} class="cash-out" role="group" aria-label={words.of(id)} tabIndex={-1} data-testid={testId}>
      {state && value?.inParts === true && stakeLeft > 1 && (
        <PartSlider
          stakeLeft={stakeLeft}
          lines={lines}
          isLocked={isUndecided(state)}
          onMove={() => desk.reconsider(id)}
          onChoose={(stake) => void desk.ask(id, stake)}
        />
      )}
      {state && <Step desk={desk} id={id} state={state} />}
      {!state && problem && <span class="hint">{whyNot(problem)}</span>}
      {!state && !problem && (
        <button type="button" class="button small" onClick={() => void desk.ask(id)}>
          {words.ask} <b class="number">{value ? formatMoney(value.price) : "…"}</b>
        </button>
      )}
    </div>
  );
}

function whyNot({ code, facts }: Problem): string {
  const words = strings.cashOut;
  if (facts["awaitsCorrection"] === true) return words.resultChecked;
  if (code === "betting_closed" || code === "prices_out_of_date") return words.whileStopped;
  return code === "no_cash_out" ? words.withoutPrice : words.notNow;
}

function Step({ desk, id, state }: Pick<CashOutProps, "desk" | "id"> & { state: CashOutState }) {
  const words = strings.cashOut;
  const keep = (
    <button type="button" class="button small" onClick={() => desk.dismiss(id)}>
      {words.keep}
    </button>
  );
  switch (state.type) {
    case "asking":
      return <span role="status">{words.asking}</span>;
    case "offered":
      return (
        <>
          {keep}
          <Confirm price={state.price} onPress={() => void desk.sell(id)} />
        </>
      );
    case "selling":
      return <span role="status">{words.selling}</span>;
    case "moved":
      return (
        <>
          <Trouble text={words.moved(formatMoney(state.from), formatMoney(state.to))} />
          {keep}
          <Confirm price={state.to} onPress={() => void desk.sell(id)} />
        </>
      );
    case "refused":
      return (
        <>
          <Trouble text={problemText(state.problem)} />
          {keep}
        </>
      );
    default:
      return state satisfies never;
  }
}

/** It stands where the first press was, so it ignores the second half of a double click. */
function Confirm({ price, onPress }: { price: number; onPress: () => void }) {
  return (
    <BusyButton type="button" class="button small strong" isBusy={!useSteady(price)} onClick={onPress}>
      {strings.cashOut.confirm(formatMoney(price))}
    </BusyButton>
  );
}

function Trouble({ text }: { text: string }) {
  return (
    <span class="trouble" role="alert">
      {text}
    </span>
  );
}
