// A forgotten password: staff make a reset link or a customer asks for one by mail, and the link sets the password.
import { setTimeout as pause } from "node:timers/promises";
import type { FastifyRequest } from "fastify";
import { Type } from "typebox";
import { logAudit, recordRefusal } from "../http/audit-events.ts";
import { byCaller, callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { OVERLOADED, ProblemError, type Refusal } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import {
  closed,
  DateTime,
  NoBody,
  NoContent,
  NoQuery,
  newPassword,
  problemAnswers,
  security,
  UserParams,
} from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { refuseWeakPassword } from "../routes/refuse-weak-password.ts";
import { parseUserId } from "../units.ts";
import { resetLetter } from "./letters.ts";
import { addressKey } from "./recovery.ts";

/** The answer comes after this time, whatever the address. The store's work ends long before it. */
const FORGOT_MS = 250;
const MAILS_AN_HOUR = 3;

const LinkAnswer = Type.Object({
  url: Type.String({ description: "a path, unless QUORUMBOOK_ORIGIN is set" }),
  token: Type.String(),
  expiresAt: DateTime,
});
const ForgotBody = Type.Object({ email: Type.String({ maxLength: 1024 }) }, closed);
const ResetBody = Type.Object(
  { token: Type.String({ maxLength: 1024 }), password: Type.String(newPassword) },
  closed,
);

const LINK_INVALID: Refusal = {
  code: "link_invalid",
  detail: "This link was used, has expired or was replaced. Ask for a new one.",
};

export function resetRoutes(app: App, services: Services): void {
  const { accounts, recovery, tickets } = services;

  app.post(
    "/users/:id/reset-link",
    {
      config: { needs: "support" },
      schema: {
        summary: "Make a link with which a user sets a new password",
        description: "It works once, within an hour. Support makes links for bettors only.",
        security,
        querystring: NoQuery,
        params: UserParams,
        body: NoBody,
        response: {
          200: LinkAnswer,
          ...problemAnswers("invalid_request", "unauthenticated", "forbidden", "not_found"),
        },
      },
    },
    async (request) => {
      const by = byCaller(request, accounts.clock);
      const refuse = (detail: string) => {
        recordRefusal(services, request, by.actor);
        return new ProblemError({ code: "forbidden", detail });
      };
      if (!services.adminsMayPromote) {
        throw refuse(
          "A link would let one person into a customer's account. Run quorumbook reset-link on the server.",
        );
      }
      const id = parseUserId(request.params.id);
      const user = id && (await accounts.users.findCredentialsById(id));
      if (user === undefined) throw new ProblemError({ code: "not_found", detail: "There is no such user." });
      if (user.role !== "bettor" && callerOf(request).user.role !== "admin") {
        throw refuse("Support makes links for bettors only. Ask an admin.");
      }
      const link = await recovery.makeLink(user, by);
      if (link === undefined)
        throw new ProblemError({ code: "forbidden", detail: "The account is disabled. Enable it first." });
      logAudit(request, { action: "reset_link_made", userId: user.id, actor: by.actor });
      return link;
    },
  );

  app.post(
    "/forgot",
    {
      schema: {
        summary: "Mail a reset link to a confirmed address",
        description: "The answer and its time are the same for every address.",
        querystring: NoQuery,
        body: ForgotBody,
        response: { 202: Type.Object({}), ...problemAnswers("invalid_request", "rate_limited") },
      },
    },
    async (request, reply) => {
      const sameTime = pause(FORGOT_MS);
      mailLinks(services, request, addressKey(request.body.email)).catch((error: unknown) => {
        request.log.error({ err: error }, "could not make a reset link");
      });
      await sameTime;
      return await reply.code(202).send({});
    },
  );

  app.post(
    "/reset",
    {
      schema: {
        summary: "Set a new password with the token of a reset link",
        description: "Ends every login of the account, and starts none. A second factor stays.",
        querystring: NoQuery,
        body: ResetBody,
        response: {
          204: NoContent,
          ...problemAnswers("invalid_request", "link_invalid", "rate_limited", "overloaded"),
        },
      },
    },
    async (request, reply) => {
      const { token, password } = request.body;
      // The token is checked before the hash too, so that strangers cause no hashing.
      if ((await tickets.find("reset", token)) === undefined) throw new ProblemError(LINK_INVALID);
      refuseWeakPassword("/password", password, services.passwordLengthMin);
      const passwordHash = await accounts.hashing.run(() => accounts.hasher.hash(password));
      if (passwordHash === "full") throw new ProblemError(OVERLOADED);
      const userId = await recovery.reset(token, passwordHash, {
        at: accounts.clock(),
        origin: originOf(request),
      });
      if (userId === undefined) throw new ProblemError(LINK_INVALID);
      logAudit(request, { action: "password_reset", userId });
      return await reply.code(204).send(null);
    },
  );
}

async function mailLinks(services: Services, request: FastifyRequest, to: string): Promise<void> {
  const { outbox, recovery, tickets, site, accounts, adminsMayPromote } = services;
  if (outbox === undefined) return;
  const by = { actor: undefined, at: accounts.clock(), origin: originOf(request) };
  // Where actions need two people, only the server lets somebody into an account of the staff.
  const owners = (await recovery.ownersOf(to)).filter(({ role }) => role === "bettor" || adminsMayPromote);
  if (owners.length === 0 || !(await tickets.takeTurn(`reset ${to}`, MAILS_AN_HOUR, 3_600_000))) return;
  const links = [];
  for (const owner of owners) {
    const link = await recovery.makeLink(owner, by);
    if (link !== undefined) links.push({ username: owner.username, url: link.url });
  }
  if (links.length === 0) return;
  const { name: siteName } = await site.read();
  outbox.post({ to, siteName, ...resetLetter(siteName, links) }, (reason) => {
    request.log.error({ reason }, "could not mail a reset link");
  });
}
