// A write without a key gets one here, so that it can be sent again when its outcome is unknown.

import { isRecord } from "../kernel/base/arguments.ts";
import { Refusal } from "./refusal.ts";
import { BookStorageError } from "./storage/book-storage.ts";
import { pause, steadyClock } from "./times.ts";

declare const crypto: { getRandomValues(words: Uint32Array): Uint32Array };

type Method = (...given: unknown[]) => Promise<unknown>;
type Order = Readonly<Record<string, unknown>>;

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
const PREFIX = "quorumbook:";
/** The pauses before the further attempts. None begins after `INSISTS_MS`. */
const PAUSES_MS = [0, 100, 400, 1000, 2000, 3000, 3000];
const INSISTS_MS = 10_000;
/** For this long after a call has given up, an identical one is its retry. */
const RETRY_WINDOW_MS = 60_000;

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
  /** For each call that has given up, its keys and the end of their windows. The newest call comes last. */
  readonly #unresolved = new Map<string, Map<string, number>>();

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
    const earlier = this.#unresolved.size === 0 ? undefined : this.#takeKeyOf(callOf(name, order));
    const key = earlier ?? PREFIX + Array.from(crypto.getRandomValues(new Uint32Array(4)), base36).join("");
    let doubt: unknown;
    let attempts: AsyncGenerator<void> | undefined;
    for (;;) {
      try {
        const result = await method({ ...order, key });
        return earlier === undefined ? result : markedAsRetry(result as object);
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
    this.#remember(callOf(name, order), key);
    const message = `The outcome is unknown. Retry with the key "${key}", or repeat this call unchanged within a minute`;
    throw Object.assign(new BookStorageError("write_failed", message, doubt), { key });
  }

  #remember(call: string, key: string): void {
    this.#dropExpired();
    const keys = this.#unresolved.get(call) ?? new Map<string, number>();
    this.#unresolved.delete(call);
    this.#unresolved.set(call, keys.set(key, steadyClock() + RETRY_WINDOW_MS));
  }

  #takeKeyOf(call: string): string | undefined {
    this.#dropExpired();
    const keys = this.#unresolved.get(call);
    for (const [key, until] of keys ?? []) {
      keys!.delete(key);
      if (until > steadyClock()) return key;
    }
    return undefined;
  }

  #dropExpired(): void {
    for (const [call, keys] of this.#unresolved) {
      if ([...keys.values()].some((until) => until > steadyClock())) return;
      this.#unresolved.delete(call);
    }
  }
}

/** A handler that runs again has a fresh quote and fresh copies of its match, question or ticket. */
function callOf(name: string, { key: _key, quote: _quote, ...order }: Order): string {
  return JSON.stringify([name, order], (field, value: unknown) => {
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
