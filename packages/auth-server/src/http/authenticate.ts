// Verifies the Bearer token and loads its account. This runs before the body is parsed, so strangers learn nothing
// about a route.
import type { FastifyRequest } from "fastify";
import type { Route } from "../contract/route.ts";
import { hashKey, type Scope } from "../tokens/program-key.ts";
import { whyForbidden } from "../contract/rights.ts";
import type { Clock } from "../units.ts";
import type { User } from "../contract/user.ts";
import { recordRefusal } from "./audit-events.ts";
import type { Server } from "./fastify-types.ts";
import { ProblemError, UNAUTHENTICATED } from "./problem.ts";
import { originOf } from "./request-origin.ts";
import type { Services } from "../services.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /** Routes outside the interface have no declaration. */
    readonly declared?: Route;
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

const NEEDS_LOGIN =
  "This route needs a login, not an API key. Send the access token from POST /api/auth/login.";
const EXPIRED = "The access token has expired. Get a new one with POST /api/auth/refresh, or log in again.";

const BEARER = /^Bearer +(?<token>[A-Za-z0-9._~+/=-]+) *$/i;

/** Enforces each route's `access`. Call it before adding the routes. */
export function authenticateCallers(app: Server, services: Services): void {
  app.decorateRequest("caller", null);
  app.addHook("onRequest", async (request) => {
    const { declared } = request.routeOptions.config;
    if (declared === undefined || declared.access === "anyone") return;
    const scope = declared.access === "admin" ? declared.scope : undefined;
    const token = bearerOf(request);
    const caller =
      (scope && (await holderOfKey(services, token, scope))) ?? (await authenticate(services, token, scope));
    const detail = whyForbidden(declared, caller.user.role, services.guards);
    if (detail !== undefined) {
      recordRefusal(services, request, caller.user.id);
      throw new ProblemError({ code: "forbidden", detail });
    }
    request.caller = caller;
  });
}

/** The request's access token or API key, or "" if it has none. */
export function bearerOf({ headers }: FastifyRequest): string {
  return BEARER.exec(headers.authorization ?? "")?.groups?.token ?? "";
}

/**
 * For a route that anybody may call: whether the request has a token or an API key.
 *
 * @throws ProblemError `unauthenticated` if that is not valid, so that its holder does not take a stranger's answer for theirs
 */
export async function hasAccount(services: Services, request: FastifyRequest): Promise<boolean> {
  const token = bearerOf(request);
  if (token === "") return false;
  const keys = await services.programKeys.findValid([hashKey(token)], services.accounts.clock());
  if (keys.length === 0) await authenticate(services, token, undefined);
  return true;
}

/** The caller of a route that needs a token. */
export function callerOf({ caller }: FastifyRequest): Caller {
  if (caller === null) throw new Error("callerOf() needs a route whose `access` is not `anyone`");
  return caller;
}

/** What the audit log keeps of the caller and their request. */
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
 * @throws ProblemError `unauthenticated`. It names only an API key, and the expiry of an otherwise valid token
 */
async function authenticate(
  { accessTokens, accounts, sessions, secondFactors }: Services,
  token: string,
  scope: Scope | undefined,
): Promise<Caller> {
  if (token.startsWith("qbk_"))
    throw new ProblemError({
      ...UNAUTHENTICATED,
      detail:
        scope === undefined
          ? NEEDS_LOGIN
          : `This route needs a login, or a valid API key of the scope ${scope}.`,
    });
  const valid = await accessTokens.verify(token);
  const claim = valid ?? (await accessTokens.verify(token, true));
  if (claim === undefined) throw new ProblemError(UNAUTHENTICATED);
  const { userId, sessionId } = claim;
  const owner = await sessions.findOwner(sessionId, accounts.clock());
  if (owner?.user.id !== userId || owner.user.disabled) throw new ProblemError(UNAUTHENTICATED);
  if (valid === undefined) throw new ProblemError({ ...UNAUTHENTICATED, detail: EXPIRED });
  const { user, isProved } = owner;
  return { user: { ...user, role: secondFactors.roleIn(user, isProved) }, sessionId, isProved };
}
