import type { Answer, Fixture, RequestOptions } from "@quorumbook/client";
import { expect, test } from "vitest";
import { firstOf, groupsOf, linesOf } from "../../src/matches/match-day.ts";
import { FixturesStore } from "../../src/stores/fixtures.ts";
import { GamesStore } from "../../src/stores/games.ts";
import { Outline } from "../../src/stores/outline.ts";

const START = Date.parse("2027-08-14T12:00:00Z");
const startOf = (id: number) => new Date(START + id * 60_000).toISOString();
const competitionOf = (id: number) => (id % 3 === 1 ? "Cup" : "League");
const match = (id: number): Fixture => ({
  id,
  ref: `m${id}`,
  competition: competitionOf(id),
  name: "A – B",
  participants: ["A", "B"],
  startsAt: startOf(id),
  inPlay: false,
  delayMs: 0,
  state: "scheduled",
  gameIds: [id],
});

/** A book of nine matches, whose outline has three on a page. Each answer is of a later index than the one before. */
function setUp() {
  const server = { index: 10, isDown: false, asked: [] as [string, number | undefined][] };
  const answerTo = ({ searchParams }: URL) => {
    const ids = searchParams.get("ids");
    if (ids) return { items: ids.split(",").map((id) => match(Number(id))) };
    const from = Number(searchParams.get("cursor") ?? 1);
    const competitions = ["Cup", "League"].map((name) => {
      const own = [1, 2, 3, 4, 5, 6, 7, 8, 9].filter((id) => id >= from && competitionOf(id) === name);
      const fixtures = own.filter((id) => id < from + 3).map((id) => ({ id, startsAt: startOf(id) }));
      return { sport: "football", name, fixtures, later: own.length - fixtures.length };
    });
    const isLast = from === 7;
    return {
      competitions,
      nextCursor: isLast ? null : `${from + 3}`,
      nextStartsAt: isLast ? null : startOf(from + 3),
    };
  };
  const get = async <Value>(path: string, options?: RequestOptions): Promise<Answer<Value>> => {
    server.asked.push([path.replace(/resultsFrom=[^&]+&?/, ""), options?.minIndex]);
    if (server.isDown) return { ok: false, problem: { code: "network", status: 0, detail: "", facts: {} } };
    return { ok: true, value: answerTo(new URL(path, "http://book")) as Value, index: server.index++ };
  };
  const fixtures = new FixturesStore(new GamesStore());
  const outline = new Outline({ get }, fixtures);
  const listed = () => groupsOf(linesOf(fixtures.all.value, [], START, outline.known.value.rows));
  return { server, fixtures, outline, listed };
}

test("what follows the outline asks for the outline's index, and for nothing newer", async () => {
  const { server, outline } = setUp();
  expect(await outline.read(0)).toMatchObject({ index: 10 });
  await outline.readFixtures([2, 3]);
  await outline.readFurther();
  expect(server.asked).toEqual([
    ["/api/offer?", undefined],
    ["/api/fixtures?ids=2,3", 10],
    ["/api/offer?cursor=4", 10],
  ]);
});

test("a fixture is asked for once, and again only after a failure", async () => {
  const { server, outline } = setUp();
  server.isDown = true;
  expect(await Promise.all([outline.readFixtures([1, 2]), outline.readFixtures([2])])).toEqual([
    false,
    false,
  ]);
  server.isDown = false;
  await Promise.all([outline.readFixtures([1, 2]), outline.readFixtures([2, 3])]);
  expect(await outline.readFixtures([1, 3])).toBe(true);
  expect(server.asked.map(([path]) => path.split("=")[1])).toEqual(["1,2", "1,2", "3"]);
});

test("a line keeps its place when its fixture is read", async () => {
  const { outline, listed } = setUp();
  await outline.read(0);
  await outline.readFurther();
  const paths = () => listed().flatMap(({ lines }) => lines.map(({ path }) => path));
  const before = paths();
  const inSight = firstOf(listed(), 5).flatMap(({ lines }) => lines.map(({ unread }) => unread ?? 0));
  expect(inSight).toEqual([2, 3, 5, 6, 1]);
  await outline.readFixtures(inSight);
  expect(paths()).toEqual(before);
  expect(listed().flatMap(({ lines }) => lines.flatMap(({ unread }) => unread ?? []))).toEqual([4]);
});

test("an outline that is read again reaches as far as before, and counts the rest", async () => {
  const { outline } = setUp();
  await outline.read(0);
  await Promise.all([outline.readFurther(), outline.readFurther()]);
  await outline.read(0);
  const { rows, until, later } = outline.known.value;
  expect([rows.length, until]).toEqual([6, Date.parse(startOf(7))]);
  expect(later.map(({ competition, count }) => [competition, count])).toEqual([
    ["Cup", 1],
    ["League", 2],
  ]);
});

test("an answer that was kept for a moment does not undo a newer message", async () => {
  const { outline, fixtures } = setUp();
  await outline.read(0);
  const reading = outline.readFixtures([1]);
  fixtures.put({ ...match(1), state: "postponed" }, 12);
  await reading;
  expect(fixtures.find(1)?.state).toBe("postponed");
});
