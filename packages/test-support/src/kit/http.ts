// Any node may answer a read, and it may lack a write that another has just acknowledged. So tests ask as the client
// does: with the newest log index that they have seen of that book.
import { performance } from "node:perf_hooks";
import { WAIT_MS } from "./wait-for.ts";

export interface TestRequest extends RequestInit {
  /** Sends no index, because the test means to ask a node that may be behind, halted or cut off. */
  readonly mayLag?: boolean;
  /** Carries the request in the place of `fetch`, which tidies paths and forbids some headers. */
  readonly transport?: (url: string, init: RequestInit & { headers: Headers }) => Promise<Response>;
}

const bookByOrigin = new Map<string, string>();
const newestByBook = new Map<string, number>();

/**
 * `fetch` for tests. Its answer includes every write that an earlier answer of the same book has shown, and it waits for
 * a node that is behind. A request with a `Book-Min-Index` of its own is sent once, as it is.
 */
export async function testFetch(url: string | URL, request: TestRequest = {}): Promise<Response> {
  const { mayLag = false, transport = fetch, ...init } = request;
  const { origin, pathname } = new URL(url);
  const headers = new Headers(init.headers);
  const send = async (): Promise<Response> => {
    const answer = await transport(String(url), { ...init, headers });
    noteAnswer(origin, answer.headers);
    return answer;
  };
  if (mayLag || headers.has("book-min-index") || !/^\/api\/(?!auth\/)/.test(pathname)) return send();

  const seen = new Map(newestByBook);
  const neededIndex = (): number => seen.get(bookByOrigin.get(origin) ?? "") ?? 0;
  const isRead = ["GET", "HEAD"].includes(init.method ?? "GET");
  const deadline = performance.now() + WAIT_MS;
  for (;;) {
    const sent = neededIndex();
    if (sent > 0) headers.set("book-min-index", String(sent));
    else headers.delete("book-min-index");
    const answer = await send();
    const index = Number(answer.headers.get("book-index") ?? Infinity);
    // Only an answer tells which book is behind an address, so the first read there may have asked for too little.
    const isStale = isRead && sent < neededIndex() && index < neededIndex();
    if (!isStale && !(index < sent && (await isBehind(answer)))) return answer;
    await answer.body?.cancel();
    if (performance.now() > deadline)
      throw new Error(
        `${origin} stays at index ${index}, but the test has seen ${sent}. If that is meant, use mayLag or forgetIndexes`,
      );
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
async function isBehind(answer: Response): Promise<boolean> {
  return answer.status === 503 && (await answer.clone().text()).includes('"replica_behind"');
}
