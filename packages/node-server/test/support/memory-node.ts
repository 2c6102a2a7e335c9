// A game node on a log in memory, with its own clock and token issuer. Requests are injected without a socket; on
// uWebSockets.js they go through one.
import { Agent, request } from "node:http";
import {
  type Command,
  DEFAULT_PRICING,
  DEFAULT_WELCOME_BALANCE,
  minorUnits,
  type RulesChange,
  SYSTEM,
} from "@quorumbook/betting-core";
import { assertDenied, assertNo } from "@quorumbook/test-support";
import pino from "pino";
import type { Static, TSchema } from "typebox";
import { expect } from "vitest";
import type { ArchiveSettings } from "../../src/archive/node-archive.ts";
import type { BackupSettings } from "../../src/backup/backup-settings.ts";
import { compileGuard } from "../../src/contract/validation.ts";
import { createGameNode, type GameNode } from "../../src/game-node.ts";
import { loadUws } from "../../src/uws/load-uws.ts";
import { receiptKeyFor } from "../../src/security/receipt-key.ts";
import { performDuties } from "../../src/features/duties/leader-duties.ts";
import { MemoryLog } from "../../src/replication/log/memory-log.ts";
import type { GuardedAction } from "../../src/contract/route.ts";
import type { PostToAuth } from "../../src/security/auth-link.ts";
import { carrier } from "./carrier.ts";
import { createTokenIssuer, type TokenIssuer } from "./token-issuer.ts";
import { assertDescribed } from "./described.ts";

export interface Answer {
  readonly status: number;
  readonly body: Record<string, unknown>;
  readonly text: string;
  readonly headers: Readonly<Record<string, string | undefined>>;
  readonly bookIndex: number;
  /** Undefined where the book was not asked. */
  readonly commandIndex: number | undefined;
}

export interface Call {
  readonly as?: string;
  readonly role?: string;
  readonly body?: unknown;
  readonly key?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface TestNode {
  readonly node: GameNode<MemoryLog>;
  readonly log: MemoryLog;
  readonly issuer: TokenIssuer;
  /** auth-server's list of revoked tokens. */
  revoked: { userId: string; notBefore: number }[];
  /** Whether auth-server says that joining needs an invitation. Only a node that listens asks. */
  restrictsSignUp?: boolean;
  /** Where the node listens; it begins to when it is first asked. */
  port(): Promise<number>;
  /** Winds the leader's clock; milliseconds. */
  advance(ms: number): void;
  /** Does at once all that the leader would do within the next moments: ticks, and the prices of models. */
  catchUp(): Promise<void>;
  token(user: string, role?: string): Promise<string>;
  get(url: string, call?: Call): Promise<Answer>;
  post(url: string, body?: unknown, call?: Call): Promise<Answer>;
  call(method: string, url: string, call?: Call): Promise<Answer>;
  digest(): string;
  /** The digest without the part that has the inbox and the keys of requests. */
  digestOfFacts(): string;
  /** A game of the given labels, at the default pricing; returns its id. */
  openGame(labels?: readonly string[], more?: Readonly<Record<string, unknown>>): Promise<number>;
  close(): Promise<void>;
}

export interface MemoryNodeOptions {
  /** By default, a fatal error fails the test. */
  readonly onFatal?: (error: unknown) => void;
  /** Where its clock begins. */
  readonly beginsAt?: number;
  readonly rateLimit?: number;
  readonly secondPerson?: readonly GuardedAction[];
  /** The users that auth-server lists as `staff` and as `disabled`. */
  readonly listedUsers?: Readonly<Record<string, readonly string[]>>;
  readonly saleGainMax?: number;
  readonly bankroll?: number;
  readonly payUrl?: string;
  readonly isRoom?: boolean;
  /** Takes the place of auth-server's internal routes. */
  readonly postToAuth?: PostToAuth;
  /** The keys of programs, as auth-server reports them. */
  readonly keys?: readonly object[];
  /** Default: {@link ROUND_RULES}. `{}` gives those of a new book. */
  readonly rules?: RulesChange;
  /** The book was opened at this version, with `rules`. */
  readonly version?: number;
  /** The log has these commands already, as after a restore. Without `version`, the first of them opens the book. */
  readonly past?: readonly object[];
  readonly open?: boolean;
  readonly peerUrls?: ReadonlyMap<string, URL>;
  readonly dataDir?: string;
  readonly archive?: ArchiveSettings;
  readonly backup?: BackupSettings;
  /** Requests go through a socket, as they always do on uWebSockets.js. */
  readonly throughSocket?: boolean;
}

/** Rules that give round numbers: odds of 1.50 or 2.00, and a gift that can be withdrawn at once. */
const ROUND_RULES: RulesChange = {
  pricing: DEFAULT_PRICING,
  welcome: { amount: DEFAULT_WELCOME_BALANCE, stakeFirst: false },
};

const OPEN_BOOK = {
  type: "openBook",
  actor: SYSTEM,
  welcomeBalance: DEFAULT_WELCOME_BALANCE,
  refuseUnsafePricing: false,
} as const;

let keys = 0;

/** A key that no other request has. */
export function freshKey(): string {
  keys += 1;
  return `key-${String(keys).padStart(8, "0")}`;
}

export async function startMemoryNode(options: MemoryNodeOptions = {}): Promise<TestNode> {
  if (process.env["QUORUMBOOK_ARCHIVE_TEST_ROWS"] && options.archive === undefined)
    await import("../../../betting-core/test/support/archive-at-once.ts");
  let time = options.beginsAt ?? Date.parse("2026-11-22T12:00:00Z");
  const now = (): number => time;
  const issuer = await createTokenIssuer(now);
  const logger = pino({ level: "silent" });
  const failures: unknown[] = [];
  const node = await createGameNode({
    openLog: async (machine) => {
      const log = new MemoryLog(machine, now);
      const { version, rules = ROUND_RULES, bankroll = 100_000_000 } = options;
      if (version !== undefined)
        await log.submit({ ...OPEN_BOOK, openingBankroll: minorUnits(bankroll), rules, version });
      for (const command of options.past ?? []) await log.submit(command as Command);
      if (options.open === false) log.lead(false);
      return log;
    },
    ...(options.dataDir !== undefined && { dataDir: options.dataDir }),
    archive: options.archive,
    ...(options.backup && { backup: options.backup }),
    peerUrls: options.peerUrls ?? new Map(),
    memberKey: "the-key-of-members",
    jwksUrl: new URL("http://auth.invalid/jwks.json"),
    fetchKeys: issuer.fetchKeys,
    revocationsUrl: new URL("http://auth.invalid/internal/revocations"),
    fetchRevocations: async () => ({ items: self.revoked, restrictsSignUp: self.restrictsSignUp }),
    postToAuth:
      options.postToAuth ??
      (async (path, asked) => ({
        userIds: options.listedUsers?.[path] ?? [],
        valid: (options.keys ?? [])
          .map((key, at) => Object.assign({ id: at + 1, name: "program" }, key))
          .filter((key) => JSON.stringify(asked).includes((key as { keyHash?: string }).keyHash ?? "")),
        ended: [],
      })),
    // auth-server answers like this when it has no backup key.
    fetchAccounts: async () => new Response(null, { status: 204 }),
    secondPerson: options.secondPerson ?? [],
    saleGainMax: options.saleGainMax,
    issuer: "quorumbook",
    audience: "quorumbook",
    bankroll: options.bankroll ?? 100_000_000,
    rules: options.rules ?? ROUND_RULES,
    rateLimit: options.rateLimit ?? 0,
    payUrl: options.payUrl,
    isRoom: options.isRoom,
    uws: carrier() === "uws" ? loadUws() : undefined,
    clusterId: "memory",
    receiptKey: receiptKeyFor("memory", "hush"),
    logger,
    onFatal: options.onFatal ?? ((error) => failures.push(error)),
  });
  let listening: Promise<number> | undefined;
  // A node that listens logs its guards. That must not happen in the middle of a test.
  const port = (): Promise<number> =>
    (listening ??= node.listen("127.0.0.1", 0).then(async (bound) => {
      await node.services.guards.job.run();
      return bound;
    }));
  let send: Send | undefined;
  const tokens = new Map<string, Promise<string>>();
  const self: TestNode = {
    node,
    log: node.log,
    issuer,
    revoked: [],
    port,
    advance(ms) {
      time += ms;
      tokens.clear();
    },
    async catchUp() {
      const { machine } = node.services;
      const duties = {
        permissions: node.services.permissions,
        log: node.log,
        book: () => machine.book,
        logVersion: () => machine.logVersion,
        rules: options.rules ?? ROUND_RULES,
        bankroll: options.bankroll ?? 100_000_000,
      };
      while (await performDuties(duties));
    },
    token(user, role = "bettor") {
      const name = `${user} ${role}`;
      const known = tokens.get(name) ?? issuer.token(user, role);
      tokens.set(name, known);
      return known;
    },
    get: (url, call) => self.call("GET", url, call),
    post: (url, body, call) =>
      self.call("POST", url, { key: freshKey(), ...call, ...(body === undefined ? {} : { body }) }),
    async call(method, url, { as, role, body, key, headers = {} } = {}) {
      const token =
        as === undefined || as.startsWith("qbk_")
          ? as
          : await self.token(as, role ?? (as === "admin" ? "admin" : "bettor"));
      send ??= carrier() === "uws" || options.throughSocket === true ? sender(await port()) : injector(node);
      const answer = await send({
        method,
        url,
        headers: {
          ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
          ...(key === undefined ? {} : { "idempotency-key": key }),
          ...(body === undefined ? {} : { "content-type": "application/json" }),
          ...headers,
        },
        body: body === undefined ? undefined : typeof body === "string" ? body : JSON.stringify(body),
      });
      const got = answer.headers;
      const isJson = /json/.test(String(got["content-type"]));
      const commandIndex = got["book-command-index"];
      return {
        status: answer.status,
        body: isJson && answer.text !== "" ? (JSON.parse(answer.text) as Record<string, unknown>) : {},
        text: answer.text,
        headers: got,
        bookIndex: Number(got["book-index"]),
        commandIndex: commandIndex === undefined ? undefined : Number(commandIndex),
      };
    },
    digest: () => node.services.machine.book.digest(),
    digestOfFacts: () => JSON.stringify({ ...node.services.machine.book.digestParts(), requests: "" }),
    async openGame(labels = ["Home", "Draw", "Away"], more = {}) {
      const answer = await self.post(
        "/api/games",
        { question: "Who wins?", category: "real", outcomes: labels, ...more },
        { as: "admin" },
      );
      expect(answer.status, answer.text).toBe(201);
      return answer.body["id"] as number;
    },
    async close() {
      await node.close();
      assertNo("crash", () => expect(failures).toEqual([]));
    },
  };
  return self;
}

interface Sent {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
}
type Send = (sent: Sent) => Promise<Pick<Answer, "status" | "text" | "headers">>;

function injector(node: GameNode): Send {
  return async ({ method, url, headers, body }) => {
    const answer = await node.app.inject({
      method: method as "GET",
      url,
      headers,
      ...(body === undefined ? {} : { payload: body }),
    });
    return {
      status: answer.statusCode,
      text: answer.body,
      headers: answer.headers as Record<string, string | undefined>,
    };
  };
}

function sender(port: number): Send {
  // Without keep-alive: a test may close the node at any time.
  const agent = new Agent({ keepAlive: false });
  return ({ method, url, headers, body }) =>
    new Promise((resolve, reject) => {
      // Node sets it automatically only for some methods.
      const length = body === undefined ? {} : { "content-length": Buffer.byteLength(body) };
      const options = {
        port,
        host: "127.0.0.1",
        method,
        path: url,
        headers: { ...headers, ...length },
        agent,
      };
      const sent = request(options, (answer) => {
        const chunks: Buffer[] = [];
        answer.on("data", (chunk: Buffer) => chunks.push(chunk));
        answer.on("error", reject);
        answer.on("end", () => {
          resolve({
            status: answer.statusCode ?? 0,
            text: Buffer.concat(chunks).toString("utf8"),
            headers: answer.headers as Record<string, string | undefined>,
          });
        });
      });
      sent.on("error", reject);
      sent.end(body);
    });
}

/** Fails unless the value is exactly what the schema says. */
export function conforms<Schema extends TSchema>(
  schema: Schema,
  value: unknown,
): asserts value is Static<Schema> {
  expect(compileGuard(schema).errors(value)).toEqual([]);
}

/** Like 401 and 403, these refusals keep somebody from what they may not see or do. */
const DENIALS = new Set([
  "book_ended",
  "payment_claimed",
  "payment_closed",
  "payment_not_found",
  "payouts_held",
]);

/** Fails unless the answer is that refusal, in due form. */
export function expectProblem(answer: Answer, status: number, code: string): void {
  if (status === 401 || status === 403 || DENIALS.has(code))
    assertDenied(answer.status, status, `a request with the answer ${answer.text}`);
  expect({ status: answer.status, code: answer.body["code"] }, answer.text).toEqual({ status, code });
  expect(answer.headers["content-type"]).toMatch(/^application\/problem\+json/);
  expect(answer.body).toMatchObject({
    type: expect.any(String),
    title: expect.any(String),
    status,
    detail: expect.any(String),
  });
  assertDescribed(code, answer.body);
  expect(answer.bookIndex).toBeGreaterThanOrEqual(0);
  expect(answer.text).not.toMatch(/node_modules|\.ts:|at .+\(/);
}
