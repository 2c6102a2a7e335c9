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
  "held payouts":
    "No withdrawal is paid while the store is gone, or while the book that a restore has replaced may still pay.",
  "read your writes":
    "Every machine that answers shows a customer the bets that the book has acknowledged to them.",
  "equal digests": "Nodes that have applied the same entries have the same book.",
  "no gap": "A customer's stream reports each of their bets.",
  "true feed":
    "A consumer of the change feed ends with the book's items and balances, and no id names two items.",
  "fire loses little": `A fire loses only what had not reached the store, which takes at most ${STORED_WITHIN_SECONDS} s while all is well.`,
  "recover loses little":
    "`recover` loses only what both the survivor and the backup lacked, unless it is told otherwise.",
  "no silent rollback": "`check` reports a cluster that is behind its backup, or has forked.",
  "whole backup": "A backup file has every acknowledged bet, unless the command warns.",
  "whole store": "Once all is well, the store gives the book that the nodes have.",
  "whole accounts":
    "A restore gives back every table of the accounts, except for the last seconds and what the manual says does not come back.",
  "sound backup":
    "`verify` passes a backup that nobody has damaged, at whatever moment its book has stopped.",
  "nothing outside stops a bet":
    "Bets go on at once while only the store, or a folder that is tried, is away.",
  "one fault is no outage": "With one machine or one link out of order, the others serve within seconds.",
  "one book":
    "Neither a restore, nor `recover`, nor a machine that returns takes a bet next to the living book.",
  "removed is out": "A removed machine has none of the secrets that the members use.",
  restorable: "A restore by the manual gives a book that runs, and needs no `--accept-gaps`.",
  "no bet under a stop":
    "A bet or a cash-out is taken only while no stop stands, and no market is suspended without one.",
  "own stops": "A stop ends only by its owner, or by a person's Resume.",
  "stays stopped": "The emergency stop and a revoked feed outlast a restore.",
  "back in service": `Within ${BACK_WITHIN_SECONDS} s of the last fault, customers log in and bet at every machine.`,
  "advice suffices": `Within ${WELL_WITHIN_SECONDS} s, \`check\` passes and the feeds have a valid key, and nobody has typed anything but its advice.`,
  "honest check": '`check` says "All is well" only when that is true.',
  "no false alarm":
    "`check` names no fault that is not there, and never says that nobody can bet while somebody does.",
  "harmless advice": "`check` advises nothing that would harm a living book.",
  "sound files": "No kill and no power cut leaves a file that the next start takes for damaged.",
  "clean stop": "A server stops when it is told to, unless its disk or its database hangs.",
  "no crash":
    "No process ends by an error that nothing catches, no command prints a stack, and no request gets a 500.",
} as const;

export type Law = keyof typeof LAWS;

export class BrokenLaw extends Error {
  readonly law: Law;

  constructor(law: Law, evidence: string) {
    super(`The law "${law}" is broken. ${LAWS[law]}\nBut ${evidence}`);
    this.law = law;
  }
}

/** Ends the world unless the condition holds. No `catch` can hide that. */
export function demand(law: Law, holds: boolean, evidence: string): void {
  if (holds) return;
  const broken = new BrokenLaw(law, evidence);
  world.end(broken);
  throw broken;
}
