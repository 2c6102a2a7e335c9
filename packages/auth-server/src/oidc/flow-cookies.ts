// The two cookies of a sign-in from elsewhere: the sealed flow on the way to the provider, and a ticket after it.
import { createHmac } from "node:crypto";
import type { FastifyReply, FastifyRequest } from "fastify";
import { EncryptJWT, jwtDecrypt } from "jose";
import type { CookieSecrets } from "../rotation/cookie-secrets.ts";
import type { Clock } from "../units.ts";
import type { Checks } from "./provider.ts";

/** How long a user has at the provider, and again for the step after it. */
export const STEP_SECONDS = 600;

export interface Flow extends Checks {
  readonly invitation?: string | undefined;
  /** Set if a signed-in user links their account. */
  readonly sessionId?: string | undefined;
}

export interface FlowCookies {
  setFlow(reply: FastifyReply, flow: Flow): Promise<void>;
  /** Also clears the cookie. Returns undefined if it is missing, altered or expired. */
  takeFlow(reply: FastifyReply): Promise<Flow | undefined>;
  setTicket(reply: FastifyReply, token: string): void;
  ticketOf(request: FastifyRequest): string;
}

export function flowCookies(secrets: CookieSecrets, clock: Clock): FlowCookies {
  const keyOf = (secret: Buffer) => createHmac("sha256", secret).update("flows of OpenID Connect").digest();
  return {
    async setFlow(reply, flow) {
      const sealed = await new EncryptJWT({ flow })
        .setProtectedHeader({ alg: "dir", enc: "A256GCM" })
        .setExpirationTime(Math.floor(clock() / 1000) + STEP_SECONDS)
        .encrypt(keyOf(secrets()[0]));
      // The provider's redirect comes from another site, and a browser sends no Strict cookie with it.
      reply.setCookie(nameOf("flow", reply.request), sealed, attributes(reply.request, "lax"));
    },
    async takeFlow(reply) {
      const name = nameOf("flow", reply.request);
      reply.clearCookie(name, attributes(reply.request, "lax"));
      const sealed = reply.request.cookies[name] ?? "";
      const opened = await Promise.any(
        secrets().map((secret) =>
          jwtDecrypt<{ flow: Flow }>(sealed, keyOf(secret), { currentDate: new Date(clock()) }),
        ),
      ).catch(() => undefined);
      return opened?.payload.flow;
    },
    setTicket(reply, token) {
      reply.setCookie(nameOf("ticket", reply.request), token, attributes(reply.request, "strict"));
    },
    ticketOf: (request) => request.cookies[nameOf("ticket", request)] ?? "",
  };
}

/** The prefix keeps a neighbouring subdomain from planting its own sign-in (RFC 6265bis §4.1.3.2). */
function nameOf(kind: "flow" | "ticket", { protocol }: FastifyRequest): string {
  return `${protocol === "https" ? "__Host-" : ""}quorumbook_oidc_${kind}`;
}

function attributes({ protocol }: FastifyRequest, sameSite: "lax" | "strict") {
  return { path: "/", httpOnly: true, sameSite, secure: protocol === "https", maxAge: STEP_SECONDS };
}
