// GET, POST and DELETE /api/auth/keys: admins manage the keys of programs.
import { type Static, Type } from "typebox";
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { readPage } from "../http/paging.ts";
import { invalidField, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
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
import { parseUserId, type UnixMillis } from "../units.ts";
import type { User } from "../users/user.ts";

const KeyBody = Type.Object(
  { name: Label, scope: Type.Enum(SCOPES), expiresAt: Type.Optional(DateTime), userId: Type.Optional(Id) },
  { additionalProperties: false },
);

const KeyAnswer = Type.Object({
  id: Type.String(),
  name: Type.String(),
  scope: Type.Enum(SCOPES),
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

const config = { needs: "admin" } as const;
const security = [{ accessToken: [] }];
const refusals = problemAnswers("invalid_request", "unauthenticated", "forbidden");

export function keysRoutes(app: App, services: Services): void {
  const { programKeys, accounts } = services;

  app.get(
    "/keys",
    {
      config,
      schema: {
        summary: "Keys of programs, newest first",
        security,
        querystring: PageQuery,
        response: { 200: KeyListAnswer, ...refusals },
      },
    },
    async (request) => await readPage(request.query, (page) => programKeys.list(page), toAnswer),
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
        response: { 201: NewKeyAnswer, ...refusals },
      },
    },
    async (request, reply) => {
      const { name, scope } = request.body;
      const admin = callerOf(request).user;
      if (scope === "cashier" && services.paymentsNeedTwo) {
        const detail =
          "Payments need two admins, and a cashier's key needs none. Run quorumbook create-key on the server.";
        throw new ProblemError({ code: "forbidden", detail });
      }
      const by = { actor: admin.id, at: accounts.clock(), origin: originOf(request) };
      const expiresAt = readExpiry(request.body.expiresAt, by.at);
      const user = await accountFor(services, admin, request.body);
      const key = generateKey();
      const created = await programKeys.create({ keyHash: hashKey(key), name, scope, user, expiresAt }, by);
      logAudit(request, {
        action: "key_created",
        userId: user.id,
        actor: admin.id,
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
      const by = { actor: callerOf(request).user.id, at: accounts.clock(), origin: originOf(request) };
      const ended = /^[1-9]\d{0,14}$/.test(id) ? await programKeys.end(Number(id), by) : undefined;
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

/** A key never acts for another admin or an operator: the audit log would name the wrong person. */
async function accountFor(
  { accounts }: Services,
  admin: User,
  { userId, scope }: Static<typeof KeyBody>,
): Promise<User> {
  const id = parseUserId(userId ?? "");
  if (id === undefined || id === admin.id) return admin;
  if (scope !== "bets" && scope !== "read")
    throw invalidField("/userId", `must be your own id for the scope ${scope}`);
  const user = await accounts.users.findCredentialsById(id);
  if (user?.role === "bettor" && !user.disabled) return user;
  throw invalidField("/userId", "must be your own id, or that of a bettor who is not disabled");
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
