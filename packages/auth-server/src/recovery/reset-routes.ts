// A forgotten password: staff make a reset link or a customer asks for one by mail, and the link sets the password.
import { setTimeout as pause } from "node:timers/promises";
import type { FastifyRequest } from "fastify";
import { logAudit, recordRefusal } from "../http/audit-events.ts";
import { byCaller, callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { LINK_INVALID, OVERLOADED, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { refuseWeakPassword } from "../admission/refuse-weak-password.ts";
import { LONG_RESET_MS } from "../sessions/long-sessions.ts";
import { parseUserId } from "../units.ts";
import { RESET_ROUTES } from "./contract.ts";
import { resetLetter } from "./letters.ts";
import { addressKey } from "./recovery.ts";
import { tellOwner } from "./tell-owner.ts";

/** The answer comes after this time, whatever the address. The store's work ends long before it. */
const FORGOT_MS = 250;
const MAILS_AN_HOUR = 3;

export function resetRoutes(app: App, services: Services): void {
  const { accounts, recovery, tickets } = services;

  serve(app, RESET_ROUTES, {
    "POST /api/auth/users/:id/reset-link": async (request) => {
      const by = byCaller(request, accounts.clock);
      const refuse = (detail: string) => {
        recordRefusal(services, request, by.actor);
        return new ProblemError({ code: "forbidden", detail });
      };
      const id = parseUserId(request.params.id);
      const user = id && (await accounts.users.findCredentialsById(id));
      if (user === undefined) throw new ProblemError({ code: "not_found", detail: "There is no such user." });
      if (user.role !== "bettor" && callerOf(request).user.role !== "admin") {
        throw refuse("Support makes links for bettors only. Ask an admin.");
      }
      const lifeMs = (await services.hasLongLimits(user.role, true)) ? LONG_RESET_MS : undefined;
      const link = await recovery.makeLink(user, by, lifeMs);
      if (link === undefined)
        throw new ProblemError({ code: "forbidden", detail: "The account is disabled. Enable it first." });
      logAudit(request, { action: "reset_link_made", userId: user.id, actor: by.actor });
      return link;
    },

    "POST /api/auth/forgot": async (request) => {
      const sameTime = pause(FORGOT_MS);
      mailLinks(services, request, addressKey(request.body.email)).catch((error: unknown) => {
        request.log.error({ err: error }, "could not make a reset link");
      });
      await sameTime;
      return {};
    },

    "POST /api/auth/reset/check": async (request) => {
      const userId = (await tickets.find("reset", request.body.token))?.userId;
      const user = userId && (await accounts.users.findCredentialsById(userId));
      if (user === undefined) throw new ProblemError(LINK_INVALID);
      return { username: user.username };
    },

    "POST /api/auth/reset": async (request) => {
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
      await tellOwner(services, request, userId, "password");
    },
  });
}

async function mailLinks(services: Services, request: FastifyRequest, to: string): Promise<void> {
  const { outbox, recovery, tickets, site, accounts, guards } = services;
  if (outbox === undefined) return;
  const by = { actor: undefined, at: accounts.clock(), origin: originOf(request) };
  // Where actions need two people, only the server lets somebody into an account of the staff.
  const owners = (await recovery.ownersOf(to)).filter(
    ({ role }) => role === "bettor" || guards.adminsMayPromote,
  );
  const [first] = owners;
  if (first === undefined || !(await tickets.takeTurn(`reset ${to}`, MAILS_AN_HOUR, 3_600_000))) return;
  const links = [];
  for (const owner of owners) {
    const link = await recovery.makeLink(owner, by);
    if (link !== undefined) links.push({ username: owner.username, url: link.url });
  }
  if (links.length === 0) return;
  const { name: siteName } = await site.read();
  const letter = resetLetter(await recovery.languageOf(first.id), siteName, links);
  outbox.post({ to, siteName, ...letter }, (reason) => {
    request.log.error({ reason }, "could not mail a reset link");
  });
}
