// @module-tag feature
import { writeFileSync } from "node:fs";
import { type FeedsOrders, Jobs } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { KeptFeeds } from "../../src/feeds/kept-feeds.ts";
import { discardKey, keyFileIn, storedKeyIn } from "../../src/feeds/stored-key.ts";

type Orders = Partial<FeedsOrders> | undefined;

/** Gives the launcher these orders in turn. Undefined stands for an auth-server that does not answer. */
async function run(hasSetting: boolean, ...all: Orders[]): Promise<string[]> {
  const [dataDir, jobs, events] = [newFolder(), new Jobs("The launcher", () => undefined), [] as string[]];
  discardKey(dataDir, "feeds.1");
  const usual = {
    chosen: [],
    stopped: [],
    keys: {},
    hasRealMoney: false,
    admin: "feeds.1",
    isBlocked: false,
    isStopped: false,
    keyEnd: null,
  };
  let orders = all[0];
  /** The orders speak of this key, and not of one that is made after them. */
  let judged = "";
  const feeds = new KeptFeeds(
    {
      hasSetting,
      isShared: true,
      readOrders: async (key) => orders && { ...usual, ...orders, ...(key !== judged && { keyEnd: null }) },
      feedsOf: async (choice) => ({
        async start() {
          events.push(
            `start ${choice?.chosen.join() ?? "setting"}${storedKeyIn(dataDir) === "" ? " with a new key" : ""}`,
          );
          writeFileSync(
            keyFileIn(dataDir),
            JSON.stringify({ admin: "feeds.1", key: `key ${events.length}` }),
          );
        },
        stop: async () => void events.push("stop"),
      }),
      async retire(_url, _key, _names, hasMoney) {
        if (hasMoney) events.push("say why");
        return true;
      },
    },
    jobs,
  );
  await feeds.start("", dataDir, { args: [], env: {} }, () => undefined);
  await jobs.runNow(jobs.started[0]!);
  for (orders of all.slice(1)) {
    judged = storedKeyIn(dataDir);
    await new Promise(setImmediate);
    await jobs.runNow(jobs.started[0]!);
  }
  await jobs.stop();
  return events;
}

const [A, FIRST] = [{ chosen: ["a"] }, "start a with a new key"];
const BLOCKED: Orders = { ...A, isBlocked: true, keyEnd: "blocked" };
const REVOKED: Orders = { ...A, keyEnd: "revoked" };

test.each<[string, Orders[], string[]]>([
  ["nothing runs before a choice", [{}, undefined], []],
  ["they follow the choice", [{}, A, A, { chosen: ["a", "b"] }, {}], [FIRST, "stop", "start a,b", "stop"]],
  ["another key of the service restarts them", [A, { ...A, keys: { a: "new" } }], [FIRST, "stop", "start a"]],
  ["they go on without news", [A, undefined, { ...A, hasRealMoney: null }], [FIRST]],
  ["they wait until the book has said that it has no money", [{ ...A, hasRealMoney: null }], []],
  [
    "real money stops them",
    [A, { ...A, hasRealMoney: true }, { ...A, hasRealMoney: null }],
    [FIRST, "stop", "say why"],
  ],
  ["they rest while blocked", [A, BLOCKED, BLOCKED], [FIRST, "stop"]],
  ["they resume once enabled", [A, BLOCKED, { ...A, keyEnd: "blocked" }, A], [FIRST, "stop", FIRST]],
  ["a short block renews the key too", [A, { ...A, keyEnd: "blocked" }, A], [FIRST, "stop", FIRST]],
  ["a revoked key is not renewed", [A, REVOKED, REVOKED], [FIRST]],
  ["nor by another choice", [A, REVOKED, { ...REVOKED, chosen: ["b"] }], [FIRST, "stop", "start b"]],
])("of the chosen feeds: %s", async (_, orders, events) => {
  expect(await run(false, ...orders)).toEqual(events);
});

test("the setting wins over the choice, starts without auth-server, and runs with real money", async () => {
  expect(await run(true, undefined, A, { hasRealMoney: true })).toEqual(["start setting with a new key"]);
});
