import { describe, expect, test } from "vitest";
import { BookHistory } from "../src/book-history.ts";
import { EventStream, type EventStreamPorts, type Socket } from "../src/event-stream.ts";
import type { Answer } from "../src/http-client.ts";
import type { PersonalMessage, PublicMessage } from "../src/messages.ts";
import type { BetPlaced } from "../src/types.ts";

class FakeSocket implements Socket {
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onclose: (() => void) | null = null;
  readonly sent: Record<string, unknown>[] = [];
  closed = false;

  send(text: string): void {
    this.sent.push(JSON.parse(text) as Record<string, unknown>);
  }
  close(): void {
    this.closed = true;
  }

  // What the server does.
  say(...messages: object[]): void {
    for (const message of messages) this.onmessage?.({ data: JSON.stringify(message) });
  }
  cut(): void {
    this.onclose?.();
  }
  last(type: string): Record<string, unknown> | undefined {
    return this.sent.findLast((message) => message["type"] === type);
  }
}

/** A stream with a clock that is wound by hand. */
function streamOf(
  initialToken: string | null = null,
  ports: Pick<EventStreamPorts, "placeBet" | "renew"> = {},
) {
  const sockets: FakeSocket[] = [];
  const timers = new Map<number, { at: number; work: () => void }>();
  const session = { token: initialToken };
  const heard: { public: PublicMessage[]; personal: PersonalMessage[]; authenticated: [number, boolean][] } =
    {
      public: [],
      personal: [],
      authenticated: [],
    };
  let now = 0;
  let timerId = 0;
  const stream = new EventStream(
    {
      ...ports,
      history: new BookHistory(async () => undefined),
      openSocket: () => {
        const socket = new FakeSocket();
        sockets.push(socket);
        return socket;
      },
      token: async () => session.token,
      now: () => now,
      random: () => 1,
      after: (milliseconds, work) => {
        const id = ++timerId;
        timers.set(id, { at: now + milliseconds, work });
        return () => timers.delete(id);
      },
    },
    {
      onPublic: (message) => heard.public.push(message),
      onPersonal: (message) => heard.personal.push(message),
      onState: () => undefined,
      onAuthenticated: (index, resumed) => heard.authenticated.push([index, resumed]),
      onIndex: () => undefined,
      onServerTime: () => undefined,
      onStateChanged: () => undefined,
    },
  );
  const advance = (milliseconds: number): void => {
    const end = now + milliseconds;
    for (;;) {
      const due = [...timers].filter(([, timer]) => timer.at <= end).sort((a, b) => a[1].at - b[1].at)[0];
      if (!due) break;
      timers.delete(due[0]);
      now = due[1].at;
      due[1].work();
    }
    now = end;
  };
  const socket = (): FakeSocket => {
    const newest = sockets.at(-1);
    if (!newest) throw new Error("no connection was opened");
    return newest;
  };
  return { stream, sockets, socket, session, heard, advance };
}

/** Lets the promises of tokens settle. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const welcome = (index: number, nodeId = "node1") => ({
  type: "welcome",
  nodeId,
  index,
  serverTime: "2026-11-22T12:00:00Z",
});
const oddsChanged = (index: number) => ({
  type: "oddsChanged",
  index,
  gameId: 1,
  version: index,
  outcomes: [],
  totalStaked: 0,
});

describe("the public stream", () => {
  test("starts over with a snapshot in a restored book", () => {
    const { stream, socket, advance } = streamOf();
    stream.start();
    socket().say({ ...welcome(10), bookId: "a" }, oddsChanged(15));
    socket().cut();
    advance(300);
    socket().say({ ...welcome(40), bookId: "b" });
    expect(socket().last("subscribe")).toEqual({ type: "subscribe", games: "all" });
  });

  test("names what a page shows, pauses, and resumes where it was", () => {
    const { stream, socket } = streamOf();
    stream.show({ games: [1] }, 7);
    stream.start();
    socket().say(
      welcome(10),
      { type: "games", index: 10, games: [] },
      { type: "prices", index: 15, games: [] },
    );
    expect(socket().last("show")).toEqual({ type: "show", games: [1], from: 7 });
    stream.pause();
    stream.show({ games: [2], inFull: [3] });
    expect(socket().sent.at(-1)).toEqual({ type: "unsubscribe" });
    stream.resume();
    expect(socket().sent.at(-1)).toEqual({ type: "show", games: [2], inFull: [3], from: 14 });
  });

  test("names its markets once more after refusals for its rate", () => {
    const { stream, socket, advance } = streamOf();
    stream.start();
    socket().say(welcome(10));
    stream.show({ games: [2] }, 7);
    const refusal = { type: "error", code: "rate_limited", detail: "" };
    socket().say(refusal, refusal);
    socket().sent.length = 0;
    advance(1_000);
    expect(socket().sent).toEqual([{ type: "show", games: [2], from: 7 }]);
  });

  test.each([
    [[], 3_000],
    [[1], 250],
  ])("with the picks %j a page returns within %i ms", (inFull, ms) => {
    const { stream, sockets, socket, advance } = streamOf();
    stream.show({ games: [1], inFull });
    stream.start();
    socket().cut();
    advance(ms - 1);
    expect(sockets).toHaveLength(1);
    advance(1);
    expect(sockets).toHaveLength(2);
  });

  test("can follow changes from an index without a snapshot", () => {
    const { stream, socket } = streamOf();
    stream.followChanges(7);
    stream.start();
    socket().say(welcome(10));
    expect(socket().last("subscribe")).toEqual({ type: "subscribe", games: "all", snapshot: false, from: 7 });
  });

  test("begins with a snapshot and is live when the pong behind it has come", () => {
    const { stream, socket, heard } = streamOf();
    stream.start();
    socket().say(welcome(10));
    expect(socket().last("subscribe")).toEqual({ type: "subscribe", games: "all" });
    expect(stream.state.type).toBe("connecting");
    socket().say(
      { type: "subscribed", games: "all", index: 10 },
      { type: "snapshot", index: 10, games: [] },
      { type: "pong" },
    );
    expect(stream.state).toEqual({ type: "live", nodeId: "node1" });
    expect(heard.public).toHaveLength(1);
  });

  test("is resumed one index early, as an entry may have been cut between two of its messages", () => {
    const { stream, socket, advance } = streamOf();
    stream.start();
    socket().say(welcome(10), { type: "snapshot", index: 10, games: [] }, { type: "pong" }, oddsChanged(15));
    socket().cut();
    advance(300);
    socket().say(welcome(40, "node2"));
    expect(socket().last("subscribe")).toEqual({ type: "subscribe", games: "all", from: 14 });
    expect(stream.state).toEqual({ type: "catching-up", behind: 26 });
    socket().say({ type: "pong" });
    expect(stream.state).toEqual({ type: "live", nodeId: "node2" });
  });

  test("is resumed right after a snapshot, which is whole", () => {
    const { stream, socket, advance } = streamOf();
    stream.start();
    socket().say(welcome(10), { type: "snapshot", index: 10, games: [] });
    socket().cut();
    advance(300);
    socket().say(welcome(10));
    expect(socket().last("subscribe")).toMatchObject({ from: 10 });
  });
});

describe("the connection", () => {
  test("that is lost says since when the page is stale, and comes back by itself with growing pauses", () => {
    const { stream, sockets, socket, advance } = streamOf();
    stream.start();
    advance(1000);
    socket().say(welcome(10), { type: "pong" });
    advance(2000);
    socket().cut();
    expect(stream.state).toEqual({ type: "stale", since: 1000 });
    advance(249);
    expect(sockets).toHaveLength(1);
    advance(1);
    expect(sockets).toHaveLength(2);
    socket().cut();
    advance(499);
    expect(sockets).toHaveLength(2);
    advance(1);
    expect(sockets).toHaveLength(3);
  });

  test("that falls silent is asked, and given up when it does not answer: a paused node keeps its sockets", () => {
    const { stream, sockets, socket, advance } = streamOf();
    stream.start();
    socket().say(welcome(10), { type: "pong" });
    const pings = (): number => socket().sent.filter(({ type }) => type === "ping").length;
    expect(pings()).toBe(1);
    advance(5_000);
    expect(pings()).toBe(2);
    advance(3_000);
    expect(stream.state.type).toBe("stale");
    expect(sockets[0]?.closed).toBe(true);
  });

  test("that answers its pings stays", () => {
    const { stream, sockets, socket, advance } = streamOf();
    stream.start();
    socket().say(welcome(10), { type: "pong" });
    for (let round = 0; round < 20; round += 1) {
      advance(5_000);
      socket().say({ type: "pong" });
    }
    expect(sockets).toHaveLength(1);
    expect(stream.state.type).toBe("live");
  });

  test("is tried at once when the network is back", () => {
    const { stream, sockets, socket, advance } = streamOf();
    stream.start();
    for (let round = 0; round < 6; round += 1) {
      socket().cut();
      advance(8_000);
    }
    socket().cut();
    const before = sockets.length;
    stream.nudge();
    expect(sockets).toHaveLength(before + 1);
  });

  test("of before says nothing any more", () => {
    const { stream, sockets, socket, heard, advance } = streamOf();
    stream.start();
    socket().cut();
    advance(300);
    sockets[0]?.say(oddsChanged(3));
    expect(heard.public).toEqual([]);
  });
});

describe("the personal stream", () => {
  test("starts at the index of the authentication; what lies before is to be read", async () => {
    const { stream, socket, heard } = streamOf("token-1");
    stream.switchUser("7");
    stream.start();
    socket().say(welcome(10));
    await settle();
    expect(socket().last("authenticate")).toEqual({ type: "authenticate", token: "token-1" });
    socket().say({ type: "authenticated", userId: "7", role: "bettor", index: 10 });
    expect(heard.authenticated).toEqual([[10, false]]);
  });

  test("is resumed after the last own message", async () => {
    const { stream, socket, heard, advance } = streamOf("token-1");
    stream.switchUser("7");
    stream.start();
    socket().say(welcome(10));
    await settle();
    socket().say({ type: "authenticated", userId: "7", role: "bettor", index: 10 });
    socket().say({ type: "balanceChanged", index: 20, balance: 1, openStake: 0, seq: 2, cause: "stake" });
    socket().cut();
    advance(300);
    socket().say(welcome(30));
    await settle();
    expect(socket().last("authenticate")).toMatchObject({ from: 19 });
    socket().say({ type: "authenticated", userId: "7", role: "bettor", index: 30 });
    expect(heard.authenticated).toEqual([
      [10, false],
      [30, true],
    ]);
  });

  test("of another user does not resume where the first one's ended", async () => {
    const { stream, socket, session, advance } = streamOf("token-1");
    stream.switchUser("7");
    stream.start();
    socket().say(welcome(10));
    await settle();
    socket().say({ type: "authenticated", userId: "7", role: "bettor", index: 10 });
    session.token = "token-2";
    stream.switchUser("8");
    await settle();
    expect(socket().last("authenticate")).toEqual({ type: "authenticate", token: "token-2" });
    advance(0);
  });

  test("ends with the session: a signed-out page has a connection that knows nobody", async () => {
    const { stream, sockets, socket, session } = streamOf("token-1");
    stream.switchUser("7");
    stream.start();
    socket().say(welcome(10));
    await settle();
    session.token = null;
    stream.switchUser(null);
    await settle();
    expect(sockets).toHaveLength(2);
    expect(sockets[0]?.closed).toBe(true);
    socket().say(welcome(10));
    await settle();
    expect(socket().last("authenticate")).toBeUndefined();
  });

  test("goes on with a new token when the old one expires", async () => {
    const { stream, socket, session } = streamOf("token-1");
    stream.switchUser("7");
    stream.start();
    socket().say(welcome(10));
    await settle();
    socket().say({ type: "authenticated", userId: "7", role: "bettor", index: 10 });
    session.token = "token-2";
    socket().say({ type: "authExpired" });
    await settle();
    expect(socket().last("authenticate")).toEqual({ type: "authenticate", token: "token-2", from: 10 });
  });

  test("loses nothing if a bet is confirmed while its token has expired", async () => {
    const { stream, socket, session } = streamOf("token-1");
    stream.start();
    socket().say(welcome(10));
    await settle();
    socket().say({ type: "authenticated", userId: "7", role: "bettor", index: 10 });
    session.token = "token-2";
    // The node answers the bet, but has not sent what else happened to the user since the stream stopped.
    socket().say(
      { type: "authExpired" },
      { type: "betConfirmed", index: 20, requestId: "k1", bet: { stake: 5 } },
    );
    await settle();
    expect(socket().last("authenticate")).toMatchObject({ token: "token-2", from: 10 });

    socket().say({ type: "authenticated", userId: "7", role: "bettor", index: 20 });
    session.token = "token-3";
    socket().say(
      { type: "betConfirmed", index: 30, requestId: "k2", bet: { stake: 5 } },
      { type: "authExpired" },
    );
    await settle();
    expect(socket().last("authenticate")).toMatchObject({ token: "token-3", from: 29 });
  });

  test.each([
    ["unauthenticated", "after token-1"],
    ["overloaded", "token-1"],
    ["internal_error", "token-1"],
  ])("signs in again after %s, even if its program sends no request", async (code, token) => {
    const renew = async (refused: string): Promise<boolean> => {
      session.token = `after ${refused}`;
      return true;
    };
    const { stream, socket, session, advance } = streamOf("token-1", { renew });
    stream.start();
    socket().say(welcome(10));
    await settle();
    socket().say({ type: "error", code, detail: "no" });
    socket().sent.length = 0;
    advance(5_000);
    await settle();
    expect(socket().last("authenticate")).toMatchObject({ token });
  });

  test("offers a refused token again only after a while, when a request has renewed it", async () => {
    const { stream, socket, session, advance } = streamOf("token-1");
    stream.start();
    socket().say(welcome(10));
    await settle();
    socket().say({ type: "error", code: "unauthenticated", detail: "no" });
    session.token = "token-2";
    await settle();
    expect(socket().last("authenticate")).toMatchObject({ token: "token-1" });
    socket().say({ type: "pong" });
    advance(4_000);
    socket().say({ type: "pong" });
    advance(1_000);
    await settle();
    expect(socket().last("authenticate")).toMatchObject({ token: "token-2" });
  });
});

test("a message of a newer server that this page does not know is passed over", () => {
  const { stream, socket, heard } = streamOf();
  stream.start();
  socket().say(welcome(10), { type: "somethingNew", index: 11 }, oddsChanged(12));
  expect(heard.public).toHaveLength(1);
});

describe("a bet over the socket", () => {
  const order = { gameId: 1, outcome: "opt1", stake: 100, odds: 1.5 };
  const confirmed = (requestId: string, index = 12) => ({
    type: "betConfirmed",
    index,
    requestId,
    bet: { id: 1, ...order, index },
    balance: 9_900,
    seq: 2,
    game: null,
  });

  async function authenticated(ports: Pick<EventStreamPorts, "placeBet"> = {}) {
    const parts = streamOf("token", ports);
    parts.stream.start();
    parts.socket().say(welcome(10));
    await settle();
    parts.socket().say({ type: "authenticated", userId: "ann", index: 10 });
    return parts;
  }

  test("is answered by the confirmation under its key", async () => {
    const { stream, socket } = await authenticated();
    const answer = stream.placeBet(order, "key-00000001");
    expect(socket().last("placeBet")).toEqual({ type: "placeBet", requestId: "key-00000001", ...order });
    socket().say(confirmed("key-of-another"), confirmed("key-00000001"));
    expect(await answer).toMatchObject({ ok: true, commandIndex: 12, value: { bet: { stake: 100 } } });
  });

  test("is not answered by an older bet of another stake under its key", async () => {
    const { stream, socket } = await authenticated();
    const answer = stream.placeBet({ ...order, stake: 200 }, "key-00000001");
    const code = "idempotency_conflict";
    socket().say(confirmed("key-00000001"), { type: "betRejected", requestId: "key-00000001", code });
    expect(await answer).toMatchObject({ ok: false, problem: { code } });
  });

  test("is refused with the code and the facts", async () => {
    const { stream, socket } = await authenticated();
    const answer = stream.placeBet(order, "key-00000001");
    socket().say({
      type: "betRejected",
      requestId: "key-00000001",
      code: "stake_above_cap",
      detail: "too much",
      index: 12,
      cap: 50,
    });
    expect(await answer).toMatchObject({
      ok: false,
      problem: { code: "stake_above_cap", commandIndex: 12, facts: { cap: 50 } },
    });
  });

  test("has an open outcome where the connection is lost, or silent", async () => {
    const { stream, socket, advance } = await authenticated();
    const cut = stream.placeBet(order, "key-00000001");
    socket().cut();
    expect(await cut).toMatchObject({ ok: false, problem: { code: "network_failed" } });
    advance(300);
    socket().say(welcome(10));
    await settle();
    const silent = stream.placeBet(order, "key-00000002");
    advance(9_000);
    expect(await silent).toMatchObject({ ok: false, problem: { code: "network_failed" } });
  });

  /** A stream with one unanswered bet. `requests` has the function that answers each request, by key. */
  async function withOpenBet() {
    const requests = new Map<string, (answer: Answer<BetPlaced>) => void>();
    const parts = await authenticated({
      placeBet: (_bet, key) => new Promise((resolve) => requests.set(key, resolve)),
    });
    return { ...parts, requests, answer: parts.stream.placeBet(order, "first") };
  }

  test("goes by request too if the node is silent, and that answer outlasts the connection", async () => {
    const { socket, advance, requests, answer } = await withOpenBet();
    advance(250);
    socket().cut();
    requests.get("first")?.({
      ok: true,
      value: { balance: 9_900 } as BetPlaced,
      index: 15,
      commandIndex: 12,
    });
    expect(await answer).toMatchObject({
      value: { type: "betConfirmed", requestId: "first", index: 12, balance: 9_900 },
    });
  });

  const OVERLOADED = {
    ok: false,
    problem: { code: "overloaded", status: 503, detail: "", facts: {} },
  } as const;

  test("keeps waiting for its socket if a busy book refuses the copy, and sends another later", async () => {
    const { socket, advance, requests, answer } = await withOpenBet();
    advance(250);
    for (const waitMs of [500, 1_000, 2_000]) {
      requests.get("first")!(OVERLOADED);
      requests.clear();
      await settle();
      advance(waitMs - 1);
      expect(requests.size).toBe(0);
      advance(1);
      expect(requests.size).toBe(1);
    }
    socket().say(confirmed("first"));
    expect(await answer).toMatchObject({ ok: true });
  });

  test.each(["before", "after"])(
    "has an open outcome if its connection is lost %s its copy is refused",
    async (when) => {
      const { socket, advance, requests, answer } = await withOpenBet();
      advance(250);
      if (when === "before") socket().cut();
      requests.get("first")!(OVERLOADED);
      await settle();
      if (when === "after") socket().cut();
      expect(await answer).toMatchObject({ problem: { code: "network_failed" } });
    },
  );

  test("is not copied while the node sends other messages", async () => {
    const { socket, advance, requests } = await withOpenBet();
    for (const index of [11, 12, 13]) {
      advance(200);
      socket().say(oddsChanged(index));
    }
    expect(requests.size).toBe(0);
    advance(250);
    expect(requests.size).toBe(1);
  });

  test("goes by request alone until the silent node is back", async () => {
    const { stream, socket, advance, requests, answer } = await withOpenBet();
    advance(250);
    void stream.placeBet(order, "second");
    expect(socket().last("placeBet")).toMatchObject({ requestId: "first" });
    socket().say(confirmed("first"));
    expect(await answer).toMatchObject({ ok: true });
    void stream.placeBet(order, "third");
    expect(socket().last("placeBet")).toMatchObject({ requestId: "third" });
    expect([...requests.keys()]).toEqual(["first", "second"]);
  });

  test.each([
    ["no_leader", "network_failed"],
    ["rate_limited", "network_failed"],
    ["unauthenticated", "network_failed"],
    ["odds_changed", "odds_changed"],
  ])("with two copies, of which either gets %s, ends as %s", async (code, expected) => {
    const [one, other] = [await withOpenBet(), await withOpenBet()];
    one.advance(250);
    one.requests.get("first")?.({ ok: false, problem: { code, status: 0, detail: "", facts: {} } });
    other.advance(250);
    other.socket().say({ type: "betRejected", requestId: "first", code });
    for (const { answer } of [one, other])
      expect(await answer).toMatchObject({ problem: { code: expected } });
  });

  test("is not sent where there is no connection, and did nothing", async () => {
    const { stream } = streamOf("token");
    expect(await stream.placeBet(order, "key-00000001")).toMatchObject({
      ok: false,
      problem: { code: "not_connected" },
    });
  });
});

test("following other games begins with a snapshot of them, on this connection and the next", () => {
  const { stream, socket, advance } = streamOf();
  stream.start();
  socket().say(welcome(10), { type: "subscribed" }, { type: "snapshot", index: 10, games: [] });
  stream.follow([3, 4]);
  expect(socket().last("subscribe")).toEqual({ type: "subscribe", games: [3, 4] });
  socket().say({ type: "subscribed" }, { type: "snapshot", index: 12, games: [] });
  socket().cut();
  advance(300);
  socket().say(welcome(14));
  expect(socket().last("subscribe")).toEqual({ type: "subscribe", games: [3, 4], from: 12 });
});

test("other games get their snapshot although the node dies after a last message of the earlier ones", () => {
  const { stream, socket, advance } = streamOf();
  stream.start();
  socket().say(welcome(10));
  stream.follow([3, 4]);
  socket().say({ type: "subscribed" }, { type: "snapshot", index: 10, games: [] }, oddsChanged(12));
  socket().cut();
  advance(300);
  socket().say(welcome(14));
  expect(socket().last("subscribe")).toEqual({ type: "subscribe", games: [3, 4] });

  socket().say({ type: "snapshot", index: 14, games: [] }, oddsChanged(17));
  expect(stream.publicIndex).toBe(16);
});
