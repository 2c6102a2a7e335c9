// The steps that the routes of the demonstration and of the playground share.
import type { ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { DemoState } from "@quorumbook/client";
import { HOST } from "../config/ports.ts";
import { CommandError } from "../lib/command-error.ts";
import { httpJson } from "../lib/http-json.ts";
import { type NodeAction, nodeActions } from "../supervisor/supervisor.ts";

const EVERY_MS = 500;

export async function stream(response: ServerResponse, state: () => Promise<DemoState>): Promise<void> {
  response.writeHead(200, { "content-type": "application/x-ndjson", "cache-control": "no-store" });
  for (; !response.destroyed; await sleep(EVERY_MS)) {
    // A page that does not read misses states, so that none pile up here.
    if (!response.writableNeedDrain) response.write(`${JSON.stringify(await state())}\n`);
  }
}

/** Reads a route such as `POST /nodes/node1/kill`. */
export function nodeActionIn(route: string): { node: string; action: NodeAction } | undefined {
  const [, node, verb] = /^POST \/nodes\/([^/]+)\/(\w+)$/.exec(route) ?? [];
  const action = nodeActions.find((one) => one === verb);
  return node === undefined || action === undefined ? undefined : { node, action };
}

export async function carryOut(response: ServerResponse, act: () => Promise<string>): Promise<void> {
  try {
    send(response, 200, { message: await act() });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    refuse(response, 409, "wrong_status", error.message);
  }
}

/** Asks auth-server about the token, because the account may have been disabled since it was issued. */
export async function roleOf(
  authorization: string | undefined,
  authPort: number,
): Promise<string | undefined> {
  if (authorization === undefined) return undefined;
  const url = `http://${HOST}:${authPort}/api/auth/me`;
  try {
    const answer = await httpJson(url, { headers: { authorization }, timeoutMs: 2_000 });
    return answer.status === 200 ? (answer.json as { role: string }).role : undefined;
  } catch (error) {
    // Without auth-server, no user can be authenticated.
    if (error instanceof Error && "code" in error) return undefined;
    throw error;
  }
}

export function send(
  response: ServerResponse,
  status: number,
  body: unknown,
  type = "application/json",
): void {
  response.writeHead(status, { "content-type": type, "cache-control": "no-store" });
  response.end(JSON.stringify(body));
}

export function refuse(response: ServerResponse, status: number, code: string, detail: string = code): void {
  const problem = { type: `urn:quorumbook:problem:${code}`, title: code, status, detail, code };
  send(response, status, problem, "application/problem+json");
}
