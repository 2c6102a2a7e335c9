// GET, POST and DELETE /api/auth/keys: admins manage the keys of programs, and customers those of their own account.
import { OPEN_LIST } from "@quorumbook/server-kit";
import type { FastifyRequest } from "fastify";
import { type Static, Type } from "typebox";
import { byCaller, callerOf } from "../http/authenticate.ts";
import { logAudit, recordRefusal } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import {
  DateTime,
  Id,
  Label,
  NoContent,
  NoQuery,
  OrNull,
  PageQuery,
  problemAnswers,
} from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { generateKey, hashKey, keyExpiry, type ProgramKey, SCOPES } from "../keys/program-key.ts";
import type { UnixMillis, UserId } from "../units.ts";
import { CONFIRMATION_REFUSALS, confirmedCaller } from "./confirmed-caller.ts";

const OWN_KEYS_MAX = 10;

const KeyBody = Type.Object(
  {
    name: Label,
    scope: Type.Enum(SCOPES, { description: OPEN_LIST }),
    expiresAt: Type.Optional(DateTime),
    userId: Type.Optional(Id),
    currentPassword: Type.Optional(Type.String({ maxLength: 1024, description: "a customer must send it" })),
  },
  { additionalProperties: false },
);

const KeyAnswer = Type.Object({
  id: Type.String(),
  name: Type.String(),
  scope: Type.Enum(SCOPES, { description: OPEN_LIST }),
  userId: Type.String(),
  username: Type.String(),
  createdAt: DateTime,
  expiresAt: DateTime,
  uses: Type.Integer(),
  lastUsedAt: OrNull(DateTime),
});
const NewKeyAnswer = Type.Object({
  ...KeyAnswer.properties,
  key: Type.String({ description: "shown only once" }),
});
const KeyListAnswer = Type.Object({ items: Type.Array(KeyAnswer), nextCursor: OrNull(Type.String()) });

const config = { needs: "token" } as const;
const security = [{ accessToken: [] }];
const refusals = problemAnswers("invalid_request", "unauthenticated", "forbidden");

export function keysRoutes(app: App, services: Services): void {
  const { programKeys, accounts } = services;

  app.get(
    "/keys",
    {
      config,
      schema: {
        summary: "Keys of programs, newest first: all for an admin, and his own for a customer",
        security,
        querystring: PageQuery,
        response: { 200: KeyListAnswer, ...refusals },
      },
    },
    async (request) => {
      const owner = await ownerOf(services, request);
      return await readPage(request.query, (page) => programKeys.list({ ...page, owner }), toAnswer);
    },
  );

  app.post(
    "/keys",
    {
      config,
      schema: {
        summary: "Create a key for a program",
        security,
        querystring: NoQuery,
        body: KeyBody,
        response: { 201: NewKeyAnswer, ...CONFIRMATION_REFUSALS },
      },
    },
    async (request, reply) => {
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
      return await reply.code(201).send({ ...toAnswer(created), key });
    },
  );

  app.delete(
    "/keys/:id",
    {
      config,
      schema: {
        summary: "End a key",
        security,
        querystring: NoQuery,
        params: Type.Object({ id: Type.String() }),
        response: { 204: NoContent, ...refusals, ...problemAnswers("not_found") },
      },
    },
    async (request, reply) => {
      const { id } = request.params;
      const by = byCaller(request, accounts.clock);
      const owner = await ownerOf(services, request);
      const ended = /^[1-9]\d{0,14}$/.test(id) ? await programKeys.end(Number(id), by, owner) : undefined;
      if (ended === undefined) throw new ProblemError({ code: "not_found", detail: "No key has this id." });
      logAudit(request, { action: "key_ended", userId: ended.user.id, actor: by.actor, keyId: ended.id });
      return await reply.code(204).send(null);
    },
  );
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
      "A key for an account needs its owner. He creates it on his account page, or by this request with his password.",
    );
  }
  if (owner === undefined) {
    if (scope !== "cashier" || !services.paymentsNeedTwo) return;
    throw refuse(
      "Payments need two admins, and a cashier's key needs none. Run quorumbook create-key on the server.",
    );
  }
  if (!isCustomers) throw refuse("A customer's key has the scope bets or read.");
  if (currentPassword === undefined) throw refuse("A customer's key needs his password in currentPassword.");
  await confirmedCaller(services, request, currentPassword);
  if ((await services.programKeys.list({ limit: OWN_KEYS_MAX, owner })).length === OWN_KEYS_MAX) {
    throw refuse(`You have ${OWN_KEYS_MAX} keys. End one first.`);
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
