// The site's key and its users' tokens count only in a site's book, whatever the user database says.
import { isSiteBook, isSiteUserId, siteUserOf } from "@quorumbook/betting-core/internal";
import { ProblemError } from "../contract/problem-codes.ts";
import { rejectionProblem } from "../contract/rejection-problem.ts";
import type { BookServices } from "../services/book-services.ts";
import { type Identity, isStaff, unauthenticated } from "./identity.ts";

/**
 * All that the token of a site's user may call, besides the routes for anyone. It is a list, so that a new route is closed
 * to them until somebody has checked that it moves no coins, and names no other user.
 */
export const SITE_USER_ROUTES: ReadonlySet<string> = new Set([
  "GET /api/account",
  "GET /api/balance",
  "GET /api/transactions",
  "GET /api/results",
  "GET /api/requests/:key",
  "POST /api/requests/:key/give-up",
  "GET /api/site/leaderboard",
  "POST /api/caps",
  "POST /api/bets",
  "GET /api/bets",
  "GET /api/bets/refused",
  "GET /api/bets/:id",
  "GET /api/bets/:id/receipt",
  "GET /api/bets/:id/cash-out",
  "POST /api/bets/:id/cash-out",
  "POST /api/multiples",
  "POST /api/multiples/preview",
  "GET /api/multiples",
  "GET /api/multiples/:id",
  "GET /api/multiples/:id/receipt",
  "GET /api/multiples/:id/cash-out",
  "POST /api/multiples/:id/cash-out",
]);

/** @throws ProblemError if this book does not take the caller at all */
export function requireOfThisBook(identity: Identity, { machine, permissions }: BookServices): Identity {
  const { userId, isSiteUser = false, scope } = identity;
  const isOfSite = isSiteUser || scope === "site";
  if (!isSiteBook(machine.book)) {
    if (!isOfSite) return identity;
    // A node that has not read its log yet cannot tell, and a back end would not retry after a 403.
    permissions.require("read");
    if (!machine.opened)
      throw new ProblemError({ code: "overloaded", detail: "The book is not open yet.", retryAfter: 1 });
    throw new ProblemError({
      code: "forbidden",
      detail: "A site's key and tokens work only in a site's book.",
    });
  }
  // A very old user database has short ids, and its owner must not get the account of the site's user with that id.
  if (isSiteUser !== isSiteUserId(userId)) throw unauthenticated();
  if (!isSiteUser && !isStaff(identity))
    throw new ProblemError({ code: "forbidden", detail: "This book serves only the users of its site." });
  if (isSiteUser && siteUserOf(machine.book, userId)?.blocked)
    throw new ProblemError(rejectionProblem({ code: "user_blocked" }));
  return identity;
}

/** @throws ProblemError `forbidden` */
export function requireSiteUserRoute(route: string): void {
  if (SITE_USER_ROUTES.has(route.replace(/^HEAD /, "GET "))) return;
  const detail = "The token of a site's user can only bet, cash out and read its own account.";
  throw new ProblemError({ code: "forbidden", detail, facts: { role: "bettor" } });
}
