import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Answer,
  type BetListing,
  type Decision,
  type DemoFigures,
  leavesOutcomeOpen,
  newKey,
  type Page,
  type Problem,
  QuorumbookClient,
  untilDecided,
} from "@quorumbook/client";
import type { AdminCredentials } from "../launcher/create-admin.ts";

/** Enough for visible load, without saturating one machine. */
const BETTORS = 6;
/** A bettor's pause between two bets, in ms. */
const PAUSE_MS = 120;
/** After so many bets, a bettor compares the book with the answers. */
const CHECK_EVERY = 20;
const DEPOSIT = 10_000_000;
const STAKE = 100;
/**
 * The retry delay, in ms. It is short, so that the demo shows the election's duration and not the client's back-off.
 */
const RETRY_MS = 250;
const WINDOW_MS = 1_000;

interface Bettor {
  readonly client: QuorumbookClient;
  /** Bets since the last check that were answered 201. */
  readonly answered: Set<number>;
  /** The newest bet that was compared with the book. */
  checkedUpTo: number;
  bets: number;
}

/**
 * Simulated bettors who bet continuously through the entry point, and check the book against their answers. It is a
 * small, endless version of `npm run season`.
 */
export class DemoLoad {
  readonly #entry: string;
  readonly #makeAdmin: (username: string) => Promise<AdminCredentials>;
  readonly #onError: (error: unknown) => void;
  readonly #answers: { readonly at: number; readonly ms: number }[] = [];
  readonly #counts = {
    accepted: 0,
    inFlight: 0,
    unknown: 0,
    resolved: 0,
    refused: 0,
    lost: 0,
    doubled: 0,
    checked: 0,
  };
  /** Set when the system stops. Pending requests are then abandoned. */
  readonly #closed = new AbortController();
  #run: AbortController | undefined;

  /**
   * @param makeAdmin creates the account that opens the demo game
   * @param onError called if a bettor fails unexpectedly
   */
  constructor(
    entry: string,
    makeAdmin: (username: string) => Promise<AdminCredentials>,
    onError: (error: unknown) => void,
  ) {
    this.#entry = entry;
    this.#onError = onError;
    this.#makeAdmin = makeAdmin;
  }

  get figures(): DemoFigures {
    const since = performance.now() - WINDOW_MS;
    while (this.#answers[0] !== undefined && this.#answers[0].at < since) this.#answers.shift();
    const times = this.#answers.map(({ ms }) => ms).sort((a, b) => a - b);
    const at = (share: number) => times[Math.min(times.length - 1, Math.floor(times.length * share))] ?? 0;
    return {
      running: this.#run !== undefined,
      acceptedPerSecond: times.length,
      latencyMs: times.length === 0 ? null : { p50: at(0.5), p99: at(0.99) },
      ...this.#counts,
    };
  }

  /** Starts the load unless it is running. Rejects if the accounts or the game cannot be created. */
  async start(): Promise<void> {
    if (this.#run !== undefined) return;
    const run = new AbortController();
    this.#run = run;
    try {
      const gameId = await this.#openGame();
      const bettors = await Promise.all(Array.from({ length: BETTORS }, () => this.#enter()));
      for (const bettor of bettors) {
        this.#betAndCheck(bettor, gameId, run.signal).catch((error: unknown) => {
          if (!this.#closed.signal.aborted) this.#onError(error);
        });
      }
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  /** Stops the load after the pending bets are decided. */
  stop(): void {
    this.#run?.abort();
    this.#run = undefined;
  }

  /** Stops the load at once, because the nodes are shutting down. */
  close(): void {
    this.stop();
    this.#closed.abort();
  }

  async #openGame(): Promise<number> {
    const { username, password } = await this.#makeAdmin(`demo.${randomBytes(4).toString("hex")}`);
    const admin = new QuorumbookClient({ url: this.#entry });
    failOn(await admin.login(username, password));
    const game = {
      question: "Which node leads at midnight?",
      category: "virtual",
      outcomes: ["node1", "node2", "node3"],
      // Wide enough for hours of small bets.
      pricing: { virtualStake: 50_000_000, commissionBp: 1_000, margin: 10_000_000 },
    } as const;
    const key = newKey();
    return valueOf(await this.#decide(() => admin.commands.createGame(game, key))).id;
  }

  async #enter(): Promise<Bettor> {
    const client = new QuorumbookClient({ url: this.#entry });
    const username = `demo.${randomBytes(6).toString("hex")}`;
    failOn(await client.register(username, randomBytes(16).toString("base64url")));
    const key = newKey();
    valueOf(await this.#decide(() => client.commands.deposit(DEPOSIT, key)));
    return { client, answered: new Set(), checkedUpTo: 0, bets: 0 };
  }

  async #betAndCheck(bettor: Bettor, gameId: number, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#bet(bettor, gameId);
      bettor.bets += 1;
      if (bettor.bets % CHECK_EVERY === 0) await this.#check(bettor);
      await sleep(PAUSE_MS);
    }
    if (!this.#closed.signal.aborted) await this.#check(bettor);
  }

  async #bet({ client, bets, answered }: Bettor, gameId: number): Promise<void> {
    const bet = { gameId, outcome: `opt${(bets % 3) + 1}`, stake: STAKE, odds: 1.01, accept: "any" } as const;
    const key = newKey();
    const began = performance.now();
    let wasUnknown = false;
    this.#counts.inFlight += 1;
    const decision = await this.#decide(
      () => client.commands.placeBet(bet, key),
      (isOpen) => {
        if (isOpen && !wasUnknown) this.#counts.unknown += 1;
        wasUnknown ||= isOpen;
      },
    );
    this.#counts.inFlight -= 1;
    if (decision.type === "undecided") return;
    if (wasUnknown) this.#counts.resolved += 1;
    if (decision.type === "refused") {
      this.#counts.refused += 1;
      return;
    }
    const now = performance.now();
    this.#answers.push({ at: now, ms: now - began });
    this.#counts.accepted += 1;
    answered.add(decision.value.bet.id);
  }

  /** Checks that the book's new bets are exactly the acknowledged ones. No bet is pending at this point. */
  async #check(bettor: Bettor): Promise<void> {
    const inBook: number[] = [];
    let cursor = "";
    for (;;) {
      const path = `/api/bets?limit=200&consistency=linearizable${cursor}`;
      const page = await this.#decide(() => bettor.client.http.get<Page<BetListing>>(path, { retries: 0 }));
      if (page.type !== "accepted") return;
      const { items, nextCursor } = page.value;
      const fresh = items.map(({ id }) => id).filter((id) => id > bettor.checkedUpTo);
      inBook.push(...fresh);
      if (fresh.length < items.length || nextCursor === null) break;
      cursor = `&cursor=${nextCursor}`;
    }
    const book = new Set(inBook);
    for (const id of bettor.answered) if (!book.has(id)) this.#counts.lost += 1;
    for (const id of book) if (!bettor.answered.has(id)) this.#counts.doubled += 1;
    this.#counts.checked += bettor.answered.size;
    bettor.checkedUpTo = Math.max(bettor.checkedUpTo, ...inBook);
    bettor.answered.clear();
  }

  /** Repeats a request until its outcome is known, or the demonstration is closed. */
  #decide<Value>(
    send: () => Promise<Answer<Value>>,
    onRepeat: (outcomeIsOpen: boolean) => void = () => undefined,
  ): Promise<Decision<Value>> {
    const wait = async (): Promise<void> => {
      await sleep(RETRY_MS);
    };
    const shouldRetry = (problem: Problem): boolean => {
      onRepeat(leavesOutcomeOpen(problem));
      return !this.#closed.signal.aborted;
    };
    return untilDecided(send, { wait, random: Math.random }, { safeRetries: Infinity, shouldRetry });
  }
}

function failOn(problem: Problem | null): void {
  if (problem !== null) throw new Error(problem.detail);
}

function valueOf<Value>(decision: Decision<Value>): Value {
  if (decision.type === "accepted") return decision.value;
  throw new Error(decision.problem.detail);
}
