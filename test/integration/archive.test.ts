// The archive's routes and commands on a real system that archives at once. Each test goes on from the one before.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startSystem, type System } from "@quorumbook/test-support/system";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Answer, QuorumbookClient } from "@quorumbook/client";
import { runProgram } from "../../packages/system/test/operator/support/run-program.ts";

const BETS = 40;
const folder = mkdtempSync(join(tmpdir(), "quorumbook-archive-"));
let system: System;
let env: Record<string, string>;
let admin: QuorumbookClient;
let bettor: QuorumbookClient;

function valueOf<Value>(answer: Answer<Value>): Value {
  if (!answer.ok) throw new Error(answer.problem.detail);
  return answer.value;
}

async function run(line: string) {
  const { error, out } = await runProgram(line.split(" "), env);
  expect(error).toBeUndefined();
  return line.endsWith("--json") ? JSON.parse(out) : out;
}

beforeAll(async () => {
  const settings = {
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_ARCHIVE_TEST_ROWS: "16",
    QUORUMBOOK_SECOND_PERSON: "void",
  };
  system = await startSystem(settings);
  const { username, password } = await system.createAdmin("keeper");
  admin = new QuorumbookClient({ url: system.origin });
  await admin.login(username, password);
  env = {
    QUORUMBOOK_DATA: system.dataDir,
    QUORUMBOOK_URL: system.origin,
    QUORUMBOOK_TOKEN: (await admin.session.token()) ?? "",
  };
  bettor = new QuorumbookClient({ url: system.origin });
  await bettor.register("bettor-1", "a long phrase for old bets");
  valueOf(
    await admin.commands.createGame(
      { question: "Rain?", category: "real", outcomes: ["Yes", "No"] },
      "first-game",
    ),
  );
  for (let bet = 0; bet < BETS; bet += 1) {
    const decision = await bettor.placeBet({
      gameId: 1,
      outcome: `opt${1 + (bet % 2)}`,
      stake: 100,
      odds: 1.01,
      accept: "any",
    });
    expect(decision.type).toBe("accepted");
  }
  await waitFor(async () => valueOf(await admin.commands.archive()).segments.length >= 2);
});

afterAll(async () => {
  rmSync(folder, { recursive: true });
});

it("lists the segments, and backs them up", async () => {
  expect(await run("archive list")).toMatch(/archived +segments 1–\d with \d+ bets/);
  expect(await run(`backup ${folder}/book.backup`)).toMatch(/needs (\d) files .*; \1 were copied now/);
  expect(await run(`verify --backup ${folder}/book.backup`)).toContain("the archive is consistent");
  const [first = ""] = readdirSync(join(folder, "archive")).toSorted();
  expect(
    readFileSync(join(folder, "archive", first)).equals(valueOf(await admin.commands.archiveFile(1))),
  ).toBe(true);
});

it("reports all bets", async () => {
  const matches = (await run("report --by match --json")).items;
  assertNo("lost or doubled write", () =>
    expect(matches).toMatchObject([{ bets: BETS, turnover: BETS * 100 }]),
  );
});

it("jumps to a time in bets and statements", async () => {
  const to = valueOf(await bettor.commands.bets({})).items.at(-10)?.placedAt ?? "";
  const bets = valueOf(await bettor.commands.bets({ to })).items;
  const rows = valueOf(await bettor.commands.transactions(null, to)).items;
  expect(bets.length).toBeGreaterThan(0);
  expect(bets.length).toBeLessThan(10);
  expect(rows).toHaveLength(bets.length + 1);
  expect((await run(`customer bets bettor-1 --before ${to} --json`)).items).toMatchObject(bets);
  expect((await run(`customer statement bettor-1 --before ${to} --json`)).items).toEqual(rows);
});

it("forgets only with a second admin, and no recent records", async () => {
  const { username, password } = await system.createAdmin("second");
  const second = new QuorumbookClient({ url: system.origin });
  await second.login(username, password);
  const words = "archive forget --before 2999-01-01 --reason Typo --yes".split(" ");
  expect(String((await runProgram(words, env)).error)).toContain("at least 365 days ago");

  const asked = await admin.commands.forgetArchive("2020-01-01T00:00:00Z", "Old");
  assertNo("wrongly granted access", () => expect(asked.ok).toBe(false));
  const done = await second.commands.approve(asked.ok ? "" : String(asked.problem.facts["approval"]));
  expect(valueOf(done)).toMatchObject({ forgotten: 0 });
});
