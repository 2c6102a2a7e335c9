import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { DemoInfo, DemoState } from "@quorumbook/client";
import { DEMO_PREFIX } from "../control/control-server.ts";
import { HOST } from "../config/ports.ts";
import { nodeActions, type Supervisor } from "../supervisor/supervisor.ts";
import { CommandError } from "../lib/command-error.ts";
import { httpJson } from "../lib/http-json.ts";
import { CLUB_LOOKS } from "./clubs.ts";
import type { DemoLoad } from "./demo-load.ts";

const EVERY_MS = 500;
const ROLES_ALLOWED = new Set(["operator", "admin"]);
const FOR_GUESTS = new Set(["GET /", "GET /stream", "POST /kill-leader"]);

/** What the routes show and steer. */
interface Shown {
  readonly isOpen: boolean;
  readonly load: DemoLoad;
  state(): Promise<DemoState>;
  killLeader(): Promise<string>;
}

/**
 * The demonstration's routes. Only the built-in entry point of its system passes requests to them.
 *
 * For anybody:
 * - `GET /api/demo/info` → `DemoInfo`
 *
 * For anybody under `quorumbook demo`, and for operators under `start --demo`:
 * - `GET /api/demo` → `DemoState`
 * - `GET /api/demo/stream` → a stream of `DemoState`, one JSON document per line
 * - `POST /api/demo/kill-leader` → `{message}`
 *
 * For operators:
 * - `POST /api/demo/nodes/{nodeId}/{kill|pause|resume|restart}` → `{message}`
 * - `POST /api/demo/load/{start|stop}` → 204
 */
export class DemoServer {
  readonly #supervisor: Supervisor;
  readonly #demo: Shown;
  readonly #authPort: number;

  constructor(supervisor: Supervisor, demo: Shown, authPort: number) {
    this.#supervisor = supervisor;
    this.#demo = demo;
    this.#authPort = authPort;
  }

  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    request.resume();
    const path = (request.url ?? "").slice(DEMO_PREFIX.length + 1);
    const route = `${request.method} /${path}`;
    const { isOpen, load } = this.#demo;
    if (route === "GET /info")
      return send(response, 200, { open: isOpen, clubs: CLUB_LOOKS } satisfies DemoInfo);
    if (!isOpen || !FOR_GUESTS.has(route)) {
      const role = await this.#roleOf(request.headers.authorization);
      if (role === undefined) return refuse(response, 401, "unauthenticated");
      if (!ROLES_ALLOWED.has(role)) return refuse(response, 403, "forbidden");
    }
    if (route === "GET /") return send(response, 200, await this.#demo.state());
    if (route === "GET /stream") return await this.#stream(response);
    if (route === "POST /kill-leader") return await this.#act(response, () => this.#demo.killLeader());
    if (route === "POST /load/start" || route === "POST /load/stop") {
      if (path === "load/start") await load.start();
      else load.stop();
      response.writeHead(204).end();
      return;
    }
    const [kind, name = "", verb] = path.split("/");
    const action = nodeActions.find((one) => one === verb);
    if (request.method !== "POST" || kind !== "nodes" || action === undefined)
      return refuse(response, 404, "not_found");
    await this.#act(response, () => this.#supervisor.act(action, name));
  }

  async #stream(response: ServerResponse): Promise<void> {
    response.writeHead(200, { "content-type": "application/x-ndjson", "cache-control": "no-store" });
    for (; !response.destroyed; await sleep(EVERY_MS)) {
      // A page that does not read misses states, so that none pile up here.
      if (!response.writableNeedDrain) response.write(`${JSON.stringify(await this.#demo.state())}\n`);
    }
  }

  async #act(response: ServerResponse, act: () => Promise<string>): Promise<void> {
    try {
      send(response, 200, { message: await act() });
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      refuse(response, 409, "wrong_status", error.message);
    }
  }

  /** Asks auth-server about the token, because the account may have been disabled since it was issued. */
  async #roleOf(authorization: string | undefined): Promise<string | undefined> {
    if (authorization === undefined) return undefined;
    const url = `http://${HOST}:${this.#authPort}/api/auth/me`;
    try {
      const answer = await httpJson(url, { headers: { authorization }, timeoutMs: 2_000 });
      return answer.status === 200 ? (answer.json as { role: string }).role : undefined;
    } catch (error) {
      // Without auth-server, no user can be authenticated.
      if (error instanceof Error && "code" in error) return undefined;
      throw error;
    }
  }
}

function send(response: ServerResponse, status: number, body: unknown, type = "application/json"): void {
  response.writeHead(status, { "content-type": type, "cache-control": "no-store" });
  response.end(JSON.stringify(body));
}

function refuse(response: ServerResponse, status: number, code: string, detail: string = code): void {
  const problem = { type: `urn:quorumbook:problem:${code}`, title: code, status, detail, code };
  send(response, status, problem, "application/problem+json");
}
