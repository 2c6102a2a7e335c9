import type { IncomingMessage, ServerResponse } from "node:http";
import type { DemoInfo, DemoState } from "@quorumbook/client";
import { DEMO_PREFIX } from "../control/control-server.ts";
import { CLUB_LOOKS } from "./clubs.ts";
import type { DemoLoad } from "./demo-load.ts";
import { carryOut, nodeActionIn, refuse, roleOf, send, stream } from "./page-requests.ts";
import type { ShownNodes } from "./shown-nodes.ts";

const ROLES_ALLOWED = new Set(["operator", "admin"]);
const FOR_GUESTS = new Set(["GET /", "GET /stream", "POST /kill-leader"]);

/** What the routes show and steer. */
interface Shown {
  readonly isOpen: boolean;
  readonly load: DemoLoad;
  readonly nodes: ShownNodes;
  state(): Promise<DemoState>;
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
  readonly #demo: Shown;
  readonly #authPort: number;

  constructor(demo: Shown, authPort: number) {
    this.#demo = demo;
    this.#authPort = authPort;
  }

  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    request.resume();
    const path = (request.url ?? "").slice(DEMO_PREFIX.length + 1);
    const route = `${request.method} /${path}`;
    const { isOpen, load, nodes } = this.#demo;
    if (route === "GET /info")
      return send(response, 200, { open: isOpen, clubs: CLUB_LOOKS } satisfies DemoInfo);
    if (!isOpen || !FOR_GUESTS.has(route)) {
      const role = await roleOf(request.headers.authorization, this.#authPort);
      if (role === undefined) return refuse(response, 401, "unauthenticated");
      if (!ROLES_ALLOWED.has(role)) return refuse(response, 403, "forbidden");
    }
    if (route === "GET /") return send(response, 200, await this.#demo.state());
    if (route === "GET /stream") return await stream(response, () => this.#demo.state());
    if (route === "POST /kill-leader") return await carryOut(response, () => nodes.killLeader());
    if (route === "POST /load/start" || route === "POST /load/stop") {
      if (path === "load/start") await load.start();
      else load.stop();
      response.writeHead(204).end();
      return;
    }
    const asked = nodeActionIn(route);
    if (asked === undefined) return refuse(response, 404, "not_found");
    await carryOut(response, () => nodes.act(asked.action, asked.node));
  }
}
