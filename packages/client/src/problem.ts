// Refusals as values. Every failed request becomes a Problem, whose code says whether a write may have happened.
import type { ProblemCode } from "@quorumbook/node-server/contract";
import { NoAnswer } from "./no-answer.ts";

export interface Problem {
  /** Stable and machine-readable: one of docs/reference/errors.md, or one of the five of this file. */
  readonly code: string;
  /** HTTP status, 0 if no answer came. */
  readonly status: number;
  readonly detail: string;
  /** Seconds to wait before trying again, if the server said so. */
  readonly retryAfter?: number;
  /** The log index that the node had applied, if one answered. */
  readonly index?: number;
  /** The index of the deciding entry, if the book refused. */
  readonly commandIndex?: number;
  /** The book had refused this key before, so the facts may be newer than `commandIndex`. A proxy can cause that. */
  readonly isReplay?: boolean;
  /** With `network_failed`: no connection was made, so the request has certainly not left. */
  readonly isUnsent?: true;
  /** With `network_failed`: the request ran into its time limit. */
  readonly isTimeout?: true;
  /** Facts of the refusal: `currentOdds`, `cap`, `balance`, … */
  readonly facts: Readonly<Record<string, unknown>>;
}

/** The connection failed before an answer came. */
export const NETWORK_FAILED = "network_failed";
/** A proxy or another program in between answered. */
export const NOT_UNDERSTOOD = "not_understood";
/** A write was redirected, and not sent on. */
export const REDIRECTED = "redirected";
/** There was no connection to send on, so nothing was sent. */
export const NOT_CONNECTED = "not_connected";
/** A bet in play is not decided before `facts.decideAt`. A repeat with the same key gets the decision. */
export const BET_WAITING = "bet_waiting";

const OUTCOME_OPEN: ReadonlySet<string> = new Set([
  "outcome_unknown" satisfies ProblemCode,
  NETWORK_FAILED,
  NOT_UNDERSTOOD,
  BET_WAITING,
]);
const SAFE_TO_RETRY: ReadonlySet<string> = new Set<ProblemCode | typeof NOT_CONNECTED>([
  "no_leader",
  "overloaded",
  "replica_behind",
  "archive_unavailable",
  "book_ended",
  NOT_CONNECTED,
]);

/** The book stores none of these under the request's key: it holds another outcome there, or would decide a copy afresh. */
const NOT_STORED: ReadonlySet<string> = new Set<ProblemCode>([
  "idempotency_conflict",
  "frozen",
  "set_aside",
  "payments_off",
]);

/** True if the book has stored this refusal under the request's key, so it holds for every attempt with that key. */
export function isStoredRefusal({ code, commandIndex }: Problem): boolean {
  return code === "given_up" || (commandIndex !== undefined && !NOT_STORED.has(code));
}

/** True if the attempt may yet take effect: only a repeat with the same key finds out. */
export function leavesOutcomeOpen({ code }: Problem): boolean {
  return OUTCOME_OPEN.has(code);
}

/** True if this attempt did nothing and the next may succeed: the cluster is busy, electing or catching up. */
export function isSafeToRetry({ code }: Problem): boolean {
  return SAFE_TO_RETRY.has(code);
}

/** A number among the facts of a refusal, or null. */
export function factNumber(problem: Problem, name: string): number | null {
  const value = problem.facts[name];
  return typeof value === "number" ? value : null;
}

/** Reads the body as a problem. A body that is not problem+json came from a proxy. */
export async function readProblem(response: Response): Promise<Problem> {
  const { status, statusText, headers } = response;
  const location = status >= 300 && status < 400 ? headers.get("location") : null;
  if (location !== null || response.type === "opaqueredirect") {
    const where = location ?? "another address";
    const detail = `The server redirects to ${where}, so nothing was changed. Give the client that url.`;
    return { code: REDIRECTED, status, detail, facts: {} };
  }
  const fromHeaders = {
    ...numberOf(headers, "retry-after", "retryAfter"),
    ...numberOf(headers, "book-index", "index"),
    ...numberOf(headers, "book-command-index", "commandIndex"),
    ...(headers.has("book-replay") && { isReplay: true }),
  };
  const type = headers.get("content-type") ?? "";
  const body = type.startsWith("application/problem+json") ? await bodyOf(response) : null;
  if (body === null || typeof body["code"] !== "string") {
    return { code: NOT_UNDERSTOOD, status, detail: statusText, ...fromHeaders, facts: {} };
  }
  const code = body["code"];
  const detail = [body["detail"], body["title"], code].find((text) => typeof text === "string") ?? code;
  return { code, status, detail, ...fromHeaders, facts: body };
}

/** The problem of a request that got no answer at all. */
export function networkProblem(cause: unknown): Problem {
  const detail = cause instanceof Error ? cause.message : String(cause);
  const isUnsent = cause instanceof NoAnswer && cause.isUnsent;
  const known = { ...(isUnsent && { isUnsent }), ...(hasTimedOut(cause) && { isTimeout: true as const }) };
  return { code: NETWORK_FAILED, status: 0, detail, ...known, facts: {} };
}

function hasTimedOut(error: unknown): boolean {
  return error instanceof Error && (error.name === "TimeoutError" || hasTimedOut(error.cause));
}

/** A bet that waits: neither taken nor refused yet. */
export function waitingProblem(waiting: { readonly decideAt: string }): Problem {
  const detail = `The bet will be decided at ${waiting.decideAt}.`;
  return { code: BET_WAITING, status: 202, detail, facts: waiting };
}

/** A numeric header as a field; an empty object if it is missing or not a number. */
export function numberOf<Field extends string>(
  headers: Headers,
  header: string,
  field: Field,
): { readonly [Name in Field]?: number } {
  const value = Number(headers.get(header) ?? Number.NaN);
  return Number.isFinite(value) ? ({ [field]: value } as { [Name in Field]: number }) : {};
}

async function bodyOf(response: Response): Promise<Record<string, unknown> | null> {
  try {
    const body: unknown = await response.json();
    return typeof body === "object" && body !== null ? (body as Record<string, unknown>) : null;
  } catch {
    // A truncated body counts as no answer.
    return null;
  }
}
