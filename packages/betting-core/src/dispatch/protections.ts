// The commands that can protect a customer or the house. No freeze refuses them. If one of them is set aside, its subject
// stops betting, and the release carries it out.

import type { Command } from "../commands.ts";
import { setLimits, withoutLoosening } from "../features/accounts/set-limits.ts";
import { setTerms } from "../features/customers/set-terms.ts";
import { changeFixture } from "../features/fixtures/change-fixture.ts";
import { closeGame, suspendGame } from "../features/games/change-status.ts";
import { setMarginMax } from "../features/market-limits/set-margin-max.ts";
import { linkAccounts } from "../features/persons/link-accounts.ts";
import { setBreak } from "../features/persons/set-break.ts";
import type { BookState } from "../state/book-state.ts";
import type { Declaration } from "./declaration.ts";

/** Each comes with the fields that keep it from loosening anything when a release carries it out. */
const PROTECTIONS = [
  [suspendGame, {}],
  [closeGame, {}],
  [changeFixture, {}],
  [setMarginMax, { onlyLower: true }],
  [setLimits, {}],
  [setBreak, {}],
  [linkAccounts, {}],
  [setTerms, { onlyStricter: true }],
] as const;

export function isProtection(command: Command): boolean {
  if (command.type === "changeFixture") return command.to === "suspended";
  return PROTECTIONS.some(([{ type }]) => type === command.type);
}

/** A refusal is passed over: it means that there is nothing left to protect. */
export function carryOutProtection(state: BookState, kept: Command): void {
  const command = kept.type === "setLimits" ? withoutLoosening(state, kept) : kept;
  for (const [declaration, strict] of PROTECTIONS) {
    if (declaration.type === command.type)
      (declaration as Declaration<Command, object>).decide(state, { ...command, ...strict });
  }
}
