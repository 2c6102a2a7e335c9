// The routes about what accounts share: see docs/guides/safer-gambling.md.
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, OrNull } from "../http/schemas.ts";

const params = Type.Object({ id: Type.String() });
const MarksAnswer = Type.Object({
  hasReference: Type.Boolean(),
  shared: Type.Array(
    Type.Object({
      userId: Type.String(),
      by: Type.Enum(["address", "identity", "reference", "olderAddress"], {
        description: "an `olderAddress` was confirmed without the button, and only suggests a link",
      }),
    }),
  ),
  keptUntil: Type.Optional(
    Type.String({
      description: "the user is erased, and their keyed hashes are kept until their exclusion ends",
    }),
  ),
});

export const PERSON_ROUTES = {
  "GET /api/auth/users/:id/person": {
    summary: "The users who share an address, an outside login or a reference with this one",
    description: "`logins` comes from the user's latest 100 entries in the audit log.",
    params,
    answer: Type.Object({
      ...MarksAnswer.properties,
      email: OrNull(Type.String({ description: "the confirmed address" })),
      logins: Type.Object({
        lastAt: OrNull(Type.String()),
        failed: Type.Integer({ description: "the failures since the last login, counted up to 100" }),
        failedAt: OrNull(Type.String()),
        secondFactorAskedAt: OrNull(Type.String({ description: "a right password that no login followed" })),
        retryAfter: Type.Integer({ description: "the seconds that this server makes a new device wait" }),
      }),
    }),
    refusals: ["not_found"],
    access: "admin",
    staff: ["support"],
  },
  "PUT /api/auth/users/:id/reference": {
    summary: "Set or remove the reference of a user whose papers were checked",
    description:
      "Accounts with the same reference are linked before the response comes. Only a keyed hash is stored. Links that an earlier reference made stay. During an exclusion, earlier references stay too, and null gets `403 forbidden`.",
    params,
    body: Type.Object({ reference: OrNull(Type.String({ maxLength: 256 })) }, closed),
    answer: MarksAnswer,
    refusals: ["not_found", "overloaded"],
    access: "admin",
    scope: "cashier",
    secondPerson: "bounded",
  },
} as const satisfies Routes;
