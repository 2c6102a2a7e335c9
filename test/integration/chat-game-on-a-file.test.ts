// @module-tag slow
// Kills the chat's game at random moments. As a chat would, the test then sends again what got no reply.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { openBookmaker } from "@quorumbook/betting-core/file";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, newFolder, runToEnd } from "@quorumbook/test-support";
import * as fc from "fast-check";
import { build } from "rolldown";
import { beforeAll, expect, test, vi } from "vitest";

const KILLS = 200;
let program: string;

// From the sources, each start would take several times as long.
beforeAll(async () => {
  program = join(newFolder(), "chat-game.mjs");
  await build({
    input: join(projectRoot, "examples/chat-game/main.ts"),
    platform: "node",
    resolve: { conditionNames: ["@quorumbook/source"] },
    output: { file: program },
  });
});

const messageOf = (number: number): string =>
  number === 0
    ? "#0 ann /pool Who is late? Dan, Eve\n"
    : `#${number} player${number} /bet 1 ${number % 2 === 0 ? "Dan" : "Eve"}\n`;

/** Sends messages from `first` on, and kills the game so long after it has printed so many lines. @returns its replies */
async function playUntilKilled(
  file: string,
  first: number,
  lines: number,
  delayMs: number,
): Promise<string[]> {
  const game = spawn(process.execPath, ["--no-warnings", program, file], {
    env: {},
    stdio: ["pipe", "pipe", "inherit"],
  });
  const kill = (afterMs: number) => setTimeout(() => game.kill("SIGKILL"), afterMs);
  const printed: string[] = [];
  // Some kills meet the start, while it recovers the file.
  if (lines === 0) kill(40 * delayMs);
  createInterface(game.stdout).on("line", (line) => printed.push(line) === lines && kill(delayMs));
  game.stdin.on("error", () => game.stdin.destroy());
  game.stdin.write(Array.from({ length: 60 }, (_, at) => messageOf(first + at)).join(""));
  expect(await once(game, "close")).toEqual([null, "SIGKILL"]);
  return printed.slice(1);
}

test(`${KILLS} kills lose no acknowledged bet, and double none`, { timeout: 900_000 }, async () => {
  const file = join(newFolder(), "chat.book");
  const replies: string[] = [];
  for (const [lines, delayMs] of await fc.sample(fc.noBias(fc.tuple(fc.nat(12), fc.nat(8))), {
    seed: 1,
    numRuns: KILLS,
  }))
    replies.push(...(await playUntilKilled(file, replies.length, lines, delayMs)));
  const acknowledged = replies.slice(1).map((_, at) => `player${at + 1}`);
  expect(replies).toEqual(["  Place your bets.", ...acknowledged.map((name) => `  ${name} is in.`)]);
  expect(acknowledged.length).toBeGreaterThan(KILLS);

  const book = await openBookmaker({ file });
  const bettors = book
    .betsOn({ question: "question-1" })
    .map(({ customer }) => customer)
    .toReversed();
  assertNo("lost or doubled write", () => {
    expect(book.questions()).toHaveLength(1);
    expect(bettors.slice(0, acknowledged.length)).toEqual(acknowledged);
    expect(new Set(bettors).size).toBe(bettors.length);
  });
  book.close();
});

test("messages that come again after the next question do not touch it", async () => {
  const file = join(newFolder(), "chat.book");
  const first = [
    "#1 ann /pool Rain? Yes, No",
    "#2 ann /bet 10 Yes",
    "#3 bob /bet 10 No",
    "#4 ann /answer Yes",
  ];
  const lines = [...first, "#5 ann /pool Snow? Yes, No", "#6 bob /bet 10 No", ...first];
  const { out } = await runToEnd([process.execPath, program, file], { input: `${lines.join("\n")}\n` });
  const replies = out.trimEnd().split("\n").slice(1);
  expect(replies.slice(-4)).toEqual(replies.slice(0, 4));
  const book = await openBookmaker({ file });
  expect(book.questions().map(({ status }) => status)).toEqual(["open", "settled"]);
  expect(book.bets("bob").map(({ status }) => status)).toEqual(["open", "lost"]);
  book.close();
});

test("a second process is refused until the first has closed the file", async () => {
  const file = join(newFolder(), "chat.book");
  const book = await openBookmaker({ file });
  // A refused call must not drop the lock of its own process.
  await expect(openBookmaker({ file })).rejects.toMatchObject({ code: "file_in_use" });
  expect((await runToEnd([process.execPath, program, file])).err).toContain("is open already");
  book.close();
  expect((await runToEnd([process.execPath, program, file])).code).toBe(0);
});

test.each([
  ["reads its file, on a system without flock", "/nowhere", (file: string) => void readFileSync(file)],
  [
    "copies its whole folder",
    process.env["PATH"],
    (file: string) => cpSync(dirname(file), newFolder(), { recursive: true }),
  ],
])("a program keeps the lock when it %s", async (_, searchPath, backUp) => {
  const [file, link] = [join(newFolder(), "chat.book"), join(newFolder(), "link.book")];
  vi.stubEnv("PATH", searchPath);
  const book = await openBookmaker({ file }).finally(() => vi.unstubAllEnvs());
  backUp(file);
  symlinkSync(file, link);
  expect((await runToEnd([process.execPath, program, link])).err).toContain("is open already");
  book.close();
});
