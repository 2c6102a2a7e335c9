// Each field of each request about markets, with each extreme value. A command that stops one node would stop all.
import { restoreBook } from "@quorumbook/betting-core";
import { assertNo } from "@quorumbook/test-support";
import { afterAll, beforeAll, expect, it } from "vitest";
import { HOUR, MatchDay, TOTAL } from "../../support/match-day.ts";
import { freshKey, startMemoryNode, type TestNode } from "../../support/memory-node.ts";

const NUMBERS = [0, -1, 1, 1.0001, 32, 999.75, 1_000, 9_999, 10_000, 2 ** 32, 1e11, 2 ** 53 - 1, null];
const TIMES = ["1970-01-01T00:00:00Z", "9999-12-31T23:59:59-23:59", "2026-12-31T23:59:60Z"];
const TEXTS = ["💶".repeat(200), "Draw", "99/1", "1/99", "quoted", "tote", "lmsr", "halfFull", "outright"];

let node: TestNode;
let day: MatchDay;

beforeAll(async () => {
  node = await startMemoryNode({ rules: {}, bankroll: 1e11 });
  day = new MatchDay(node);
});
afterAll(() => node.close());

/** Copies of the value in which one part is extreme or missing. */
function variants(value: unknown): unknown[] {
  if (typeof value === "number") return NUMBERS;
  if (typeof value === "string") return value.endsWith("Z") ? TIMES : TEXTS;
  if (Array.isArray(value)) {
    const last: unknown = value.at(-1);
    return [
      [],
      Array.from({ length: 32 }, () => last),
      ...variants(last).map((item) => value.toSpliced(-1, 1, item)),
    ];
  }
  return Object.entries(value as object).flatMap(([name, field]) =>
    [undefined, ...variants(field)].map((other) => ({ ...(value as object), [name]: other })),
  );
}

const [reason, time] = ["Test", "2027-01-01T00:00:00Z"];
const terms = { margin: 5_000, tick: 100, stakeMin: 1 };
const formula = { ...terms, strategy: "cpmm", virtualStake: 10_000, commissionBp: 500 };
const facts = { state: "final", score: [2, 1], halfTime: [1, 0], order: [[1], [2]] };
const fixture = { competition: "C", participants: ["A", "B"], name: "N", startsAt: time, delayMs: 1 };

it.each<[string, string, object]>([
  [
    "POST",
    "/api/fixtures",
    { ...fixture, markets: [{ ...TOTAL, pricing: { ...terms, odds: [2, 2], pushBp: 1 } }] },
  ],
  [
    "POST",
    "/api/fixtures",
    { ...fixture, markets: [{ type: "drawNoBet", pricing: { ...formula, prior: [5_000, 5_000] } }] },
  ],
  [
    "POST",
    "/api/games",
    {
      question: "Q",
      category: "real",
      outcomes: ["a", "b", "c"],
      type: "outright",
      line: 2,
      pricing: { ...terms, odds: [2, 2, 2] },
    },
  ],
  ["POST", "FIXTURE/facts/preview", { facts }],
  ["POST", "FIXTURE/facts", { facts, reason }],
  ["PUT", "GAME/prices", { odds: [2, 3, 4], validMs: 1_000, ifPriceVersion: 1 }],
  ["POST", "GAME/reschedule", { startsAt: time, closesAt: time, reason }],
  ["POST", "GAME/void-bets", { from: "2020-01-01T00:00:00Z", until: time, reason }],
  ["POST", "GAME/withdraw", { outcome: "opt3", deduction: 5, reason }],
  ["POST", "GAME/settle/preview", { grades: ["1/2", "lost", "1/2"] }],
  ["POST", "GAME/settle", { grades: ["1/2", "lost", "1/2"] }],
  ["POST", "BET/void", { odds: 2, force: true, reason }],
  ["PUT", "/api/admin/users/admin/terms", { stakeMax: 1, shareBp: 1, reason }],
  ["PUT", "/api/admin/rules", { welcome: { amount: 1 }, shareBp: 1, stakeMin: 1, pricing: formula, reason }],
])("%s %s takes or refuses every extreme value", async (method, pattern, usual) => {
  const statuses = new Set<number>();
  for (const variant of [usual, ...variants(usual)]) {
    const body =
      pattern === "/api/fixtures" ? { fixtures: [{ ref: freshKey(), ...(variant as object) }] } : variant;
    const { status, text } = await day.admin(method, await urlOf(pattern), body);
    expect(status, `${JSON.stringify(body)}: ${text}`).toBeLessThan(500);
    statuses.add(status);
  }
  expect(Math.min(...statuses)).toBeLessThan(300);
  await day.pass(HOUR);
  for (const list of ["admin/fixtures", "admin/audit", "admin/statement", "games"]) {
    expect((await day.admin("GET", `/api/${list}?limit=200`)).status).toBe(200);
  }
  const snapshot = node.node.services.machine.book.snapshot();
  const restored = await restoreBook(snapshot.encode());
  assertNo("differing digests", () => expect(restored.digest()).toBe(snapshot.digest));
});

/** Puts a new fixture, game or bet into the pattern. */
async function urlOf(pattern: string): Promise<string> {
  if (pattern.startsWith("/")) return pattern;
  const race = {
    name: "Race",
    participants: ["A", "B", "C"],
    markets: [{ type: "outright", pricing: { odds: [2, 3, 4] } }],
  };
  const { path, result } = await day.open({
    startsAt: day.time(),
    inPlay: true,
    ...(pattern.startsWith("GAME") && race),
  });
  const { id } = (await day.bet("ann", result, "opt1", 7)).body["bet"] as { id: number };
  if (pattern.endsWith("/settle")) await day.admin("POST", `/api/games/${result}/close`);
  return pattern
    .replace("FIXTURE", path)
    .replace("GAME", `/api/games/${result}`)
    .replace("BET", `/api/admin/bets/${id}`);
}
