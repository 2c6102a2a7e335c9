// A customer at the ground, who sees each goal and red card before the feed does and knows what it is worth.

import { ODDS_SCALE } from "../../../src/kernel/base/units.ts";
import { type MatchModel, type MatchMoment, userId } from "../../../src/index.ts";
import { gradeChancesAt } from "../../../src/match-model/chances.ts";
import type { Dice } from "../../properties/replicas/dice.ts";
import { capOf } from "../risk-desk.ts";
import { MatchInPlay, type Rules } from "./match-in-play.ts";

type Pair = readonly [number, number];

/** A goal or a red card in a simulated match. */
export interface Incident {
  readonly expectedGoals: Pair;
  readonly before: MatchMoment;
  readonly score: Pair;
  readonly redCards: Pair;
  /** What it really does to each side's rate of goals. */
  readonly factors: Pair;
  /** The feed reports it this much later. */
  readonly lagMs: number;
}

const USER = "spectator";
const ALL_DECIDED_MS = 100_000;

/** The factors of a card span those of real matches, from a level score to a lead of the side with ten players. */
export function randomIncident(dice: Dice, kind: "goal" | "card"): Incident {
  const [home, away] = [dice.below(2), dice.below(2)];
  const side = dice.below(2);
  const bySide = (own: number, other: number): Pair => (side === 0 ? [own, other] : [other, own]);
  const minute = dice.between(5, 80);
  const isCard = kind === "card";
  return {
    expectedGoals: [1 + dice.fraction(), 0.7 + dice.fraction()],
    before: { minute, score: [home, away], ...(minute > 45 && { halfTime: [0, 0] }) },
    score: isCard ? [home, away] : [home + 1 - side, away + side],
    redCards: bySide(isCard ? 1 : 0, 0),
    factors: isCard ? bySide(0.58 + 0.06 * dice.fraction(), 1.47 + 0.33 * dice.fraction()) : [1, 1],
    lagMs: dice.between(0, 90_000),
  };
}

/** What the spectator expects to gain by betting so long after the incident, in minor units. */
export function spectatorsGain(incident: Incident, rules: Rules, afterMs: number, hasCards = true): number {
  const { expectedGoals, before, score, redCards, factors, lagMs } = incident;
  const live = new MatchInPlay({ expectedGoals }, rules);
  const { desk, model } = live;
  const truth = { ...model, home: model.home * factors[0], away: model.away * factors[1] };
  const start = desk.now;
  const momentAt = (at: number): MatchMoment => ({
    ...before,
    score,
    minute: before.minute + (at - start) / 60_000,
  });
  const report = (): void => {
    const now = momentAt(desk.now);
    live.report({ ...now, minute: Math.floor(now.minute) }, hasCards ? { redCards } : {});
  };
  const bet = (): void => backValue(live, valuesAt(live, truth, momentAt(desk.now)));
  const [first, second] = afterMs < lagMs ? [bet, report] : [report, bet];

  live.report(before, hasCards ? { redCards: [0, 0] } : {});
  live.pass(Math.min(afterMs, lagMs));
  first();
  live.pass(Math.abs(afterMs - lagMs));
  second();
  if (desk.book.waitingBets(userId(USER)).length > 0) live.pass(ALL_DECIDED_MS);
  return desk.book
    .bets({ userId: userId(USER) })
    .items.reduce((sum, { gameId, outcome, odds, stake, placedAt }) => {
      const position = Number(outcome.slice("opt".length)) - 1;
      return sum + stake * valuesAt(live, truth, momentAt(placedAt))(gameId)(odds, position);
    }, 0);
}

/**
 * What the spectator expects from a penalty at 0–0 after half an hour, in minor units. They stake all that they may on its
 * side. The news of the kick comes just after their wait, and three of four kicks go in.
 */
export function penaltyGain(rules: Rules, isReported: boolean): number {
  const live = new MatchInPlay({ expectedGoals: [1.5, 1.2] }, rules, [{ type: "1x2" }]);
  const { desk, model } = live;
  const foul = { minute: 30, score: [0, 0] } as const;
  live.report(foul, { redCards: [0, 0] });
  desk.answer("placeBet", desk.slip(1, 1, capOf(desk, 1, "opt1", USER), { actor: USER }));
  live.pass(30_000);
  live.report(foul, { redCards: [0, 0], ...(isReported && { stoppage: "penalty" }) });
  live.pass(70_000);
  const [bet] = desk.book.bets({ userId: userId(USER) }).items;
  if (bet === undefined) return 0;
  const valueAt = (goals: number): number =>
    valuesAt(live, model, { minute: 32, score: [goals, 0] })(1)(bet.odds, 0);
  return bet.stake * (0.75 * valueAt(1) + 0.25 * valueAt(0));
}

/**
 * A customer who sees nothing early can still count on one thing: their bet stands only if nothing happens during its wait.
 * This backs every outcome, and returns what a stake of 1 on each accepted bet expects to gain when that wait is over.
 */
export function valuesIfNothingHappens({ expectedGoals, before }: Incident, rules: Rules): number[] {
  const live = new MatchInPlay({ expectedGoals }, rules);
  const { desk } = live;
  live.report(before, { redCards: [0, 0] });
  const start = desk.now;
  // The prices are about to be renewed, so they are as old as they get.
  desk.now += 4_999;
  const actors = live.kinds.map((_, place) => userId(`patient-${place}`));
  for (const [place, actor] of actors.entries())
    for (const outcome of desk.game(place + 1).outcomes.keys())
      desk.answer("placeBet", desk.slip(place + 1, outcome + 1, 100, { actor }));
  live.pass(desk.book.fixture(1)!.betDelayMs!);
  const valuesOf = valuesAt(live, live.model, {
    ...before,
    minute: before.minute + (desk.now - start) / 60_000,
  });
  return actors
    .flatMap((actor) => desk.book.bets({ userId: actor }).items)
    .map(({ gameId, outcome, odds }) => valuesOf(gameId)(odds, Number(outcome.slice("opt".length)) - 1));
}

/** What a stake of 1 on an outcome of a game expects to gain at these odds. */
type Values = (game: number) => (odds: number, position: number) => number;

function valuesAt({ kinds }: MatchInPlay, truth: MatchModel, now: MatchMoment): Values {
  const chancesOf = gradeChancesAt(truth, now);
  return (game) => {
    const { returned, wins } = chancesOf(kinds[game - 1]!);
    return (odds, position) => (1 - returned) * ((wins[position]! * odds) / ODDS_SCALE - 1);
  };
}

/** Backs the best outcome of each market, if it has value. Half the cap still fits once the odds have moved. */
function backValue({ desk, kinds }: MatchInPlay, valuesOf: Values): void {
  for (let game = 1; game <= kinds.length; game++) {
    const { status, outcomes } = desk.game(game);
    if (status !== "open") continue;
    const valueOf = valuesOf(game);
    const values = outcomes.map(({ odds }, position) => valueOf(odds ?? 0, position));
    const best = values.indexOf(Math.max(...values));
    const stake = values[best]! > 0 ? Math.floor(capOf(desk, game, outcomes[best]!.key, USER) / 2) : 0;
    if (stake > 0) desk.answer("placeBet", desk.slip(game, best + 1, stake, { actor: USER, accept: "any" }));
  }
}
