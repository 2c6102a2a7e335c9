// GET, POST and DELETE /api/auth/invitations: admins manage invitations. Anybody may check the one that he holds.
import { Type } from "typebox";
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import {
  closed,
  DateTime,
  NoContent,
  NoQuery,
  OrNull,
  PageQuery,
  problemAnswers,
  security,
} from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { requireInvitation } from "../routes/admission.ts";
import { newRecoveryCode } from "../second-factor/recovery-codes.ts";
import type { Invitation } from "./invitations.ts";

const LIFE_DEFAULT_MS = 30 * 86_400_000;
const USES_MAX = 100_000;
/** One address may check so many codes a minute. */
const CHECKS_MAX = 60;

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
const ListAnswer = Type.Object({ items: Type.Array(InvitationAnswer), nextCursor: OrNull(Type.String()) });

const config = { needs: "admin" } as const;
const refusals = problemAnswers("invalid_request", "unauthenticated", "forbidden");

export function invitationRoutes(app: App, services: Services): void {
  const { invitations, accounts, pageOrigin = "" } = services;
  app.get(
    "/invitations",
    {
      config,
      schema: {
        summary: "Invitations, newest first",
        security,
        querystring: PageQuery,
        response: { 200: ListAnswer, ...refusals },
      },
    },
    async (request) => await readPage(request.query, (page) => invitations.list(page), toAnswer),
  );

  app.post(
    "/invitations",
    {
      config,
      schema: {
        summary: "Create an invitation",
        description: "It lasts 30 days, or until `expiresAt`.",
        security,
        querystring: NoQuery,
        body: InvitationBody,
        response: { 201: NewInvitationAnswer, ...refusals },
      },
    },
    async (request, reply) => {
      const by = byCaller(request, accounts.clock);
      const { uses, expiresAt: until } = request.body;
      const expiresAt = until === undefined ? by.at + LIFE_DEFAULT_MS : Date.parse(until);
      if (!(expiresAt > by.at)) throw invalidField("/expiresAt", "must be in the future");
      // People read a code aloud and type it, as they do a recovery code.
      const code = newRecoveryCode();
      const created = await invitations.create(code, { uses, expiresAt }, by);
      logAudit(request, { action: "invitation_created", userId: by.actor, invitationId: created.id });
      // A browser sends no fragment, so the code reaches no access log.
      return await reply
        .code(201)
        .send({ ...toAnswer(created), code, url: `${pageOrigin}/join#invitation=${code}` });
    },
  );

  // It is a POST, so that the code reaches no access log. It tells nothing that `register` does not.
  app.post(
    "/invitations/check",
    {
      config: { rateLimit: { max: CHECKS_MAX } },
      schema: {
        summary: "Whether an invitation would open an account",
        querystring: NoQuery,
        body: Type.Object({ invitation: Type.String({ maxLength: 256 }) }, closed),
        response: {
          204: NoContent,
          ...problemAnswers("invalid_request", "forbidden", "invitation_required", "rate_limited"),
        },
      },
    },
    async (request, reply) => {
      await requireInvitation(services, request.body.invitation);
      return await reply.code(204).send(null);
    },
  );

  app.delete(
    "/invitations/:id",
    {
      config,
      schema: {
        summary: "End an invitation",
        security,
        querystring: NoQuery,
        params: Type.Object({ id: Type.String() }),
        response: { 204: NoContent, ...refusals, ...problemAnswers("not_found") },
      },
    },
    async (request, reply) => {
      const { id } = request.params;
      const by = byCaller(request, accounts.clock);
      if (!/^[1-9]\d{0,14}$/.test(id) || !(await invitations.end(Number(id), by))) {
        throw new ProblemError({ code: "not_found", detail: "No invitation has this id." });
      }
      logAudit(request, { action: "invitation_ended", userId: by.actor, invitationId: id });
      return await reply.code(204).send(null);
    },
  );
}

function toAnswer({ id, uses, usesLeft, createdAt, expiresAt }: Invitation) {
  const time = (at: number) => new Date(at).toISOString();
  return { id: String(id), uses, usesLeft, createdAt: time(createdAt), expiresAt: time(expiresAt) };
}
