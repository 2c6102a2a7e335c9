// What each role may do. A route names its access, and an admins' route the staff who may call it too.
import type { Book } from "@quorumbook/betting-core";
import { ProblemError } from "../contract/problem-codes.ts";
import type { Guard } from "../contract/route.ts";

export const ROLES = ["bettor", "support", "cashier", "trader", "operator", "admin"] as const;
export type Role = (typeof ROLES)[number];

/** Traders, support and cashiers neither bet nor have money of their own. */
export function isCustomer(role: Role): boolean {
  return role !== "trader" && role !== "support" && role !== "cashier";
}

/** @throws ProblemError `forbidden` if the role may not call the route */
export function requireRole(role: Role, guard: Guard, isWrite: boolean): void {
  if (isAllowed(role, guard, isWrite)) return;
  throw new ProblemError({ code: "forbidden", detail: `The role ${role} may not do this.`, facts: { role } });
}

export function isAllowed(role: Role, guard: Guard, isWrite: boolean): boolean {
  if (guard.access === "admin") return role === "admin" || guard.staff.some((staff) => staff === role);
  if (guard.access === "operator") return role === "admin" || role === "operator";
  return isCustomer(role) || !isWrite || "everyRole" in guard;
}

/** The rule that the book lacks for this role to call the route, if there is one. */
export function missingRule(role: Role, guard: Guard, { book }: { readonly book: Book }): string | undefined {
  const rule = guard.access === "admin" && role !== "admin" ? guard.staffRule : undefined;
  return rule !== undefined && book.rules()[rule] === undefined ? rule : undefined;
}

/** @throws ProblemError `forbidden` if the role needs a rule for the route, and the book lacks it */
export function requireRule(role: Role, guard: Guard, machine: { readonly book: Book }): void {
  const rule = missingRule(role, guard, machine);
  if (rule === undefined) return;
  const detail = `The role ${role} may do this only in a book with the rule "${rule}".`;
  throw new ProblemError({ code: "forbidden", detail, facts: { role } });
}
