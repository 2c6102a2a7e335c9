// Where customers' limits and breaks meet the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import type { MinorUnits } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { DepositRefusal } from "../../kernel/hooks.ts";
import { excluded } from "./breaks.ts";
import { betLimitReached, depositLimitReached } from "./limits.ts";
import { countPayment } from "./net-deposits.ts";

/** A held bet has passed this test when it arrived. */
export function refuseOnBreak(
  state: BookState,
  account: number,
  at: number,
  isHeld: boolean,
): Rejection | undefined {
  return isHeld ? undefined : excluded(state, account, at);
}

export function refuseDepositOnBreak(state: BookState, account: number): DepositRefusal | undefined {
  return excluded(state, account, state.at);
}

export function countNetDeposit(state: BookState, account: number, amount: number): void {
  if (state.version >= SINCE.persons) countPayment(state, account, amount);
}

export function limitRefusalAgain(
  state: BookState,
  command: Command,
  code: RejectionCode,
): Rejection | undefined {
  const account = state.accounts.find(command.actor);
  if (code === "excluded") return excluded(state, account, state.at);
  if (code !== "limit_reached") return undefined;
  if (command.type === "deposit") return depositLimitAgain(state, account, command.amount);
  if (command.type !== "placeBet" && command.type !== "fundQuestion") return undefined;
  const stake = command.type === "placeBet" ? command.stake : command.subsidy;
  // If no limit is reached any more, the whole stake remains.
  return (
    betLimitReached(state, account, stake, state.at) ?? {
      code,
      limit: "stake",
      window: "day",
      remaining: stake,
    }
  );
}

export function depositLimitAgain(state: BookState, account: number, amount: MinorUnits): Rejection {
  return (
    depositLimitReached(state, account, amount) ?? {
      code: "limit_reached",
      limit: "deposit",
      window: "day",
      remaining: amount,
    }
  );
}
