import { factNumber } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import type { StakeLimit } from "../../betting/stake-limit.ts";
import { account, breakUntil, rules, session, slip } from "../../page/client.ts";
import { isOpenDemo } from "../../page/demonstration.ts";
import { may } from "../../page/may.ts";
import { isRoom } from "../../page/site.ts";
import { currency, editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { journeys } from "../../strings/journeys.ts";
import { strings } from "../../strings/strings.ts";
import { MoreRoom } from "../bets/more-room.tsx";
import { Allowance } from "../club/allowance.tsx";
import { isUnverified } from "../journeys/newcomer.ts";
import { Icon } from "../graphics/icon.tsx";
import { eachText, type Plan } from "./plan.ts";
import type { Readiness } from "./readiness.ts";
import { ShareSlip } from "./shared-slip.tsx";
import { SmallMovesSwitch } from "./small-moves-switch.tsx";
import { WaitHint } from "./wait-hint.tsx";

/** Stakes at one press, in hundredths of a unit. A currency without decimals has small units: there they are units. */
const AMOUNTS = { few: [500, 1_000, 2_500, 5_000], many: [50, 100, 200, 500] };

interface FootProps {
  readonly plan: Plan;
  readonly readiness: Readiness;
  readonly children?: ComponentChildren;
}

/** The stake of all bets that have none of their own. The total, the return and the limit stand before the button. */
export function SlipFoot({ plan, readiness: { text, isReady, accepts }, children }: FootProps) {
  const noteId = useId();
  const words = strings.slip;
  const { lines, sharing, limit, sentence, wrongStake: wrong } = plan;
  // A goal stops a pick at any moment. That note takes the line of the limit, so that the slip keeps its height.
  const isStopped = plan.obstacle === words.pickClosed;
  const obstacle = isStopped ? undefined : plan.obstacle;
  const most = limit ? words.upTo(eachText(limit.most, sharing), words.setBy[limit.setBy]) : "–";
  const shortage = shortageOf(plan);
  const isBroke = shortage === "balance" && (account.money.value?.balance ?? 0) <= 0;
  const detour = detourOf(plan);
  return (
    <div class="slip-foot">
      {children}
      {obstacle !== undefined && <p class="note warn">{obstacle}</p>}
      {obstacle === strings.multiples.fundEmpty && may("POST /api/admin/multiples/fund") && (
        <a class="button wide" href="/admin/multiples">
          {strings.multiples.topUpFund}
        </a>
      )}
      {obstacle === undefined && sentence && (
        <p class="slip-lines" data-testid="lines">
          <b>{sentence[0]}</b> {sentence[1]}
        </p>
      )}
      <div class="stake">
        <input
          inputMode="decimal"
          autocomplete="off"
          placeholder={lines > 1 ? words.eachBet : words.stake}
          aria-label={lines > 1 ? words.stakeOfEach : words.stake}
          aria-invalid={wrong !== undefined}
          aria-describedby={noteId}
          value={slip.stakeText.value}
          onInput={(event) => slip.setStake(event.currentTarget.value)}
        />
        <Amounts plan={plan} />
      </div>
      <Sums plan={plan} />
      <p
        id={noteId}
        class={isStopped ? "limit stopped" : wrong === undefined ? "limit" : "limit over"}
        hidden={sharing === 0 && wrong === undefined && !isStopped}
        data-testid="stake-note"
      >
        <Icon name={isStopped ? "pause" : "shield"} />
        {isStopped ? words.pickClosed : isBroke ? words.emptyBalance : (wrong ?? most)}
      </p>
      {shortage === "balance" && <Allowance />}
      {/^(stake|loss) /.test(shortage ?? "") && <MoreRoom />}
      {plan.warnings.map((warning) => (
        <p key={warning} class="note warn" data-testid="own-move">
          {warning}
        </p>
      ))}
      {/* Until there is a stake, a phone keeps the room for its list. */}
      {plan.cost !== null && <SmallMovesSwitch />}
      {plan.hints.map((hint) => (
        <p key={hint} class="hint">
          {hint}
        </p>
      ))}
      <WaitHint />
      <div class="slip-send">
        <div data-testid="place">
          {session.state.value.type === "guest" && !isOpenDemo.value ? (
            <a class="button primary wide" href="/login">
              {words.signIn}
            </a>
          ) : detour !== undefined ? (
            <a class="button primary wide" href="/account">
              {detour}
            </a>
          ) : (
            <button
              type="submit"
              class={accepts ? "button primary wide accepts" : "button primary wide"}
              aria-disabled={!isReady}
            >
              {text}
            </button>
          )}
        </div>
        {!isRoom.value && <ShareSlip />}
      </div>
    </div>
  );
}

/** What the customer must do on their account page before they can place any bet. */
function detourOf({ limit, stakeMin }: Plan): string | undefined {
  if (breakUntil.value !== null) return undefined;
  if (isUnverified.value) return journeys.start.getVerified;
  const isEmpty = limit?.setBy === "balance" && limit.most < Math.max(1, stakeMin);
  return isEmpty && rules.value?.payments !== "none" ? journeys.start.addMoney : undefined;
}

function Sums({ plan }: { plan: Plan }) {
  const { lines, sharing, cost, returns } = plan;
  const text = (amount: number | null | undefined) =>
    plan.obstacle !== undefined || amount === null || amount === undefined ? "–" : formatMoney(amount);
  return (
    <dl class="sums">
      {lines > 1 && (
        <div class="spread">
          <dt>
            {strings.slip.total}
            {cost !== null && sharing === lines && `, ${lines} × ${formatMoney(cost / lines)}`}
          </dt>
          <dd class="number">{text(cost)}</dd>
        </div>
      )}
      {returns.map(([name, amount], position) => {
        const isBest = position === returns.length - 1;
        return (
          <div key={name} class={isBest ? "spread return" : "spread"}>
            <dt>{name}</dt>
            <dd class="number" data-testid={isBest ? "returns" : undefined}>
              {text(amount)}
            </dd>
          </div>
        );
      })}
    </dl>
  );
}

/** What leaves too little for the stake, or for any stake. */
function shortageOf({ limit, stakeMin }: Plan): StakeLimit["setBy"] | undefined {
  const wanted = Math.max(1, stakeMin, parseMoney(slip.stakeText.value) ?? 0);
  return limit && limit.most < wanted ? limit.setBy : undefined;
}

/** A refusal may know a lower limit than the page does. */
function largestStakeOf({ limit }: Plan): number {
  const refused = slip.picks.value.flatMap(({ state }) =>
    state.type === "refused" ? (factNumber(state.problem, "cap") ?? []) : [],
  );
  return Math.min(limit?.most ?? Number.POSITIVE_INFINITY, ...refused);
}

/** The usual stakes, or the largest possible one in place of a stake that is too high. */
function Amounts({ plan }: { plan: Plan }) {
  const { lines, limit, stakeMin } = plan;
  const { exponent } = currency.value;
  const stake = parseMoney(slip.stakeText.value);
  const most = largestStakeOf(plan);
  if (stake !== null && stake > most && most >= Math.max(1, stakeMin))
    return (
      <span class="lower-stake" data-testid="largest-stake">
        <button type="button" class="button wide" onClick={() => slip.setStake(editableMoney(most))}>
          {strings.slip.lowerTo(formatMoney(most))}
        </button>
      </span>
    );
  return AMOUNTS[lines > 2 ? "many" : "few"]
    .map((hundredths) => (exponent === 0 ? hundredths : (hundredths * 10 ** exponent) / 100))
    .map((amount) => (
      <button
        key={amount}
        type="button"
        class="button"
        aria-pressed={amount === stake}
        disabled={limit !== undefined && amount > limit.most}
        onClick={() => slip.setStake(editableMoney(amount))}
      >
        {amount % 10 ** exponent === 0 ? amount / 10 ** exponent : editableMoney(amount)}
      </button>
    ));
}
