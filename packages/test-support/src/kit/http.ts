// Any node may answer a read, and it may lack a write that another has just acknowledged. So tests ask as the client
// does: with the newest log index that they have seen of that book.
import { performance } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { WAIT_MS } from "./wait-for.ts";

export interface TestRequest extends RequestInit {
  /** Sends no index, because the test means to ask a node that may be behind, halted or cut off. */
  readonly mayLag?: boolean;
  /** Carries the request in the place of `fetch`, which tidies paths and forbids some headers. */
  readonly transport?: (url: string, init: RequestInit & { headers: Headers }) => Promise<Response>;
}

/** A node in memory refuses at once, where others wait for the index. */
const PAUSE_MS = 20;

const bookByOrigin = new Map<string, string>();
const newestByBook = new Map<string, number>();

/**
 * `fetch` for tests. Its answer includes every write that an earlier answer of the same book has shown, and it waits for
 * a node that is behind. A request with a `Book-Min-Index` of its own is sent once, as it is.
 *
 * Only an answer tells which book is behind an address, so the first request there has no index. A read is then repeated
 * if need be, but a write is not. To make the first POST to a node wait, such as a preview, read from that node before.
 */
export async function testFetch(url: string | URL, request: TestRequest = {}): Promise<Response> {
  const { mayLag = false, transport = globalThis.fetch, ...init } = request;
  const { origin, pathname, searchParams } = new URL(url);
  const headers = new Headers(init.headers);
  const send = async (): Promise<Response> => {
    const answer = await transport(String(url), { ...init, headers: new Headers(headers) });
    noteAnswer(origin, answer.headers);
    return answer;
  };
  if (mayLag || headers.has("book-min-index") || !/^\/api\/(?!auth\/)/.test(pathname)) return send();

  const seen = new Map(newestByBook);
  const neededIndex = (): number => {
    const book = bookByOrigin.get(origin) ?? "";
    // The second is lower if the test has called `forgetIndexes` meanwhile.
    return Math.min(seen.get(book) ?? 0, newestByBook.get(book) ?? 0);
  };
  // These promise every acknowledged write by themselves. An index would hide a broken promise, and turn a lost write
  // into a time-out.
  const isCurrent = searchParams.get("consistency") === "linearizable" || pathname === "/api/cluster/backup";
  const method = init.method?.toUpperCase() ?? "GET";
  const isPlainRead = !isCurrent && (method === "GET" || method === "HEAD");
  const deadline = performance.now() + WAIT_MS;
  for (;;) {
    const [wanted, askedAt] = [neededIndex(), performance.now()];
    if (wanted > 0 && !isCurrent) headers.set("book-min-index", String(wanted));
    else headers.delete("book-min-index");
    const answer = await send();
    const index = Number(answer.headers.get("book-index") ?? Infinity);
    const needed = Math.max(wanted, neededIndex());
    const hasAskedTooLittle = isPlainRead && wanted < needed;
    if (!(index < needed && (hasAskedTooLittle || (await isBehind(answer, method))))) return answer;
    await answer.body?.cancel();
    // The last request begins after the deadline, so a stall cannot use up the wait.
    if (askedAt > deadline)
      throw new Error(
        `${origin} stays at index ${index}, but the test has seen ${needed}. If that is meant, use mayLag or forgetIndexes`,
      );
    await sleep(PAUSE_MS);
  }
}

/** Takes the index from an answer that came another way, such as through a browser. */
export function noteAnswer(origin: string, headers: Pick<Headers, "get">): void {
  const book = headers.get("book-id");
  if (book === null) return;
  bookByOrigin.set(origin, book);
  newestByBook.set(book, Math.max(newestByBook.get(book) ?? 0, Number(headers.get("book-index")) || 0));
}

/** Call this when a book keeps its id but loses entries, as after `recover` or from an older copy of its folder. */
export function forgetIndexes(): void {
  newestByBook.clear();
  bookByOrigin.clear();
}

/** After this refusal a node has done nothing, so any request may be sent again. */
async function isBehind(answer: Response, method: string): Promise<boolean> {
  if (answer.status !== 503) return false;
  // The answer to HEAD has no body that could name the refusal.
  return method === "HEAD" || (await answer.clone().text()).includes('"replica_behind"');
}
