// @module-tag retry
// The gateway's end of the stream of requests, with stand-ins as nodes.
import type { ServerResponse } from "node:http";
import { setImmediate } from "node:timers/promises";
import { answerFrame, REQUEST_STREAM, handBackFrame, LAST_FRAME } from "@quorumbook/server-kit";
import { assertNo } from "@quorumbook/test-support";
import { describe, expect, it } from "vitest";
import { gatewayTo, type SeenBet, StandIn } from "../support/stand-ins.ts";

const UNKNOWN = /^502 .*not known/;

async function leaderAndFollower(silentMs?: number) {
  const [follower, leader] = [new StandIn("follower", 0), new StandIn("leader", 2)];
  return { follower, leader, ...(await gatewayTo([follower, leader], silentMs)) };
}

describe("the way of a bet", () => {
  it("is one stream to the leader, for multiples and sales too, with the customer's address", async () => {
    const { leader, follower, bet } = await leaderAndFollower();
    const paths = ["/api/bets", "/api/multiples", "/api/bets/7/cash-out", "/api/multiples/7/cash-out"];
    const headers = { "x-forwarded-for": "192.0.2.7" };
    for (const path of paths) expect(await bet("a", path, { headers })).toBe("201 leader a");
    expect(leader.bets.map(({ path, address }) => [path, address])).toEqual(
      paths.map((path) => [path, "192.0.2.7"]),
    );
    expect([leader.streams.length, follower.streams.length]).toEqual([1, 0]);
  });

  it("leads to the same node as a cashier's question for payouts", async () => {
    const { bet } = await leaderAndFollower();
    for (const path of ["payouts", "payouts?limit=5", "payments?state=requested", "payments/3"])
      expect(await bet("", `/api/admin/${path}`, { method: "GET", body: null })).toContain("leader");
  });

  it("follows the leader of the highest term", async () => {
    const { leader, follower, bet } = await leaderAndFollower();
    follower.term = 3;
    await expect.poll(() => bet("a")).toBe("201 follower a");
    [leader.term, follower.term] = [4, 0];
    await expect.poll(async () => [await bet("a"), await bet("a")]).toEqual(["201 leader a", "201 leader a"]);
  });

  it.each<[string, string, string, RequestInit]>([
    ["no key", "", "/api/bets", {}],
    ["a key that its route ignores", "a", "/api/cluster/leader", {}],
    ["a long body", "a", "/api/bets", { body: "\0".repeat(6_000) }],
  ])("is a request of its own with %s", async (_name, key, path, init) => {
    const { bet } = await gatewayTo([new StandIn("leader", 1)]);
    expect(await bet(key, path, init)).toBe("201 leader alone");
  });

  it("is a request of its own to a node that takes no stream, or refuses one", async () => {
    const [older, refusing] = [new StandIn("older", undefined), new StandIn("refusing", 1)];
    refusing.onConnect = (socket) => socket.write("HTTP/1.1 405 Method Not Allowed\r\n\r\n");
    expect(await (await gatewayTo([older])).bet("a")).toBe("201 older alone");
    expect(await (await gatewayTo([refusing])).bet("a")).toBe("201 refusing alone");
    expect([older.streams, refusing.bets]).toEqual([[], []]);
  });
});

describe("a read", () => {
  const GET = { method: "GET", body: null };

  it("goes to each node in turn, on another stream than the bets", async () => {
    const { leader, bet } = await leaderAndFollower();
    const answers = [await bet("a", "/api/balance", GET), await bet("a", "/api/balance", GET)];
    expect(answers.toSorted()).toEqual(["201 follower a", "201 leader a"]);
    await bet("b");
    expect(leader.streams).toHaveLength(2);
  });

  it.each<[string, (read: SeenBet) => unknown]>([
    ["cuts its stream", ({ socket }) => socket.destroy()],
    [
      "lacks a file",
      ({ socket, number }) => socket.write(answerFrame(number, 503, [], '{"code":"archive_unavailable"}')),
    ],
  ])("goes on to another node if the first %s", async (_name, fault) => {
    const { follower, bet } = await leaderAndFollower();
    follower.onBet = fault;
    expect([await bet("a", "/api/bets", GET), follower.bets.length]).toEqual(["201 leader a", 1]);
  });
});

describe("an answer on the stream", () => {
  it("reaches its own client as soon as it is there, and a bet that is handed back goes alone", async () => {
    const { leader, bet } = await leaderAndFollower();
    const held: SeenBet[] = [];
    leader.onBet = (seen) =>
      seen.key === "odd" ? seen.socket.write(handBackFrame(seen.number)) : held.push(seen);
    const keys = Array.from({ length: 20 }, (_, number) => `key-${number}`);
    const answers = new Map(keys.map((key) => [key, bet(key)]));
    expect(await bet("odd")).toBe("201 leader alone");
    await expect.poll(() => held.length).toBe(keys.length);
    for (const seen of held.toReversed()) {
      seen.answer(201);
      const answer = await answers.get(seen.key);
      expect(answer).toMatch(/^201 leader key-/);
      assertNo("wrongly granted access", () => expect(answer).toBe(`201 leader ${seen.key}`));
    }
  });

  it("goes to nobody if its client has left", async () => {
    const { leader, bet } = await leaderAndFollower();
    const leaving = new AbortController();
    leader.onBet = () => leaving.abort();
    await expect(bet("gone", "/api/bets", { signal: leaving.signal })).rejects.toThrow(/abort/);
    leader.onBet = () => {
      for (const seen of leader.bets) seen.answer(201);
    };
    expect(await bet("next")).toBe("201 leader next");
  });
});

describe.each<[string, (bet: SeenBet) => unknown]>([
  ["is cut", ({ socket }) => socket.destroy()],
  ["ends without a last word", ({ socket }) => socket.end()],
  ["ends inside of an answer", ({ socket, number }) => socket.end(`${number} 201 0 50\nhalf`)],
  ["is damaged", ({ socket }) => socket.write("nonsense\n")],
])("a bet whose stream %s", (_name, fault) => {
  it.each<[number, string[], RegExp]>([
    [201, [], /^201 follower a/],
    [422, ["book-command-index", "9"], /^422 follower a/],
    [429, [], UNKNOWN],
    [401, ["x-request-id", "book-command-index"], UNKNOWN],
    [503, [], UNKNOWN],
  ])("goes to another node, whose %i %j reaches the client as %s", async (status, headers, expected) => {
    const { leader, follower, bet } = await leaderAndFollower();
    leader.onBet = fault;
    follower.onBet = (seen) => seen.answer(status, headers);
    expect(await bet("a")).toMatch(expected);
  });
});

describe("a leader that is cut off from the other nodes", () => {
  it("loses its waiting bets to its successor", async () => {
    const { leader, follower, bet } = await leaderAndFollower();
    leader.onBet = () => ([leader.term, follower.term] = [0, 3]);
    expect(await Promise.all(["a", "b"].map((key) => bet(key)))).toEqual([
      "201 follower a",
      "201 follower b",
    ]);
  });

  it("loses its other writes too, but only those with a key", async () => {
    const [leader, follower] = [new StandIn("leader", 2), new StandIn("follower", 0)];
    const { bet } = await gatewayTo([leader, follower]);
    const held: ServerResponse[] = [];
    const answerAlone = follower.onRequest;
    // Requests go where the fewest wait, so each node gets one of each kind.
    for (const node of [leader, follower]) node.onRequest = (_request, response) => held.push(response);
    const answers: Promise<string>[] = [];
    for (const key of ["a", "b", "", ""]) {
      answers.push(bet(key, "/api/deposits", { body: " ".repeat(6_000) }));
      await expect.poll(() => held).toHaveLength(answers.length);
    }
    expect(held.filter(({ req }) => !req.headers["idempotency-key"])).toHaveLength(2);
    follower.onRequest = answerAlone;
    [leader.term, follower.term] = [0, 3];
    expect(await answers[0]).toBe("201 follower alone");
    for (const response of held) response.end("held");
    const withoutKey = await Promise.all(answers.slice(2));
    assertNo("lost or doubled write", () => expect(withoutKey).not.toContain("201 follower alone"));
    expect(await Promise.all(answers.slice(1))).toEqual(Array(3).fill("200 held"));
  });

  it("may still place a bet, so its successor's refusal is not the answer", async () => {
    const { leader, follower, bet } = await leaderAndFollower();
    leader.onBet = () => ([leader.term, follower.term] = [0, 3]);
    follower.onBet = async (seen) => {
      seen.answer(429);
      await setImmediate();
      leader.bets[0]?.answer(201);
    };
    expect(await bet("a")).toBe("201 leader a");
    expect(follower.bets).toHaveLength(1);
  });
});

describe("a node that stops or hangs", () => {
  it("leaves no doubt about a bet after its last word", async () => {
    const { leader, follower, bet } = await leaderAndFollower();
    leader.onBet = ({ socket }) => {
      leader.server.close();
      socket.end(LAST_FRAME);
    };
    follower.onBet = (seen) => seen.answer(429);
    expect(await bet("a")).toBe("429 follower a");
  });

  it.each(["before", "after"])("loses its bets to another, if it hangs %s its stream opens", async (when) => {
    const { leader, bet } = await leaderAndFollower(150);
    if (when === "after") await expect.poll(() => bet("first")).toBe("201 leader first");
    leader.isHung = true;
    const keys = ["a", "b", "c"];
    expect(await Promise.all(keys.map((key) => bet(key)))).toEqual(keys.map((key) => `201 follower ${key}`));
    expect(await bet("later")).toBe("201 follower later");
    expect(leader.bets.map(({ key }) => key)).not.toContain("later");
  });

  it("never gets a bet that another node took while its stream was opening", async () => {
    const { leader, bet } = await leaderAndFollower(150);
    leader.onConnect = () => (leader.isHung = true);
    expect(await bet("taken")).toBe("201 follower taken");
    leader.isHung = false;
    leader.onConnect = (socket) => socket.write(REQUEST_STREAM.greeting);
    leader.onConnect(leader.streams[0]!);
    await expect.poll(() => bet("next")).toBe("201 leader next");
    expect(leader.bets.map(({ key }) => key)).not.toContain("taken");
  });

  it("may still have the bet, so another's refusal never says that nothing was done", async () => {
    const { leader, follower, bet } = await leaderAndFollower(500);
    leader.onBet = () => (leader.isHung = true);
    follower.onBet = (seen) => seen.answer(503);
    expect(await bet("a")).toMatch(UNKNOWN);
  });

  it("gets a new stream if only the old one is silent, and the old one closes after its last bet", async () => {
    const { leader, bet } = await leaderAndFollower();
    leader.onBet = (seen) => seen.socket !== leader.streams[0] && seen.answer(201);
    const stuck: Promise<string>[] = [];
    await expect.poll(() => stuck.push(bet("a")) && leader.streams.length, { interval: 200 }).toBe(2);
    expect(await bet("b")).toBe("201 leader b");
    for (const seen of leader.bets) if (seen.socket === leader.streams[0]) seen.answer(201);
    expect(new Set(await Promise.all(stuck))).toEqual(new Set(["201 leader a"]));
    await expect.poll(() => leader.streams.map(({ destroyed }) => destroyed)).toEqual([true, false]);
  });

  it("answers its running bet after it has left the list", async () => {
    const { leader, gateway, bet } = await leaderAndFollower();
    leader.onBet = (seen) => gateway.setNodes([]).then(() => seen.answer(201));
    expect(await bet("a")).toBe("201 leader a");
    await expect.poll(() => leader.streams[0]?.destroyed).toBe(true);
  });
});
