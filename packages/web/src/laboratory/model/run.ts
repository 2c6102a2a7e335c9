// A run is all that decides what happens in the laboratory: a seed, the rules that are broken, and the visitor's acts.

/** Where a wire ends: a node, numbered from 1, or the bettors. */
export type Place = number;
export const BETTORS: Place = 0;

export const SIZES = [3, 5] as const;
export const CUSTOMERS = ["you", "ann"] as const;
export const ANSWERS = ["yes", "no"] as const;
export const RULES = ["early-answer", "any-vote", "no-keys"] as const;
export const NODE_ACTS = ["kill", "pause", "resume", "restart"] as const;

export type Customer = (typeof CUSTOMERS)[number];
export type Answer = (typeof ANSWERS)[number];
export type Rule = (typeof RULES)[number];
export type NodeAct = (typeof NODE_ACTS)[number];

export interface Wish {
  readonly customer: Customer;
  readonly answer: Answer;
  /** In whole units: 10 is 10.00. */
  readonly stake: number;
}

/** A bet as it travels. Bets are numbered from 1, and the number is the bet's key. */
export interface Order extends Wish {
  readonly key: number;
}

export type Act =
  /** Without `via`, the bet goes to the leader, as the entry point would send it. */
  | ({ readonly type: "bet"; readonly via?: Place } & Wish)
  | { readonly type: "repeat"; readonly key: number }
  | { readonly type: NodeAct; readonly node: Place }
  | { readonly type: "cut" | "mend"; readonly from: Place; readonly to: Place };

/** All times of the laboratory are whole simulated milliseconds since the nodes were switched on. */
export type TimedAct = Act & { readonly at: number };

export interface Run {
  readonly seed: number;
  readonly size: (typeof SIZES)[number];
  readonly broken: readonly Rule[];
  /** In the order of their times. */
  readonly acts: readonly TimedAct[];
}

/** By this time, the first leader is elected and all nodes follow it. */
export const OPENING_MS = 300;
/** Rewinding plays a run again from its start, so a run has bounds. This is half an hour at the usual speed. */
export const RUN_MS_MAX = 60_000;
export const ACTS_MAX = 200;
export const STAKE_MAX = 100;
export const SEED_MAX = 999_999_999;

export function nameOf(place: Place): string {
  return place === BETTORS ? "the bettors" : `node${place}`;
}
