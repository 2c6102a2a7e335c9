// The routes by which staff find users, and admins change and erase them.
import type { Routes } from "../contract/route.ts";
import { UserAnswer, UserChangeBody, UserListAnswer, UserParams, UsersQuery } from "../http/schemas.ts";

const ofUser = { params: UserParams, refusals: ["not_found"], access: "admin" } as const;

export const USER_ROUTES = {
  "GET /api/auth/users": {
    summary: "Users, newest first: all, or by name, part of a name, address or ids",
    query: UsersQuery,
    answer: UserListAnswer,
    access: "admin",
    staff: ["support", "cashier"],
    scope: "cashier",
  },
  "PATCH /api/auth/users/:id": {
    ...ofUser,
    summary: "Change a user's role, or disable the account",
    body: UserChangeBody,
    refusals: ["not_found", "changed_meanwhile"],
    answer: UserAnswer,
    secondPerson: "guarded",
  },
  "DELETE /api/auth/users/:id": {
    ...ofUser,
    summary: "Erase the personal data of a disabled user; cannot be undone",
    description:
      "During an exclusion, keyed hashes that recognise the user are kept. The header Break-Kept-Until then says how long.",
    answer: null,
    refusals: ["not_found", "overloaded"],
    secondPerson: "bounded",
  },
} as const satisfies Routes;
