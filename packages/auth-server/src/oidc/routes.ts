// Signing in elsewhere: /oidc/start sends the browser to the provider, /oidc/callback takes its answer, and
// /oidc/finish opens the session. /oidc/link starts the same way for a user who is signed in.
import type { FastifyReply, FastifyRequest } from "fastify";
import { messageOf } from "../errors.ts";
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf, pageOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { linkNow } from "../persons/link-now.ts";
import { tellOwner } from "../recovery/tell-owner.ts";
import { confirmedCaller } from "../admission/confirmed-caller.ts";
import { newToken } from "../tickets/tickets.ts";
import { OIDC_ROUTES } from "./contract.ts";
import { type Arrival, finishSignIn } from "./finish-sign-in.ts";
import { type Flow, STEP_SECONDS } from "./flow-cookies.ts";
import type { Provider } from "./provider.ts";

export function oidcRoutes(app: App, services: Services, provider: Provider): void {
  const callbackOf = (request: FastifyRequest) => `${pageOf(services, request)}/api/auth/oidc/callback`;

  async function start(reply: FastifyReply, purpose: Pick<Flow, "invitation" | "sessionId">) {
    const flow = { state: newToken(), nonce: newToken(), verifier: newToken(), ...purpose };
    // For a link the provider asks again, because somebody else may be signed in there.
    const url = await provider
      .signInUrl(callbackOf(reply.request), flow, flow.sessionId !== undefined)
      .catch((error: unknown) => {
        reply.log.error({ reason: messageOf(error) }, "the OpenID provider cannot be used");
        throw new ProblemError({
          code: "overloaded",
          detail: `${provider.label} does not respond. Try again.`,
          retryAfter: 5,
        });
      });
    await services.flows.setFlow(reply, flow);
    return { url };
  }

  /** Returns the page that the browser goes to. */
  async function arrive(request: FastifyRequest, reply: FastifyReply): Promise<string> {
    const flow = await services.flows.takeFlow(reply);
    if (flow === undefined) return "/login/notice#oidc_failed";
    const answer = new URL(callbackOf(request));
    answer.search = new URL(request.url, answer).search;
    const found = await provider.identify(answer, flow).catch((error: unknown) => {
      // The library's words for a wrong secret do not name it.
      const { status, error: code } = error as { status?: number; error?: string };
      const isRefused = status === 401 || code === "invalid_client";
      const advice = isRefused
        ? "check QUORUMBOOK_OIDC_CLIENT_ID and QUORUMBOOK_OIDC_CLIENT_SECRET"
        : undefined;
      request.log.warn({ reason: messageOf(error), code, advice }, "a sign-in at the OpenID provider failed");
    });
    if (found === undefined) return "/login/notice#oidc_failed";
    if (flow.sessionId !== undefined)
      return `/login/notice#${await link(services, request, flow.sessionId, found.identity)}`;
    const token = newToken();
    const content = JSON.stringify({ ...found, invitation: flow.invitation } satisfies Arrival);
    await services.tickets.issue({ purpose: "oidc", token, content, lifeMs: STEP_SECONDS * 1000 });
    services.flows.setTicket(reply, token);
    return "/login/elsewhere";
  }

  serve(app, OIDC_ROUTES, {
    "POST /api/auth/oidc/start": async (request, reply) => await start(reply, request.body),

    "GET /api/auth/oidc/callback": async (request, reply) => {
      reply.header("location", await arrive(request, reply));
    },

    "POST /api/auth/oidc/finish": async (request, reply) =>
      await finishSignIn(services, request, reply, request.body),

    "POST /api/auth/oidc/link": async (request, reply) => {
      const { sessionId } = await confirmedCaller(services, request, request.body.currentPassword);
      return await start(reply, { sessionId });
    },

    "POST /api/auth/oidc/unlink": async (request) => {
      const { id: userId } = (await confirmedCaller(services, request, request.body.currentPassword)).user;
      await services.marks.keepPresent(userId);
      await services.identities.unlink({ ...byCaller(request, services.accounts.clock), userId });
      logAudit(request, { action: "identity_unlinked", userId });
      await tellOwner(services, request, userId, "unlinked");
    },
  });
}

/** The session that gave the password must still be open. */
async function link(services: Services, request: FastifyRequest, sessionId: string, identity: string) {
  const { sessions, identities, accounts, marks } = services;
  const at = accounts.clock();
  const userId = (await sessions.findOwner(sessionId, at))?.user.id;
  if (userId === undefined) return "oidc_failed";
  if (((await identities.ownerOf(identity)) ?? userId) !== userId) return "oidc_taken";
  await marks.keepPresent(userId);
  if (await marks.addIdentity(userId, identity)) await linkNow(services, request, userId);
  if (!(await identities.link(identity, { userId, actor: userId, at, origin: originOf(request) })))
    return "oidc_taken";
  logAudit(request, { action: "identity_linked", userId });
  await tellOwner(services, request, userId, "linked");
  return "oidc_linked";
}
