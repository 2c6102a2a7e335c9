// The refusals for a password that could not be confirmed.
import type { NotConfirmed } from "../accounts/confirm-password.ts";
import { OVERLOADED, ProblemError } from "../http/problem.ts";

export function unconfirmed(why: NotConfirmed): ProblemError {
  if (why === "full") return new ProblemError(OVERLOADED);
  if (why === "wrong_password") {
    return new ProblemError({ code: "wrong_password", detail: "The current password is wrong." });
  }
  return new ProblemError({
    code: "rate_limited",
    detail: "Too many wrong passwords.",
    retryAfter: why.retryAfter,
  });
}
