// GET /api/auth/audit: who did what to accounts, for admins.
import type { AuditEntry } from "../storage/audit-log.ts";
import { AUDIT_ROUTES } from "../audit/contract.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { parseUserId } from "../units.ts";

export function auditRoute(app: App, { audit }: Services): void {
  serve(app, AUDIT_ROUTES, {
    "GET /api/auth/audit": async (request) => {
      const userId = parseUserId(request.query.userId ?? "");
      return await readPage(request.query, (page) => audit.list({ ...page, userId }), toAnswer);
    },
  });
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
