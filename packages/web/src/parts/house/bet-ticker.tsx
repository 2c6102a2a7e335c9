import { useSignal } from "@preact/signals";
import type { TakenBet } from "@quorumbook/client";
import { useEffect, useRef } from "preact/hooks";
import { commands, ticker } from "../../page/client.ts";
import { formatMoney, parseMoney } from "../../text/money.ts";
import { isSingle, keyOf } from "../../stores/ticker.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { May } from "../staff/may.tsx";
import { BetLine, MultipleLine } from "./ticker-lines.tsx";
import { useTickerFeed } from "./use-ticker-feed.ts";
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

  useTickerFeed(minStake, userId);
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

  const bets = ticker.lines.value.slice(0, LINES_SHOWN);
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
          <May call="GET /api/auth/users">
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
          </May>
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
          {bets.map((bet) =>
            isSingle(bet) ? (
              <BetLine key={keyOf(bet)} bet={bet} onVoid={() => (voiding.value = bet)} />
            ) : (
              <MultipleLine key={keyOf(bet)} multiple={bet} />
            ),
          )}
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
