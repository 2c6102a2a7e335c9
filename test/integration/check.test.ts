// Breaks each subject of `quorumbook check` in a running system, and sees the finding, the exit code and the mail.
import { once } from "node:events";
import { renameSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { createServer } from "node:https";
import { newSystem } from "@quorumbook/test-support/system";
import { newFolder, runToEnd, testFetch, waitFor } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { QuorumbookClient } from "@quorumbook/client";
import { createBackupKey } from "@quorumbook/server-kit";
import { mailServer } from "../../packages/auth-server/test/mail-server.ts";
import { Authority } from "../../packages/raft-store/test/integration/certificates.ts";

const SLOWLY = { interval: 200 };
const HOUR_MS = 3_600_000;

/** Lets the test fill the nodes' disk, by a file. */
const FALSE_MACHINE = `
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
let machine = {};
const read = () => (machine = JSON.parse(fs.readFileSync(process.env.FALSE_MACHINE, "utf8")));
if (process.env.QUORUMBOOK_NODE_ID) setInterval(read, 100).unref();
const { statfs } = fs.promises;
fs.promises.statfs = async (path) => ({ ...(await statfs(path)), frsize: 2 ** 20, bavail: machine.freeMiB ?? 9000 });
syncBuiltinESMExports();`;

it("check tells of each fault by its finding, its exit code and a mail", { timeout: 400_000 }, async () => {
  const folder = newFolder();
  const [machineFile, store] = [join(folder, "machine.json"), join(folder, "store")];
  const setMachine = (machine: object) => {
    writeFileSync(`${machineFile}.new`, JSON.stringify(machine));
    renameSync(`${machineFile}.new`, machineFile);
  };
  setMachine({});
  writeFileSync(join(folder, "machine.mjs"), FALSE_MACHINE);
  const authority = new Authority();
  const page = createServer(authority.issue("localhost"), (_, answer) => answer.end()).listen(0, "127.0.0.1");
  await once(page, "listening");
  const smtp = await mailServer();
  const system = await newSystem({
    settings: {
      // A time service of this machine would confirm the false clock.
      PATH: folder,
      NODE_OPTIONS: `--import ${join(folder, "machine.mjs")}`,
      FALSE_MACHINE: machineFile,
      QUORUMBOOK_RATE_LIMIT: "0",
      QUORUMBOOK_ORIGIN: `https://127.0.0.1:${(page.address() as AddressInfo).port}`,
      QUORUMBOOK_SMTP_URL: smtp.settings.url.href,
      QUORUMBOOK_MAIL_FROM: smtp.settings.from,
      QUORUMBOOK_NEWS_SECONDS: "1",
      QUORUMBOOK_BACKUP_URL: store,
      QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
    },
  });
  const clock = system.falseClock(true);
  await system.start();
  onTestFinished(() => void page.close());
  const { username, password } = await system.createAdmin("chief");
  const accounts = new DatabaseSync(join(system.dataDir, "auth", "accounts.sqlite"), { timeout: 10_000 });
  onTestFinished(() => accounts.close());

  let adminToken = "";
  const call = async (method: string, path: string, body?: object, token = adminToken) => {
    const headers = { ...(body && { "content-type": "application/json" }), authorization: `Bearer ${token}` };
    const answer = await testFetch(system.origin + path, {
      method,
      headers,
      body: body ? JSON.stringify(body) : null,
    });
    const text = await answer.text();
    expect(answer.ok, text).toBe(true);
    return JSON.parse(text || "{}");
  };
  adminToken = (await call("POST", "/api/auth/login", { username, password }, "")).accessToken;
  const run = async (words: string[], env = {}) => {
    const command = [...system.quorumbook, ...words, "--url", system.origin];
    const { code, output } = await runToEnd(command, {
      env: { QUORUMBOOK_TOKEN: adminToken, ...env },
      cwd: folder,
    });
    return { code, out: output };
  };
  // A node that stalls for a second counts as silent, so a single check may lack its findings or have one more.
  const checkSays = (code: number, ...texts: RegExp[]) =>
    expect
      .poll(async () => {
        const check = await run(["check"]);
        return check.code === code && texts.every((text) => text.test(check.out)) ? "as expected" : check;
      }, SLOWLY)
      .toBe("as expected");
  const isTold = async (code: number, ...texts: RegExp[]) => {
    await waitFor(`a mail says ${texts.join(" and ")}`, () =>
      texts.every((text) => text.test(smtp.mails.at(-1)?.text ?? "")),
    );
    await checkSays(code, ...texts);
  };

  await checkSays(0, /No alert can reach an admin, because none has a confirmed/);
  accounts.exec("update users set email = 'chief@example.org' where username = 'chief'");
  await checkSays(0, /^All is well/m);
  const ann = new QuorumbookClient({ url: system.origin });
  await ann.register("ann", "a long phrase for a check");
  const closesAt = new Date(Date.now() + HOUR_MS).toISOString();
  const game = await call("POST", "/api/games", {
    question: "Who?",
    category: "real",
    outcomes: ["A", "B"],
    closesAt,
  });
  const { accessToken: annsToken } = await call(
    "POST",
    "/api/auth/login",
    { username: "ann", password: "a long phrase for a check" },
    "",
  );
  let bets = 0;
  const bet = async () => {
    const answer = await testFetch(`${system.origin}/api/bets`, {
      method: "POST",
      headers: {
        "content-type": "application/json",
        authorization: `Bearer ${annsToken}`,
        "idempotency-key": `check-bet-${++bets}`,
      },
      body: JSON.stringify({ gameId: game.id, outcome: "opt1", stake: 10, odds: 1.01, accept: "any" }),
    });
    return { status: answer.status, ...((await answer.json()) as object) };
  };
  // A bet may meet an election.
  const takesBets = () => expect.poll(bet, SLOWLY).toHaveProperty("status", 201);
  await takesBets();

  await system.control.act("kill", "node3");
  await isTold(1, /members: node3 does not respond/);
  await system.control.act("restart", "node3");

  setMachine({ freeMiB: 500 });
  await call("PUT", "/api/feeds/league", { error: "the source answers 429" });
  const key = await call("POST", "/api/auth/keys", {
    name: "ticker",
    scope: "read",
    expiresAt: new Date(Date.now() + 72 * HOUR_MS),
  });
  await call("GET", "/api/cluster/check", undefined, key.key);
  page.setSecureContext(authority.issueUntil(Date.now() + 300_000, "localhost"));
  renameSync(store, `${store}-away`);
  writeFileSync(store, "");
  await takesBets();
  await isTold(
    1,
    /disk: The disk of node1, node2, node3 has 500 MiB free/,
    /feeds: The feed league fails: the source answers 429/,
    /keys: The key "ticker" ends/,
    /certificate: The certificate of 127.0.0.1:\d+ expires/,
    /backup: The continuous backup fails/,
  );

  const annsRow = accounts.prepare("select id from users where username = 'ann'").get()!["id"];
  const renumber = (from: unknown, to: unknown) =>
    accounts.exec(
      `pragma foreign_keys = off; update users set id = ${String(to)} where id = ${String(from)}`,
    );
  renumber(annsRow, 9_999);
  await isTold(1, /accounts: auth-server does not know 1 of/);
  renumber(9_999, annsRow);

  setMachine({});
  clock.set(9_000 * HOUR_MS);
  await isTold(1, /clock: The clock of node1 has jumped 375 days ahead/);
  expect(await bet()).toMatchObject({ code: "overloaded", detail: expect.stringContaining("clock") });
  // The operator's own clock shows another time, so their word does not reach these nodes.
  expect((await run(["confirm-clock", "--yes"])).out).toMatch(/has jumped/);

  clock.set(0);
  await call("DELETE", "/api/feeds/league");
  await call("DELETE", `/api/auth/keys/${key.id}`);
  page.setSecureContext(authority.issue("localhost"));
  rmSync(store);
  renameSync(`${store}-away`, store);
  await isTold(0, /All is well/);
  await takesBets();

  clock.set(40_000);
  await expect.poll(bet, SLOWLY).toHaveProperty("code", "overloaded");
  await expect.poll(async () => (await run(["confirm-clock", "--yes"])).code, SLOWLY).toBe(0);
  await takesBets();
  const { items } = await call("GET", "/api/bets?limit=1&consistency=linearizable", undefined, annsToken);
  expect(Date.parse(items[0].placedAt) - Date.now()).toBeGreaterThan(20_000);
});
