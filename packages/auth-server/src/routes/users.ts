// GET /api/auth/users and PATCH /api/auth/users/{id}: the admins' view of everybody.
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import {
  NoQuery,
  problemAnswers,
  toUserAnswer,
  UserAnswer,
  UserChangeBody,
  UserListAnswer,
  UserParams,
  UsersQuery,
} from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { parseUserId } from "../units.ts";

export function usersRoutes(app: App, services: Services): void {
  const { users, clock } = services.accounts;

  app.get(
    "/users",
    {
      config: { needs: "admin" },
      schema: {
        summary: "Users, newest first: all, or by name, part of a name or ids",
        security: [{ accessToken: [] }],
        querystring: UsersQuery,
        response: {
          200: UserListAnswer,
          ...problemAnswers("invalid_request", "unauthenticated", "forbidden"),
        },
      },
    },
    async (request) => {
      const { username, q, ids } = request.query;
      if (username !== undefined) {
        const named = await users.findCredentials(username);
        return { items: named === undefined ? [] : [toUserAnswer(named)], nextCursor: null };
      }
      const filter = { namePart: q, ids: ids?.split(",").flatMap((id) => parseUserId(id) ?? []) };
      return await readPage(request.query, (page) => users.list({ ...page, ...filter }), toUserAnswer);
    },
  );

  app.patch(
    "/users/:id",
    {
      config: { needs: "admin" },
      schema: {
        summary: "Change a user's role, or disable the account",
        security: [{ accessToken: [] }],
        querystring: NoQuery,
        params: UserParams,
        body: UserChangeBody,
        response: {
          200: UserAnswer,
          ...problemAnswers("invalid_request", "unauthenticated", "forbidden", "not_found"),
        },
      },
    },
    async (request) => {
      const id = parseUserId(request.params.id);
      const actor = callerOf(request).user.id;
      const changed =
        id && (await users.update(id, request.body, { actor, at: clock(), origin: originOf(request) }));
      if (changed === undefined || changed === "not_found") {
        throw new ProblemError({ code: "not_found", detail: "There is no such user." });
      }
      if (changed === "last_admin") {
        const detail = "This is the last admin. Create another admin first.";
        throw new ProblemError({ code: "forbidden", detail });
      }
      const { role, disabled } = request.body;
      if (role !== undefined) logAudit(request, { action: "role_changed", userId: changed.id, actor, role });
      if (disabled !== undefined) {
        logAudit(request, { action: "disabled_changed", userId: changed.id, actor, disabled });
      }
      return toUserAnswer(changed);
    },
  );
}
