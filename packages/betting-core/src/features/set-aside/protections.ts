// The commands that can protect a customer or the house. No freeze refuses them. If one of them is set aside, its subject
// stops betting, and the release carries it out.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { isRefusal } from "../../kernel/base/rejected.ts";
import { closeGame, suspendGame } from "../../kernel/games/change-status.ts";
import { setTerms } from "../customers/set-terms.ts";
import { setLimits, withoutLoosening } from "../limits/set-limits.ts";
import { setMarginMax } from "../market-limits/set-margin-max.ts";
import { changeFixture } from "../matches/change-fixture.ts";
import { linkAccounts } from "../persons/link-accounts.ts";
import { setBreak } from "../persons/set-break.ts";
import { pullEmergencyStop } from "../stopping/emergency-stop.ts";

/** Each comes with the fields that keep it from loosening anything when a release carries it out. */
const PROTECTIONS = [
  [suspendGame, {}],
  [closeGame, {}],
  [changeFixture, {}],
  [pullEmergencyStop, {}],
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

/**
 * A refusal is passed over: it means that there is nothing left to protect.
 *
 * @returns whether it was accepted
 */
export function carryOutProtection(state: BookState, kept: Command): boolean {
  const command = kept.type === "setLimits" ? withoutLoosening(state, kept) : kept;
  const [declaration, strict] = PROTECTIONS.find(([{ type }]) => type === command.type)!;
  return !isRefusal((declaration as Declaration<Command, object>).decide(state, { ...command, ...strict }));
}
