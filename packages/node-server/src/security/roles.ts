// What each role may do. A route names its access; traders and support get the listed part of the admins' routes.
import { ProblemError } from "../contract/problem-codes.ts";

export const ROLES = ["bettor", "support", "trader", "operator", "admin"] as const;
export type Role = (typeof ROLES)[number];

type Access = "user" | "operator" | "admin";

/** Matches, prices and results. Voiding chosen bets moves customers' money, so it stays with admins. */
const TRADING = [
  /^\w+ \/api\/games(?!.*\/void-bets$)(?:\/|$)/,
  /^\w+ \/api\/(?:admin\/)?(?:fixtures|prices)(?:\/|$)/,
  /^GET \/api\/admin\/(?:games\/|(?:book|rules|feeds)$)/,
];
const CUSTOMER_FILES = /^GET \/api\/admin\/(?:users|bets)\//;

/** Traders and support neither bet nor move money. */
export function isCustomer(role: Role): boolean {
  return role !== "trader" && role !== "support";
}

/**
 * @param action a route's method and pattern
 * @throws ProblemError `forbidden` if the role does not allow the action
 */
export function requireRole(role: Role, access: Access, action: string): void {
  if (isAllowed(role, access, action)) return;
  throw new ProblemError({ code: "forbidden", detail: `The role ${role} may not do this.`, facts: { role } });
}

function isAllowed(role: Role, access: Access, action: string): boolean {
  if (access === "user") return isCustomer(role) || action.startsWith("GET ");
  if (role === "admin") return true;
  if (access === "operator") return role === "operator";
  if (role === "trader") return TRADING.some((routes) => routes.test(action));
  return role === "support" && CUSTOMER_FILES.test(action);
}
