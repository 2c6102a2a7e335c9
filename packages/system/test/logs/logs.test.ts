import { appendFileSync, mkdirSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { Command } from "commander";
import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { failoversTo } from "../../src/logs/failovers.ts";
import { LogReader } from "../../src/logs/log-reader.ts";
import { warningsTo } from "../../src/logs/warnings.ts";
import { logsCommand } from "../../src/operator/logs-command.ts";
import { createShell } from "../../src/operator/shell.ts";
import { followLog, LOG_BYTES_MAX } from "../../src/processes/log-file.ts";

const FILES = {
  "node1.log.1": '{"level":30,"time":1000,"pid":7,"port":80,"msg":"listens"}',
  "node1.log":
    '{"level":50,"time":6000,"err":{"message":"EIO","stack":"Error: EIO\\n  at sync (a.ts:1:2)\\u001b"},"msg":"failed\\u001b"}\n{"level":3',
  "gateway.log": '{"level":"warn","time":"1970-01-01T00:00:02.000Z","name":"gateway","msg":"two books"}',
  "caddy.log": '{"level":"warn","ts":3.5,"msg":"admin endpoint disabled"}',
  "feeds.log": "1970-01-01T00:00:04Z openfootball:en.1: warning: it answers 429",
};

async function logs(...words: string[]): Promise<string[]> {
  const data = newFolder();
  mkdirSync(join(data, "logs"));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(data, "logs", name), `${text}\n`);
  const [program, out] = [new Command(), new PassThrough({ encoding: "utf8" })];
  logsCommand(program, createShell({ QUORUMBOOK_DATA: data }, out, out));
  await program.parseAsync(["logs", ...words], { from: "user" });
  return String(out.read(out.readableLength)).trimEnd().split("\n");
}

test("the logs of all programs read as one, in the order of time", async () => {
  expect(await logs()).toEqual([
    "1970-01-01T00:00:01.000Z info  node1: listens port=80",
    "1970-01-01T00:00:02.000Z warn  gateway: two books",
    "1970-01-01T00:00:03.500Z info  caddy: admin endpoint disabled",
    "1970-01-01T00:00:04.000Z warn  feeds: openfootball:en.1: warning: it answers 429",
    "1970-01-01T00:00:06.000Z error node1: failed : EIO",
    "    at sync (a.ts:1:2)",
    '1970-01-01T00:00:06.000Z info  node1: {"level":3',
  ]);
});

test("lines are chosen by part, level and number", async () => {
  expect(await logs("--level", "warn", "--json")).toHaveLength(3);
  const newest = await logs("gateway", "caddy", "--lines", "1", "--json");
  expect(JSON.parse(newest.join())).toMatchObject({ time: "1970-01-01T00:00:03.500Z", part: "caddy" });
  await expect(logs("node2")).rejects.toThrow("These have one: caddy, feeds, gateway, node1");
});

test("the terminal gets warnings without their repeats, and a bounded number in ten minutes", () => {
  const shown: string[] = [];
  let now = 0;
  const logged = warningsTo(
    (line) => shown.push(line.slice(25)),
    () => now,
  );
  const log = (msg: string, level = 40) => logged("auth", JSON.stringify({ level, time: 1, msg }));
  log("routine", 30);
  for (const number of [1, 1, 2, 3, 4]) log(`entry ${number}`);
  expect(shown.splice(0)).toEqual([1, 2, 3].map((number) => `warn  auth: entry ${number}`));
  for (let length = 1; length < 200; length += 1) log("x".repeat(length));
  expect(shown.splice(0)).toHaveLength(98);
  now = 600_000;
  log("entry 1", 50);
  expect(shown).toEqual(["error auth: entry 1"]);
});

test("the terminal gets one line for a failover, from a node that knows its cause", () => {
  const shown: string[] = [];
  const logged = failoversTo((line) => shown.push(line));
  const leads = (part: string, term: number, cause?: string) =>
    logged(
      part,
      JSON.stringify({ level: 30, time: 1, event: "leader", term, cause, msg: `this node saw term ${term}` }),
    );
  leads("node1", 4);
  leads("node2", 4, "silent");
  leads("node1", 5);
  leads("node2", 5, "silent");
  leads("node3", 5, "silent");
  expect(shown).toEqual(["node2 saw term 5"]);
});

test("each new line of a child is read once and whole, also across a rotation", () => {
  const file = join(newFolder(), "node1.log");
  writeFileSync(file, "of the last run\n");
  truncateSync(file, LOG_BYTES_MAX - 6);
  const newLines = followLog(file);
  const after = (text: string): string[] => {
    appendFileSync(file, text);
    return newLines();
  };
  expect(["one\ntw", "", "o\n", "three\n"].map(after)).toEqual([["one"], [], ["two"], ["three"]]);
});

test("a followed log gives each line once and whole, also across a rotation", () => {
  const folder = newFolder();
  const reader = new LogReader(folder, "node1");
  const after = (current: string, older = "zero\n"): string[] => {
    writeFileSync(join(folder, "node1.log"), current);
    writeFileSync(join(folder, "node1.log.1"), older);
    return reader.read(false).map(({ message }) => message);
  };
  expect(after("one\ntw")).toEqual(["zero", "one"]);
  expect(after("one\ntwo\n")).toEqual(["two"]);
  expect(after("four\n", "one\ntwo\nthree\n")).toEqual(["three", "four"]);
});
