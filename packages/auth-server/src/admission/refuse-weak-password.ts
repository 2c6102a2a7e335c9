// Refuses a request whose new password breaks the policy.
import { ProblemError } from "../http/problem.ts";
import { passwordWeakness } from "../passwords/password-policy.ts";

/** @throws ProblemError `invalid_request` naming the field at `path` */
export function refuseWeakPassword(path: string, password: string, lengthMin: number): void {
  const message = passwordWeakness(password, lengthMin);
  if (message === undefined) return;
  throw new ProblemError({
    code: "invalid_request",
    detail: `The password ${message}.`,
    facts: { errors: [{ path, message }] },
  });
}
