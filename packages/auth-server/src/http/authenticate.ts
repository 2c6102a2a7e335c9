// Verifies the Bearer token and loads its account. This runs before the body is parsed, so strangers learn nothing
// about a route.
import type { FastifyRequest } from "fastify";
import { hashKey, type Scope } from "../keys/program-key.ts";
import type { Clock } from "../units.ts";
import type { User } from "../users/user.ts";
import { recordRefusal } from "./audit-events.ts";
import type { Server } from "./fastify-types.ts";
import { ProblemError, UNAUTHENTICATED } from "./problem.ts";
import { originOf } from "./request-origin.ts";
import type { Services } from "./services.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /** What the caller must have. Without it, the route is public. */
    readonly needs?: "token" | "support" | "admin";
    /** A program's key with this scope may use the route too. */
    readonly scope?: Scope;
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
export function authenticateCallers(app: Server, services: Services): void {
  app.decorateRequest("caller", null);
  app.addHook("onRequest", async (request) => {
    const { needs, scope } = request.routeOptions.config;
    if (needs === undefined) return;
    const token = BEARER.exec(request.headers.authorization ?? "")?.groups?.token ?? "";
    const caller =
      (scope && (await holderOfKey(services, token, scope))) ?? (await authenticate(services, token));
    const { role } = caller.user;
    if (needs !== "token" && role !== "admin" && role !== needs) {
      recordRefusal(services, request, caller.user.id);
      throw new ProblemError({
        code: "forbidden",
        detail: `Only ${needs === "admin" ? "an admin" : "support or an admin"} may do this, with a second factor where one is required.`,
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

/** What the audit log keeps of the caller and his request. */
export function byCaller(request: FastifyRequest, clock: Clock) {
  return { actor: callerOf(request).user.id, at: clock(), origin: originOf(request) };
}

async function holderOfKey(
  { programKeys, accounts }: Services,
  token: string,
  scope: Scope,
): Promise<Caller | undefined> {
  if (!token.startsWith("qbk_")) return undefined;
  const [key] = await programKeys.findValid([hashKey(token)], accounts.clock());
  return key?.scope === scope ? { user: key.user, sessionId: "", isProved: false } : undefined;
}

/**
 * Reads session and account from the store, so an ended session or a new role takes effect at once.
 *
 * @throws ProblemError `unauthenticated`, the same for every reason
 */
async function authenticate(
  { accessTokens, accounts, sessions, secondFactors }: Services,
  token: string,
): Promise<Caller> {
  const claim = await accessTokens.verify(token);
  if (claim === undefined) throw new ProblemError(UNAUTHENTICATED);
  const { userId, sessionId } = claim;
  const owner = await sessions.findOwner(sessionId, accounts.clock());
  if (owner?.user.id !== userId || owner.user.disabled) throw new ProblemError(UNAUTHENTICATED);
  const { user, isProved } = owner;
  return { user: { ...user, role: secondFactors.roleIn(user, isProved) }, sessionId, isProved };
}
