// The rule `risk`, as the manual words it: it tries every ending of a match on the bets that the book shows.

import { deepStrictEqual, ok } from "node:assert/strict";
import { checkRisk } from "../../../../src/features/risk/check-risk.ts";
import { type Facts, type GameId, type Grade, gradeMarket, type UserId } from "../../../../src/index.ts";
import { internals } from "../../../../src/invariants.ts";
import { DAY } from "../../../fixtures.ts";
import { CUSTOMERS, POOL, RACE, type Stage, type Watcher } from "../stage.ts";

const PAIRS = [0, 1, 2].flatMap((one) => [0, 1, 2].map((other) => [one, other] as const));
const SCORES: Facts[] = PAIRS.flatMap((halfTime) =>
  PAIRS.map(([home, away]) => ({
    state: "final",
    halfTime,
    score: [halfTime[0] + home, halfTime[1] + away],
  })),
);
const RUNNERS = [1, 2, 3, 4, 5];
const ORDERS: Facts[] = RUNNERS.flatMap((first) =>
  RUNNERS.filter((second) => second !== first).map((second) => ({
    state: "final",
    order: [[first], [second]],
  })),
);
const SHARES: Partial<Record<Grade, number>> = { won: 1, halfWon: 0.5, halfLost: -0.5, lost: -1 };

interface Held {
  readonly userId: UserId;
  readonly gameId: GameId;
  readonly outcome: string;
  readonly win: number;
  readonly loss: number;
}

export function withinRisk(stage: Stage): Watcher {
  const winsByDay = new Map<string, number>();
  const today = (userId: UserId): string => `${userId} ${Math.floor(stage.now / DAY)}`;
  return {
    afterEntry({ command, applied: { outcome, events } }) {
      const { book } = stage;
      const { risk } = book.rules();
      if (risk === undefined) return;
      checkRisk(internals(book));
      for (const event of events) {
        if (event.type !== "betPlaced" && event.type !== "multiplePlaced") continue;
        const made = event.type === "betPlaced" ? event.bet : book.multiples.get(event.multipleId)!;
        if ("gameId" in made && made.gameId === POOL) continue;
        const win = made.potentialPayout - ("cost" in made ? made.cost : made.stake);
        winsByDay.set(today(event.userId), (winsByDay.get(today(event.userId)) ?? 0) + win);
      }
      if (command.type !== "placeBet" || command.gameId === POOL) return;
      if (outcome.status === "rejected" && outcome.rejection.code === "stake_above_cap") {
        deepStrictEqual(book.risk.largestStake(command.actor, command.gameId, command.outcome), {
          cap: outcome.rejection.cap,
        });
        stage.met.add("a single above a limit of risk");
      }
      if (outcome.status !== "accepted") return;
      const person = [command.actor, ...book.persons.of(command.actor).accounts];
      if (person.length > 1) stage.met.add("a single of linked accounts");
      const wins = person.reduce((sum, userId) => sum + (winsByDay.get(today(userId)) ?? 0), 0);
      ok(wins <= risk.dayMax, `the bets of today can win ${wins}`);
      for (const [users, limit] of [
        [person, risk.personMax],
        [CUSTOMERS, risk.matchMax],
      ] as const) {
        const best = bestIfWins(stage, users, command);
        ok(best <= limit, `${users.join(" and ")} can win ${best}, which is above ${limit}`);
      }
    },
  };
}

/** The most that these users gain on the match of that pick, in the endings in which it wins. */
function bestIfWins(
  stage: Stage,
  users: readonly UserId[],
  pick: { gameId: GameId; outcome: string },
): number {
  const { book } = stage;
  const fixtureId = book.game(pick.gameId)!.fixtureId!;
  const games = stage
    .gameIds(fixtureId)
    .map((id) => book.game(id)!)
    .filter(({ id, status }) => id !== POOL && status !== "settled" && status !== "voided");
  const held = heldIn(stage).filter(({ userId }) => users.includes(userId));
  const gains = (fixtureId === RACE ? ORDERS : SCORES).map((facts) => {
    const grades = new Map(
      games.map((game) => [game.id, gradeMarket(game as never, facts, game.outcomes.length)]),
    );
    const shareOf = ({ gameId, outcome }: typeof pick): number =>
      SHARES[grades.get(gameId)?.[Number(outcome.slice(3)) - 1] ?? "void"] ?? 0;
    if (shareOf(pick) <= 0) return 0;
    return held.reduce((sum, each) => sum + shareOf(each) * (shareOf(each) > 0 ? each.win : each.loss), 0);
  });
  return Math.max(...gains);
}

/** The open singles, and the plain legs of open accumulators. */
function heldIn(stage: Stage): Held[] {
  const winOf = (stake: number, odds: number): number => Math.floor((stake * odds) / 10_000) - stake;
  const singles = stage
    .singles()
    .filter(({ status }) => status === "open")
    .map(({ userId, gameId, outcome, odds, stake, stakeLeft = stake }) => {
      return { userId, gameId, outcome, win: winOf(stakeLeft, odds), loss: stakeLeft };
    });
  const legs = stage
    .multiples()
    .filter(({ status, lines }) => status === "open" && lines === 1)
    .flatMap(({ userId, legs: all, stake, stakeLeft = stake }) =>
      all.flatMap(({ picks: [pick, other], odds }) =>
        other === undefined && pick!.grade === undefined
          ? { userId, gameId: pick!.gameId, outcome: pick!.outcome, win: winOf(stakeLeft, odds), loss: 0 }
          : [],
      ),
    );
  return [...singles, ...legs];
}
