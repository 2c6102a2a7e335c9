// After a plain start, the admin can call simulated customers to a game, and kill nodes from the page.
import type { IncomingMessage, ServerResponse } from "node:http";
import { isFromThisMachine } from "@quorumbook/server-kit";
import { HOST, type Ports } from "../config/ports.ts";
import { DEMO_PREFIX } from "../control/control-server.ts";
import { carryOut, nodeActionIn, refuse, roleOf, send, stream } from "../demo/page-requests.ts";
import { httpJson } from "../lib/http-json.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";
import { hasPlayMoney } from "./conditions.ts";
import type { Playground, RoomOptions } from "./playground.ts";
import type { SignInLink } from "./sign-in-link.ts";

const PREFIX = `${DEMO_PREFIX}/playground`;
/** A paused node takes a request, and never answers it. */
const LOOK_MS = 2_000;

interface Options {
  /** Is asked for each request, because settings can change while the system runs. */
  readonly isPlain: () => boolean;
  readonly link: SignInLink;
  readonly room?: RoomOptions;
  readonly closed: AbortSignal;
  readonly say: (line: string) => void;
}

/**
 * These routes below `/api/demo/playground` are for an admin at this machine:
 *
 * - `GET /` → `DemoState`
 * - `GET /stream` → a stream of `DemoState`, one JSON document per line
 * - `POST /kill-leader` → `{message}`
 * - `POST /nodes/{nodeId}/{kill|pause|resume|restart}` → `{message}`
 * - `POST /crowd/{gameId}` and `POST /crowd/stop` → `{message}`
 * - `POST /sign-in` → the response of a login, for the key of the link that the terminal printed
 */
export function playgroundRoutes(
  supervisor: Supervisor,
  ports: Ports,
  { isPlain, closed, say, room, link }: Options,
) {
  const entry = `http://${HOST}:${ports.entry}`;
  // Most books never use it, so its code is loaded with the first request.
  let loading: Promise<Playground> | undefined;
  const load = async () =>
    new (await import("./playground.ts")).Playground(supervisor, entry, closed, say, room);
  /** According to the last rules that could be read. */
  let isPlayMoney = true;
  const isDown = (node: string) =>
    supervisor.report().nodes.some(({ name, state }) => name === node && state !== "up");

  /** @param withinMs if given, any node's rules will do. @returns undefined if the book does not answer */
  async function readRules(withinMs?: number): Promise<object | undefined> {
    const reading =
      withinMs === undefined
        ? httpJson(`${entry}/api/rules?consistency=linearizable`)
        : httpJson(`${entry}/api/rules`, { timeoutMs: withinMs });
    const answer = await reading.catch(() => undefined);
    return answer?.status === 200 ? (answer.json as object) : undefined;
  }

  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    request.resume();
    const { url = "", method, headers } = request;
    if (
      !url.startsWith(PREFIX) ||
      !isFromThisMachine(String(headers["x-forwarded-for"]), headers) ||
      !isPlain()
    )
      return refuse(response, 404, "not_found");
    const route = `${method} ${url.slice(PREFIX.length) || "/"}`;
    const isSignIn = route === "POST /sign-in";
    if (!isSignIn) {
      const role = await roleOf(headers.authorization, ports.auth);
      if (role === undefined) return refuse(response, 401, "unauthenticated");
      if (role !== "admin") return refuse(response, 403, "forbidden");
    }
    const asked = nodeActionIn(route);
    // What can do harm must know the newest rules. Looking and mending must work even while no node runs.
    const isHarmless =
      method === "GET" || asked?.action === "resume" || (asked?.action === "restart" && isDown(asked.node));
    const rules = await readRules(isHarmless ? LOOK_MS : undefined);
    if (rules !== undefined) isPlayMoney = hasPlayMoney(rules, room !== undefined);
    if (!isPlayMoney) return refuse(response, 404, "not_found");
    if (rules === undefined && !isHarmless)
      return refuse(response, 503, "no_leader", "The book has no leader. Restart or resume its nodes first.");

    if (isSignIn) return await link.signIn(request, response);
    const playground = await (loading ??= load());
    if (asked) return await carryOut(response, () => playground.nodes.act(asked.action, asked.node));
    if (route === "GET /") return send(response, 200, await playground.state());
    if (route === "GET /stream") return await stream(response, () => playground.state());
    if (route === "POST /kill-leader") return await carryOut(response, () => playground.nodes.killLeader());
    if (route === "POST /crowd/stop") return await carryOut(response, async () => playground.stopCrowd());
    const [, gameId] = /^POST \/crowd\/([1-9]\d{0,8})$/.exec(route) ?? [];
    if (gameId === undefined) return refuse(response, 404, "not_found");
    await carryOut(response, () => playground.callCrowd(Number(gameId), headers.authorization ?? ""));
  }
  return { handle };
}
