// Requests from a node to auth-server's internal routes.
import { type Caller, directCaller } from "@quorumbook/server-kit";

const ANSWER_MS_MAX = 4_000;

/** Posts JSON and returns the answer. Rejects if auth-server does not answer with success. */
export type PostToAuth = (
  path:
    | "keys/check"
    | "audit"
    | "check"
    | "book"
    | "members"
    | "release"
    | "missing"
    | "disabled"
    | "staff"
    | "bettors"
    | "guests"
    | "persons"
    | "site-token",
  body: object,
  timeoutMs?: number,
) => Promise<unknown>;

/** The internal routes have the same parent path as the list of revocations. */
export function authLink(
  revocationsUrl: URL,
  servers: readonly URL[] = [],
  caller = directCaller,
): PostToAuth {
  return async (path, body, timeoutMs) => {
    const url = new URL(path, revocationsUrl);
    if (path !== "book" || servers.length < 2) return await post(caller, url, body, timeoutMs);
    // Each server compares its accounts with the book before it serves.
    const calls = servers.map((one) => post(directCaller, new URL(url.pathname, one), body));
    // If all fail, the first one's error says why.
    return await Promise.any(calls).catch(() => calls[0]);
  };
}

async function post(caller: Caller, url: URL, body: object, timeoutMs = ANSWER_MS_MAX): Promise<unknown> {
  return (await caller.json(url, { body, timeoutMs })).answer;
}
