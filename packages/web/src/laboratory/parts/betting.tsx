// Free play: the visitor's bets, and the set-up of the run.
import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { QUESTION } from "../model/book.ts";
import { type Answer, ANSWERS, type Customer, CUSTOMERS, nameOf, SEED_MAX, SIZES } from "../model/run.ts";
import { CUSTOMER_NAMES, termsOf } from "../model/words.ts";
import type { Player } from "../player.ts";
import { BROKEN } from "../stories/broken.ts";

const STAKES = [1, 5, 10, 20, 50];
const TO_LEADER = 0;

/** The next bet, except for its answer. */
const slip = signal<{ customer: Customer; stake: number; via: number }>({
  customer: "you",
  stake: 10,
  via: TO_LEADER,
});

export function BetBar({ player }: { player: Player }) {
  const { customer, stake, via } = slip.value;
  const isSentToNode = via !== TO_LEADER && via <= player.run.value.size;
  const bet = (answer: Answer) =>
    player.act({ type: "bet", customer, answer, stake, ...(isSentToNode && { via }) });
  return (
    <section class="guide bet-bar" aria-label="Bet">
      <div>
        <h2>
          {QUESTION}
          {player.run.value.broken.map((rule) => (
            <strong key={rule} class="loss">
              Broken rule: {BROKEN[rule].title}
            </strong>
          ))}
        </h2>
        <p>
          Place a bet, then try to make the cluster lose it. Kill or pause a node, or use the scissors to cut
          a wire.
        </p>
      </div>
      <div class="guide-buttons">
        {ANSWERS.map((answer) => (
          <button key={answer} type="button" class="button bet" onClick={() => bet(answer)}>
            {customer === "you" ? "Bet" : "Ann:"} {termsOf({ customer, answer, stake })}
          </button>
        ))}
      </div>
    </section>
  );
}

export function SetUp({ player }: { player: Player }) {
  const run = player.run.value;
  const { customer, stake, via } = slip.value;
  const places = Array.from({ length: run.size + 1 }, (_, place) => place);
  const change = (part: Partial<typeof slip.value>) => (slip.value = { ...slip.value, ...part });
  return (
    <section class="lab-panel set-up">
      <h2>Setup</h2>
      <div>
        <Choice
          label="Bettor"
          of={CUSTOMERS}
          value={customer}
          nameOf={(one) => CUSTOMER_NAMES[one]}
          onChange={(one) => change({ customer: one })}
        />
        <Choice
          label="Stake"
          of={STAKES}
          value={stake}
          nameOf={(one) => one.toFixed(2)}
          onChange={(one) => change({ stake: one })}
        />
        <Choice
          label="Send bets to"
          of={places}
          value={via <= run.size ? via : TO_LEADER}
          nameOf={(place) => (place === TO_LEADER ? "the leader" : nameOf(place))}
          onChange={(place) => change({ via: place })}
        />
        <Choice
          label="Nodes"
          of={SIZES}
          value={run.size}
          nameOf={String}
          onChange={(size) => player.start({ ...run, size, acts: [] })}
        />
        <label>
          <span>Seed</span>
          <input
            type="number"
            min={0}
            max={SEED_MAX}
            required
            value={run.seed}
            onChange={({ currentTarget }) =>
              currentTarget.reportValidity() && player.vary({ seed: currentTarget.valueAsNumber })
            }
          />
        </label>
        <button type="button" class="button" onClick={() => player.start({ ...run, acts: [] })}>
          Start again
        </button>
        <CopyLink address={player.address.value} />
      </div>
      <p class="hint">
        The seed determines the delays and timers. This page’s URL includes the seed and your actions, so
        anyone with the link can replay your run. Current run hash: <Hash player={player} />.
      </p>
    </section>
  );
}

function Hash({ player }: { player: Player }) {
  return <code>{player.hash}</code>;
}

/** Only a secure address has a clipboard. Elsewhere, the address bar has the link. */
function CopyLink({ address }: { address: string }) {
  const [copied, setCopied] = useState("");
  if (!("clipboard" in navigator)) return null;
  const copy = () =>
    navigator.clipboard.writeText(location.href).then(
      () => setCopied(address),
      () => setCopied(""),
    );
  return (
    <button type="button" class="button" onClick={() => void copy()}>
      {copied === address ? "Copied" : "Copy link"}
    </button>
  );
}

interface ChoiceProps<Value> {
  readonly label: string;
  readonly of: readonly Value[];
  readonly value: Value;
  readonly nameOf: (value: Value) => ComponentChildren;
  readonly onChange: (value: Value) => void;
}

function Choice<Value extends string | number>(props: ChoiceProps<Value>) {
  return (
    <label>
      <span>{props.label}</span>
      <select
        value={props.value}
        onChange={(event) => props.onChange(props.of[event.currentTarget.selectedIndex] as Value)}
      >
        {props.of.map((one) => (
          <option key={one} value={one}>
            {props.nameOf(one)}
          </option>
        ))}
      </select>
    </label>
  );
}
