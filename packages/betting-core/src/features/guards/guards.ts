// What protects a book from its own staff. The book only keeps the guards; the servers enforce them.

import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";

/** The kinds of action that can need two admins. `bankroll` includes `payments`. */
export const GUARDED_ACTIONS = ["settle", "void", "bankroll", "payments"] as const;
/** A kind of action that can need two admins. */
export type GuardedAction = "settle" | "void" | "bankroll" | "payments";

/** What every server of a book enforces. */
export interface Guards {
  /** These actions need two admins. */
  readonly secondPerson: readonly GuardedAction[];
  /** Staff have their rights only after a login with a passkey or recovery code. */
  readonly staffPasskeys: boolean;
  /** With `bankroll`: what all cash-outs may gain before their results. Null leaves that to the rules. */
  readonly saleGainMax: number | null;
}

/** The guards of a book. */
export interface GuardsView extends Guards {
  /** How often they have changed. */
  readonly revision: number;
}

/** It has one row, from the first change on. */
export const GUARDS: TableDeclaration = { tag: 190, section: 190, digestPart: "counters" };

export const NO_GUARDS: GuardsView = {
  secondPerson: [],
  staffPasskeys: false,
  saleGainMax: null,
  revision: 0,
};

export function needsTwo({ secondPerson }: Guards, action: GuardedAction): boolean {
  return secondPerson.includes(action) || (action === "payments" && secondPerson.includes("bankroll"));
}

/** Replaces the named guards. Guards that mean the same come out as the same JSON. */
export function changedGuards(before: Guards, change: Partial<Guards>): Guards {
  const {
    secondPerson = before.secondPerson,
    staffPasskeys = before.staffPasskeys,
    saleGainMax = before.saleGainMax,
  } = change;
  const implied = secondPerson.includes("bankroll") ? "payments" : undefined;
  return {
    secondPerson: GUARDED_ACTIONS.filter((action) => secondPerson.includes(action) && action !== implied),
    staffPasskeys,
    saleGainMax,
  };
}

/** Takes the stricter value of each guard. */
export function stricterGuards(one: Guards, other: Partial<Guards>): Guards {
  const bound = Math.min(one.saleGainMax ?? Infinity, other.saleGainMax ?? Infinity);
  return changedGuards(one, {
    secondPerson: [...one.secondPerson, ...(other.secondPerson ?? [])],
    staffPasskeys: one.staffPasskeys || other.staffPasskeys === true,
    saleGainMax: bound === Infinity ? null : bound,
  });
}

/** Names the guards that are weaker in `guards` than in `wanted`. */
export function weakerGuards(guards: Guards, wanted: Partial<Guards>): (keyof Guards)[] {
  const [own, strict] = [changedGuards(guards, {}), stricterGuards(guards, wanted)];
  return (Object.keys(own) as (keyof Guards)[]).filter((name) => String(own[name]) !== String(strict[name]));
}
