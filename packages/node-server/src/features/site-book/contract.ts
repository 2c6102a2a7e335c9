// The routes that only a site's book has: see docs/guides/your-own-site.md.
import { Type } from "typebox";
import { Consistency, paging } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, orNull, pageOf, Text, Time, UserId } from "../../contract/scalars.ts";
import { UserParams } from "../customers/schemas.ts";
import { tally } from "../profit-by-day/contract.ts";

const SiteUser = closed({ userId: UserId, name: orNull(Type.String()), blocked: Type.Boolean() });
const Row = closed({
  rank: orNull(Id),
  name: orNull(Type.String()),
  userId: Type.Optional(Type.With(UserId, { description: "A user gets it only in their own row" })),
  ...tally,
});

const backEnd = { access: "admin", scopes: ["site"], staff: [] } as const;
const write = { ...backEnd, key: "optional", secondPerson: null } as const;

export const SITE_BOOK_ROUTES = {
  "POST /api/site/tokens": {
    ...write,
    summary: "Signs in a user of your site, and opens their account if it is new",
    description:
      "Only the site's key may call it, and no admin. The token can bet, cash out and read its own account. " +
      "It ends early if the user is blocked, or the key is replaced. A blocked user gets `user_blocked`.",
    repeat: { is: "harmless", because: "it only gives another token for the same account" },
    body: closed({
      userId: Type.With(UserId, {
        description:
          "Your own id of the user: 1 to 64 of `A-Z a-z 0-9 _ . : @ | + = ~ -`, but no number of 13 digits",
      }),
      name: Type.Optional(
        Type.With(Text, {
          maxLength: 64,
          description: "What other users see. Without it, the last name stays",
        }),
      ),
    }),
    answer: closed({
      accessToken: Type.String(),
      expiresIn: Type.With(Count, { description: "Seconds" }),
    }),
  },
  "GET /api/site/users": {
    ...backEnd,
    summary: "The users of your site, newest first",
    query: closed({
      ids: Type.Optional(
        Type.String({
          pattern: "^[^,]{1,64}(?:,[^,]{1,64}){0,49}$",
          description: "Lists only these users: up to 50 ids, with commas between them",
        }),
      ),
      ...paging,
      consistency: Consistency,
    }),
    answer: pageOf(SiteUser),
  },
  "PUT /api/site/users/:id": {
    ...write,
    summary: "Blocks or unblocks a user of your site",
    description:
      "A blocked user gets no token, no deposit and no bonus, and leaves the leaderboard. Their open bets stand, and " +
      "their coins can be withdrawn.",
    params: UserParams,
    body: closed({ blocked: Type.Boolean() }),
    answer: SiteUser,
  },
  "DELETE /api/site/users/:id": {
    ...write,
    summary: "Erases the name of a user of your site, and blocks them",
    description:
      "It gets `account_not_empty` while the user has coins, a debt or an open bet. Their id stays in the ledger. " +
      "If you unblock it later, the account returns with its past results.",
    params: UserParams,
    answer: SiteUser,
  },
  "GET /api/site/leaderboard": {
    access: "user",
    scopes: ["site"],
    summary: "The leaderboard of your site's users by their display names, best first",
    description:
      "It counts like `GET /api/table`, and needs the same rule. `own` is the row of a user who asks.",
    query: closed({ competition: Type.Optional(Text), ...paging, consistency: Consistency }),
    answer: closed({ items: Type.Array(Row), nextCursor: orNull(Type.String()), own: orNull(Row) }),
  },
  "POST /api/site/end-hold": {
    ...write,
    summary: "Lets bets and withdrawals continue after a restore",
    description:
      "First send each transfer since `statementFrom` of `GET /api/admin/restore` to " +
      "`POST /api/admin/payments/report`, with the status `done`.",
    body: closed({
      lacksUntil: Type.With(Time, {
        description: "From that response, so that it ends no later restore's hold",
      }),
    }),
    answer: closed({ changed: Type.Boolean() }),
  },
} as const satisfies Routes;
