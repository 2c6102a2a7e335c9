// A list of fixtures that has neither rounds nor odds.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { bookOnAClock, DAY } from "./book-on-a-clock.ts";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-plain-list-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** The clock begins on 22 November. */
function sheet(...rows: string[]): string {
  const file = join(folder, "list.csv");
  const lines = rows.map((row) => row.replace(/^(\S+) /, "League,2026-$1 15:00Z,"));
  writeFileSync(file, ["league,start,home,away,score", ...lines].join("\n"));
  return file;
}

const WEEKENDS = ["11-27 Hill,Vale", "11-30 Port,Mill", "12-04 Vale,Port", "12-07 Mill,Hill"];

test("only new matches get rounds, a near one or one after the last, and only when asked", async () => {
  await using book = await bookOnAClock();
  const rounds = async () => {
    const answer = await book.commands.fixtures({});
    return answer.ok && answer.value.items.map(({ round }) => round);
  };
  await book.run(["import", sheet("11-24 Town,City")]);
  const words = ["import", sheet("11-24 Town,City", ...WEEKENDS), "--number-rounds"];
  expect((await book.run([...words, "--dry-run"])).out).toContain("go into Round 1 to Round 2.");
  expect((await book.run(["import", words[1]!, "--dry-run"])).out).not.toContain("Round");
  await book.run(words);
  const first = [undefined, "Round 1", "Round 1", "Round 2", "Round 2"];
  expect(await rounds()).toEqual(first);
  await book.run(["import", sheet(...WEEKENDS, "12-08 North,South", "12-15 Hill,Port"), "--number-rounds"]);
  expect(await rounds()).toEqual([...first, "Round 2", "Round 3"]);
});

test("a running season keeps its rounds through a repeated list, a moved match and a second list", async () => {
  await using book = await bookOnAClock();
  const after = async (...rows: string[]) => {
    await book.run(["import", sheet(...rows), "--number-rounds"]);
    const answer = await book.commands.fixtures({});
    return (
      answer.ok &&
      answer.value.items.map(({ id, round, startsAt }) => `${id} ${startsAt.slice(5, 10)} ${round}`)
    );
  };
  const first = ["1 11-27 Round 1", "2 11-30 Round 1", "3 12-04 Round 2", "4 12-07 Round 2"];
  expect(await after(...WEEKENDS)).toEqual(first);
  expect(await after(...WEEKENDS)).toEqual(first);
  book.advance(9 * DAY);
  await book.run(["scores", sheet("11-27 Hill,Vale,1-0", "11-30 Port,Mill,0-0")]);
  const moved = first.with(3, "4 12-09 Round 2");
  expect(await after(...WEEKENDS.with(3, "12-09 Mill,Hill"))).toEqual(moved);
  expect(await after("12-18 Hill,Port", "12-21 Mill,Vale", "12-26 Vale,Hill")).toEqual([
    ...moved,
    "5 12-18 Round 3",
    "6 12-21 Round 3",
    "7 12-26 Round 4",
  ]);
});

test("two unknown teams stay without prices when asked, until one of them has a result", async () => {
  await using book = await bookOnAClock();
  const priced = async () => {
    const answer = await book.commands.fixtures({});
    return answer.ok && answer.value.items.map(({ gameIds }) => gameIds.length > 0);
  };
  const rows = ["11-24 Hill,Vale", "12-04 Vale,Port", "12-05 Town,City"];
  await book.run(["import", sheet(...rows), "--skip-blind-prices"]);
  expect(await priced()).toEqual([false, false, false]);
  book.advance(3 * DAY);
  await book.run(["scores", sheet("11-24 Hill,Vale,5-0")]);
  await book.run(["import", sheet(...rows), "--skip-blind-prices"]);
  expect(await priced()).toEqual([false, true, false]);
  await book.run(["import", sheet(...rows)]);
  expect(await priced()).toEqual([false, true, true]);
});
