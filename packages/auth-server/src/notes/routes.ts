// Staff read and add notes on a customer.
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { parseUserId } from "../units.ts";
import { NOTE_ROUTES } from "./contract.ts";
import { type Note, NOTES_MAX } from "./notes.ts";

export function noteRoutes(app: App, { accounts, notes }: Services): void {
  serve(app, NOTE_ROUTES, {
    "GET /api/auth/users/:id/notes": async ({ params }) => {
      const id = parseUserId(params.id);
      if (id === undefined) throw noSuchUser();
      return { items: (await notes.of(id)).map(noteAnswer) };
    },

    "POST /api/auth/users/:id/notes": async (request) => {
      const id = parseUserId(request.params.id);
      const text = request.body.text
        .toWellFormed()
        .replaceAll(/(?!\n)\p{Cc}/gu, " ")
        .trim();
      if (text === "") throw new ProblemError({ code: "invalid_request", detail: "The note is empty." });
      const note = id && (await notes.add(id, { by: callerOf(request).user.id, at: accounts.clock(), text }));
      if (note === undefined || note === "not_found") throw noSuchUser();
      if (note === "full")
        throw new ProblemError({
          code: "invalid_request",
          detail: `A customer can have ${NOTES_MAX} notes at most.`,
        });
      return noteAnswer(note);
    },
  });
}

function noteAnswer(note: Note) {
  return { ...note, at: new Date(note.at).toISOString() };
}

function noSuchUser(): ProblemError {
  return new ProblemError({ code: "not_found", detail: "There is no such user." });
}
