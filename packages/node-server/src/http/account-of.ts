// Finds the customer whom a request names.
import type { AccountView, UserId } from "@quorumbook/betting-core";
import { ProblemError } from "../contract/problem-codes.ts";
import type { Deadline } from "../replication/log/deadline.ts";
import type { Services } from "../services.ts";

export function accountOf({ machine }: Services, id: string): AccountView {
  const account = machine.book.account(id as UserId);
  if (account !== undefined) return account;
  throw new ProblemError({
    code: "not_found",
    detail: `User ${id} has no account. It opens with the user's first request.`,
  });
}

/** A write must not be refused only because this node has not applied the new account yet. */
export async function customerToChange(services: Services, id: string, deadline: Deadline): Promise<UserId> {
  services.gateway.requireVersion(2);
  if (!services.machine.book.hasAccount(id as UserId)) await services.gateway.barrier(deadline);
  return accountOf(services, id).userId;
}
