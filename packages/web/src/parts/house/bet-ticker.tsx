import { useSignal } from "@preact/signals";
import type { TakenBet } from "@quorumbook/client";
import { useEffect, useRef } from "preact/hooks";
import { commands, games, ticker, watching } from "../../client.ts";
import { formatMoney, parseMoney } from "../../format/money.ts";
import { formatOdds } from "../../format/odds.ts";
import { formatClock } from "../../format/time.ts";
import type { LiveGame, LiveOutcome } from "../../stores/games.ts";
import { liveDesk } from "../../strings/live-desk.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { latestGoal } from "../live-desk/latest-goal.ts";
import { CustomerLink, GameLink } from "../staff/links.tsx";
import { VoidBetDialog } from "./void-bet-dialog.tsx";

const LINES_SHOWN = 12;

interface Account {
  readonly id: string;
  readonly name: string;
}

/** The latest bets, newest first. They can be filtered by customer and by stake. */
export function BetTicker() {
  const least = useSignal("");
  const name = useSignal("");
  const account = useSignal<Account | null>(null);
  const trouble = useSignal("");
  const voiding = useSignal<TakenBet | null>(null);
  const words = strings.ticker;
  const minStake = parseMoney(least.value);
  const userId = account.value?.id;
  const list = useRef<HTMLOListElement>(null);

  useEffect(() => {
    // The server filters: under load it drops bets, and one customer's would be lost among the others.
    ticker.clear();
    watching.bets({
      ...(minStake !== null && { minStake }),
      ...(userId !== undefined && { userId }),
    });
  }, [minStake, userId]);
  useEffect(() => () => watching.bets(null), []);
  /** Holds the list, so that another bet's "Void" does not move under the pointer. */
  const updateHold = (): void =>
    ticker.hold(voiding.peek() !== null || list.current?.matches(":hover, :focus-within") === true);
  // No event fires when the line under the pointer or with the focus disappears.
  useEffect(updateHold);

  const find = async (): Promise<void> => {
    const wanted = name.value.trim();
    trouble.value = "";
    if (wanted === "") {
      account.value = null;
      return;
    }
    if (wanted === account.value?.name) return;
    const answer = await commands.userNamed(wanted);
    if (!answer.ok) trouble.value = problemText(answer.problem);
    else if (answer.value === null) trouble.value = words.noAccount(wanted);
    else account.value = { id: answer.value.id, name: wanted };
  };

  const bets = ticker.bets.value.slice(0, LINES_SHOWN);
  const left = ticker.left.value;
  const waiting = ticker.waiting.value;
  return (
    <section class="card panel" data-testid="ticker">
      <div class="spread wraps">
        <h2>{words.title}</h2>
        <form
          class="ticker-filter"
          onSubmit={(event) => {
            event.preventDefault();
            void find();
          }}
        >
          <label class="inline-field">
            <span>{words.of}</span>
            <input
              autocomplete="off"
              autocapitalize="none"
              spellcheck={false}
              maxLength={32}
              placeholder={words.everybody}
              aria-invalid={trouble.value !== ""}
              value={name.value}
              onInput={(event) => {
                name.value = event.currentTarget.value;
                if (name.value === "") void find();
              }}
              onChange={() => void find()}
            />
          </label>
          <label class="inline-field">
            <span>{words.atLeast}</span>
            <input
              inputMode="decimal"
              autocomplete="off"
              placeholder={formatMoney(0)}
              value={least.value}
              onInput={(event) => {
                least.value = event.currentTarget.value;
              }}
            />
          </label>
        </form>
      </div>
      <p class="trouble" role="alert">
        {trouble.value}
      </p>
      {bets.length === 0 ? (
        <p class="quiet">{words.none}</p>
      ) : (
        <ol
          ref={list}
          class="ticker"
          onPointerEnter={updateHold}
          onPointerLeave={updateHold}
          onFocusIn={updateHold}
          onFocusOut={(event) => {
            if (!event.currentTarget.contains(event.relatedTarget as Node | null)) updateHold();
          }}
        >
          {bets.map((bet) => (
            <Line
              key={bet.id}
              bet={bet}
              onVoid={() => {
                voiding.value = bet;
              }}
            />
          ))}
        </ol>
      )}
      {waiting > 0 && <p class="quiet">{words.waiting(waiting)}</p>}
      {waiting === 0 && left > 0 && <p class="quiet">{words.left(left)}</p>}
      {voiding.value && (
        <VoidBetDialog
          bet={voiding.value}
          onEnded={(bet) => ticker.replace(bet)}
          onClose={() => {
            voiding.value = null;
          }}
        />
      )}
    </section>
  );
}

function Line(props: { bet: TakenBet; onVoid: () => void }) {
  const { bet, onVoid } = props;
  const game = games.find(bet.gameId)?.value;
  const outcome = game?.outcomes.find((candidate) => candidate.key === bet.outcome);
  const label = outcome?.label ?? bet.outcome;
  const end = endOf(bet, game, outcome);
  const isLate = latestGoal.value?.lateBets.some(({ id }) => id === bet.id) === true;
  return (
    <li
      class={end?.isVoid ? "void" : isLate ? "late" : ""}
      data-testid={`ticker-${bet.id}`}
      title={formatClock(Date.parse(bet.placedAt))}
    >
      <b class="cut">
        {isLate && <mark>{liveDesk.lateMark}</mark>} {label}
      </b>
      <span class="number">
        <b>{formatMoney(bet.stake)}</b> at {formatOdds(bet.odds, "decimal")}
      </span>
      <small>
        <GameLink id={bet.gameId} />
      </small>
      <small>
        <CustomerLink userId={bet.userId} betId={bet.id} />
        {end ? (
          <span class="badge">{end.text}</span>
        ) : (
          <button
            type="button"
            class="link"
            aria-label={`${strings.admin.void}: ${strings.names.bet(bet.id)}`}
            onClick={onVoid}
          >
            {strings.admin.void}
          </button>
        )}
      </small>
    </li>
  );
}

/** The bet's result as far as the page has it; null while the bet is open. */
function endOf(
  bet: TakenBet,
  game: LiveGame | undefined,
  outcome: LiveOutcome | undefined,
): { readonly text: string; readonly isVoid: boolean } | null {
  const status = strings.betStatus;
  // The ticker reports the end of a single bet. The end of a game or an outcome comes with the game.
  if (bet.status !== "open") return { text: status[bet.status], isVoid: bet.status === "void" };
  if (outcome?.withdrawn || game?.status === "voided") return { text: status.void, isVoid: true };
  return game?.status === "settled" ? { text: strings.status.settled, isVoid: false } : null;
}
