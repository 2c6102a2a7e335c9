// GET, POST and DELETE /api/auth/keys: admins manage the keys of programs, and customers those of their own account.
import { OWN_FEEDS_KEY } from "@quorumbook/server-kit";
import type { FastifyRequest } from "fastify";
import type { Static } from "typebox";
import { byCaller, callerOf } from "../http/authenticate.ts";
import { logAudit, recordRefusal } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { KEY_ROUTES, type KeyAnswer, type KeyBody } from "../keys/contract.ts";
import { generateKey, hashKey, keyExpiry, type ProgramKey } from "../tokens/program-key.ts";
import type { UnixMillis, UserId } from "../units.ts";
import { confirmedCaller } from "../admission/confirmed-caller.ts";

const OWN_KEYS_MAX = 10;

export function keysRoutes(app: App, services: Services): void {
  const { programKeys, accounts } = services;

  serve(app, KEY_ROUTES, {
    "GET /api/auth/keys": async (request) => {
      const owner = await ownerOf(services, request);
      return await readPage(request.query, (page) => programKeys.list({ ...page, owner }), toAnswer);
    },

    "POST /api/auth/keys": async (request) => {
      const { name, scope } = request.body;
      const { user } = callerOf(request);
      await checkCreation(services, request, request.body);
      const by = byCaller(request, accounts.clock);
      const expiresAt = readExpiry(request.body.expiresAt, by.at);
      const key = generateKey();
      const created = await programKeys.create({ keyHash: hashKey(key), name, scope, user, expiresAt }, by);
      logAudit(request, {
        action: "key_created",
        userId: user.id,
        keyId: created.id,
        scope,
      });
      return { ...toAnswer(created), key };
    },

    "DELETE /api/auth/keys/:id": async (request) => {
      const { id } = request.params;
      const by = byCaller(request, accounts.clock);
      const owner = await ownerOf(services, request);
      const ended = /^[1-9]\d{0,14}$/.test(id) ? await programKeys.end(Number(id), by, owner) : undefined;
      if (ended === undefined) throw new ProblemError({ code: "not_found", detail: "No key has this id." });
      logAudit(request, { action: "key_ended", userId: ended.user.id, actor: by.actor, keyId: ended.id });
    },
  });
}

function readExpiry(text: string | undefined, now: UnixMillis): UnixMillis {
  const at = keyExpiry(text, now);
  if (at !== undefined) return at;
  throw invalidField("/expiresAt", "must be in the future, and at most two years away");
}

/**
 * Returns the bettor whose keys the caller manages, or undefined for an admin, who manages all.
 *
 * @throws ProblemError `forbidden` for other staff, and for staff whose session lacks the required second factor
 */
async function ownerOf(services: Services, request: FastifyRequest): Promise<UserId | undefined> {
  const { id, role } = callerOf(request).user;
  if (role === "admin") return undefined;
  // The stored role counts, because a key gets the rights of its account, and not those of this session.
  if ((await services.accounts.users.findCredentialsById(id))?.role === "bettor") return id;
  throw refusal(services, request, "Only an admin manages keys, with a second factor where one is required.");
}

/** @throws ProblemError unless the caller may create this key */
async function checkCreation(
  services: Services,
  request: FastifyRequest,
  body: Static<typeof KeyBody>,
): Promise<void> {
  const { userId, scope, currentPassword } = body;
  const refuse = (detail: string) => refusal(services, request, detail);
  const owner = await ownerOf(services, request);
  const isCustomers = scope === "bets" || scope === "read";
  if (userId !== undefined && userId !== callerOf(request).user.id) {
    if (!isCustomers && owner === undefined)
      throw invalidField("/userId", `must be your own id for the scope ${scope}`);
    throw refuse(
      "A key for an account needs its owner. The owner creates it on their account page, or by this request with their password.",
    );
  }
  if (owner === undefined) {
    if (scope === "feed" && body.name === OWN_FEEDS_KEY && services.guards.paymentsNeedTwo)
      throw refuse(
        "That name marks the server's own feeds. Take another, or run quorumbook create-key on the server.",
      );
    if (scope !== "cashier" || !services.guards.paymentsNeedTwo) return;
    throw refuse(
      "Payments need two admins, and a cashier's key needs none. Run quorumbook create-key on the server.",
    );
  }
  if (!isCustomers) throw refuse("A customer's key has the scope bets or read.");
  if (currentPassword === undefined)
    throw refuse("A customer's key needs the customer's password in currentPassword.");
  await confirmedCaller(services, request, currentPassword);
  if ((await services.programKeys.list({ limit: OWN_KEYS_MAX, owner })).length === OWN_KEYS_MAX) {
    throw refuse(`You have ${OWN_KEYS_MAX} keys. Revoke one first.`);
  }
}

function refusal(services: Services, request: FastifyRequest, detail: string): ProblemError {
  recordRefusal(services, request, callerOf(request).user.id);
  return new ProblemError({ code: "forbidden", detail });
}

function toAnswer({
  id,
  name,
  scope,
  user,
  createdAt,
  expiresAt,
  uses,
  lastUsedAt,
}: ProgramKey): Static<typeof KeyAnswer> {
  const time = (at: number) => new Date(at).toISOString();
  return {
    id: String(id),
    name,
    scope,
    userId: user.id,
    username: user.username,
    createdAt: time(createdAt),
    expiresAt: time(expiresAt),
    uses,
    lastUsedAt: lastUsedAt === undefined ? null : time(lastUsedAt),
  };
}
