// After a plain start, the admin can call simulated customers to a game, and kill the leader from the page.
import type { IncomingMessage, ServerResponse } from "node:http";
import { HOST, type Ports } from "../config/ports.ts";
import { DEMO_PREFIX } from "../control/control-server.ts";
import { carryOut, refuse, roleOf, send, stream } from "../demo/page-requests.ts";
import { httpJson } from "../lib/http-json.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";
import { creditsItself, isFromThisMachine } from "./conditions.ts";
import type { Playground } from "./playground.ts";

const PREFIX = `${DEMO_PREFIX}/playground`;

interface Options {
  /** Is asked for each request, because settings can change while the system runs. */
  readonly isPlain: () => boolean;
  readonly closed: AbortSignal;
  readonly say: (line: string) => void;
}

/**
 * These routes below `/api/demo/playground` are for an admin at this machine:
 *
 * - `GET /` → `DemoState`
 * - `GET /stream` → a stream of `DemoState`, one JSON document per line
 * - `POST /kill-leader` → `{message}`
 * - `POST /crowd/{gameId}` and `POST /crowd/stop` → `{message}`
 */
export function playgroundRoutes(supervisor: Supervisor, ports: Ports, { isPlain, closed, say }: Options) {
  const entry = `http://${HOST}:${ports.entry}`;
  // Most books never use it, so its code is loaded with the first request.
  let loading: Promise<Playground> | undefined;
  const load = async () => new (await import("./playground.ts")).Playground(supervisor, entry, closed, say);

  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    request.resume();
    const { url = "", method, headers } = request;
    if (!url.startsWith(PREFIX) || !isFromThisMachine(headers) || !isPlain())
      return refuse(response, 404, "not_found");
    const role = await roleOf(headers.authorization, ports.auth);
    if (role === undefined) return refuse(response, 401, "unauthenticated");
    if (role !== "admin") return refuse(response, 403, "forbidden");
    // A look also works without a leader. An act must know the newest rules.
    const rules = await httpJson(`${entry}/api/rules${method === "GET" ? "" : "?consistency=linearizable"}`);
    if (rules.status !== 200)
      return refuse(response, 503, "no_leader", "The book does not answer. Try again in a moment.");
    if (!creditsItself(rules.json as object)) return refuse(response, 404, "not_found");

    const playground = await (loading ??= load());
    const route = `${method} ${url.slice(PREFIX.length) || "/"}`;
    if (route === "GET /") return send(response, 200, await playground.state());
    if (route === "GET /stream") return await stream(response, () => playground.state());
    if (route === "POST /kill-leader") return await carryOut(response, () => playground.nodes.killLeader());
    if (route === "POST /crowd/stop") return await carryOut(response, async () => playground.crowd.stop());
    const [, gameId] = /^POST \/crowd\/([1-9]\d{0,8})$/.exec(route) ?? [];
    if (gameId === undefined) return refuse(response, 404, "not_found");
    await carryOut(response, () => playground.callCrowd(Number(gameId), headers.authorization ?? ""));
  }
  return { handle };
}
