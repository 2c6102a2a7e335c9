// The book keeps no bet that it has refused at once. So support puts the caller's picks together, and asks what it says now.
import type { Customer, Game } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, rules } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { stakeLimit } from "../../betting/stake-limit.ts";
import { caller } from "../../strings/caller.ts";
import { strings } from "../../strings/staff.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import { Panel } from "../staff/panel.tsx";
import { Pending, Trouble } from "../staff/trouble.tsx";
import { ReadOut } from "./story-line.tsx";

const MARKETS_SHOWN = 12;
const SEARCH_EVERY_MS = 300;
const words = strings.customers.picks;

interface Chosen {
  readonly game: Game;
  readonly outcome: string;
  readonly label: string;
}
interface Asked {
  readonly customer: Customer;
  /** Changes when the book may have changed. */
  readonly revision: string;
}

export function TryPicks(asked: Asked) {
  const [typed, setTyped] = useState("");
  const [picks, setPicks] = useState<readonly Chosen[]>([]);
  const q = useThrottled(typed.trim(), SEARCH_EVERY_MS);
  const add = (pick: Chosen): void => {
    setPicks([...picks.filter((each) => keyOf(each) !== keyOf(pick)), pick]);
    setTyped("");
  };
  return (
    <Panel title={words.title} testId="try-picks">
      <label class="stack">
        <span>{words.find}</span>
        <input
          value={typed}
          maxLength={100}
          autocomplete="off"
          onInput={(event) => setTyped(event.currentTarget.value)}
        />
      </label>
      {q !== "" && <Markets q={q} onPick={add} />}
      {picks.map((pick) => (
        <div key={keyOf(pick)}>
          <button type="button" class="link" onClick={() => setPicks(picks.filter((each) => each !== pick))}>
            {words.remove(pick.label, pick.game.question)}
          </button>
          <Single pick={pick} {...asked} />
        </div>
      ))}
      {picks.length > 1 && <Combined key={picks.map(keyOf).join()} picks={picks} {...asked} />}
    </Panel>
  );
}

function keyOf({ game, outcome }: Chosen): string {
  return `${game.id} ${outcome}`;
}

function Markets({ q, onPick }: { q: string; onPick: (pick: Chosen) => void }) {
  const { value, problem } = useAnswer(
    () => commands.games({ q, status: "open", limit: MARKETS_SHOWN }),
    [q],
  );
  if (!value) return <Pending problem={problem} />;
  return (
    <>
      {value.items.map((game) => (
        <fieldset key={game.id}>
          <legend>{game.question}</legend>
          <div class="button-row">
            {game.outcomes.map(({ key, label }) => (
              <button
                key={key}
                type="button"
                class="button small"
                onClick={() => onPick({ game, outcome: key, label })}
              >
                {label}
              </button>
            ))}
          </div>
        </fieldset>
      ))}
      {value.items.length === 0 && <p class="quiet">{words.noMarket}</p>}
      {value.nextCursor !== null && <p class="quiet">{strings.customers.moreHits}</p>}
    </>
  );
}

function Single({ pick, customer, revision }: Asked & { pick: Chosen }) {
  const { value: game, problem } = useAnswer(() => commands.game(pick.game.id), [revision]);
  const { value: own, problem: ownProblem } = useAnswer(
    () =>
      commands.call("POST /api/admin/users/:id/caps", {
        params: { id: customer.userId },
        query: {},
        body: { picks: [{ gameId: pick.game.id, outcome: pick.outcome }] },
      }),
    [revision],
    ONCE,
  );
  if (!game || !own) return <Pending problem={problem ?? ownProblem} />;
  const cap = game.outcomes.find(({ key }) => key === pick.outcome)?.cap ?? 0;
  const sentence =
    game.status === "open"
      ? mostSentence(caller.most.single, cap, customer, own.picks[0]?.cap)
      : caller.most.stopped;
  return <ReadOut sentence={sentence} />;
}

/** Picks of one match are one leg, as on the customer's slip. */
function Combined({ picks, customer, revision }: Asked & { picks: readonly Chosen[] }) {
  const matchOf = ({ game }: Chosen) => game.fixtureId ?? `game ${game.id}`;
  const legs = [...new Set(picks.map(matchOf))].map((match) => ({
    picks: picks
      .filter((pick) => matchOf(pick) === match)
      .map(({ game, outcome }) => ({ gameId: game.id, outcome })),
  }));
  const { value, problem } = useAnswer(
    () =>
      commands.call("POST /api/admin/users/:id/multiples/preview", {
        params: { id: customer.userId },
        query: {},
        body: { legs },
      }),
    [revision],
    ONCE,
  );
  if (problem?.code === "not_combinable") return <ReadOut sentence={caller.notCombined(problem.detail)} />;
  if (problem) return <Trouble of={problem} />;
  if (!value) return <Pending problem={null} />;
  // The book's cap has the customer's terms in it already.
  return <ReadOut sentence={mostSentence(caller.most.combined, value.cap, customer, value.cap, true)} />;
}

/** It has the figure that the customer's own slip shows. */
function mostSentence(
  sentence: (amount: string) => string,
  cap: number,
  { balance, limits, terms, room = [] }: Customer,
  ownCap: number | undefined,
  hasTerms = false,
): string {
  if (limits.excludedUntil) return caller.most.onBreak;
  const [remaining] = room.flatMap(({ limit, window, remaining: amount }) =>
    limit === "deposit" ? [] : { limit, window, amount },
  );
  const bettor = {
    balance,
    limits: { ...limits, terms: hasTerms ? {} : terms, ...(remaining && { remaining }) },
    shareBp: hasTerms ? undefined : rules.value?.shareBp,
    ownCap,
  };
  const { most, setBy } = stakeLimit(cap, bettor, 1);
  const cause = setBy === "price" || setBy === "terms" || setBy === "balance" ? setBy : "limit";
  return `${sentence(formatMoney(most))} ${caller.most.setBy[cause]}`;
}
