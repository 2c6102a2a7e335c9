// A write without a key gets one here, so that it can be sent again when its outcome is unknown.

import { isRecord } from "../kernel/base/arguments.ts";
import { Refusal } from "./refusal.ts";
import { BookStorageError } from "./storage/book-storage.ts";
import { pause, steadyClock } from "./times.ts";

declare const crypto: { getRandomValues(words: Uint32Array): Uint32Array };

type Method = (...given: unknown[]) => Promise<unknown>;
type Order = Readonly<Record<string, unknown>>;

/** A call that has given up. `until` ends the time in which another counts as its retry. */
interface Unresolved {
  readonly key: string;
  /** What was sent under that key. They differ only in their prices. */
  readonly orders: readonly Order[];
  readonly until: number;
}

/** The other writes set a state, such as a result, so a second one changes nothing. */
const TAKE_A_KEY = [
  "offerMatch",
  "ask",
  "deposit",
  "withdraw",
  "credit",
  "claimAllowance",
  "bet",
  "combine",
  "sell",
  "apply",
];
const PRICES: Readonly<Record<string, string>> = { bet: "odds", combine: "odds", sell: "priceCents" };
const PREFIX = "quorumbook:";
/** The pauses before the further attempts. None begins after `INSISTS_MS`. */
const PAUSES_MS = [0, 100, 400, 1000, 2000, 3000, 3000];
const INSISTS_MS = 10_000;
/** For this long after a call has given up, an identical one is its retry. */
const RETRY_WINDOW_MS = 60_000;
/** Of a call that keeps giving up, this many attempts are remembered. */
const ORDERS_MAX = 8;

export function isOwnKey(key: unknown): key is string {
  return typeof key === "string" && key.startsWith(PREFIX);
}

/** Yields once before each further attempt at a write whose outcome is unknown. */
export async function* furtherAttempts(): AsyncGenerator<void> {
  const end = steadyClock() + INSISTS_MS;
  for (const ms of PAUSES_MS) {
    if (steadyClock() + ms > end) return;
    if (ms > 0) await pause(ms);
    yield;
  }
}

export class OwnKeys {
  /** For each call that has given up, its attempts by their keys. The newest call comes last. */
  readonly #unresolved = new Map<string, Map<string, Unresolved>>();

  /** Returns the method with the keys of its own, if it takes any. */
  around(name: string, method: Method): Method {
    if (!TAKE_A_KEY.includes(name)) return method;
    return (order, ...rest) => {
      if (!isRecord(order)) return method(order, ...rest);
      const { key } = order;
      if (key === undefined) return this.#write(name, method, { ...order });
      // The app has taken the retry over.
      if (isOwnKey(key)) this.#unresolved.get(callOf(name, order))?.delete(key);
      return method(order);
    };
  }

  async #write(name: string, method: Method, order: Order): Promise<unknown> {
    const earlier = this.#unresolved.size === 0 ? undefined : this.#take(callOf(name, order));
    const key =
      earlier?.key ?? PREFIX + Array.from(crypto.getRandomValues(new Uint32Array(4)), base36).join("");
    let doubt: unknown;
    let attempts: AsyncGenerator<void> | undefined;
    for (;;) {
      try {
        return await (earlier === undefined ? method({ ...order, key }) : retry(method, order, earlier));
      } catch (error) {
        const code = error instanceof BookStorageError ? error.code : undefined;
        // Any other error says only that this attempt did nothing.
        const isOpen = earlier !== undefined || doubt !== undefined || code === "write_failed";
        if (!isOpen || error instanceof Refusal) throw error;
        doubt ??= error;
        if (code === undefined || code === "book_closed") break;
      }
      if ((await (attempts ??= furtherAttempts()).next()).done) break;
    }
    this.#remember(callOf(name, order), key, [...(earlier?.orders.slice(0, ORDERS_MAX - 1) ?? []), order]);
    const message = `The outcome is unknown. Retry with the key "${key}", or repeat this call unchanged within a minute`;
    throw Object.assign(new BookStorageError("write_failed", message, doubt), { key });
  }

  #remember(call: string, key: string, orders: readonly Order[]): void {
    this.#dropExpired();
    const keys = this.#unresolved.get(call) ?? new Map<string, Unresolved>();
    this.#unresolved.delete(call);
    this.#unresolved.set(call, keys.set(key, { key, orders, until: steadyClock() + RETRY_WINDOW_MS }));
  }

  #take(call: string): Unresolved | undefined {
    this.#dropExpired();
    const keys = this.#unresolved.get(call);
    for (const [key, unresolved] of keys ?? []) {
      keys!.delete(key);
      if (unresolved.until > steadyClock()) return unresolved;
    }
    return undefined;
  }

  #dropExpired(): void {
    for (const [call, keys] of this.#unresolved) {
      if ([...keys.values()].some(({ until }) => until > steadyClock())) return;
      this.#unresolved.delete(call);
    }
  }
}

/** A conflict shows that an attempt with other prices was stored, so that one has the result. */
async function retry(method: Method, order: Order, { key, orders }: Unresolved): Promise<object> {
  let conflict: unknown;
  for (const sent of [order, ...orders]) {
    try {
      return markedAsRetry((await method({ ...sent, key })) as object);
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== "idempotency_conflict") throw error;
      conflict ??= error;
    }
  }
  throw conflict;
}

/** A handler that runs again has fresh copies of its match, question or ticket, and prices that its first attempt has moved. */
function callOf(name: string, { key: _key, quote: _quote, ...order }: Order): string {
  return JSON.stringify([name, order], (field, value: unknown) => {
    if (PRICES[name] === field) return undefined;
    if (typeof value === "bigint") return String(value);
    if (!isRecord(value)) return value;
    if (["match", "question", "bet"].includes(field)) return value["id"];
    return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
  });
}

/** A copy by descriptors keeps the fields that a wallet withholds. */
function markedAsRetry(result: object): object {
  return Object.defineProperties({ isRetry: true }, Object.getOwnPropertyDescriptors(result));
}

function base36(word: number): string {
  return word.toString(36).padStart(7, "0");
}
