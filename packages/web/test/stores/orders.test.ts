import { describe, expect, test } from "vitest";
import type { Answer, BetPlaced } from "@quorumbook/client";
import { type Order, OrderDesk } from "../../src/stores/orders.ts";

const placed: BetPlaced = {
  bet: {
    id: 5,
    gameId: 1,
    outcome: "opt1",
    stake: 1000,
    odds: 2,
    potentialPayout: 2000,
    status: "open",
    payout: null,
    placedAt: "2026-11-22T12:00:00Z",
    index: 10,
  },
  balance: 9000,
  seq: 4,
  game: { id: 1, version: 2, outcomes: [] },
};

const bet = { gameId: 1, outcome: "opt1", stake: 1000, odds: 2, accept: "exact" } as const;
const accepted: Answer<BetPlaced> = { ok: true, value: placed, index: 10 };
const refused = (code: string, status = 409): Answer<BetPlaced> => ({
  ok: false,
  problem: { code, status, detail: code, facts: {} },
});

/** A desk whose server gives these answers in turn. */
function deskOf(answers: (Answer<BetPlaced> | Promise<Answer<BetPlaced>>)[], stored: Order[] = []) {
  const sent: Order[] = [];
  const checks: string[] = [];
  let kept: readonly Order[] = stored;
  let keys = 0;
  const world = { userId: "7" as string | null, now: 1_000_000, duringPause: () => undefined as void };
  const desk = new OrderDesk({
    userId: () => world.userId,
    send: async (order) => {
      sent.push(order);
      return answers.shift() ?? refused("unexpected_extra_attempt");
    },
    wait: async () => world.duringPause(),
    storage: {
      load: () => kept,
      save: (orders) => {
        kept = orders;
      },
    },
    newKey: () => `key-${++keys}`,
    now: () => world.now,
    random: () => 0.5,
  });
  desk.onChecking = (key) => checks.push(key);
  return { desk, sent, checks, kept: () => kept, world };
}

describe("an order", () => {
  test("is decided by the first answer of the book", async () => {
    const { desk, sent, kept } = deskOf([accepted]);
    const { decision } = desk.place("7", bet);
    expect(await decision).toEqual({ type: "placed", bet: placed.bet, placed });
    expect(sent).toHaveLength(1);
    expect(kept()).toEqual([]);
  });

  test("is repeated with the same key while its outcome is unknown", async () => {
    const { desk, sent, checks } = deskOf([
      refused("network_failed", 0),
      refused("outcome_unknown", 503),
      refused("not_understood", 502),
      accepted,
    ]);
    expect((await desk.place("7", bet).decision).type).toBe("placed");
    expect(sent.map(({ key }) => key)).toEqual(["key-1", "key-1", "key-1", "key-1"]);
    expect(checks).toHaveLength(3);
  });

  test("that may have been placed is not given up when only a later attempt is refused", async () => {
    const safe = Array.from({ length: 30 }, () => refused("no_leader", 503));
    const { desk, sent } = deskOf([refused("network_failed", 0), ...safe, accepted]);
    expect((await desk.place("7", bet).decision).type).toBe("placed");
    expect(sent).toHaveLength(32);
  });

  test("that certainly did not happen is given up after some safe refusals", async () => {
    const safe = Array.from({ length: 30 }, () => refused("no_leader", 503));
    const { desk, sent } = deskOf(safe);
    expect(await desk.place("7", bet).decision).toMatchObject({
      type: "refused",
      problem: { code: "no_leader" },
    });
    expect(sent.length).toBeLessThan(12);
  });

  test("refused by the book is refused, also when an earlier attempt got no answer", async () => {
    const { desk } = deskOf([refused("network_failed", 0), refused("odds_changed")]);
    expect(await desk.place("7", bet).decision).toMatchObject({ problem: { code: "odds_changed" } });
  });

  test("is placed as soon as the personal stream says so, though the request has no answer yet", async () => {
    const { promise: never } = Promise.withResolvers<Answer<BetPlaced>>();
    const { desk, kept } = deskOf([never]);
    const { key, decision } = desk.place("7", bet);
    desk.confirmed(key, placed.bet);
    expect(await decision).toEqual({ type: "placed", bet: placed.bet });
    expect(kept()).toEqual([]);
  });

  test("is stored before it is sent, and resumed for the same user after a reload", async () => {
    const { promise: never } = Promise.withResolvers<Answer<BetPlaced>>();
    const before = deskOf([never]);
    before.desk.place("7", bet);
    const { desk, sent } = deskOf([accepted], [...before.kept()]);
    expect(desk.resume("8")).toEqual([]);
    const [resumed] = desk.resume("7");
    expect((await resumed?.decision)?.type).toBe("placed");
    expect(sent.map(({ key }) => key)).toEqual(["key-1"]);
  });

  test("is not sent again once it is too old", () => {
    const old: Order = { key: "key-0", userId: "7", sentAt: 1_000_000 - 11 * 60_000, bet };
    expect(deskOf([], [old]).desk.resume("7")).toEqual([]);
  });

  test("is not sent again after a night in a closed laptop", async () => {
    const { desk, sent, world } = deskOf([refused("network_failed", 0), accepted]);
    world.duringPause = () => {
      world.now += 9 * 3_600_000;
    };
    expect(await desk.place("7", bet).decision).toEqual({ type: "undecided" });
    expect(sent).toHaveLength(1);
    expect(desk.resume("7")).toEqual([]);
  });

  test("is not sent again for another user, who signed in meanwhile", async () => {
    const { desk, sent, kept, world } = deskOf([refused("network_failed", 0), accepted]);
    world.duringPause = () => {
      world.userId = "8";
    };
    expect(await desk.place("7", bet).decision).toEqual({ type: "undecided" });
    expect(sent).toHaveLength(1);
    expect(kept()).toHaveLength(1);
  });

  test("whose user is signed out meanwhile stays stored", async () => {
    const { desk, kept, world } = deskOf([refused("network_failed", 0)]);
    world.duringPause = () => {
      world.userId = null;
    };
    expect(await desk.place("7", bet).decision).toEqual({ type: "undecided" });
    expect(kept()).toHaveLength(1);
  });

  test("that was shown as unknown is not resumed, because the user may have bet again", async () => {
    const { desk, kept } = deskOf([refused("network_failed", 0), refused("unauthenticated", 401)]);
    expect(await desk.place("7", bet).decision).toEqual({ type: "undecided" });
    expect(kept()).toEqual([]);
  });
});

test("a bet in play counts down, and is repeated with its key until it is decided", async () => {
  const decideAt = "2027-08-14T14:31:12.250Z";
  const problem = { code: "bet_waiting", status: 202, detail: "", facts: { decideAt } };
  const { desk, sent, checks } = deskOf([{ ok: false, problem }, accepted]);
  const waits: number[] = [];
  desk.onWaiting = (_key, at) => waits.push(at);
  expect(await desk.place("7", bet).decision).toMatchObject({ type: "placed" });
  expect(waits).toEqual([Date.parse(decideAt)]);
  expect(sent.map(({ key }) => key)).toEqual(["key-1", "key-1"]);
  expect(checks).toEqual([]);
});
