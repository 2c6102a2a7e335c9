// The composition root: creates all parts of the server, and closes them in reverse order.
import { setTimeout as pause } from "node:timers/promises";
import { type AccountsSecrets, ConfigError, drain, Jobs, readAccountsSecrets } from "@quorumbook/server-kit";
import type { FastifyServerOptions } from "fastify";
import type { Accounts } from "./accounts/accounts.ts";
import { ensureFirstAdmin } from "./accounts/first-admin.ts";
import { buildApp } from "./app.ts";
import { BookGuard } from "./backup/book-guard.ts";
import { answeringJob } from "./backup/roll-call.ts";
import { jobsOf } from "./jobs.ts";
import type { AuthConfig } from "./config.ts";
import type { Server } from "./http/fastify-types.ts";
import { createServices } from "./services.ts";
import { createPasswordHasher } from "./passwords/password-hasher.ts";
import { firstCookieSecret, readCookieSalt, replaceCookieSalt } from "./rotation/cookie-salt.ts";
import { cookieSecretsAt } from "./rotation/cookie-secrets.ts";
import { followRotation } from "./rotation/follow-rotation.ts";
import { openJournal } from "./storage/journal/batches.ts";
import { onceAvailable, openDatabase } from "./storage/open-database.ts";
import { openKeyRing } from "./tokens/key-ring.ts";
import { publishedKeysAt } from "./tokens/signing-keys.ts";
import { wallClock } from "./units.ts";

/** How often the keys are read. A leaked key must stop working quickly. */
const KEYS_REREAD_MS = 1_000;

const SECRET_RETRY_MS = 1_000;

export interface ServerOptions {
  readonly config: AuthConfig;
  readonly logger: FastifyServerOptions["logger"];
  /** Called for failures that must end the process. */
  readonly onFatal: (error: Error) => void;
  /** Called each time the database is unavailable during the start. */
  readonly onWait?: (error: Error) => void;
  /** A machine of a cluster may have missed a rotation. Its server then waits for the new secret instead of failing. */
  readonly awaitsSecret?: boolean;
}

export interface AuthServer {
  readonly app: Server;
  /** Loads new keys and deletes those that no valid token needs. Runs every second. */
  rereadKeys(): Promise<void>;
  close(): Promise<void>;
}

/** Everything but the listening socket: open store, keys, the first admin, the routes. */
export async function createAuthServer(options: ServerOptions): Promise<AuthServer> {
  const { config, logger, onFatal, onWait } = options;
  const clock = wallClock;
  const database = await openDatabase(config, onWait);
  try {
    await onceAvailable(() => openJournal(database, clock()), onWait);
    const keyRing = await onceAvailable(() => openKeyRing(config, database), onWait);
    const salt = await onceAvailable(() => readCookieSalt(database), onWait);
    let rotated: AccountsSecrets | undefined;
    const readKeys = async () => {
      rotated = readAccountsSecrets(config.dataDir);
      await followRotation({ database, ring: keyRing, dataDir: config.dataDir }, rotated);
      return await keyRing.read();
    };
    const [keys, deviceSecret] = await untilSecretFits(
      async () => [await readKeys(), await keyRing.deviceSecret()] as const,
      options,
    );
    // A rotation by release 1.1.0 stored no salt.
    if (rotated !== undefined && salt === undefined)
      await onceAvailable(() => replaceCookieSalt(database), onWait);
    const hasher = await createPasswordHasher();
    const firstSecret = firstCookieSecret(deviceSecret, salt);
    const cookieSecrets = () => cookieSecretsAt(firstSecret, rotated, clock());
    const beforeSignUp = (): Promise<void> => guard.requireAccounts();
    const services = createServices({
      config,
      database,
      keys,
      deviceSecret,
      cookieSecrets,
      hasher,
      clock,
      beforeSignUp,
    });
    const beforeServing = async (): Promise<void> => {
      const username = await makeFirstAdmin(services.accounts, config.admin);
      if (username !== undefined) app.log.info({ username }, "made the first admin");
    };
    const { guards } = services;
    await onceAvailable(() => guards.reread(), onWait);
    const guard = new BookGuard({
      config,
      database,
      guards,
      hasQuestions: services.waitingQuestions !== undefined,
      beforeServing,
      onFatal,
    });
    const jobs: Jobs = new Jobs("auth-server", (message) => app.log.warn(message));
    const app = await buildApp({ config, services, database, logger, onFatal, guard, keyRing, jobs });
    await onceAvailable(() => guard.start(), onWait);
    if (config.mail !== undefined && services.outbox === undefined) {
      app.log.warn("no mail goes out, because its links need QUORUMBOOK_ORIGIN");
    }

    const rereadKeys = async () => {
      const found = await readKeys();
      const alive = new Set(publishedKeysAt(found, clock(), config.accessLifetime * 1000));
      services.accessTokens.replaceKeys([...alive]);
      const dead = found.filter((key) => !alive.has(key));
      await keyRing.delete(dead);
    };
    jobs.start(...jobsOf(services, database, config.news.everyMs, app.log), {
      name: "keys",
      purpose: "reload the signing keys",
      subject: "keys",
      everyMs: KEYS_REREAD_MS,
      // In a rotation, another machine may seal the keys again before this one has the new secret.
      quietMs: 10_000,
      run: rereadKeys,
    });
    jobs.start(guards.job, answeringJob(database, guard));
    return {
      app,
      rereadKeys,
      async close() {
        // A job that hangs must not keep the port from the next server.
        await Promise.all([jobs.stop(), drain(app)]);
        await database.close();
      },
    };
  } catch (error) {
    await database.close();
    throw error;
  }
}

async function untilSecretFits<Keys>(
  read: () => Promise<Keys>,
  { awaitsSecret, onWait }: ServerOptions,
): Promise<Keys> {
  for (let tries = 0; ; tries += 1) {
    try {
      return await onceAvailable(read, onWait);
    } catch (error) {
      if (awaitsSecret !== true || !(error instanceof ConfigError)) throw error;
      if (tries === 0)
        onWait?.(
          new Error(
            "this machine's secret does not open the signing keys. After a rotation, another member must run and send the new one",
          ),
        );
      await pause(SECRET_RETRY_MS);
    }
  }
}

/** Returns the admin's name if it created one. */
async function makeFirstAdmin(accounts: Accounts, admin: AuthConfig["admin"]): Promise<string | undefined> {
  if (admin === undefined) return undefined;
  const outcome = await ensureFirstAdmin(accounts, admin);
  if (outcome === "admin_exists") return undefined;
  if (outcome === "username_taken") {
    throw new ConfigError(
      "QUORUMBOOK_ADMIN",
      `the name ${admin.username} belongs to an account that is not an admin; choose another name`,
    );
  }
  return outcome.username;
}
