// The routes of freezes: see docs/operate/halts.md.
import { Type } from "typebox";
import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Id, Text, Time, UserId } from "../../contract/scalars.ts";

const FrozenSubject = closed({
  kind: Type.String({
    description:
      "`match`, `market`, `multiple`, `payment`, `account`, `feed`, `import`, `task`, `book` or `payouts`",
  }),
  id: Type.Optional(Type.Integer()),
  userId: Type.Optional(UserId),
  ref: Type.Optional(Type.String()),
  task: Type.Optional(Type.String()),
});

export const FreezeAnswer = closed({
  id: Id,
  at: Time,
  command: Type.String({ description: "The type of the command that was quarantined" }),
  by: UserId,
  subjects: Type.Array(FrozenSubject),
  text: Type.String({ description: "What happened and what has stopped, for a person" }),
});
export type FreezeAnswer = Type.Static<typeof FreezeAnswer>;

export const FREEZE_ROUTES = {
  "GET /api/admin/freezes": {
    summary: "What is frozen because a rule failed or the money does not add up, oldest first",
    description: "The `id` of a freeze is the log index of the entry that caused it.",
    query: ReadQuery,
    answer: closed({ items: Type.Array(FreezeAnswer) }),
    access: "admin",
    scopes: ["read"],
    staff: ["trader", "cashier"],
  },
  "POST /api/admin/freezes/:id/unfreeze": {
    summary: "Releases a freeze, after an upgrade has fixed the bug",
    description:
      "The entry stays refused. Skipped work is done, and the markets of a released match are " +
      "suspended. `changed` is false if there is no such freeze.",
    params: IdParams,
    body: closed({ reason: Text }),
    answer: closed({ changed: Type.Boolean() }),
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "ifRisky",
  },
} as const satisfies Routes;
