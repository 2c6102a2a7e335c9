// Game nodes fetch the accounts for backups here. The entry point hides the paths, and only the operator's key opens
// the answers.
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type AccountsPosition, encrypt, keyEndings } from "@quorumbook/server-kit";
import type { FastifyReply, FastifyRequest } from "fastify";
import { Type } from "typebox";
import type { AuthConfig } from "../config.ts";
import type { Server } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { sealBatch } from "../storage/journal/batches.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import type { BookGuard } from "./book-guard.ts";
import { copyAccounts, tagOfAccounts } from "./copy-accounts.ts";
import { copyChanges, lookForChanges } from "./copy-changes.ts";

export type BackupConfig = Partial<
  Pick<AuthConfig, "dataDir" | "databaseUrl" | "keysSecret" | "backupKeys" | "registration">
>;

/** The continuous backup, and one by hand. */
const COPIES_MAX = 2;
/** A reader that stalls would keep its view of the database open. */
const STALL_MS = 120_000;

const ChangesQuery = Type.Object({
  /** The last batch of the journal that the backup has. */
  after: Type.Optional(Type.String({ pattern: "^[0-9]{1,15}$" })),
  /** With this, changes that can wait get 202. */
  patient: Type.Optional(Type.String()),
});

export function backupRoutes(
  app: Server,
  { dataDir, databaseUrl, keysSecret, registration, backupKeys = [] }: BackupConfig,
  database: SqlDatabase,
  guard?: BookGuard,
): void {
  /** An emptied or reverted copy must not become the newest one. */
  const hasLoss = async ({ headers }: Pick<FastifyRequest, "headers">): Promise<boolean> => {
    if ((await guard?.hasLost(headers["book-first-customer"]?.toString())) === true) return true;
    const seen = headers["book-accounts-position"]?.toString();
    return (
      seen !== undefined &&
      (await guard?.rollback.lossSince(JSON.parse(seen) as AccountsPosition)) !== undefined
    );
  };

  let running = 0;
  app.get("/internal/backup", { schema: { hide: true } }, async (request, reply) => {
    if (dataDir === undefined || backupKeys.length === 0) return await reply.code(204).send();
    if (await hasLoss(request)) return await reply.code(409).send();
    if (running === COPIES_MAX)
      throw new ProblemError({ code: "overloaded", detail: "Other backups are running.", retryAfter: 5 });
    running += 1;
    const store = { dataDir, databaseUrl, keysSecret, registration };
    // Batch and tag come first, so the copy has every change that they stand for.
    const describe = async () => [await sealBatch(database, Date.now()), await tagOfAccounts(store)] as const;
    const [upTo, tag] = await describe().finally(() => (running -= 1));
    reply.header("etag", tag).header("accounts-up-to", upTo);
    reply.header("accounts-keys", keyEndings(backupKeys).join());
    if (request.headers["if-none-match"] === tag) return await reply.code(304).send();
    running += 1;
    const data = Readable.from(encrypt(copyAccounts(store), backupKeys), {
      objectMode: false,
    });
    data.once("close", () => (running -= 1));
    reply.raw.socket?.setTimeout(STALL_MS);
    return await download(reply, data);
  });

  const schema = { hide: true, querystring: ChangesQuery };
  app.get("/internal/backup/changes", { schema }, async (request, reply) => {
    if (backupKeys.length === 0) return await reply.code(204).send();
    const { after: text, patient } = request.query;
    const after = text === undefined ? undefined : Number(text);
    const found = await lookForChanges(database, after);
    if (found === "none") return await reply.code(304).send();
    if (found === "can_wait" && patient !== undefined) return await reply.code(202).send();
    if (await hasLoss(request)) return await reply.code(409).send();
    const changes = found === "lost" ? found : await copyChanges(database, after, Date.now());
    if (changes === "lost") return await reply.code(410).send();
    reply.header("accounts-up-to", changes.upTo).header("accounts-whole-from", changes.wholeFrom);
    return await download(reply, await buffer(encrypt([changes.data], backupKeys)));
  });
}

function download(reply: FastifyReply, data: Readable | Buffer): FastifyReply {
  return reply.type("application/octet-stream").header("cache-control", "no-store").send(data);
}
