// What game nodes report: uses of keys, and events for the audit log. They also ask who is staff, who is
// disabled, and who has signed up. The entry point hides these paths.
import { Type } from "typebox";
import type { BookGuard } from "../backup/book-guard.ts";
import { deviceName } from "../http/device-name.ts";
import type { Server } from "../http/fastify-types.ts";
import { ProblemError, UNAUTHENTICATED } from "../http/problem.ts";
import type { Services } from "../services.ts";
import { hashKey } from "../tokens/program-key.ts";
import { parseUserId } from "../units.ts";

/** A list of this length has about 1.6 MB. */
const DISABLED_MAX = 100_000;
const STAFF_MAX = 10_000;

const KeyUses = Type.Object({
  keys: Type.Array(
    Type.Object({
      keyHash: Type.String({ pattern: "^[0-9a-f]{64}$" }),
      uses: Type.Integer({ minimum: 0, maximum: 1e12 }),
    }),
    { minItems: 1, maxItems: 100 },
  ),
});

const AskedUsers = Type.Object({ userIds: Type.Array(Type.String(), { maxItems: 1_000 }) });

const NodeEvent = Type.Object({
  /** The user's own token or key, so that nobody can write an entry in another name. */
  token: Type.String(),
  action: Type.Enum(["refused", "backup_downloaded", "book_exported", "approved"]),
  route: Type.String({ maxLength: 256 }),
  address: Type.String({ maxLength: 45 }),
  userAgent: Type.String(),
});

export function nodeReportRoutes(
  app: Server,
  { accounts, accessTokens, audit, competitions, programKeys }: Services,
  guard?: BookGuard,
): void {
  app.post("/internal/keys/check", { schema: { hide: true, body: KeyUses } }, async ({ body: { keys } }) => {
    if ((await guard?.refusal("apiKey")) !== undefined) return { valid: [], ended: [], isLocked: true };
    const now = accounts.clock();
    for (const { keyHash, uses } of keys) if (uses > 0) await programKeys.addUses(keyHash, uses, now);
    const hashes = keys.map(({ keyHash }) => keyHash);
    const valid = await programKeys.findValid(hashes, now);
    const ownFeeds = valid.some(({ scope }) => scope === "feed") ? await competitions.keyIds() : [];
    return {
      ended: valid.length === hashes.length ? [] : await programKeys.findEnded(hashes, now),
      valid: valid.map(({ id, name, keyHash, user, scope, expiresAt }) => ({
        id,
        name,
        keyHash,
        userId: user.id,
        role: user.role,
        scope,
        expiresAt,
        ...(ownFeeds.includes(id) && { isOwnFeed: true }),
      })),
    };
  });

  app.post(
    "/internal/disabled",
    { schema: { hide: true, body: Type.Partial(AskedUsers) } },
    async ({ body }) => ({
      userIds: await accounts.users.disabledIds(
        DISABLED_MAX,
        body.userIds?.flatMap((text) => parseUserId(text) ?? []),
      ),
    }),
  );

  app.post("/internal/staff", { schema: { hide: true } }, async () => ({
    userIds: (await accounts.users.list({ onlyStaff: true, limit: STAFF_MAX })).map(({ id }) => id),
  }));

  app.post("/internal/bettors", { schema: { hide: true, body: AskedUsers } }, async ({ body }) => {
    const userIds: string[] = [];
    for (const id of body.userIds.flatMap((text) => parseUserId(text) ?? []))
      if ((await accounts.users.findCredentialsById(id))?.role === "bettor") userIds.push(id);
    return { userIds };
  });

  app.post("/internal/audit", { schema: { hide: true, body: NodeEvent } }, async ({ body }) => {
    const { token, action, route, address, userAgent } = body;
    const at = accounts.clock();
    const userId =
      (await accessTokens.verify(token))?.userId ??
      (await programKeys.findValid([hashKey(token)], at))[0]?.user.id;
    if (userId === undefined) throw new ProblemError(UNAUTHENTICATED);
    const origin = { address, device: deviceName(userAgent) };
    await audit.record({ action, userId, actor: userId, after: route, at, origin });
    return {};
  });
}
