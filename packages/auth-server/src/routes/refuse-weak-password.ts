// Refuses a request whose new password breaks the policy.
import { ProblemError } from "../http/problem.ts";
import { passwordWeakness } from "../passwords/password-policy.ts";

/** @throws ProblemError `invalid_request` naming the field at `path` */
export function refuseWeakPassword(path: string, password: string): void {
  const message = passwordWeakness(password);
  if (message === undefined) return;
  throw new ProblemError({
    code: "invalid_request",
    detail: "This password is not allowed. See `errors` for the reason.",
    facts: { errors: [{ path, message }] },
  });
}
