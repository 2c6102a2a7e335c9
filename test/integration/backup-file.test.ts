// A backup file of a real system brings everything back, and shows nothing without its key. Each test goes on from the one before.
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { QuorumbookClient } from "@quorumbook/client";
import { waitFor } from "@quorumbook/test-support";
import { startSystem, type System } from "@quorumbook/test-support/system";
import { assert, beforeAll, expect, it } from "vitest";
import { runProgram } from "../../packages/system/test/operator/support/run-program.ts";

const [QUESTION, PHRASE] = ["Will the ferry sail?", "a long phrase for old bets"];
let system: System;
let keeper: { readonly username: string; readonly password: string };
const at = (...names: string[]) => join(system.folder, ...names);
const login = () => ({
  QUORUMBOOK_URL: system.origin,
  QUORUMBOOK_USER: keeper.username,
  QUORUMBOOK_PASSWORD: keeper.password,
});
/** As from another machine, unless the variables say more. */
const run = (line: string, env = {}) =>
  runProgram(line.split(" "), { ...login(), QUORUMBOOK_DATA: at("none"), ...env });

async function restoreAndSignIn(...words: string[]): Promise<void> {
  await system.stop();
  rmSync(system.dataDir, { recursive: true });
  await system.command(["restore", ...words, "--no-start"]);
  await system.start();
  const ann = new QuorumbookClient({ url: system.origin });
  await ann.login("annabel", PHRASE);
  const bets = await ann.commands.bets({});
  expect(bets.ok && bets.value.items.length).toBe(20);
}

beforeAll(async () => {
  system = await startSystem({
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_ARCHIVE_TEST_ROWS: "16",
  });
  keeper = await system.createAdmin("keeper");
  const [admin, ann] = [
    new QuorumbookClient({ url: system.origin }),
    new QuorumbookClient({ url: system.origin }),
  ];
  await admin.login(keeper.username, keeper.password);
  await ann.register("annabel", PHRASE);
  assert(
    (
      await admin.commands.createGame(
        { question: QUESTION, category: "real", outcomes: ["Yes", "No"] },
        "first-game",
      )
    ).ok,
  );
  for (let bet = 0; bet < 20; bet += 1)
    await ann.placeBet({ gameId: 1, outcome: `opt${1 + (bet % 2)}`, stake: 100, odds: 1.01, accept: "any" });
  await waitFor(async () => {
    const archive = await admin.commands.archive();
    return archive.ok && archive.value.segments.length > 0;
  });
});

it("without a key, another machine saves the rest, and that is no sound backup", async () => {
  const file = at("far", "book.backup");
  expect((await run(`backup ${file}`)).error).toMatchObject({
    exitCode: 3,
    message: expect.stringContaining("backup-key"),
  });
  expect(await run(`verify ${file}`)).toMatchObject({
    out: expect.stringMatching(/^incomplete/),
    error: { exitCode: 3 },
  });
  expect(
    (await run(`restore ${file} --data ${at("heir")} --no-start --without-settings`)).error,
  ).toMatchObject({
    exitCode: 65,
    message: expect.stringMatching(/nobody could sign in.*--accept-gaps/),
  });
  const ofAuth = { QUORUMBOOK_AUTH_DATA: join(system.dataDir, "auth") };
  for (const line of [`backup ${file}`, `verify ${file}`])
    expect((await run(line, ofAuth)).error).toBeUndefined();
});

it("without a key, the book's own machine saves the accounts and the receipt key", async () => {
  await system.command(["backup", "plain/book.backup"], { env: login() });
  expect(await system.command(["verify", "plain/book.backup"])).toMatch(/^sound[^]*accounts: \d users/m);
  await restoreAndSignIn("plain/book.backup");
  expect(readFileSync(join(system.dataDir, "receipts.key"), "utf8")).toContain("origin: ");
});

it("a plain book that was restored needs no settings for its next restore either", async () => {
  await system.command(["backup", "again/book.backup"], { env: login() });
  const restored = await run(`restore ${at("again", "book.backup")} --data ${at("next")} --no-start`);
  expect(restored.error).toBeUndefined();
});

it("with a key, every part is encrypted, and the commands say which key they need", async () => {
  const [, key = ""] = /KEY=(\S+)/.exec(await system.command(["backup-key", "backup.key"])) ?? [];
  await system.stop();
  system.env = { ...system.env, QUORUMBOOK_BACKUP_KEY: key };
  await system.start();
  const file = at("safe", "book.backup");
  for (const copied of [/ [1-9]\d* were copied now/, / 0 were copied now/])
    expect(await run(`backup ${file}`)).toMatchObject({
      out: expect.stringMatching(copied),
      error: undefined,
    });
  const files = readdirSync(at("safe"), { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  const plain = files.filter(
    ({ parentPath, name }) => !readFileSync(join(parentPath, name), "latin1").startsWith("age-"),
  );
  expect(plain.map(({ name }) => name)).toEqual(["book.backup.parts.json"]);
  await system.command(["backup-key", "other.key"]);
  const wrong = [`verify ${file}`, `restore ${file} --accounts`].map(
    (line) => `${line} --key ${at("other.key")}`,
  );
  for (const line of [`verify ${file}`, `report --backup ${file}`, ...wrong])
    expect(String((await run(line, { QUORUMBOOK_AUTH_DATA: at("empty") })).error)).toContain(
      `ends in ${key.slice(-8)}`,
    );
  const withKey = `--key ${at("backup.key")}`;
  expect((await run(`verify ${file} ${withKey}`)).out).toMatch(/^sound[^]*the archive is consistent/);
  for (const source of ["", ` --backup ${file} ${withKey}`])
    expect((await run(`report --by match --json${source}`)).json).toMatchObject([{ items: [{ bets: 20 }] }]);
  await restoreAndSignIn(file, "--key", "backup.key", "--without-settings");
});
