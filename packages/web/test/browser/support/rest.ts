// Requests that prepare a test. They are quicker than the same steps on the page.
import { randomUUID } from "node:crypto";
import { HttpClient } from "@quorumbook/client";
import { setTimeout as wait } from "node:timers/promises";
import { SafetyViolation, testFetch } from "@quorumbook/test-support";
import type { System } from "./system.ts";

/**
 * Sends a request and returns the body of its answer.
 *
 * @param second approves the request if it needs two admins; a text is the approval to send
 * @throws Error with the refusal
 */
export type Call = <Value>(
  method: string,
  path: string,
  body?: unknown,
  second?: Call | string,
) => Promise<Value>;

/** Makes requests as this user, and signs in again when the token has ended. */
export function callAs(origin: string, user: System["admin"]): Call {
  let token: string | null = null;
  const signIn = async (): Promise<boolean> => {
    const headers = { "content-type": "application/json" };
    const answer = await testFetch(`${origin}/api/auth/login`, {
      method: "POST",
      headers,
      body: JSON.stringify(user),
    });
    if (!answer.ok) throw new Error(`${user.username} cannot sign in: ${await answer.text()}`);
    token = ((await answer.json()) as { accessToken: string }).accessToken;
    return true;
  };
  const http = new HttpClient({
    fetch: (path, init) => testFetch(origin + path, init),
    token: async () => token,
    renew: signIn,
    wait,
    random: Math.random,
  });
  return async <Value>(method: string, path: string, body?: unknown, second?: Call | string) => {
    if (token === null) await signIn();
    const key = method === "GET" ? {} : { key: randomUUID() };
    const answer = await http.request<Value>(method, path, {
      body,
      retries: 10,
      // `testFetch` sends the index instead, since it also knows what other users and the pages have seen.
      minIndex: 0,
      ...key,
      ...(typeof second === "string" && { approval: second }),
    });
    if (!answer.ok && answer.problem.code === "second_person_required" && typeof second === "function")
      return await second<Value>(method, path, body, String(answer.problem.facts["approval"]));
    if (!answer.ok) throw new Error(`${method} ${path} was refused: ${JSON.stringify(answer.problem)}`);
    return answer.value;
  };
}

/** Checks that a call is refused with this code, because its user has no right to it. */
export async function expectDenied(request: Promise<unknown>, code: string): Promise<void> {
  try {
    await request;
  } catch (error) {
    if (String(error).includes(`"${code}"`)) return;
    throw error;
  }
  throw new SafetyViolation("wrongly granted access", `a request succeeded, and should have got ${code}`);
}
