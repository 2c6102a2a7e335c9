// Which commands a book at version 1 does not know.

import type { Command } from "../commands.ts";
import { COMMAND, declarationOf, isDeclared } from "./declared.ts";

/** The least version of the book that takes this command. `openBook` needs none: its rules set the version. */
export function versionNeeded(command: Command): number {
  if (isDeclared(command)) return declarationOf(command.type).since;
  return COMMAND[command.type] >= COMMAND.putFixture || hasNewFields(command) ? 2 : 1;
}

function hasNewFields(command: Command): boolean {
  if (command.type === "createGame") {
    const { strategy, virtualStake, commissionBp, margin, tick, odds, pushBp, stakeMin } = command.pricing;
    if (strategy === "quoted" || [strategy, virtualStake, commissionBp, margin, tick].includes(undefined))
      return true;
    return (odds ?? pushBp ?? stakeMin ?? command.marketType ?? command.line) !== undefined;
  }
  if (command.type === "settleGame") return command.grades !== undefined;
  if (command.type === "resettleGame")
    return (command.grades ?? command.voided ?? command.previewHash) !== undefined;
  if (command.type === "voidBet") return command.odds !== undefined;
  return command.type === "withdrawOutcome" && command.deduction !== undefined;
}
