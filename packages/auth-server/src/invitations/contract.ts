// The routes of invitations.
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, DateTime, OrNull, PageQuery } from "../http/schemas.ts";

const USES_MAX = 100_000;

const InvitationBody = Type.Object(
  {
    uses: Type.Integer({ minimum: 1, maximum: USES_MAX, description: "how many accounts it opens" }),
    expiresAt: Type.Optional(DateTime),
  },
  closed,
);
const InvitationAnswer = Type.Object({
  id: Type.String(),
  uses: Type.Integer(),
  usesLeft: Type.Integer(),
  createdAt: DateTime,
  expiresAt: DateTime,
});
const NewInvitationAnswer = Type.Object({
  ...InvitationAnswer.properties,
  code: Type.String({ description: "shown only once" }),
  url: Type.String({ description: "a path, unless QUORUMBOOK_ORIGIN is set" }),
});
const UsedBy = Type.String({
  pattern: "^[1-9][0-9]{0,14}$",
  description:
    "a user's id: only the invitation that they joined with, if it still admits somebody. For an account that records none, all that they can have used",
});
const ListAnswer = Type.Object({ items: Type.Array(InvitationAnswer), nextCursor: OrNull(Type.String()) });

export const INVITATION_ROUTES = {
  "GET /api/auth/invitations": {
    summary: "Invitations, newest first",
    query: Type.Object({ ...PageQuery.properties, usedBy: Type.Optional(UsedBy) }, closed),
    answer: ListAnswer,
    access: "admin",
  },
  "POST /api/auth/invitations": {
    summary: "Create an invitation",
    description:
      "It lasts 30 days, or until `expiresAt`. Only a new account takes one of its uses. Case and dashes " +
      "in the code do not matter.",
    body: InvitationBody,
    answer: NewInvitationAnswer,
    status: 201,
    access: "admin",
    secondPerson: "bounded",
  },
  // It is a POST, so that the code reaches no access log. It tells nothing that `register` does not.
  "POST /api/auth/invitations/check": {
    summary: "Whether an invitation would open an account",
    description:
      "It refuses as `register` would, and does not say whether an invitation is used up or has expired.",
    body: Type.Object({ invitation: Type.String({ maxLength: 256 }) }, closed),
    answer: null,
    refusals: ["forbidden", "invitation_required"],
    access: "anyone",
    perMinute: 60,
    secondPerson: "own",
    evenIfEnded: true,
  },
  "DELETE /api/auth/invitations/:id": {
    summary: "Revoke an invitation",
    params: Type.Object({ id: Type.String() }),
    answer: null,
    refusals: ["not_found"],
    access: "admin",
    secondPerson: "bounded",
  },
} as const satisfies Routes;
