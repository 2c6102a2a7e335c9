// `quorumbook login`: a terminal shows a code, its user confirms the code on the page, and the terminal claims the
// login with its secret. Nothing is stored before the confirmation, so strangers make nothing grow.
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import { setRefreshCookie } from "../http/cookies.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { confirmedCaller } from "../admission/confirmed-caller.ts";
import { hashOfCode } from "../second-factor/recovery-codes.ts";
import { TERMINAL_ROUTES } from "./contract.ts";
import { terminalCode } from "./terminal-code.ts";

/** The terminal asks every second. */
const CLAIM_MS = 60_000;
/** A terminal keeps its login in a file, so the login lasts one match day. */
const LOGIN_SECONDS = 86_400;

export function terminalRoutes(app: App, services: Services): void {
  const { accounts, tickets, sessions, refreshTokens, accessTokens, secondFactors, audit } = services;

  serve(app, TERMINAL_ROUTES, {
    "POST /api/auth/terminal/confirm": async (request) => {
      const { code, currentPassword } = request.body;
      if (code.replaceAll(/[^0-9a-z]/gi, "").length !== 12)
        throw invalidField("/code", "must be the 12 letters and digits that the terminal shows");
      const { user, sessionId } = await confirmedCaller(services, request, currentPassword);
      const token = hashOfCode(code);
      await tickets.take("terminal", token);
      await tickets.issue({
        purpose: "terminal",
        token,
        userId: user.id,
        content: sessionId,
        lifeMs: CLAIM_MS,
      });
      await audit.record({
        ...byCaller(request, accounts.clock),
        userId: user.id,
        action: "terminal_confirmed",
      });
      logAudit(request, { action: "terminal_confirmed", userId: user.id });
    },

    "POST /api/auth/terminal/claim": async (request, reply) => {
      const waiting = new ProblemError({
        code: "not_found",
        detail: "Nobody has confirmed this terminal's code yet.",
        facts: { awaitsConfirmation: true },
      });
      const token = hashOfCode(terminalCode(request.body.secret));
      const ticket = (await tickets.find("terminal", token)) && (await tickets.take("terminal", token));
      const page = ticket && (await sessions.findOwner(ticket.content, accounts.clock()));
      const user = page && (await accounts.users.findCredentialsById(page.user.id));
      if (page === undefined || user === undefined) throw waiting;
      const session = await refreshTokens.begin(user, originOf(request), page.isProved, LOGIN_SECONDS);
      if (session === undefined) throw waiting;
      setRefreshCookie(request, reply, session, accounts.clock());
      logAudit(request, { action: "logged_in", userId: user.id, by: "terminal" });
      const { id, username } = user;
      const role = secondFactors.roleIn(user, page.isProved);
      return {
        user: { id, username, role },
        ...(await accessTokens.issue(user, session, role, page.isProved)),
      };
    },
  });
}
