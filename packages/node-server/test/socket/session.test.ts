// One session over a connection that a test holds: what is left of it once it has closed, and how much it may be sent.
import type { Command } from "@quorumbook/betting-core";
import { type Leave, WorkWindow } from "@quorumbook/server-kit";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { unauthenticated } from "../../src/security/identity.ts";
import { Session } from "../../src/socket/session.ts";
import type { FragmentPosition, SocketConnection } from "../../src/socket/socket-server.ts";
import { MatchDay } from "../support/match-day.ts";
import { freshKey, startMemoryNode, type TestNode } from "../support/memory-node.ts";

/** Says that it has closed in the very call that closes it, as uWebSockets.js does. */
class Connection implements SocketConnection {
  bufferedBytes = 0;
  readonly sent: string[] = [];
  closedWith: number | undefined;
  listener: Session | undefined;

  #fragments = "";

  sendFragment(text: string, position: FragmentPosition): void {
    this.#fragments = position === "first" ? text : this.#fragments + text;
    this.bufferedBytes += text.length;
    if (position === "last") this.sent.push((JSON.parse(this.#fragments) as { type: string }).type);
  }

  send(message: string | Uint8Array): void {
    const text = Buffer.from(message).toString();
    this.sent.push((JSON.parse(text) as { type: string }).type);
    this.bufferedBytes += text.length;
  }

  close(code: number): void {
    this.closedWith = code;
    this.listener?.onClose();
  }

  ping(): void {
    // Nobody listens.
  }

  terminate(): void {
    // It has closed already.
  }
}

const ADDRESS = "192.0.2.1";

let node: TestNode;
let connection: Connection;
let session: Session;
let betWindow: WorkWindow;

beforeEach(async () => {
  node = await startMemoryNode({ rateLimit: 1 });
  const { services, broadcaster } = node.node;
  connection = new Connection();
  betWindow = new WorkWindow(2);
  const onError = (error: unknown): never => {
    throw error;
  };
  session = new Session(connection, {
    address: ADDRESS,
    services,
    broadcaster,
    betWindow,
    now: () => node.log.now(),
    onError,
  });
  connection.listener = session;
});
afterEach(() => node.close());

function say(message: object): void {
  const text = JSON.stringify(message);
  session.onText(text, text.length);
}

describe("a closed connection leaves nothing behind", () => {
  it("while its token was verified, and it had asked for games meanwhile", async () => {
    const { services, broadcaster } = node.node;
    let answer = (): void => undefined;
    vi.spyOn(services.tokens, "verify").mockReturnValueOnce(
      new Promise((_, reject) => {
        answer = () => reject(unauthenticated());
      }),
    );
    say({ type: "authenticate", token: "new" });
    say({ type: "subscribe", games: [1, 2, 3] });
    session.onClose();
    answer();
    await new Promise((resolve) => setImmediate(resolve));
    expect(broadcaster.subscriptions.followers).toBe(0);
  });

  it("because it was too slow for its own bets, or for what it wanted to watch", async () => {
    const { subscriptions } = node.node.broadcaster;
    const token = await node.token("admin", "admin");
    await node.get("/api/balance", { as: "admin" });
    connection.bufferedBytes = 2 << 20;
    say({ type: "authenticate", token, from: 0 });
    await expect.poll(() => connection.closedWith).toBe(1013);
    expect([subscriptions.ofUser("admin").size, subscriptions.admins.size]).toEqual([0, 0]);
  });
});

it("bets beyond the window wait outside the log, where a suspension overtakes them and a revocation stops them", async () => {
  const { services } = node.node;
  const gameId = await node.openGame();
  await node.post("/api/deposits", { amount: 10_000 }, { as: "ann" });
  say({ type: "authenticate", token: await node.token("ann") });
  await expect.poll(() => connection.sent).toContain("authenticated");
  const leaves: Leave[] = [];
  for (let place = 0; place < 2; place++)
    betWindow.enter({ address: ADDRESS, bytes: 0, start: (leave) => leaves.push(leave), refuse: vi.fn() });
  // The queue must not expire on a slow machine.
  const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  const send = vi.spyOn(connection, "send");
  const bet = { type: "placeBet", gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };
  for (let bets = 0; bets < 2; bets++) say({ ...bet, requestId: freshKey() });
  expect((await node.post(`/api/games/${gameId}/suspend`, {}, { as: "admin" })).status).toBe(200);
  vi.spyOn(services.users, "isRevoked").mockReturnValueOnce(true);
  for (const leave of leaves) leave(false);
  await expect
    .poll(() => send.mock.calls.map(([text]) => (JSON.parse(String(text)) as { code: string }).code))
    .toEqual(["unauthenticated", "betting_closed"]);
  expect(betWindow.inFlight).toBe(0);
});

it("bets from one IPv6 network share a line, so changing the address wins no turns", async () => {
  const { services, broadcaster } = node.node;
  const enter = vi.spyOn(betWindow, "enter");
  const gameId = await node.openGame();
  const bet = { type: "placeBet", gameId, outcome: "opt1", stake: 100, odds: 1.01, requestId: freshKey() };
  for (const address of ["2001:db8::1", "2001:db8::2"]) {
    connection = new Connection();
    const context = {
      address,
      services,
      broadcaster,
      betWindow,
      now: () => node.log.now(),
      onError: vi.fn(),
    };
    session = new Session(connection, context);
    say({ type: "authenticate", token: await node.token("ann") });
    await expect.poll(() => connection.sent).toContain("authenticated");
    say(bet);
    await expect.poll(() => connection.sent).toContain("betRejected");
    session.onClose();
  }
  expect(enter.mock.calls.map(([{ address }]) => address)).toEqual(Array(2).fill("2001:db8:0:0::/64"));
});

it("a customer with many long multiples gets them only as fast as the client reads", async () => {
  const day = new MatchDay(node);
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 1_000_000, reason: "A test" });
  const markets = [{ type: "1x2", pricing: { odds: [1.05, 12, 30] } }];
  const legs = [];
  while (legs.length < 20) {
    const { result } = await day.open({ participants: [freshKey(), freshKey()], markets });
    legs.push({ picks: [{ gameId: result, outcome: "opt1" }], odds: 10_500 });
  }
  const multiple = { type: "placeMultiple", actor: "ann", stake: 10, accept: "exact", legs };
  await Promise.all(Array.from({ length: 400 }, () => node.log.submit(multiple as unknown as Command)));
  say({ type: "authenticate", token: await node.token("ann") });
  await expect.poll(() => connection.sent).toContain("authenticated");
  session.startPersonalOver();
  expect(session.unreadBytes).toBeLessThan(1 << 18);
  let read = 0;
  const readAll = (): string[] => {
    read += connection.bufferedBytes;
    connection.bufferedBytes = 0;
    return connection.sent;
  };
  await expect.poll(readAll).toContain("personalSnapshot");
  expect(read).toBeGreaterThan(1 << 20);
});

it("a client of a large book gets its games and its own bets as it reads them", async () => {
  const labels = Array.from({ length: 32 }, (_, at) => `${"Somebody ".repeat(6)}${at}`);
  for (let game = 0; game < 400; game += 1) await node.openGame(labels);
  await node.get("/api/balance", { as: "ann" });
  say({ type: "authenticate", token: await node.token("ann") });
  await expect.poll(() => connection.sent).toContain("authenticated");
  say({ type: "subscribe", games: "all" });
  session.startPersonalOver();
  expect(session.unreadBytes).toBeLessThan(1 << 18);
  connection.sent.length = 0;
  let read = 0;
  while (connection.sent.length < 2 && connection.closedWith === undefined) {
    await new Promise(setImmediate);
    read += connection.bufferedBytes;
    connection.bufferedBytes = 0;
  }
  expect(connection.sent).toEqual(["snapshot", "personalSnapshot"]);
  expect(read).toBeGreaterThan(1 << 20);
});

it("a customer whose reads have used up their work budget can still write, and others can read", async () => {
  const usage = { user: 0, system: 0 };
  const cpu = vi.spyOn(process, "threadCpuUsage").mockReturnValue(usage);
  vi.spyOn(node.node.services.machine.book.multiples, "list").mockImplementationOnce(() => {
    usage.user += 600e6;
    return { items: [], nextCursor: null };
  });
  expect((await node.get("/api/multiples?status=won", { as: "eve" })).status).toBe(200);
  cpu.mockRestore();
  expect((await node.get("/api/results", { as: "eve" })).body["code"]).toBe("rate_limited");
  expect((await node.post("/api/deposits", { amount: 100 }, { as: "eve" })).status).toBeLessThan(300);
  expect((await node.get("/api/results", { as: "ann" })).status).toBe(200);
  expect((await node.get("/api/games")).status).toBe(200);
});

it("REST and WebSocket share the work budget of an address", async () => {
  const from = (address: string) => ({ headers: { "x-forwarded-for": address } });
  const { book } = node.node.services.machine;
  const usage = { user: 0, system: 0 };
  const cpu = vi.spyOn(process, "threadCpuUsage").mockReturnValue(usage);
  vi.spyOn(book, "games").mockImplementationOnce(() => {
    usage.user += 600e6;
    return { items: [], nextCursor: null };
  });
  expect((await node.get("/api/games", from(ADDRESS))).status).toBe(200);
  cpu.mockRestore();
  expect((await node.get("/api/games", from(ADDRESS))).body["code"]).toBe("rate_limited");
  expect((await node.get("/api/games", from("192.0.2.2"))).status).toBe(200);
  say({ type: "authenticate", token: await node.token("ann") });
  say({ type: "ping" });
  say({ type: "subscribe", games: "open" });
  expect(connection.sent).toEqual(["welcome", "error", "pong", "subscribed"]);
  for (let ping = 0; ping < 1_000; ping += 1) say({ type: "ping" });
  expect(connection.closedWith).toBe(1008);
});
