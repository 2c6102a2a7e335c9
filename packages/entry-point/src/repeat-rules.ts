// Which requests may go to a second node, and how long an answer may take. deploy/nginx has its own rules, which are
// stricter. A test compares both with what the routes' contracts declare.
import type { Incoming } from "./exchange.ts";

/** `read` changes nothing. `keyed` takes effect once, however often it is sent. `once` must not be sent twice. */
export type RequestKind = "read" | "keyed" | "once";

const READ_METHODS = new Set(["GET", "HEAD", "OPTIONS"]);
/**
 * Routes that ignore an Idempotency-Key, and imports, which take too long to send twice. A path with an escape could be any
 * of these.
 */
const KEY_IGNORED = /^\/api\/(?:auth\/|cluster\/|admin\/payout-hold\/|fixtures\/?(?:\?|$))|^[^?]*%/;
const LONG_RUNNING =
  /^(?:POST \/api\/(?:fixtures|admin\/payments\/reconcile|cluster\/snapshot)|GET \/api\/cluster\/(?:backup|archive\/\d+))(?:\?|$)/;

/** A game node ends its wait for a commit after 5 s. */
const ANSWER_MS = 7_000;
const LONG_ANSWER_MS = 300_000;
/** Refusals of the request's form, which every node gives. */
const MALFORMED = new Set([400, 413, 415]);

export function kindOf(incoming: Incoming): RequestKind {
  if (READ_METHODS.has(incoming.method)) return "read";
  return (incoming.header("idempotency-key") ?? "") === "" || KEY_IGNORED.test(incoming.url)
    ? "once"
    : "keyed";
}

/** Whether a browser will show the answer as a page. */
export function isNavigation(incoming: Incoming): boolean {
  return incoming.method === "GET" && incoming.header("accept")?.includes("text/html") === true;
}

/** How long a server may take to begin its answer. */
export function answerTimeoutMs({ method, url }: Incoming): number {
  return LONG_RUNNING.test(`${method} ${url}`) ? LONG_ANSWER_MS : ANSWER_MS;
}

/** Whether a refusal of a read says that the node lacks a file, which another node may have. */
export function lacksArchive(body: Buffer | string): boolean {
  return /"code": ?"archive_unavailable"/.test(body.toString());
}

/** Whether a node has refused the request for its load, and so has done nothing. */
export function isOverloaded(body: Buffer | string): boolean {
  return /"code": ?"overloaded"/.test(body.toString());
}

/**
 * Whether this answer to a keyed write holds for all its copies. "No leader" or "too many requests" does not: it says
 * that nothing was done, while another node may still place the bet.
 */
export function holdsForAllCopies(status: number, hasCommandIndex: boolean): boolean {
  return status < 300 || MALFORMED.has(status) || hasCommandIndex;
}
