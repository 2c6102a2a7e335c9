// GET, POST and DELETE /api/auth/invitations: admins manage invitations. Anybody may check the one that they hold.
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { requireInvitation } from "../admission/admission.ts";
import { newRecoveryCode } from "../second-factor/recovery-codes.ts";
import { parseUserId } from "../units.ts";
import { INVITATION_ROUTES } from "./contract.ts";
import type { Invitation } from "./invitations.ts";

const LIFE_DEFAULT_MS = 30 * 86_400_000;

export function invitationRoutes(app: App, services: Services): void {
  const { invitations, accounts, pageOrigin = "" } = services;
  serve(app, INVITATION_ROUTES, {
    "GET /api/auth/invitations": async ({ query }) => {
      if (query.usedBy === undefined)
        return await readPage(query, (page) => invitations.list(page), toAnswer);
      const userId = parseUserId(query.usedBy);
      const used = userId === undefined ? [] : await invitations.usedBy(userId, accounts.clock());
      return { items: used.map(toAnswer), nextCursor: null };
    },

    "POST /api/auth/invitations": async (request) => {
      const by = byCaller(request, accounts.clock);
      const { uses, expiresAt: until } = request.body;
      const expiresAt = until === undefined ? by.at + LIFE_DEFAULT_MS : Date.parse(until);
      if (!(expiresAt > by.at)) throw invalidField("/expiresAt", "must be in the future");
      // People read a code aloud and type it, as they do a recovery code.
      const code = newRecoveryCode();
      const created = await invitations.create(code, { uses, expiresAt }, by);
      logAudit(request, { action: "invitation_created", userId: by.actor, invitationId: created.id });
      // A browser sends no fragment, so the code reaches no access log.
      return { ...toAnswer(created), code, url: `${pageOrigin}/join#invitation=${code}` };
    },

    "POST /api/auth/invitations/check": async (request) => {
      await requireInvitation(services, request.body.invitation);
    },

    "DELETE /api/auth/invitations/:id": async (request) => {
      const { id } = request.params;
      const by = byCaller(request, accounts.clock);
      if (!/^[1-9]\d{0,14}$/.test(id) || !(await invitations.end(Number(id), by))) {
        throw new ProblemError({ code: "not_found", detail: "No invitation has this id." });
      }
      logAudit(request, { action: "invitation_ended", userId: by.actor, invitationId: id });
    },
  });
}

function toAnswer({ id, uses, usesLeft, createdAt, expiresAt }: Invitation) {
  const time = (at: number) => new Date(at).toISOString();
  return { id: String(id), uses, usesLeft, createdAt: time(createdAt), expiresAt: time(expiresAt) };
}
