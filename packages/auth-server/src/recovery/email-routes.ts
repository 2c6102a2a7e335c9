// A user sets their own mail address, and confirms it by the button of the page that a link opens.
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, LINK_INVALID, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { linkNow } from "../persons/link-now.ts";
import { confirmedCaller } from "../admission/confirmed-caller.ts";
import { newToken } from "../tickets/tickets.ts";
import { EMAIL_ROUTES } from "./contract.ts";
import { confirmationLetter } from "./letters.ts";
import { addressKey } from "./recovery.ts";
import { mailboxOf, tellOwner } from "./tell-owner.ts";

const HOUR_MS = 3_600_000;
const LINK_LIFE_MS = 24 * HOUR_MS;
/** Neither one address nor many can be flooded from here. */
const MAILS_AN_HOUR = { address: 3, user: 10 };
/** One plain address. Names, lists and comments would let a text reach further recipients. */
const ADDRESS = /^[^\s\p{C}@<>()[\],;:"\\]{1,64}@(?:[\p{L}\p{N}-]+\.)+[\p{L}\p{N}-]+$/u;
const ADDRESS_LENGTH_MAX = 254;

export function emailRoutes(app: App, services: Services): void {
  const { accounts, recovery, tickets, outbox, site, pageOrigin = "" } = services;

  serve(app, EMAIL_ROUTES, {
    "PUT /api/auth/email": async (request) => {
      const { email, currentPassword, language = "en" } = request.body;
      const to = email === null ? null : addressKey(email);
      if (to !== null && (to.length > ADDRESS_LENGTH_MAX || !ADDRESS.test(to))) {
        throw invalidField("/email", "must be one mail address, such as ann@example.org");
      }
      const { id: userId, username } = (await confirmedCaller(services, request, currentPassword)).user;
      await services.marks.keepPresent(userId);
      if (to === null) {
        const before = await mailboxOf(services, userId);
        await recovery.removeAddress(userId, { at: accounts.clock(), origin: originOf(request) });
        logAudit(request, { action: "email_changed", userId });
        await tellOwner(services, request, userId, "addressRemoved", before);
        return undefined;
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
      // Mail scanners fetch every link, so it only leads to the page with the button.
      const url = pageOrigin + confirmationPage(token);
      outbox.post({ to, siteName, ...confirmationLetter(language, siteName, username, url) }, (reason) => {
        request.log.error({ reason, userId }, "could not mail a confirmation link");
      });
      return {};
    },

    "POST /api/auth/email/confirm": async (request) => {
      const by = { at: accounts.clock(), origin: originOf(request) };
      const { token, language } = request.body;
      const asked = await tickets.find("email", token);
      const before = asked?.userId && (await mailboxOf(services, asked.userId));
      const userId = await recovery.confirmAddress(token, by, language);
      if (userId === undefined) throw new ProblemError(LINK_INVALID);
      logAudit(request, { action: "email_changed", userId });
      await linkNow(services, request, userId);
      if (before?.to !== asked?.content) await tellOwner(services, request, userId, "address", before);
    },
  });
}

/** A browser sends no fragment, so the token reaches no access log. */
function confirmationPage(token: string): string {
  return `/login/confirm#${new URLSearchParams({ token }).toString()}`;
}
