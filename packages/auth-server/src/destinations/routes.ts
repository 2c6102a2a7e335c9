// A customer says where their withdrawals go, and a cashier reads that.
import { setTimeout as wait } from "node:timers/promises";
import type { FastifyRequest } from "fastify";
import { confirmedCaller, provedCaller } from "../admission/confirmed-caller.ts";
import { NO_PASSWORD } from "../contract/user.ts";
import { logAudit } from "../http/audit-events.ts";
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import { tellOwner } from "../recovery/tell-owner.ts";
import type { Services } from "../services.ts";
import { parseUserId, type UserId } from "../units.ts";
import { DESTINATION_ROUTES } from "./contract.ts";
import { destinationFault, visibleText, wrongIbanIn } from "./destination-text.ts";
import { CHANGES } from "./destinations.ts";

const FRESH_MS = 600_000;
/** A fresh session is among those that were used last. */
const SESSIONS_READ = 20;
/** A change gets its time a moment before it is stored. */
const STORING_MS = 500;
const WAIT_MAX_MS = 3_000;

export function destinationRoutes(app: App, services: Services): void {
  const { accounts, destinations } = services;
  const answerFor = async (userId: UserId, at?: number) => {
    const found = await destinations.of(userId, at);
    if (found === undefined) return { destination: null };
    const { text, changedAt, replacedAt } = found;
    const replaced = replacedAt !== undefined && { replacedAt: new Date(replacedAt).toISOString() };
    const doubt = wrongIbanIn(text) !== undefined && { doubtfulIban: true as const };
    return { destination: { text, changedAt: new Date(changedAt).toISOString(), ...replaced, ...doubt } };
  };
  serve(app, DESTINATION_ROUTES, {
    "GET /api/auth/destination": async (request) => ({
      ...(await answerFor(callerOf(request).user.id)),
      needsPassword: (await proofNeeded(services, request)) === "password",
    }),

    "PUT /api/auth/destination": async (request) => {
      const { currentPassword } = request.body;
      const text = visibleText(request.body.text);
      const fault = destinationFault(text);
      if (fault !== undefined)
        throw invalidField("/text", fault, wrongIbanIn(text) === "certain" ? { wrongIban: true } : {});
      if (currentPassword !== undefined) await confirmedCaller(services, request, currentPassword);
      else if ((await proofNeeded(services, request)) === "none") await provedCaller(services, request);
      else
        throw new ProblemError({
          code: "forbidden",
          detail: "Send currentPassword. If your account has no password, sign in again first.",
        });
      const userId = callerOf(request).user.id;
      const by = { actor: userId, at: accounts.clock(), origin: originOf(request) };
      const result = await destinations.set(userId, text, by);
      if (result === "too_often")
        throw invalidField("/text", `can change only ${CHANGES.max} times in ${CHANGES.days} days`);
      if (result === "changed") {
        logAudit(request, { action: "destination_changed", userId });
        await tellOwner(services, request, userId, "destination");
      }
      return await answerFor(userId);
    },

    "GET /api/auth/users/:id/destination": async ({ params }) => await answerFor(userIn(params)),

    "GET /api/auth/users/:id/destination-at": async ({ params, query }) => {
      const at = query.at === undefined ? undefined : Date.parse(query.at);
      if (Number.isNaN(at)) throw invalidField("/at", "must be a time such as 2027-08-14T12:00:00Z");
      if (at !== undefined) await waitUntilPast(at, accounts.clock());
      return await answerFor(userIn(params), at);
    },
  });
}

/**
 * A claim has its time from the book's clock. Until ours has passed that, a change would still count as earlier, and the
 * record would name another account than the cashier has seen.
 */
async function waitUntilPast(at: number, now: number): Promise<void> {
  const leftMs = at + STORING_MS - now;
  if (leftMs > WAIT_MAX_MS)
    throw new ProblemError({
      code: "overloaded",
      detail:
        "By auth-server's clock, that time has not come yet. Check your machines' clocks, and try again.",
      retryAfter: 2,
    });
  if (leftMs > 0) await wait(leftMs);
}

function userIn(params: { readonly id: string }): UserId {
  const id = parseUserId(params.id);
  if (id === undefined) throw new ProblemError({ code: "not_found", detail: "There is no such user." });
  return id;
}

/** A stolen session must not be enough to send the money elsewhere. */
async function proofNeeded(
  { accounts, sessions }: Services,
  request: FastifyRequest,
): Promise<"none" | "password" | "signIn"> {
  const { user, sessionId, isProved } = callerOf(request);
  const now = accounts.clock();
  const recent = await sessions.list(user.id, now, SESSIONS_READ);
  const isFresh = recent.some(({ id, startedAt }) => id === sessionId && now - startedAt < FRESH_MS);
  if ((await accounts.users.findCredentialsById(user.id))?.passwordHash === NO_PASSWORD)
    return isFresh ? "none" : "signIn";
  return isFresh && isProved ? "none" : "password";
}
