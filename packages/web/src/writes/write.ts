// A write of the page as the browser stores it, and what its route allows.
import type { Problem, RequestOptions } from "@quorumbook/client";

export interface WriteRequest extends RequestOptions {
  readonly method: string;
  readonly path: string;
  /** What the notice calls it, beyond what its route says. */
  readonly name?: string | undefined;
  /** Two writes with one subject may be the same intention. By default it is the method and the path. */
  readonly subject?: string;
  /** A pick replaces only these picks, which its member has seen. It also replaces an open write of its subject. */
  readonly basis?: readonly string[];
}

export interface Write extends Pick<WriteRequest, "method" | "path" | "body" | "name" | "basis"> {
  readonly key: string;
  readonly subject: string;
  readonly userId: string;
  readonly bookId: string | undefined;
  /** When it was first sent, and until when it may be sent by itself, in local milliseconds. */
  readonly sentAt: number;
  readonly until: number;
  /** When a tab last sent it. The other tabs tell by this whether that one is still open. */
  readonly triedAt?: number;
  /** Whether it can be sent again without its form. Only then is the body stored. */
  readonly canRepeat: boolean;
  /** Whether the book can be asked about its key. */
  readonly canLookUp: boolean;
  /**
   * While it is `sending`, its form shows that. Every other state has a notice. It is `waiting` for the book's decision,
   * or `filed` for a second admin's. Of a `begun` one, the book has carried out at least a part.
   */
  readonly state: "sending" | "retrying" | "unknown" | "waiting" | "filed" | "begun" | "done" | "refused";
  /** It approves the request of another admin. That takes effect once, so no other write is like it. */
  readonly isApproval?: boolean;
  /** It has waited for a second admin, so it ends as approved or declined. */
  readonly wasFiled?: boolean;
  /** The book has said that it cannot tell any more. */
  readonly isForgotten?: boolean;
  /** It was under way when its user's session ended. */
  readonly wasInterrupted?: boolean;
  readonly problem?: Problem | undefined;
  /** The user has closed the notice of an open outcome. It returns with the outcome. */
  readonly isHidden?: boolean;
}

/** A form gets this in place of an answer once a notice tells of its write. It has no text of its own. */
export const IN_NOTICE: Problem = { code: "in_notice", status: 503, detail: "", facts: {} };

const MINUTE_MS = 60_000;
/** The book keeps every key for at least an hour. */
export const KEY_LASTS_MS = 55 * MINUTE_MS;
const BODY_LENGTH_MAX = 20_000;

/** Giving a write up is no write of its own, because it is repeated until it is answered. */
const READS = /\/(give-up|preview|caps|check|options|oidc\/start)(\?|$)|[?&]dryRun=true/;
/** The accounts and the cluster know no keys, so a second copy can take effect again. */
const SENT_ONCE = /^\/api\/(auth|cluster)\//;
/** Only its form can send these again. A seed is a secret, and a list's response says what became of each item. */
const NEEDS_FORM = /^\/api\/(prices|facts|fixtures)(\?|$)|\/(reveal|reconcile)(\?|$)/;

export function isWrite(method: string, path: string): boolean {
  return method !== "GET" && !READS.test(path);
}

export function takesKey(path: string): boolean {
  return !SENT_ONCE.test(path);
}

export function termsOf({ path, body, approval }: WriteRequest): Pick<Write, "canRepeat" | "canLookUp"> {
  // An approval is a secret too.
  const needsForm = approval !== undefined || NEEDS_FORM.test(path);
  return {
    canRepeat: takesKey(path) && !needsForm && JSON.stringify(body ?? null).length <= BODY_LENGTH_MAX,
    canLookUp: takesKey(path),
  };
}

/** How long a write is retried. Somebody waits for a form, while a bet or a pick leaves the page free. */
export function patienceOf({ path, basis }: Pick<Write, "path" | "basis">): number {
  if (basis) return KEY_LASTS_MS;
  return /^\/api\/(bets|multiples)/.test(path) ? 10 * MINUTE_MS : 20_000;
}

export function isUnderWay(write: Write | undefined): boolean {
  return write?.state === "sending" || write?.state === "retrying";
}

/** The page sends it no more, and the book has not decided it. */
export function isAwaited({ state }: Write): boolean {
  return state === "unknown" || state === "waiting" || state === "filed";
}

export function isDecided({ state }: Write): boolean {
  return state === "done" || state === "refused" || state === "begun";
}
