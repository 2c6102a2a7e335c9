// The names that the club's table shows, and the user's own shown name.
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { notAdmitted } from "../admission/admission.ts";
import { parseUserId } from "../units.ts";
import { NAME_ROUTES } from "./contract.ts";
import { readShownName } from "./read-shown-name.ts";

export function nameRoutes(app: App, { site, shownNames, room }: Services): void {
  serve(app, NAME_ROUTES, {
    "GET /api/auth/names": async (request) => {
      if (!(await site.read()).showNames) {
        throw new ProblemError({ code: "not_found", detail: "This site shows no names." });
      }
      const ids = [...new Set(request.query.ids.split(","))].flatMap((id) => parseUserId(id) ?? []);
      const found = await shownNames.of(ids);
      const caller = callerOf(request).user;
      return {
        items: ids.flatMap((id) => {
          const names = found.get(id);
          if (names === undefined) return [];
          const { shownName } = names;
          const isHidden = shownName !== undefined && caller.role === "bettor" && caller.id !== id;
          return [isHidden ? { id, shownName } : { id, ...names }];
        }),
      };
    },

    "GET /api/auth/me/name": async (request) => {
      const { id } = callerOf(request).user;
      return { shownName: (await shownNames.of([id])).get(id)?.shownName ?? null };
    },

    "PUT /api/auth/me/name": async (request) => {
      if (room !== undefined) throw invalidField("/shownName", "cannot be changed in a room");
      const shownName = readShownName(request.body.shownName);
      const outcome = await shownNames.set(callerOf(request).user.id, shownName);
      if (outcome === "name_taken") throw notAdmitted(outcome);
      return { shownName };
    },
  });
}
