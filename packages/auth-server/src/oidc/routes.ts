// Signing in elsewhere: /oidc/start sends the browser to the provider, /oidc/callback takes its answer, and
// /oidc/finish opens the session. /oidc/link starts the same way for a user who is signed in.
import type { FastifyReply, FastifyRequest } from "fastify";
import { Type } from "typebox";
import { messageOf } from "../errors.ts";
import { logAudit } from "../http/audit-events.ts";
import { byCaller } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf, pageOf } from "../http/request-origin.ts";
import {
  ConfirmBody,
  closed,
  NoContent,
  NoQuery,
  problemAnswers,
  RegisterBody,
  SecondFactor,
  SessionAnswer,
  security,
} from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { CONFIRMATION_REFUSALS, confirmedCaller } from "../routes/confirmed-caller.ts";
import { newToken } from "../tickets/tickets.ts";
import { type Arrival, finishSignIn } from "./finish-sign-in.ts";
import { type Flow, STEP_SECONDS } from "./flow-cookies.ts";
import type { Provider } from "./provider.ts";

/** Each callback asks the provider, so one address gets this many a minute. */
const CALLBACKS_MAX = 120;

const { invitation, accepted } = RegisterBody.properties;
const StartBody = Type.Object({ invitation }, closed);
const FinishBody = Type.Object(
  {
    username: Type.Optional(Type.String({ maxLength: 256, description: "ignored for a known user" })),
    invitation,
    accepted,
    secondFactor: Type.Optional(SecondFactor),
  },
  closed,
);
const UrlAnswer = Type.Object({ url: Type.String({ description: "where the browser signs in" }) });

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
          detail: `${provider.label} does not answer. Try again.`,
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

  app.post(
    "/oidc/start",
    {
      schema: {
        summary: "Start a sign-in at the OpenID provider",
        querystring: NoQuery,
        body: StartBody,
        response: { 200: UrlAnswer, ...problemAnswers("invalid_request", "overloaded") },
      },
    },
    async (request, reply) => await start(reply, request.body),
  );

  app.get(
    "/oidc/callback",
    {
      config: { rateLimit: { max: CALLBACKS_MAX } },
      exposeHeadRoute: false,
      schema: {
        summary: "The redirect URI that the provider must know",
        response: { 303: Type.Null({ description: "To the page, which finishes the sign-in" }) },
      },
    },
    async (request, reply) => await reply.redirect(await arrive(request, reply), 303),
  );

  app.post(
    "/oidc/finish",
    {
      schema: {
        summary: "Finish the sign-in, with what an earlier refusal asked for",
        querystring: NoQuery,
        body: FinishBody,
        response: {
          200: SessionAnswer,
          ...problemAnswers(
            "invalid_request",
            "link_invalid",
            "invalid_credentials",
            "second_factor_required",
            "forbidden",
            "invitation_required",
            "username_taken",
            "rate_limited",
          ),
        },
      },
    },
    async (request, reply) => await finishSignIn(services, request, reply, request.body),
  );

  app.post(
    "/oidc/link",
    {
      config: { needs: "token" },
      schema: {
        summary: "Start a sign-in at the provider that links my account",
        security,
        querystring: NoQuery,
        body: ConfirmBody,
        response: { 200: UrlAnswer, ...CONFIRMATION_REFUSALS },
      },
    },
    async (request, reply) => {
      const { sessionId } = await confirmedCaller(services, request, request.body.currentPassword);
      return await start(reply, { sessionId });
    },
  );

  app.post(
    "/oidc/unlink",
    {
      config: { needs: "token" },
      schema: {
        summary: "End the link to the provider",
        security,
        querystring: NoQuery,
        body: ConfirmBody,
        response: { 204: NoContent, ...CONFIRMATION_REFUSALS },
      },
    },
    async (request, reply) => {
      const { id: userId } = (await confirmedCaller(services, request, request.body.currentPassword)).user;
      await services.identities.unlink({ ...byCaller(request, services.accounts.clock), userId });
      logAudit(request, { action: "identity_unlinked", userId });
      return await reply.code(204).send(null);
    },
  );
}

/** The session that gave the password must still be open. */
async function link(
  { sessions, identities, accounts }: Services,
  request: FastifyRequest,
  sessionId: string,
  identity: string,
) {
  const at = accounts.clock();
  const userId = (await sessions.findOwner(sessionId, at))?.user.id;
  if (userId === undefined) return "oidc_failed";
  if (!(await identities.link(identity, { userId, actor: userId, at, origin: originOf(request) })))
    return "oidc_taken";
  logAudit(request, { action: "identity_linked", userId });
  return "oidc_linked";
}
