import type { Game } from "@quorumbook/client";
import type { Bettor } from "../crowd/bettor.ts";
import type { OddsBoard } from "../crowd/odds-board.ts";
import type { Random } from "../crowd/random.ts";
import { planBet } from "./bet-plan.ts";
import type { Match } from "../../../examples/season/matches.ts";

/** A match that bets are being taken on. */
export interface OpenFixture {
  readonly id: number;
  readonly match: Match;
  readonly games: readonly Game[];
  /** The markets to bet on. */
  readonly gameIds: readonly number[];
  accepted: number;
  inFlight: number;
  attempts: number;
  /** Stakes that each bettor has used in it; with the market, a stake identifies one request. */
  readonly usedStakes: Map<Bettor, Set<number>>;
}

/** Bets in flight at once over all fixtures of a matchday. */
export const IN_FLIGHT = 400;
/** The trial fails after this many attempts for each wanted bet. */
const ATTEMPTS_PER_BET = 40;

/** Lets bettors bet until every fixture has taken `bets` bets. */
export async function playBets(
  fixtures: readonly OpenFixture[],
  bets: number,
  bettors: readonly Bettor[],
  board: OddsBoard,
  random: Random,
  onAccepted: () => void,
): Promise<void> {
  const worker = async () => {
    for (;;) {
      const fixture = withFewestBets(fixtures, bets);
      if (fixture === undefined) {
        // Bets in flight may still be refused, so check again soon.
        if (fixtures.every(({ accepted }) => accepted >= bets)) return;
        await new Promise((resolve) => setTimeout(resolve, 5));
        continue;
      }
      if (fixture.attempts > bets * ATTEMPTS_PER_BET + 1_000) {
        throw new Error(
          `fixture ${fixture.id} took ${fixture.accepted} of ${bets} bets in ${fixture.attempts} attempts`,
        );
      }
      const bettor = random.pick(bettors);
      const used = fixture.usedStakes.get(bettor) ?? new Set();
      fixture.usedStakes.set(bettor, used);
      const gameId = random.pick(fixture.gameIds);
      const plan = planBet(gameId, board.outcomes(gameId), bettor.funds, used, random);
      if (plan === undefined) throw new Error(`game ${gameId} offers nothing`);
      fixture.attempts += 1;
      fixture.inFlight += 1;
      try {
        if ((await bettor.place(plan)).type === "accepted") {
          fixture.accepted += 1;
          onAccepted();
        }
      } finally {
        fixture.inFlight -= 1;
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(IN_FLIGHT, fixtures.length * bets) }, worker));
}

/** The fixture with the fewest bets, counting those in flight; undefined if all have enough. */
function withFewestBets(fixtures: readonly OpenFixture[], bets: number): OpenFixture | undefined {
  let found: OpenFixture | undefined;
  for (const fixture of fixtures) {
    const coming = fixture.accepted + fixture.inFlight;
    if (coming < bets && (found === undefined || coming < found.accepted + found.inFlight)) found = fixture;
  }
  return found;
}
