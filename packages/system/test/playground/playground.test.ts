import { isFromThisMachine } from "@quorumbook/server-kit";
import { expect, it, vi } from "vitest";
import type { GameTerms } from "@quorumbook/client";
import { isPlainStart } from "../../src/config/plain-start.ts";
import { readSettings } from "../../src/config/settings.ts";
import type { Bettor } from "../../src/demo/bettors.ts";
import { Crowd } from "../../src/demo/crowd.ts";
import { crowdBet } from "../../src/demo/crowd-bet.ts";
import { gameVisit } from "../../src/playground/game-visit.ts";

const TERMS: GameTerms = {
  strategy: "lmsr",
  virtualStake: 10_000,
  margin: 10_000,
  commissionBp: 0,
  tick: 100,
};

it.each([
  [true, {}],
  [true, { QUORUMBOOK_RULES: '{"payments": "self"}' }],
  [false, { QUORUMBOOK_RULES: '{"payments":"none"}' }],
  [false, { QUORUMBOOK_RULES: '{"payments":"cashier"}' }],
  [false, { QUORUMBOOK_SITE_NAME: "Quorumbook" }],
  [false, { QUORUMBOOK_DOMAIN: "bets.example.com" }],
  [true, { QUORUMBOOK_ROOM: "1", QUORUMBOOK_ORIGIN: "https://room.example.com" }],
  [false, { QUORUMBOOK_ORIGIN: "https://bets.example.com" }],
])("a start is plain: %s with %j", (isPlain, env) => {
  expect(isPlainStart(readSettings(env), env, { isPlain: true })).toBe(isPlain);
  expect(isPlainStart(readSettings(env), env, {})).toBe(false);
});

it.each([
  [true, "127.0.0.1", "localhost:8080"],
  [true, "::ffff:127.0.0.1", "127.0.0.1:8080"],
  [true, "::1", "[::1]:8080"],
  [false, "192.0.2.1", "localhost:8080"],
  [false, "unknown", "localhost:8080"],
  [false, undefined, "localhost:8080"],
  [false, "127.0.0.1", "localhost.example.com"],
])("a request is from this machine: %s from %s to %s", (isOwn, peer, host) => {
  expect(isFromThisMachine(String(peer), { host })).toBe(isOwn);
  expect(isFromThisMachine(String(peer), { host, origin: `http://${host}` })).toBe(isOwn);
  expect(isFromThisMachine(String(peer), { host, origin: "https://room.example" })).toBe(false);
  expect(isFromThisMachine(String(peer), { host, via: "1.1 proxy" })).toBe(false);
});

it.each([[[5_000, 5_000]], [[7_000, 2_000, 1_000]]])(
  "a crowd swings the chances around %j by ten points in every minute",
  (prior) => {
    let seed = 1;
    const random = (): number => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
    const depth = TERMS.virtualStake / Math.log(10_000 / Math.min(...prior));
    const weights = [...prior];
    const chances: number[] = [];
    for (let second = 0; second < 600; second += 2 / 3) {
      const sum = weights.reduce((a, b) => a + b);
      chances.push(weights[0]! / sum);
      const outcomes = weights.map((weight, at) => ({ key: String(at), odds: sum / weight }));
      const { outcome, stake, odds } = crowdBet(
        { id: 1, outcomes },
        { ...TERMS, prior },
        second * 1_000,
        random,
      )!;
      expect(stake).toBeLessThanOrEqual(300);
      weights[Number(outcome)]! *= Math.exp((stake * odds) / depth);
    }
    for (let from = 0; from < 900; from += 90) {
      const minute = chances.slice(from, from + 90);
      expect(Math.max(...minute) - Math.min(...minute)).toBeGreaterThan(0.1);
    }
    expect(Math.max(...chances.map((chance) => Math.abs(chance - prior[0]! / 10_000)))).toBeLessThan(0.2);
  },
);

it.each([
  ["after ten minutes", 600_000, "open", "self"],
  ["when the game closes", 60_000, "closed", "self"],
  ["when the book gets a cashier", 60_000, "open", "cashier"],
])("a crowd of three stops %s, however often it was called", async (_when, end, status, payments) => {
  let now = 0;
  const times: number[] = [];
  const commands = {
    rules: async () => ({ ok: true, value: now < 60_000 ? {} : { payments } }),
    game: async () => ({
      ok: true,
      value: {
        id: 1,
        status: now < 60_000 ? "open" : status,
        outcomes: [
          { key: "opt1", odds: 2 },
          { key: "opt2", odds: 2 },
        ],
      },
    }),
  };
  const register = vi.fn<() => Promise<Bettor>>(async () => ({ client: { commands } }) as unknown as Bettor);
  const crowd = new Crowd(
    {
      check: async () => undefined,
      place: async () => void times.push(now),
    },
    {
      closed: new AbortController().signal,
      size: 3,
      pauseMs: 500,
      checkEvery: 1,
      onError: (error) => expect.unreachable(String(error)),
      wait: async (ms) => void (now += ms),
    },
  );
  const nextBet = gameVisit(commands as never, { gameId: 1, terms: TERMS, isRoom: false }, () => now);
  const call = () => crowd.start({ register, fund: async () => undefined, nextBet });
  await Promise.all([call(), call()]);
  await expect.poll(() => crowd.isRunning).toBe(false);
  expect(register).toHaveBeenCalledTimes(3);
  expect(times.at(-1)).toBeGreaterThan(end - 4_000);
  expect(times.at(-1)).toBeLessThan(end + 1_500);
});

it.each([
  ["192.168.1.20", {}, true],
  ["::ffff:192.168.1.20", { origin: "http://192.168.1.20:8080" }, true],
  ["192.168.1.21", {}, false],
  ["192.168.1.20", { via: "1.1 proxy" }, false],
  ["192.168.1.20", { host: "tunnel.example" }, false],
  ["192.168.1.20", { origin: "https://tunnel.example" }, false],
])("a request from %s with %j to this machine's network address is its own: %s", (peer, more, isOwn) => {
  const headers = { host: "192.168.1.20:8080", ...more };
  expect(isFromThisMachine(peer, headers, "http://192.168.1.20:8080/")).toBe(isOwn);
  expect(isFromThisMachine(peer, headers)).toBe(false);
});
