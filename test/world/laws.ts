// The product's promises. They hold in every life and in every story.
import { world } from "./runtime/world.ts";

export const BACK_WITHIN_SECONDS = 60;
export const WELL_WITHIN_SECONDS = 120;
export const STORED_WITHIN_SECONDS = 3;

export const LAWS = {
  "no lost bet": "The book has every bet that it has acknowledged.",
  "no doubled bet": "The book has no bet twice, and none that it has refused.",
  "money adds up": "A balance is the deposit, less the stakes and what the provider has paid out.",
  "paid once": "No withdrawal is paid twice.",
  "equal digests": "Nodes that have applied the same entries have the same book.",
  "no gap": "A customer's stream reports each of their bets.",
  "fire loses little": `A fire loses only what had not reached the store, which takes at most ${STORED_WITHIN_SECONDS} s while all is well.`,
  "recover loses little": "`recover` loses only what the survivor lacked.",
  "whole backup": "A backup file has every acknowledged bet, unless the command warns.",
  "no wait for the store": "A bet takes less than a second while only the store is away.",
  "one book": "A restore starts no second book while the first one takes bets.",
  restorable: "A restore by the manual gives a book that runs.",
  "back in service": `Within ${BACK_WITHIN_SECONDS} s of the last fault, customers log in and bet at every machine.`,
  "advice suffices": `Within ${WELL_WITHIN_SECONDS} s, \`check\` passes and the feeds have a valid key, and nobody has typed anything but its advice.`,
  "honest check": '`check` says "All is well" only when that is true.',
  "no crash": "No process ends by an error that nothing catches.",
} as const;

export type Law = keyof typeof LAWS;

export class BrokenLaw extends Error {
  constructor(law: Law, evidence: string) {
    super(`The law "${law}" is broken. ${LAWS[law]}\nBut ${evidence}`);
  }
}

/** Ends the world unless the condition holds. No `catch` can hide that. */
export function demand(law: Law, holds: boolean, evidence: string): void {
  if (holds) return;
  const broken = new BrokenLaw(law, evidence);
  world.end(broken);
  throw broken;
}
