// What the slip's main button says, and whether a press places the bets.
import { useEffect, useState } from "preact/hooks";
import { preferences, session } from "../../page/client.ts";
import { strings } from "../../strings/strings.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";
import { STEADY_MS } from "../controls/use-steady.ts";
import type { Plan, Price } from "./plan.ts";
import { lowestAllowed } from "./small-moves.ts";

export interface Readiness {
  readonly text: string;
  readonly isReady: boolean;
  /** A press also accepts new odds. */
  readonly accepts?: boolean;
}

/** @param seen the prices that the bettor has had time to read */
export function readinessOf(plan: Plan, seen: readonly Price[]): Readiness {
  const words = strings.slip;
  if (plan.obstacle !== undefined || plan.wrongStake !== undefined)
    return { text: words.seeNote, isReady: false };
  if (plan.cost === null) return { text: words.enterStake, isReady: false };
  const isReady = session.state.value.type !== "unknown" && !plan.isPricing;
  const moved = plan.prices.filter(({ hasMoved }) => hasMoved);
  if (moved.length === 0) return { text: words.place(plan.lines, formatMoney(plan.cost)), isReady };
  // A press that was already on its way must not accept a price that has only just appeared.
  const isSeen = moved.every(({ name, odds }) =>
    seen.some((before) => before.name === name && odds >= lowestAllowed(before.odds)),
  );
  const named = plan.jointOdds ?? (moved.length === 1 ? moved[0]!.odds : undefined);
  const text =
    named === undefined
      ? words.acceptAllAndPlace
      : words.acceptAndPlace(formatOdds(named, preferences.oddsFormat.value));
  return { text, isReady: isReady && isSeen, accepts: true };
}

/** The prices that the slip showed a moment ago. They keep that distance, however often the prices move. */
export function useSeen(prices: readonly Price[]): readonly Price[] {
  const [seen, setSeen] = useState<readonly Price[]>([]);
  useEffect(() => void setTimeout(() => setSeen(prices), STEADY_MS), [JSON.stringify(prices)]);
  return seen;
}
