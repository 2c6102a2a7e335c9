// What the key of a program may do. Each route names its scopes, and the account's role applies as well.
import { ProblemError } from "../contract/problem-codes.ts";
import type { Scope } from "../contract/route.ts";

/** A key may also do all that these other scopes allow. */
const INCLUDED: Readonly<Partial<Record<Scope, readonly Scope[]>>> = {
  feed: ["prices"],
  site: ["games", "feed", "prices", "results"],
};

/**
 * @param action what the caller tries, for the message
 * @throws ProblemError `forbidden` if the caller uses a key whose scope is not among those allowed
 */
export function requireScope(
  { scope, role }: { readonly scope?: Scope; readonly role: string },
  allowed: readonly Scope[],
  action: string,
): void {
  if (isInScope(scope, allowed)) return;
  throw new ProblemError({
    code: "forbidden",
    detail: `A key with the scope "${scope}" may not ${action}.`,
    facts: { role, scope },
  });
}

/** @param scope undefined for a person's token, which no scope limits */
export function isInScope(scope: Scope | undefined, allowed: readonly Scope[]): boolean {
  if (scope === undefined || allowed.includes(scope)) return true;
  return INCLUDED[scope]?.some((included) => allowed.includes(included)) === true;
}
