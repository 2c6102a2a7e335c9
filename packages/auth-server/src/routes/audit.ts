// GET /api/auth/audit: who did what to accounts, for admins.
import type { AuditEntry } from "../audit/audit-log.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { AuditListAnswer, AuditQuery, problemAnswers } from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { parseUserId } from "../units.ts";

export function auditRoute(app: App, { audit }: Services): void {
  app.get(
    "/audit",
    {
      config: { needs: "admin" },
      schema: {
        summary: "Who did what to accounts, newest first",
        description: "Logins, failures and refusals of the last 90 days, and all changes to accounts.",
        security: [{ accessToken: [] }],
        querystring: AuditQuery,
        response: {
          200: AuditListAnswer,
          ...problemAnswers("invalid_request", "unauthenticated", "forbidden"),
        },
      },
    },
    async (request) => {
      const userId = parseUserId(request.query.userId ?? "");
      return await readPage(request.query, (page) => audit.list({ ...page, userId }), toAnswer);
    },
  );
}

function toAnswer({ id, at, action, userId, username, actor, actorName, before, after, origin }: AuditEntry) {
  return {
    id: String(id),
    at: new Date(at).toISOString(),
    action,
    user: { id: userId, username },
    actor: actor === undefined ? null : { id: actor, username: actorName ?? "" },
    before: before ?? null,
    after: after ?? null,
    device: origin?.device ?? null,
    address: origin?.address ?? null,
  };
}
