// Checks the wagers of the rule `risk` for `checkBook`. It sums each match again from the rows in memory.

import { invariant } from "../../kernel/base/errors.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { atOnce } from "../../kernel/base/steps.ts";
import { EVERYBODY, MatchWagers } from "./match-wagers.ts";
import { Outlook } from "./outlook.ts";
import { gameAtRisk, RiskIndex } from "./risk-index.ts";

export function checkRisk(state: BookState): void {
  const fresh = atOnce(new RiskIndex(state).fill()).matches;
  for (const match of new Set([...state.risk.matches.keys(), ...fresh.keys()])) {
    const kept = state.risk.matches.get(match) ?? new MatchWagers();
    const [stored, found] = [kept, fresh.get(match) ?? new MatchWagers()].map((wagers) =>
      linesOf(state, wagers),
    );
    invariant(stored === found, () => `wagers on match ${match}: stored ${stored}, found ${found}`);
    const ids = match < 0 ? [0 - match] : state.fixtures.get(match)!.gameIds;
    const market = ids.map((id) => gameAtRisk(state, id)).find((game) => game !== undefined);
    invariant(market !== undefined, `match ${match} is over, but its wagers are kept`);
    const worst = new Outlook(state, market, kept.of(EVERYBODY)).bestAtAnyScore;
    invariant(worst <= kept.worstAtMost, () => `match ${match} can lose ${worst}, not ${kept.worstAtMost}`);
  }
}

function linesOf(state: BookState, wagers: MatchWagers): string {
  const lines = [EVERYBODY, ...wagers.owners.accounts()].flatMap((owner) =>
    wagers
      .of(owner)
      .filter(
        ({ game, win, stake, cost, gain, luck }) =>
          (win || stake || cost || gain || luck) && gameAtRisk(state, game),
      )
      .map((wager) => `${owner}:${Object.values(wager).join()}`),
  );
  return lines.sort().join(" ");
}
