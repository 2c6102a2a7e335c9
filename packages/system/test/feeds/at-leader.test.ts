import { Jobs } from "@quorumbook/server-kit";
import { expect, test } from "vitest";
import { inTurns } from "../../src/feeds/at-leader.ts";

/** Runs until the node has given these answers. A digit is the term in which it leads. */
async function run(answers: string, failingTries: number[] = []): Promise<string[]> {
  const events: string[] = [];
  const left = answers.split("");
  const { promise: over, resolve: end } = Promise.withResolvers<void>();
  let tries = 0;
  let term: number | undefined;
  const feeds = inTurns(
    { start: async () => void events.push("start"), stop: async () => void events.push("stop") },
    new Jobs("The launcher", () => events.push("warn")),
    {
      everyMs: 0,
      async leadsIn() {
        if (left.length === 0) end();
        else term = Number(left.shift()) || undefined;
        return term;
      },
      async takeOver() {
        if (failingTries.includes(++tries)) throw new Error("the database is down");
        events.push("end the old key");
      },
    },
  );
  await feeds.start("", "", { args: [], env: {} }, () => undefined);
  await over;
  const before = [...events];
  await feeds.stop();
  expect(events).toEqual([...before, "stop"]);
  return before;
}

test.each([
  ["a follower runs none", "---", []],
  ["a leader ends the old key first", "1111", ["end the old key", "start"]],
  ["a short lead starts none", "1-1--", []],
  ["a short stall stops none", "11-1-1", ["end the old key", "start"]],
  [
    "they go and return with the lead",
    "11--33",
    ["end the old key", "start", "stop", "end the old key", "start"],
  ],
  [
    "they get a new key if another machine has led in between",
    "11-3333",
    ["end the old key", "start", "end the old key", "stop", "start"],
  ],
])("of the feeds: %s", async (_, answers, events) => {
  expect(await run(answers)).toEqual(events);
});

test("feeds that cannot start are tried again, with one warning", async () => {
  expect(await run("111111", [1, 2])).toEqual(["warn", "end the old key", "start"]);
});

test("feeds go on if their node is elected again while the database is down", async () => {
  expect(await run("112222", [2, 3, 4, 5])).toEqual(["end the old key", "start", "warn"]);
});
