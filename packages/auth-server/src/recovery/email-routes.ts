// A user sets his own mail address, and confirms it by a link.
import { Type } from "typebox";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { ConfirmBody, closed, NoContent, NoQuery, OrNull, security } from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { CONFIRMATION_REFUSALS, confirmedCaller } from "../routes/confirmed-caller.ts";
import { newToken } from "../tickets/tickets.ts";
import { confirmationLetter } from "./letters.ts";
import { addressKey } from "./recovery.ts";

const HOUR_MS = 3_600_000;
const LINK_LIFE_MS = 24 * HOUR_MS;
/** Neither one address nor many can be flooded from here. */
const MAILS_AN_HOUR = { address: 3, user: 10 };
/** One plain address. Names, lists and comments would let a text reach further recipients. */
const ADDRESS = /^[^\s\p{C}@<>()[\],;:"\\]{1,64}@(?:[\p{L}\p{N}-]+\.)+[\p{L}\p{N}-]+$/u;
const ADDRESS_LENGTH_MAX = 254;

const EmailBody = Type.Object(
  {
    email: OrNull(Type.String({ maxLength: 1024, description: "null removes the address" })),
    ...ConfirmBody.properties,
  },
  closed,
);

export function emailRoutes(app: App, services: Services): void {
  const { accounts, recovery, tickets, outbox, site, pageOrigin = "" } = services;

  app.put(
    "/email",
    {
      config: { needs: "token" },
      schema: {
        summary: "Set or remove my mail address",
        description: "A new address counts once the link in its mail was opened.",
        security,
        querystring: NoQuery,
        body: EmailBody,
        response: { 202: Type.Object({}), 204: NoContent, ...CONFIRMATION_REFUSALS },
      },
    },
    async (request, reply) => {
      const { email, currentPassword } = request.body;
      const to = email === null ? null : addressKey(email);
      if (to !== null && (to.length > ADDRESS_LENGTH_MAX || !ADDRESS.test(to))) {
        throw invalidField("/email", "must be one mail address, such as ann@example.org");
      }
      const { id: userId, username } = (await confirmedCaller(services, request, currentPassword)).user;
      if (to === null) {
        await recovery.removeAddress(userId, { at: accounts.clock(), origin: originOf(request) });
        logAudit(request, { action: "email_changed", userId });
        return await reply.code(204).send(null);
      }
      if (outbox === undefined)
        throw new ProblemError({ code: "forbidden", detail: "This book sends no mail." });
      const mayMail =
        (await tickets.takeTurn(`confirmation for ${userId}`, MAILS_AN_HOUR.user, HOUR_MS)) &&
        (await tickets.takeTurn(`confirmation to ${to}`, MAILS_AN_HOUR.address, HOUR_MS));
      if (!mayMail) {
        const detail = "Too many mails were sent. Use the link of the last one, or try again in an hour.";
        throw new ProblemError({ code: "rate_limited", detail, retryAfter: HOUR_MS / 1000 });
      }
      const token = newToken();
      await tickets.issue({ purpose: "email", token, userId, content: to, lifeMs: LINK_LIFE_MS });
      const { name: siteName } = await site.read();
      const url = `${pageOrigin}/api/auth/email/confirm?token=${token}`;
      outbox.post({ to, siteName, ...confirmationLetter(siteName, username, url) }, (reason) => {
        request.log.error({ reason, userId }, "could not mail a confirmation link");
      });
      return await reply.code(202).send({});
    },
  );

  app.get(
    "/email/confirm",
    {
      // Link checkers send HEAD, which must not use the link up.
      exposeHeadRoute: false,
      schema: {
        summary: "The link that confirms a mail address",
        // Mail programs add parameters of their own.
        querystring: Type.Object({ token: Type.Optional(Type.String()) }),
        response: { 303: Type.Null({ description: "To the page, which shows the outcome" }) },
      },
    },
    async (request, reply) => {
      const by = { at: accounts.clock(), origin: originOf(request) };
      const userId = await recovery.confirmAddress(request.query.token ?? "", by);
      if (userId !== undefined) logAudit(request, { action: "email_changed", userId });
      return await reply.redirect(
        `/login/notice#${userId === undefined ? "link_invalid" : "email_confirmed"}`,
        303,
      );
    },
  );
}
