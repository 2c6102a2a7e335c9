// Verifies the Bearer token and loads its account. This runs before the body is parsed, so strangers learn nothing
// about a route.
import type { FastifyRequest } from "fastify";
import type { User } from "../users/user.ts";
import { recordRefusal } from "./audit-events.ts";
import type { App } from "./fastify-types.ts";
import { ProblemError, UNAUTHENTICATED } from "./problem.ts";
import type { Services } from "./services.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /** What the caller must have. Without it, the route is public. */
    readonly needs?: "token" | "admin";
  }
  interface FastifyRequest {
    /** Set on every route that needs a token. */
    caller: Caller | null;
  }
}

/** The user and session of a request. */
export interface Caller {
  /** With the role that the user has in this session. */
  readonly user: User;
  readonly sessionId: string;
  /** Whether the session was proved by a second factor. */
  readonly isProved: boolean;
}

const BEARER = /^Bearer +(?<token>[A-Za-z0-9._~+/=-]+) *$/i;

/** Enforces each route's `needs`. Call it before adding the routes. */
export function authenticateCallers(app: App, services: Services): void {
  app.decorateRequest("caller", null);
  app.addHook("onRequest", async (request) => {
    const { needs } = request.routeOptions.config;
    if (needs === undefined) return;
    const caller = await authenticate(services, request);
    if (needs === "admin" && caller.user.role !== "admin") {
      recordRefusal(services, request, caller.user.id);
      throw new ProblemError({
        code: "forbidden",
        detail: "Only an admin may do this, with a second factor where one is required.",
      });
    }
    request.caller = caller;
  });
}

/** The caller of a route that needs a token. */
export function callerOf({ caller }: FastifyRequest): Caller {
  if (caller === null) throw new Error("callerOf() needs a route with `config.needs`");
  return caller;
}

/**
 * Reads session and account from the store, so an ended session or a new role takes effect at once.
 *
 * @throws ProblemError `unauthenticated`, the same for every reason
 */
async function authenticate(
  { accessTokens, accounts, sessions, secondFactors }: Services,
  request: FastifyRequest,
): Promise<Caller> {
  const token = BEARER.exec(request.headers.authorization ?? "")?.groups?.token;
  const claim = token === undefined ? undefined : await accessTokens.verify(token);
  if (claim === undefined) throw new ProblemError(UNAUTHENTICATED);
  const { userId, sessionId } = claim;
  const owner = await sessions.findOwner(sessionId, accounts.clock());
  if (owner?.user.id !== userId || owner.user.disabled) throw new ProblemError(UNAUTHENTICATED);
  const { user, isProved } = owner;
  return { user: { ...user, role: secondFactors.roleIn(user, isProved) }, sessionId, isProved };
}
