// The routes of staff's notes: see docs/guides/console.md.
import { Type } from "typebox";
import type { Routes } from "../contract/route.ts";
import { closed, UserParams } from "../http/schemas.ts";

const NoteAnswer = Type.Object({
  id: Type.Integer(),
  by: Type.String({ description: "the id of its author" }),
  at: Type.String({ format: "date-time" }),
  text: Type.String(),
});
const ofUser = { params: UserParams, refusals: ["not_found"], access: "admin", staff: ["support"] } as const;

export const NOTE_ROUTES = {
  "GET /api/auth/users/:id/notes": {
    ...ofUser,
    summary: "Staff's notes on a customer, newest first",
    answer: Type.Object({ items: Type.Array(NoteAnswer) }),
  },
  "POST /api/auth/users/:id/notes": {
    ...ofUser,
    summary: "Add a note, which nobody can change later",
    description:
      "A customer has up to 500 notes, and does not see them. They are stored with the accounts, so " +
      "erasing the customer deletes them.",
    body: Type.Object({ text: Type.String({ minLength: 1, maxLength: 1_000 }) }, closed),
    answer: NoteAnswer,
    status: 201,
    secondPerson: "bounded",
  },
} as const satisfies Routes;
