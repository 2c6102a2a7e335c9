// What the key of a program may do. Everything that is not listed is refused, and the account's role applies as well.
import { ProblemError } from "../contract/problem-codes.ts";

export const SCOPES = ["prices", "results", "bets", "read", "feed", "cashier"] as const;
export type Scope = (typeof SCOPES)[number];

export const PERSONAL_STREAM = "authenticate on a WebSocket";
export const PLACE_BET = "POST /api/bets";
const SET_TERMS = "PUT /api/admin/users/:id/terms";

const OWN_ACCOUNT = [
  PERSONAL_STREAM,
  "GET /api/balance",
  "GET /api/transactions",
  "GET /api/limits",
  "GET /api/bets",
  "GET /api/bets/:id",
  "GET /api/bets/:id/receipt",
  "GET /api/bets/:id/cash-out",
];

const PRICES = [
  "PUT /api/games/:id/prices",
  "PUT /api/prices",
  "POST /api/games/:id/suspend",
  "POST /api/games/:id/resume",
  "POST /api/fixtures/:id/suspend",
  "POST /api/fixtures/:id/resume",
];

const ACTIONS_BY_SCOPE: Readonly<Record<Scope, ReadonlySet<string>>> = {
  prices: new Set(PRICES),
  feed: new Set([
    ...PRICES,
    "GET /api/admin/fixtures",
    "POST /api/admin/fixtures",
    "POST /api/fixtures/:id/facts/preview",
    "POST /api/fixtures/:id/facts",
    "PUT /api/feeds/:name",
  ]),
  cashier: new Set([
    PERSONAL_STREAM,
    "GET /api/admin/payments",
    "POST /api/admin/payments",
    "POST /api/admin/payments/:id/confirm",
    "POST /api/admin/payments/:id/fail",
    "GET /api/admin/users/:id",
    SET_TERMS,
  ]),
  results: new Set([
    "POST /api/games/:id/close",
    "POST /api/games/:id/settle/preview",
    "POST /api/games/:id/settle",
    "POST /api/fixtures/:id/facts/preview",
    "POST /api/fixtures/:id/facts",
  ]),
  bets: new Set([...OWN_ACCOUNT, PLACE_BET, "POST /api/bets/:id/cash-out"]),
  read: new Set([...OWN_ACCOUNT, "GET /api/cluster/figures"]),
};

/**
 * @param action a route's method and pattern
 * @throws ProblemError `forbidden` if the caller uses a key whose scope does not list the action
 */
export function requireScope(
  { scope, role }: { readonly scope?: Scope; readonly role: string },
  action: string,
): void {
  if (scope === undefined || ACTIONS_BY_SCOPE[scope].has(action)) return;
  if (scope === "read" && action.startsWith("GET /api/admin/")) return;
  throw new ProblemError({
    code: "forbidden",
    detail: `A key with the scope "${scope}" may not ${action}.`,
    facts: { role, scope },
  });
}

/** @throws ProblemError `forbidden` if a cashier's key sets other terms of a customer than `verified` */
export function requireScopeOfBody(
  { scope, role }: { readonly scope?: Scope; readonly role: string },
  action: string,
  body: unknown,
): void {
  if (scope !== "cashier" || action !== SET_TERMS) return;
  const fields = Object.keys(body ?? {}).filter((field) => field !== "reason");
  if (fields.length === 1 && fields[0] === "verified") return;
  throw new ProblemError({
    code: "forbidden",
    detail: 'A key with the scope "cashier" may set only `verified` in the terms of a customer.',
    facts: { role, scope },
  });
}
