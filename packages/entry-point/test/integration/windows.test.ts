// The gateway's windows for bets and handshakes, with stand-ins as nodes. The windows' clock stands still unless a test
// moves it, so nothing expires on a slow machine.
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { handBackFrame, REFUSAL_REPORT_HEADER, WorkWindow } from "@quorumbook/server-kit";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { BETS_IN_FLIGHT, type Gateway, HANDSHAKES_IN_FLIGHT } from "../../src/gateway.ts";
import { gatewayTo, type SeenBet, StandIn } from "../support/stand-ins.ts";

const SWITCHING = "HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n";
const OVERLOADED = /^HTTP\/1.1 503 [^]*retry-after: 1\r\n[^]*"code":"overloaded"/i;
const FLOOD = "192.0.2.66";

let now = 0;
let entered: WorkWindow[] = [];

beforeEach(() => {
  now = 0;
  vi.spyOn(performance, "now").mockImplementation(() => now);
  entered = vi.spyOn(WorkWindow.prototype, "enter").mock.contexts as WorkWindow[];
  return () => vi.restoreAllMocks();
});

const haveEntered = (count: number) => expect.poll(() => entered.length).toBe(count);
const isEmptyAgain = () => expect.poll(() => entered[0]?.inFlight).toBe(0);

function send({ port }: Gateway, request: string) {
  const socket = connect(port, "127.0.0.1").on("error", () => socket.destroy());
  onTestFinished(() => void socket.destroy());
  socket.write(request);
  return {
    socket,
    response: new Promise((resolve) => socket.once("data", (bytes) => resolve(String(bytes)))),
  };
}

const post = (gateway: Gateway, key: string, address = FLOOD, path = "/api/bets") =>
  send(
    gateway,
    `POST ${path} HTTP/1.1\r\nHost: book\r\nX-Forwarded-For: ${address}\r\nIdempotency-Key: ${key}\r\nContent-Length: 2\r\n\r\n{}`,
  );

const upgrade = (gateway: Gateway, name: string, address = FLOOD) =>
  send(
    gateway,
    `GET /ws?${name} HTTP/1.1\r\nHost: book\r\nX-Forwarded-For: ${address}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`,
  );

/** Resolves once the gateway has read the hang-up, since it then closes its own side. */
const hangUp = (socket: Socket) => once(socket.end().resume(), "close");

describe("bets", () => {
  /** A leader that holds a whole window of bets from one address, while so many more are queued. */
  async function fullWindow(queued: number, silentMs?: number) {
    const [leader, follower] = [new StandIn("leader", 2), new StandIn("follower", 0)];
    leader.onBet = (seen) => seen.key.startsWith("flood") || seen.answer(201);
    const { gateway } = await gatewayTo([leader, follower], silentMs);
    const flood = Array.from({ length: BETS_IN_FLIGHT }, (_, at) => post(gateway, `flood-${at}`));
    await expect.poll(() => leader.bets.length).toBe(BETS_IN_FLIGHT);
    const waiting = Array.from({ length: queued }, (_, at) => post(gateway, `queued-${at}`));
    await haveEntered(BETS_IN_FLIGHT + queued);
    return { leader, follower, gateway, flood, waiting };
  }

  it("that expire are reported to one node, until it confirms the report", async () => {
    const { leader, follower, waiting } = await fullWindow(20);
    const reports: string[] = [];
    for (const { name, server } of [leader, follower])
      server.prependListener("request", ({ headers }, response) => {
        const report = headers[REFUSAL_REPORT_HEADER];
        if (report !== undefined && reports.push(`${name} ${String(report)}`) === 2)
          response.setHeader(REFUSAL_REPORT_HEADER, "counted");
      });
    now += 2_500;
    for (const { response } of waiting) expect(await response).toContain("Too many requests are waiting");
    await expect.poll(() => reports.length).toBe(2);
    for (let probes = 0; probes < 2; probes++)
      await once((reports[0]!.startsWith("leader") ? leader : follower).server, "request");
    expect(reports).toEqual([expect.stringMatching(/ 20 0$/), reports[0]]);
  });

  it("of a customer, and a suspension, pass an anonymous flood, whose queued bets expire unsent", async () => {
    const { leader, gateway, waiting } = await fullWindow(20);
    expect(await post(gateway, "customer", "192.0.2.7").response).toContain("leader customer");
    expect(await post(gateway, "staff", FLOOD, "/api/games/1/suspend").response).toContain(" 201 ");
    now += 2_500;
    for (const { response } of waiting) expect(await response).toMatch(OVERLOADED);
    for (const seen of leader.bets.slice(0, BETS_IN_FLIGHT)) seen.answer(401);
    await isEmptyAgain();
    expect(leader.bets.filter(({ key }) => key.startsWith("queued"))).toEqual([]);
  });

  it("queue however their path is spelled", async () => {
    const { gateway } = await fullWindow(0);
    const paths = ["/api/%62ets", "/%61pi/multiples?a=%", "/api/bets#a", "/api/multiples/+1/cash-out"];
    const sent = paths.map((path) => post(gateway, "spelled", FLOOD, path));
    await haveEntered(BETS_IN_FLIGHT + paths.length);
    now += 2_500;
    for (const { response } of sent) expect(await response).toMatch(OVERLOADED);
  });

  it("whose clients have left are dropped from the queue, but keep their places at a node", async () => {
    const { leader, flood, waiting } = await fullWindow(2);
    await Promise.all([...flood, waiting[0]!].map(({ socket }) => hangUp(socket)));
    expect([entered[0]?.inFlight, leader.bets.length]).toEqual([BETS_IN_FLIGHT, BETS_IN_FLIGHT]);
    for (const seen of leader.bets) seen.answer(201);
    expect(await waiting[1]!.response).toContain("leader queued-1");
    await isEmptyAgain();
    expect(leader.bets.map(({ key }) => key)).not.toContain("queued-0");
  });

  it("all leave a hung leader once it has a successor", async () => {
    const { leader, follower, flood, waiting } = await fullWindow(20, 150);
    [leader.isHung, follower.term] = [true, 3];
    for (const { response } of [...flood, ...waiting]) expect(await response).toContain("follower");
    await isEmptyAgain();
  });

  describe.each(["waits", "has left"])("give their place back, while the client %s,", (client) => {
    it.each<[string, (bet: SeenBet, node: StandIn) => unknown]>([
      ["refuses", (seen) => seen.answer(503)],
      ["cuts its stream", ({ socket }) => socket.destroy()],
      ["hands the bet back", ({ socket, number }) => socket.write(handBackFrame(number))],
      ["hangs", (_seen, node) => (node.isHung = true)],
    ])("if the node %s", async (_name, fault) => {
      const [leader, follower] = [new StandIn("leader", 2), new StandIn("follower", 0)];
      leader.onBet = () => undefined;
      const { socket } = post((await gatewayTo([leader, follower], 150)).gateway, "key");
      await expect.poll(() => leader.bets.length).toBe(1);
      if (client === "has left") await hangUp(socket);
      expect(entered[0]?.inFlight).toBe(1);
      fault(leader.bets[0]!, leader);
      await isEmptyAgain();
      if (client === "has left") expect(follower.bets).toEqual([]);
    });
  });

  it("give their place back if there is no node, or no budget for a client's hedge", async () => {
    const { bet } = await gatewayTo([]);
    const hedges = Array.from({ length: 130 }, () =>
      bet("a", "/api/bets", { headers: { "book-hedge": "1" } }),
    );
    const codes = (await Promise.all(hedges)).map((text) => /"code":"(\w+)"/.exec(text)?.[1]);
    expect(new Set(codes)).toEqual(new Set(["no_leader", "overloaded"]));
    await isEmptyAgain();
  });
});

describe("handshakes", () => {
  /** A node that holds each handshake until the test responds. */
  async function holdingNode() {
    const node = new StandIn("node", 1);
    const held = new Map<string, Socket>();
    node.server.on("upgrade", ({ url }, socket: Socket) => {
      node.streams.push(socket.on("error", () => socket.destroy()));
      held.set(url!.slice("/ws?".length), socket);
    });
    return { held, ...(await gatewayTo([node])) };
  }

  async function fullWindow() {
    const { held, gateway } = await holdingNode();
    for (let at = 0; at < HANDSHAKES_IN_FLIGHT; at++) upgrade(gateway, `first-${at}`);
    await expect.poll(() => held.size).toBe(HANDSHAKES_IN_FLIGHT);
    return { held, gateway };
  }

  it("reach no node if their clients left before the gateway read them", async () => {
    const { held, gateway } = await holdingNode();
    await Promise.all([...Array(10).keys()].map((at) => hangUp(upgrade(gateway, `gone-${at}`).socket)));
    upgrade(gateway, "last");
    await expect.poll(() => [...held.keys()]).toEqual(["last"]);
  });

  it("reach no node if their clients left the queue", async () => {
    const { held, gateway } = await fullWindow();
    const gone = upgrade(gateway, "gone");
    await haveEntered(HANDSHAKES_IN_FLIGHT + 1);
    const closed = hangUp(gone.socket);
    upgrade(gateway, "last");
    await haveEntered(HANDSHAKES_IN_FLIGHT + 2);
    held.get("first-0")!.write(SWITCHING);
    await expect.poll(() => [...held.keys()].slice(HANDSHAKES_IN_FLIGHT)).toEqual(["last"]);
    await closed;
  });

  it("of a customer pass a flood, whose queued ones expire", async () => {
    const { held, gateway } = await fullWindow();
    const queued = upgrade(gateway, "queued");
    await haveEntered(HANDSHAKES_IN_FLIGHT + 1);
    upgrade(gateway, "customer", "192.0.2.7");
    await expect.poll(() => held.has("customer")).toBe(true);
    now += 2_500;
    expect(await queued.response).toMatch(OVERLOADED);
    expect(held.has("queued")).toBe(false);
  });

  it.each<[string, (node: Socket, client: Socket) => unknown]>([
    ["the node accepts", (node) => node.write(SWITCHING)],
    ["the node refuses", (node) => node.end("HTTP/1.1 429 Too many\r\nContent-Length: 0\r\n\r\n")],
    ["the node is stopping", (node) => node.end("HTTP/1.1 503 Stopping\r\nContent-Length: 0\r\n\r\n")],
    ["the node dies", (node) => node.destroy()],
    ["the client resets its connection", (_node, client) => client.resetAndDestroy()],
  ])("give their place back if %s", async (_name, end) => {
    const { held, gateway } = await holdingNode();
    const { socket } = upgrade(gateway, "one");
    await expect.poll(() => held.size).toBe(1);
    expect(entered[0]?.inFlight).toBe(1);
    end(held.get("one")!, socket);
    await isEmptyAgain();
  });
});
