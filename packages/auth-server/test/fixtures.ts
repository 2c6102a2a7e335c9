// A server without socket or disk, with cheap hashes and a clock that the test moves.
import type { FastifyServerOptions, InjectOptions, LightMyRequestResponse } from "fastify";
import { onTestFinished } from "vitest";
import { buildApp } from "../src/app.ts";
import type { AuthConfig } from "../src/config.ts";
import type { Challenge } from "../src/http/challenge.ts";
import type { Server } from "../src/http/fastify-types.ts";
import { createServices, type Services } from "../src/services.ts";
import { createPasswordHasher, type HashCost } from "../src/passwords/password-hasher.ts";
import { migrate } from "../src/storage/migrate.ts";
import type { SqlDatabase } from "../src/storage/schema.ts";
import { openSqliteDatabase } from "../src/storage/sqlite-database.ts";
import { generateSigningKey } from "../src/tokens/generate-signing-key.ts";
import type { SigningKey } from "../src/tokens/signing-keys.ts";
import { type Clock, type UserId, type UnixMillis, unixMillis } from "../src/units.ts";
import type { Role } from "../src/contract/user.ts";

/** The lowest cost of argon2, to keep tests fast. */
export const CHEAP: HashCost = { memoryKiB: 64, passes: 1, lanes: 1 };

export const START = unixMillis(Date.UTC(2026, 0, 1));
/** An id is the time of its account's creation. */
export const FIRST_ID = String(START);
export const PASSWORD = "a-long-enough-secret";

export interface ManualClock extends Clock {
  advance(milliseconds: number): void;
}

export function manualClock(start: UnixMillis = START): ManualClock {
  let now: number = start;
  const clock = () => unixMillis(now);
  return Object.assign(clock, {
    advance(milliseconds: number) {
      now += milliseconds;
    },
  });
}

export interface TestServer {
  readonly app: Server;
  readonly services: Services;
  readonly clock: ManualClock;
  readonly key: SigningKey;
  readonly database: SqlDatabase;
  readonly fatal: Error[];
  post(path: string, body?: unknown, options?: InjectOptions): Promise<LightMyRequestResponse>;
  get(path: string, options?: InjectOptions): Promise<LightMyRequestResponse>;
  /** Registers somebody, with another role if asked, and answers their session. */
  join(username: string, role?: Role): Promise<Session>;
}

export interface Session {
  readonly id: UserId;
  readonly accessToken: string;
  readonly cookie: string;
  /** Headers of a request by this user. */
  readonly bearer: { readonly authorization: string };
}

type TestConfig = Partial<
  Pick<
    AuthConfig,
    | "rateLimit"
    | "room"
    | "registrations"
    | "adminsNeedSecondFactor"
    | "adminsMayPromote"
    | "paymentsNeedTwo"
    | "registration"
    | "mail"
    | "news"
    | "provider"
    | "pageOrigin"
    | "passwordLengthMin"
    | "webRoot"
    | "trustedProxies"
    | "accessLifetime"
    | "sessionIdle"
    | "sessionLifetime"
    | "longSessions"
  >
> & {
  readonly hashCost?: HashCost;
  readonly database?: SqlDatabase;
  readonly challenge?: Challenge;
  readonly logger?: FastifyServerOptions["logger"];
};

export async function testServer(overrides: TestConfig = {}): Promise<TestServer> {
  const config = {
    issuer: "quorumbook",
    audience: "quorumbook",
    accessLifetime: 900,
    sessionIdle: 30 * 24 * 3600,
    sessionLifetime: 30 * 24 * 3600,
    rateLimit: 1,
    adminsNeedSecondFactor: false,
    adminsMayPromote: true,
    paymentsNeedTwo: false,
    registration: "open" as const,
    mail: undefined,
    news: { bookUrl: undefined, origins: [], everyMs: 1_000 },
    provider: undefined,
    site: { name: "Quorumbook", showNames: false },
    pageOrigin: undefined,
    passwordLengthMin: 10,
    hsts: "max-age=60",
    registrations: 20,
    webRoot: undefined,
    trustedProxies: [],
    ...overrides,
  };
  const clock = manualClock();
  const database = overrides.database ?? openSqliteDatabase(":memory:");
  await migrate(database);
  const key = await generateSigningKey(START);
  const hasher = await createPasswordHasher(overrides.hashCost ?? CHEAP);
  const challenge = overrides.challenge && { challenge: overrides.challenge };
  const deviceSecret = Buffer.alloc(32, 7);
  const services = createServices({
    config,
    database,
    keys: [key],
    deviceSecret,
    hasher,
    clock,
    ...challenge,
  });
  const fatal: Error[] = [];
  const app = await buildApp({
    config,
    services,
    logger: overrides.logger ?? false,
    onFatal: (error) => fatal.push(error),
  });
  onTestFinished(async () => {
    await app.close();
    await database.close();
  });

  const post: TestServer["post"] = (url, body, options = {}) =>
    app.inject({ method: "POST", url, ...(body !== undefined && { payload: body as object }), ...options });
  return {
    app,
    services,
    clock,
    key,
    database,
    fatal,
    post,
    get: (url, options = {}) => app.inject({ method: "GET", url, ...options }),
    async join(username, role = "bettor") {
      const registered = await post("/api/auth/register", { username, password: PASSWORD });
      const { id } = registered.json<{ user: { id: UserId } }>().user;
      if (role === "bettor") return sessionOf(registered);
      await services.accounts.users.update(id, { role }, { actor: undefined, at: clock() });
      return sessionOf(await post("/api/auth/login", { username, password: PASSWORD }));
    },
  };
}

export function sessionOf(response: LightMyRequestResponse): Session {
  const { user, accessToken } = response.json<{ user: { id: UserId }; accessToken: string }>();
  return {
    id: user.id,
    accessToken,
    cookie: cookieOf(response),
    bearer: { authorization: `Bearer ${accessToken}` },
  };
}

/** The refresh cookie of an answer, as a request sends it back. */
export function cookieOf(response: LightMyRequestResponse): string {
  const cookie = response.cookies.find(({ name }) => name === "quorumbook_refresh");
  return `quorumbook_refresh=${cookie?.value ?? ""}`;
}

/** What a test compares of a refusal. */
export function refusalOf(response: LightMyRequestResponse): { status: number; code: string; type: unknown } {
  const type = response.headers["content-type"];
  return { status: response.statusCode, code: response.json<{ code: string }>().code, type };
}

export function refused(status: number, code: string): { status: number; code: string; type: string } {
  return { status, code, type: "application/problem+json; charset=utf-8" };
}

/** Reports a book without customers, as a node does. Until then, a server without customers takes no sign-up. */
export async function reportNewBook(app: Server): Promise<void> {
  await app.inject({ method: "POST", url: "/internal/book", payload: { customers: [], lacksLeader: true } });
}
