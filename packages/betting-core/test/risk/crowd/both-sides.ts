// Measures both sides of the recommended rules: what an honest crowd is refused, and what the opponents gain.

import { BOOK_VERSION } from "../../../src/index.ts";
import { Dice } from "../../properties/replicas/dice.ts";
import { driftingMatches } from "../opponents/drifting-market.ts";
import { asGroup, marketByMarket } from "../opponents/informed.ts";
import { RISK_RULES, RULES_OF_0_3, Saturday } from "../opponents/saturday.ts";
import {
  penaltyGain,
  randomIncident,
  spectatorsGain,
  valuesIfNothingHappens,
} from "../opponents/spectator.ts";
import { House, RECOMMENDED } from "./house.ts";
import { CrowdInPlay } from "./in-play.ts";
import { Month } from "./month.ts";

const [MATCHES_IN_PLAY, SATURDAYS, INCIDENTS] = [20, 12, 3];

export function refusedToCrowd(seed: number, version = BOOK_VERSION) {
  const { stakes, smallSlips, cashOuts, withdrawals } = new Month(new House(RECOMMENDED, version), { seed });
  const inPlay = new CrowdInPlay(new House(RECOMMENDED, version), new Dice(seed));
  for (let played = 0; played < MATCHES_IN_PLAY; played++) inPlay.playMatch();
  return {
    stakes,
    smallSlips,
    cashOuts,
    withdrawals,
    betsInPlay: inPlay.bets,
    cashOutsInPlay: inPlay.cashOuts,
    listedAsLate: inPlay.listed,
  };
}

export function gainedByOpponents(seed: number) {
  const dice = new Dice(seed);
  const days = Array.from({ length: SATURDAYS }, () => driftingMatches(dice, 10));
  const undefended = sum(days.map((matches) => marketByMarket(new Saturday(matches, RULES_OF_0_3)).gain));
  const shareOf = (isFed: boolean, gainOn: (day: Saturday) => number): number =>
    sum(days.map((matches) => gainOn(new Saturday(matches, { ...RISK_RULES, rules: RECOMMENDED, isFed })))) /
    undefended;
  const incidents = Array.from({ length: INCIDENTS }, (_, at) =>
    randomIncident(dice, at % 2 ? "card" : "goal"),
  );
  return {
    /**
     * These four are shares of what a customer who knows the closing odds expects without the rule `risk`, from one bet in
     * each market. The greedy customer takes every outcome that has value, in the order that makes the most of the limits.
     */
    greedyAtOldPrices: shareOf(false, (day) => asGroup(day, 1, 1)),
    greedyAtFreshPrices: shareOf(true, (day) => asGroup(day, 1, 1)),
    tenAtFreshPrices: shareOf(true, (day) => asGroup(day, 10, 3)),
    atFreshPrices: shareOf(true, (day) => marketByMarket(day).gain),
    /** These three are in minor units. */
    spectator: sum(incidents.map((incident) => spectatorsGain(incident, RECOMMENDED, 0))),
    penaltyUnreported: penaltyGain(RECOMMENDED, false),
    penaltyReported: penaltyGain(RECOMMENDED, true),
    /** For a stake of 1 on the best outcome. */
    ifNothingHappens: Math.max(
      ...incidents.flatMap((incident) => valuesIfNothingHappens(incident, RECOMMENDED)),
    ),
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
