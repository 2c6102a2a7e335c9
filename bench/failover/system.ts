// Makes the leader of a whole system fail while customers bet through its entry point, and checks that each bet counts once.
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "@quorumbook/system/command";
import { startSystem, type TrialSystem } from "../../test/trials/system/trial-system.ts";
import { programOf } from "../lib/program-of.ts";
import { type Row, rowOf } from "../lib/report.ts";
import { freshKey, MONEY, PRICING } from "../load/bettors.ts";

const CUSTOMERS = 8;
const STAKE = 100;
/** Under load before each fault, so that all connections are warm. */
const WARM_MS = 700;
/** A customer repeats a bet after this pause. A longer one would be measured instead of the system. */
const REPEAT_MS = 10;
const PATIENCE_MS = 60_000;
const ENV = {
  PATH: process.env["PATH"],
  QUORUMBOOK_RATE_LIMIT: "0",
  QUORUMBOOK_ACCESS_TTL: "3600",
  QUORUMBOOK_BANKROLL: "100000000000",
};

/** The fields that are read of the answers. Each answer has one of them. */
interface Answer {
  readonly accessToken: string;
  readonly id: number;
  readonly totalStaked: number;
  readonly bet: { readonly id: number };
}

interface Failure {
  /** From the fault to the first answer to a bet that was begun after it. */
  readonly outageMs: number;
  /** The longest that any one bet took, with its repeats. */
  readonly waitMs: number;
}

/** Makes the leader fail. @returns what repairs it */
export type Fault = (leader: { name: string; pid: number }) => Promise<() => Promise<unknown>>;

/** @param against the folder of another built checkout */
export function systemFailover(kills: number, against?: string): Promise<Row[]> {
  return withCustomers(against, async (books) => {
    for (let kill = 0; kill < kills; kill++) for (const book of books) await book.betThrough(book.kill);
    return rowsOf("failover.system", books);
  });
}

/** Runs our system, and the other one if there is one, while `measure` does. */
export async function withCustomers(
  against: string | undefined,
  measure: (books: readonly Customers[]) => Promise<Row[]>,
): Promise<Row[]> {
  const systems: TrialSystem[] = [];
  try {
    const books: Customers[] = [];
    for (const folder of against === undefined ? [undefined] : [undefined, against]) {
      const system = await startSystem(ENV, [], () => undefined, programOf("main", folder));
      systems.push(system);
      books.push(await Customers.join(system));
    }
    return await measure(books);
  } finally {
    for (const system of systems) await system.close(false);
  }
}

/** The figures of the faults since the last call. The second book is the peer. */
export async function rowsOf(prefix: string, books: readonly Customers[]): Promise<Row[]> {
  const [ours, theirs] = await Promise.all(books.map((book) => book.takeFigures()));
  return Object.entries(ours ?? {}).map(([name, samples]) =>
    rowOf(`${prefix}.${name}`, name.endsWith("_ms") ? "ms" : "bets", samples, undefined, theirs?.[name]),
  );
}

export class Customers {
  readonly #system: TrialSystem;
  readonly #tokens: string[] = [];
  readonly #failures: Failure[] = [];
  readonly #betIds: number[] = [];
  #gameId = 0;

  private constructor(system: TrialSystem) {
    this.#system = system;
  }

  static async join(system: TrialSystem): Promise<Customers> {
    const customers = new Customers(system);
    await customers.#setUp();
    return customers;
  }

  readonly kill: Fault = async ({ name, pid }) => {
    process.kill(pid, "SIGKILL");
    return () => this.#system.control.act("restart", name);
  };

  /** @param restMs the pause of a customer between two bets */
  async betThrough(fault: Fault, restMs = 0): Promise<void> {
    const leader = await this.#leader();
    let failedAt = Number.POSITIVE_INFINITY;
    const failure = { outageMs: Number.POSITIVE_INFINITY, waitMs: 0 };
    // Each customer goes on until a bet that began after the fault has its answer.
    const betting = Promise.all(
      this.#tokens.map(async (token) => {
        for (let began = 0; began < failedAt;) {
          if (restMs > 0) await sleep(restMs);
          began = performance.now();
          const sentAt = await this.#bet(token);
          const now = performance.now();
          if (now > failedAt) failure.waitMs = Math.max(failure.waitMs, now - began);
          if (sentAt > failedAt) failure.outageMs = Math.min(failure.outageMs, now - failedAt);
        }
      }),
    );
    await Promise.race([sleep(WARM_MS), betting]);
    const repair = await fault(leader);
    failedAt = performance.now();
    await betting;
    this.#failures.push(failure);
    await repair();
  }

  /** The samples of each row. The counts of bets are those of the whole run. */
  async takeFigures(): Promise<Record<string, number[]>> {
    const failures = this.#failures.splice(0);
    const path = `/api/games/${this.#gameId}?consistency=linearizable`;
    const inBook = (await this.#insist("GET", path)).value.totalStaked / STAKE;
    const acknowledged = this.#betIds.length;
    // The id of a lost bet would be given out again.
    const distinct = new Set(this.#betIds).size;
    const outages = failures.map(({ outageMs }) => outageMs);
    const waits = failures.map(({ waitMs }) => waitMs);
    return {
      outage_median_ms: outages,
      outage_p90_ms: [outages.toSorted((a, b) => a - b)[Math.ceil(0.9 * outages.length) - 1]!],
      outage_max_ms: [Math.max(...outages)],
      wait_median_ms: waits,
      wait_max_ms: [Math.max(...waits)],
      lost: [acknowledged - Math.min(distinct, inBook)],
      twice: [Math.max(0, inBook - distinct)],
      acknowledged: [acknowledged],
    };
  }

  async #setUp(): Promise<void> {
    const signIn = async (path: string, body: object): Promise<string> =>
      (await this.#insist("POST", path, body)).value.accessToken;
    const { username, password } = await this.#system.createAdmin("bench");
    const admin = await signIn("/api/auth/login", { username, password });
    const game = { question: "Who wins?", category: "real", outcomes: ["Home", "Away"], pricing: PRICING };
    this.#gameId = (await this.#insist("POST", "/api/games", game, admin)).value.id;
    for (let number = 0; number < CUSTOMERS; number++) {
      const token = await signIn("/api/auth/register", {
        username: `customer${number}`,
        password: freshKey(),
      });
      await this.#insist("POST", "/api/deposits", { amount: MONEY }, token);
      this.#tokens.push(token);
    }
  }

  /** Waits until all nodes are back, and one leads. */
  async #leader(): Promise<{ name: string; pid: number }> {
    const name = await until(async () => {
      const nodes = await this.#system.nodes();
      const isWhole = nodes.filter(({ role }) => role === "follower").length === nodes.length - 1;
      return isWhole && nodes.find(({ role }) => role === "leader")?.nodeId;
    }, PATIENCE_MS);
    const pid = (await this.#system.control.report()).nodes.find((node) => node.name === name)?.pid;
    if (name === undefined || !pid) throw new Error(`no node leads after ${PATIENCE_MS / 1_000} s`);
    return { name, pid };
  }

  /** @returns when the attempt was sent that got the answer */
  async #bet(token: string): Promise<number> {
    const outcome = `opt${1 + (this.#betIds.length % 2)}`;
    const slip = { gameId: this.#gameId, outcome, stake: STAKE, odds: 1.01, accept: "any" };
    const { value, sentAt } = await this.#insist("POST", "/api/bets", slip, token);
    this.#betIds.push(value.bet.id);
    return sentAt;
  }

  /** Repeats a request under one key until it is decided. @throws Error if it is refused */
  async #insist(
    method: string,
    path: string,
    body?: object,
    token?: string,
  ): Promise<{ value: Answer; sentAt: number }> {
    const headers = {
      ...(body && { "content-type": "application/json" }),
      ...(token !== undefined && { authorization: `Bearer ${token}`, "idempotency-key": freshKey() }),
    };
    const signal = AbortSignal.timeout(PATIENCE_MS);
    for (; ; await sleep(REPEAT_MS)) {
      const sentAt = performance.now();
      const init = { method, headers, signal, ...(body && { body: JSON.stringify(body) }) };
      const answer = await fetch(this.#system.entry + path, init);
      const text = await answer.text();
      if (answer.ok) return { value: JSON.parse(text) as Answer, sentAt };
      if (answer.status < 500) throw new Error(`${method} ${path} was refused: ${text}`);
    }
  }
}
