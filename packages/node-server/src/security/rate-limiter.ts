// Rate limits for users, addresses and connections, each a token bucket.
import { SOCKETS_OF_ADDRESS_MAX } from "@quorumbook/server-kit";
import { ProblemError } from "../contract/problem-codes.ts";
import type { ExpensiveRequest } from "../contract/route.ts";
import { cpuMs } from "./cpu-time.ts";
import { TokenBucket } from "./token-bucket.ts";

/** One user may send this many requests a second to one node. A person sends a few, and a bot some hundred. */
const REFILL_PER_SECOND = 500;
/** One user may send this many requests at once. */
const BURST = 2_000;
/** Requests that cost far more than a bet have lower limits. */
const EXPENSIVE: Readonly<Record<ExpensiveRequest, { burst: number; refillPerSecond: number }>> = {
  /** Pricing a cash-out takes up to two milliseconds on every node. */
  cashOut: { burst: 100, refillPerSecond: 20 },
  /** A proof takes a thousand hashes or more. Public proofs count by address. */
  proofs: { burst: 200, refillPerSecond: 50 },
  /** Each change stays in the audit log permanently. */
  limits: { burst: 60, refillPerSecond: 1 / 3 },
  /** A closed key lasts 24 times as long as that of a refused bet, and must not let one user take more memory. */
  givingUp: { burst: BURST, refillPerSecond: Math.floor(REFILL_PER_SECOND / 24) },
};
/**
 * One address may send this many anonymous requests a second: public reads, token checks and unknown paths. A page
 * needs only a few,
 * but many people may share an address.
 */
const ADDRESS_REFILL_PER_SECOND = 200;
const ADDRESS_BURST = 1_000;
/** In the long run, one address may use a quarter of the node's thread. */
const WORK_MS_PER_SECOND = 250;
const WORK_MS_BURST = 2_000;
/** A token is verified off the thread, where it cannot be measured, so it has a fixed price. */
const TOKEN_CHECK_MS = 0.5;
const SOCKET_BURST = 200;
const SOCKET_REFILL_PER_SECOND = 20;
/** A page subscribes when it opens and at each navigation. */
const CONNECTION_BURST = 60;
const CONNECTION_REFILL_PER_SECOND = 5;
/** At most this many buckets are stored. A full bucket is the same as none, so the oldest are dropped. */
const BUCKETS_MAX = 50_000;

/** The CPU time that one address may use, over REST and WebSocket together. */
export interface WorkBudget {
  isUsedUp(): boolean;
  /** Runs the work and charges its time, even if the budget is used up. */
  charge<Result>(work: () => Result): Result;
}

const UNLIMITED: WorkBudget = { isUsedUp: () => false, charge: (work) => work() };

export class RateLimiter {
  readonly #factor: number;
  readonly #socketsMax: number;
  /** This factor says how many more people than usual may share an address. */
  readonly #crowd: number;
  readonly #now: () => number;
  readonly #cpuMs: () => number;
  readonly #work = new Map<string, TokenBucket>();
  /** Work inside of measured work is not charged twice. */
  #isMeasuring = false;
  readonly #users = new Map<string, TokenBucket>();
  readonly #expensive = {
    cashOut: new Map<string, TokenBucket>(),
    proofs: new Map<string, TokenBucket>(),
    limits: new Map<string, TokenBucket>(),
    givingUp: new Map<string, TokenBucket>(),
  };
  readonly #addresses = new Map<string, TokenBucket>();
  readonly #openings = new Map<string, TokenBucket>();
  /** This counts the open WebSockets of each address. */
  readonly #sockets = new Map<string, number>();

  /**
   * @param factor multiplies all limits; 0 switches them off
   * @param now milliseconds, monotonic
   * @param socketsMax the WebSockets that one address may have open. Above the default, its rates grow in proportion
   */
  constructor(
    factor: number,
    now: () => number,
    cpu: () => number = cpuMs,
    socketsMax = SOCKETS_OF_ADDRESS_MAX,
  ) {
    this.#socketsMax = socketsMax;
    this.#crowd = Math.max(1, socketsMax / SOCKETS_OF_ADDRESS_MAX);
    this.#cpuMs = cpu;
    this.#factor = factor;
    this.#now = now;
  }

  /** @throws ProblemError `rate_limited` if the user is over the limit */
  take(userId: string): void {
    this.#chargeKey(this.#users, userId, BURST, REFILL_PER_SECOND);
  }

  /** @throws ProblemError `rate_limited` if the user or address is over the limit for this kind */
  takeExpensive(kind: ExpensiveRequest, userIdOrAddress: string): void {
    const { burst, refillPerSecond } = EXPENSIVE[kind];
    this.#chargeKey(this.#expensive[kind], userIdOrAddress, burst, refillPerSecond);
  }

  /** @throws ProblemError `rate_limited` if the address is over its limit of requests or CPU time */
  takeOfAddress(address: string): void {
    this.#chargeKey(
      this.#addresses,
      address,
      ADDRESS_BURST * this.#crowd,
      ADDRESS_REFILL_PER_SECOND * this.#crowd,
    );
    this.requireBudget(address);
  }

  /** @throws ProblemError `rate_limited` if the address may not have another token verified */
  takeTokenCheck(address: string): void {
    if (this.#factor === 0) return;
    this.takeOfAddress(address);
    this.#workOf(address).charge(TOKEN_CHECK_MS, this.#now());
  }

  /** @throws ProblemError `rate_limited` if the address, or a user as "user ID", has used up its CPU time */
  requireBudget(address: string): void {
    if (this.#factor === 0) return;
    const wait = this.#workOf(address).secondsToWait(this.#now());
    if (wait > 0) throw limited(wait);
  }

  budgetOf(address: string): WorkBudget {
    if (this.#factor === 0) return UNLIMITED;
    return {
      isUsedUp: () => this.#workOf(address).secondsToWait(this.#now()) > 0,
      charge: (work) => (this.#isMeasuring ? work() : this.#measure(address, work)),
    };
  }

  #measure<Result>(address: string, work: () => Result): Result {
    const start = this.#cpuMs();
    this.#isMeasuring = true;
    try {
      return work();
    } finally {
      this.#isMeasuring = false;
      this.#workOf(address).charge(this.#cpuMs() - start, this.#now());
    }
  }

  /** A small factor lowers the rate but not the burst: one garbage collection must not use it up. */
  #workOf(address: string): TokenBucket {
    return this.#bucketOf(this.#work, address, WORK_MS_BURST / Math.min(1, this.#factor), WORK_MS_PER_SECOND);
  }

  /**
   * Counts a new WebSocket from that address.
   *
   * @returns a function to call once, when the socket is closed
   * @throws ProblemError `rate_limited` where the address has too many, or opens them too fast
   */
  openSocket(address: string): () => void {
    if (this.#factor === 0) return () => undefined;
    const open = this.#sockets.get(address) ?? 0;
    if (open >= this.#socketsMax * this.#factor) throw limited(1);
    this.#chargeKey(
      this.#openings,
      address,
      SOCKET_BURST * this.#crowd,
      SOCKET_REFILL_PER_SECOND * this.#crowd,
    );
    this.#sockets.set(address, open + 1);
    return () => {
      const left = (this.#sockets.get(address) ?? 1) - 1;
      if (left === 0) this.#sockets.delete(address);
      else this.#sockets.set(address, left);
    };
  }

  /**
   * Limits one connection's expensive messages: subscribing and authenticating.
   *
   * @returns a function that counts one, or throws ProblemError `rate_limited`
   */
  ofConnection(): () => void {
    if (this.#factor === 0) return () => undefined;
    const bucket = this.#bucket(CONNECTION_BURST, CONNECTION_REFILL_PER_SECOND);
    return () => this.#charge(bucket);
  }

  #chargeKey(buckets: Map<string, TokenBucket>, key: string, burst: number, refillPerSecond: number): void {
    if (this.#factor === 0) return;
    this.#charge(this.#bucketOf(buckets, key, burst, refillPerSecond));
  }

  #bucketOf(
    buckets: Map<string, TokenBucket>,
    key: string,
    burst: number,
    refillPerSecond: number,
  ): TokenBucket {
    let bucket = buckets.get(key);
    if (bucket === undefined) {
      bucket = this.#bucket(burst, refillPerSecond);
      buckets.set(key, bucket);
      if (buckets.size > BUCKETS_MAX) dropOldest(buckets);
    }
    return bucket;
  }

  #bucket(burst: number, refillPerSecond: number): TokenBucket {
    // A burst of less than one token would never let anybody through.
    return new TokenBucket(Math.max(1, burst * this.#factor), refillPerSecond * this.#factor, this.#now());
  }

  #charge(bucket: TokenBucket): void {
    const wait = bucket.take(this.#now());
    if (wait > 0) throw limited(wait);
  }
}

function limited(waitSeconds: number): ProblemError {
  return new ProblemError({
    code: "rate_limited",
    detail: "Too many requests. Nothing was changed; wait and try again.",
    retryAfter: Math.max(1, Math.ceil(waitSeconds)),
  });
}

function dropOldest(buckets: Map<string, TokenBucket>): void {
  for (const oldest of buckets.keys()) {
    buckets.delete(oldest);
    return;
  }
}
