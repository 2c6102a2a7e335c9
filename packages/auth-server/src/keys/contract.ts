// The routes of the keys of programs.
import { OPEN_LIST } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { CONFIRMATION_REFUSALS, type Routes } from "../contract/route.ts";
import { DateTime, Id, Label, OrNull, PageQuery } from "../http/schemas.ts";
import { SCOPES, SITE_SCOPE } from "../tokens/program-key.ts";

export const KeyBody = Type.Object(
  {
    name: Label,
    scope: Type.Enum(SCOPES, { description: OPEN_LIST }),
    expiresAt: Type.Optional(DateTime),
    userId: Type.Optional(Id),
    currentPassword: Type.Optional(Type.String({ maxLength: 1024, description: "a customer must send it" })),
  },
  { additionalProperties: false },
);

export const KeyAnswer = Type.Object({
  id: Type.String(),
  name: Type.String(),
  scope: Type.Enum([...SCOPES, SITE_SCOPE], { description: OPEN_LIST }),
  userId: Type.String(),
  username: Type.String(),
  createdAt: DateTime,
  expiresAt: DateTime,
  uses: Type.Integer(),
  lastUsedAt: OrNull(DateTime),
});
const NewKeyAnswer = Type.Object({
  ...KeyAnswer.properties,
  key: Type.String({ description: "shown only once" }),
});
const KeyListAnswer = Type.Object({ items: Type.Array(KeyAnswer), nextCursor: OrNull(Type.String()) });

const owners = { access: "user", roles: ["bettor", "admin"] } as const;

export const KEY_ROUTES = {
  "GET /api/auth/keys": {
    ...owners,
    summary: "API keys, newest first: all for an admin, and their own for a customer",
    description:
      "A customer sees every key of their account, whoever has made it. `uses` counts requests " +
      "that need a token, and bets over WebSocket. Nodes report it every two seconds, so failures make it " +
      "inexact.",
    query: PageQuery,
    answer: KeyListAnswer,
  },
  "POST /api/auth/keys": {
    ...owners,
    summary: "Create an API key",
    description:
      "The key acts for the caller: nobody can make one for another account. A customer has up to ten, " +
      "with the scope `bets` or `read`. A key lasts 90 days, or until `expiresAt`, two years at most. " +
      "During a key's last two weeks, the nodes' responses have its expiry in the header `Book-Key-Ends`. " +
      "Afterwards their 401 says when it expired. Where payments need two admins, only `quorumbook " +
      "create-key` makes a cashier's key. docs/security/accounts.md explains the scopes.",
    body: KeyBody,
    answer: NewKeyAnswer,
    status: 201,
    refusals: CONFIRMATION_REFUSALS,
    secondPerson: "guarded",
  },
  "DELETE /api/auth/keys/:id": {
    ...owners,
    summary: "Revoke an API key",
    params: Type.Object({ id: Type.String() }),
    answer: null,
    refusals: ["not_found"],
    secondPerson: "bounded",
  },
} as const satisfies Routes;
