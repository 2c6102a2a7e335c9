// Every route, message, header and code of the interface. The tour must meet each, or name the test that does.
import { readFileSync } from "node:fs";

/** The routes of both servers as `METHOD path`, from the OpenAPI files that `npm run docs:reference` writes. */
export const ROUTES = [
  "node-server/description/node-api.json",
  "auth-server/description/accounts-api.json",
].flatMap((file) => {
  const text = readFileSync(new URL(`../../../../packages/${file}`, import.meta.url), "utf8");
  const { paths } = JSON.parse(text) as { paths: Record<string, object> };
  // The tour's system has no identity provider, so it lacks those routes. auth-server's oidc.test.ts has them.
  return Object.entries(paths)
    .filter(([path]) => !path.startsWith("/api/auth/oidc/"))
    .flatMap(([path, methods]) => Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`));
});

/** Routes of which the tour meets a refusal alone. */
export const ROUTES_ELSEWHERE: Readonly<Record<string, string>> = {
  "GET /api/room": "system's integration/room.test.ts",
  "POST /api/room/refill": "system's integration/room.test.ts",
  "POST /api/site/end-hold": "the integration test site-book.test.ts",
  "POST /api/auth/room/join": "system's integration/room.test.ts",
  "POST /api/auth/room/return": "system's integration/room.test.ts",
  "POST /api/auth/room/host": "system's integration/room.test.ts",
  "GET /api/auth/room/removed": "auth-server's http/room-guests.test.ts",
  "GET /api/auth/room/code": "system's integration/room.test.ts",
  "PUT /api/auth/room/code": "system's integration/room.test.ts",
  "POST /api/cluster/members/{id}/promote":
    "node-server's integration/membership.test.ts, with a node that joins",
  "GET /api/cluster/halt": "node-server's http/setting-aside.test.ts, with a bug in the book",
  "POST /api/cluster/set-aside": "node-server's http/setting-aside.test.ts, with a bug in the book",
  "GET /api/cluster/archive/{id}": "test/integration/archive.test.ts, with nodes that archive at once",
  "GET /api/admin/reviews/{id}": "node-server's security/reviews.test.ts",
  "POST /api/admin/reviews/approve": "node-server's security/reviews.test.ts",
  "POST /api/admin/payments/{id}/decide-failure": "node-server's security/reviews.test.ts",
  "POST /api/auth/email/confirm": "auth-server's integration/owner-mails.test.ts, with a mail server",
  "POST /api/auth/terminal/confirm": "auth-server's http/second-factor.test.ts",
  "POST /api/auth/terminal/claim": "auth-server's http/second-factor.test.ts",
  "PUT /api/auth/news/push": "auth-server's integration/news.test.ts, with a push service",
  "POST /api/auth/news/chat/test": "auth-server's integration/news.test.ts, with a chat",
  "GET /api/overdue-results": "node-server's http/overdue.test.ts, in a book without deposits",
  "PUT /api/fixtures/{id}/proposal": "node-server's http/overdue.test.ts, in a book without deposits",
  "POST /api/admin/seasons": "node-server's http/club.test.ts, in a book without deposits",
  "GET /api/fixtures/{id}/picks": "node-server's http/club.test.ts, in a book without deposits",
  "POST /api/fixtures/{id}/pick": "node-server's http/points.test.ts, in a season for points",
  "POST /api/fixtures/{id}/joker": "node-server's http/points.test.ts, in a season for points",
  "POST /api/admin/points/adjustments": "node-server's http/points.test.ts, in a season for points",
  "GET /api/auth/site/logo": "auth-server's http/site.test.ts",
  "POST /api/auth/passkeys": "auth-server's http/second-factor.test.ts, with a device",
  "DELETE /api/auth/passkeys/{id}": "auth-server's http/second-factor.test.ts, with a device",
  "POST /api/auth/recovery-codes": "auth-server's http/second-factor.test.ts, with a device",
};

/** Codes of game nodes that the tour does not meet, and where they are. */
export const CODES_ELSEWHERE: Readonly<Record<string, string>> = {
  not_verified: "node-server's http/money.test.ts",
  too_many_waiting: "node-server's http/money.test.ts",
  too_many_payments: "node-server's http/money.test.ts",
  bets_open: "node-server's http/club.test.ts",
  result_not_overdue: "node-server's http/overdue.test.ts",
  pick_too_late: "node-server's http/points.test.ts",
  joker_locked: "node-server's http/points.test.ts",
  season_changing: "betting-core's club/seasons.test.ts",
  set_aside: "node-server's http/freezes.test.ts",
  frozen: "node-server's http/freezes.test.ts",
  name_taken: "auth-server's http/site.test.ts",
  payouts_held: "node-server's integration/payments/payouts.test.ts",
  review_required: "node-server's security/reviews.test.ts",
  review_changed: "node-server's security/reviews.test.ts",
  changed_meanwhile: "node-server's inbox/side-by-side.test.ts",
  customer_in_debt: "node-server's integration/payments/payouts.test.ts",
  allowance_not_due: "node-server's http/money.test.ts",
  second_factor_required: "auth-server's http/second-factor.test.ts",
  invitation_required: "auth-server's http/invitations.test.ts",
  second_person_required: "node-server's security/second-person.test.ts",
  already_done: "node-server's retries/after-approval.test.ts",
  archive_unavailable: "node-server's archive/routes.test.ts",
  book_ended: "node-server's integration/ended-node.test.ts",
  archive_forgotten: "node-server's archive/routes.test.ts",
  archive_not_copied: "node-server's integration/archive.test.ts",
  taken_over: "node-server's http/live-matches.test.ts",
  book_version: "node-server's http/trading.test.ts",
  drawn_game: "node-server's http/draws.test.ts",
  reveal_too_late: "node-server's http/draws.test.ts",
  unknown_seed: "node-server's http/draws.test.ts",
  margin_exceeded: "node-server's http/bets.test.ts",
  outcome_withdrawn: "node-server's http/games.test.ts",
  bet_closed: "node-server's http/bets.test.ts",
  no_cash_out: "node-server's http/bets.test.ts",
  part_not_offered: "node-server's http/partial-cash-out.test.ts",
  price_changed: "node-server's http/bets.test.ts",
  rate_limited: "settings.test.ts, and node-server's http/interface.test.ts",
  internal_error: "never meant to be; node-server's http/interface.test.ts",
  no_leader: "suites/faults.ts, without a majority",
  outcome_unknown: "suites/faults.ts, without a majority",
  overloaded: "node-server's http/interface.test.ts",
  change_in_progress: "node-server's http/cluster-admin.test.ts",
  history_changed: "node-server's http/history.test.ts",
  request_timeout: "node-server's http/client-error.test.ts",
  headers_too_large: "node-server's http/client-error.test.ts",
  not_on_nats: "node-server's integration/nats/nats-cluster.test.ts",
  transfer_failed: "node-server's http/cluster-admin.test.ts",
};

export const CLIENT_MESSAGES = ["authenticate", "subscribe", "unsubscribe", "ping", "placeBet"] as const;

/** Messages of nodes that the tour does not meet, and where they are. */
export const MESSAGES_ELSEWHERE: Readonly<Record<string, string>> = {
  authExpired: "settings.test.ts",
};

export const REQUEST_HEADERS = [
  "authorization",
  "book-min-index",
  "idempotency-key",
  "x-request-id",
] as const;
export const ANSWER_HEADERS = [
  "book-index",
  "book-command-index",
  "retry-after",
  "www-authenticate",
  "x-request-id",
] as const;
