// Only auth-server knows who is staff, who is disabled, and who has signed up.
import { userId, type UserId } from "@quorumbook/betting-core";
import { Type } from "typebox";
import { ProblemError } from "../contract/problem-codes.ts";
import { compileGuard } from "../contract/validation.ts";
import type { Deadline } from "../replication/log/deadline.ts";
import type { PostToAuth } from "./auth-link.ts";

/** The rest of the request's time is for opening the account, and for the write itself. */
const BETTORS_WAIT_MS = 2_000;

/** A cashier waits for this, so it is short. */
const DISABLED_WAIT_MS = 1_000;

/** The health report has waited for the members already. */
const MISSING_WAIT_MS = 1_000;

const guard = compileGuard(Type.Object({ userIds: Type.Array(Type.String()) }));

export async function listedUsers(post: PostToAuth, list: "staff" | "disabled"): Promise<UserId[]> {
  return usersIn(await post(list, {}));
}

/** Returns those of at most 1 000 ids that are disabled or erased. */
export async function disabledAmong(post: PostToAuth, userIds: readonly string[]): Promise<UserId[]> {
  return usersIn(await post("disabled", { userIds }, DISABLED_WAIT_MS));
}

/**
 * Returns those of the ids that belong to bettors who are not erased.
 *
 * @param post a node without the accounts' address has none, and knows no bettor
 * @throws ProblemError `overloaded` if the accounts do not answer
 */
export async function bettorsAmong(
  post: PostToAuth | undefined,
  userIds: readonly string[],
  deadline: Deadline,
): Promise<ReadonlySet<UserId>> {
  if (post === undefined) return new Set();
  try {
    return new Set(
      usersIn(await post("bettors", { userIds }, Math.ceil(deadline.within(BETTORS_WAIT_MS)) || 1)),
    );
  } catch (cause) {
    const detail =
      "The book does not have this customer yet, and auth-server does not respond; nothing was changed. Try again.";
    throw new ProblemError({ code: "overloaded", detail, retryAfter: 1 }, { cause });
  }
}

/** Returns those of at most 1 000 ids that the user database lacks. It still has the id of an erased user. */
export async function usersMissingAmong(post: PostToAuth, userIds: readonly string[]): Promise<UserId[]> {
  return usersIn(await post("missing", { userIds }, MISSING_WAIT_MS));
}

function usersIn(answer: unknown): UserId[] {
  if (!guard.accepts(answer)) throw new Error("auth-server did not return a list of users");
  return answer.userIds.map(userId);
}
