// From a restore to a book that pays again, with the commands of docs/operate/disaster-recovery.md.
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bareCashier, testFetch } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { portsFrom } from "../../../src/config/ports.ts";
import { newSite, PASSWORD } from "../../operator/support/new-site.ts";
import { runProgram } from "../../operator/support/run-program.ts";

test("a restore to a time names what it drops, and the book waits for its comparison, also after recover", async () => {
  const home = await mkdtemp(join(tmpdir(), "quorumbook-reconcile-"));
  onTestFinished(() => rm(home, { recursive: true, force: true, maxRetries: 5 }));
  const source = [join(home, "backups"), "--key", join(home, "backup.key")];
  const [made] = (await runProgram(["backup-key", join(home, "backup.key"), "--json"])).json as {
    publicKey: string;
  }[];
  const settings = {
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
  };
  const old = await newSite(home, "old", {
    ...settings,
    ...bareCashier(),
    QUORUMBOOK_BACKUP_KEY: made!.publicKey,
    QUORUMBOOK_BACKUP_URL: source[0]!,
  });
  const first = await old.run("start");
  const adminOf = async ({ ask }: typeof old) =>
    (await ask("auth/login", "", { username: "chief", password: PASSWORD })).json["accessToken"] as string;
  const [admin, ann] = [await adminOf(old), await old.signIn("register")];
  const { userId } = (await old.ask("deposits", ann, { amount: 5_000 })).json["payment"] as {
    userId: string;
  };
  expect((await old.ask("admin/payments/1/confirm", admin, { reference: "in-1" })).status).toBeLessThan(300);
  for (const question of ["Decided?", "Open?", "Suspended?"])
    await old.ask("games", admin, { question, category: "real", outcomes: ["Yes", "No"] });
  await old.ask("games/3/suspend", admin, { reason: "Fog" });
  await testFetch(`http://127.0.0.1:${old.port}/api/auth/destination`, {
    method: "PUT",
    headers: { authorization: `Bearer ${ann}`, "content-type": "application/json" },
    body: JSON.stringify({ text: "Ann, account 12345678", currentPassword: PASSWORD }),
  });
  const { bookId } = await old.ask("withdrawals", ann, { amount: 1_000 });
  const verified = async () =>
    (await runProgram(["verify", ...source, "--json"])).json[0] as { index: number };
  const indexNow = async () =>
    Number(
      (await testFetch(`http://127.0.0.1:${old.port}/api/rules?consistency=linearizable`)).headers.get(
        "book-index",
      ),
    );
  const index = await indexNow();

  await old.ask("withdrawals", ann, { amount: 2_000 });
  await old.ask("games/1/close", admin, {});
  await old.ask("games/1/settle", admin, { winner: "opt2" });
  const excludedUntil = new Date(Date.now() + 7 * 86_400_000).toISOString();
  const limits = await testFetch(`http://127.0.0.1:${old.port}/api/limits`, {
    method: "PUT",
    headers: { authorization: `Bearer ${ann}`, "content-type": "application/json" },
    body: JSON.stringify({ deposit: { week: 700 }, stake: {}, loss: {}, excludedUntil }),
  });
  expect(limits.status).toBe(200);
  const staffBreak = { until: new Date(Date.now() + 30 * 86_400_000).toISOString(), reason: "An intruder" };
  expect((await old.ask(`admin/users/${userId}/break`, admin, staffBreak)).status).toBe(200);
  // The leader may log more after this, such as the newest change of the accounts.
  const last = await indexNow();
  await expect
    .poll(verified, { interval: 1_000 })
    .toMatchObject({ index: expect.toSatisfy((stored: number) => stored >= last), accounts: { users: 2 } });
  await first.stop();

  const next = await newSite(home, "next", settings);
  const dropped = /again what was right:\n.*exclusion .* set by staff\n.*result +game 1 +winner opt2/;
  const regained = new RegExp(
    `stay in force:\n.*exclusion +id:${userId} +until ${excludedUntil}\n.*limits .* deposit 7.00 a week`,
  );
  const restore = ["restore", ...source, "--index", String(index), "--no-start", "--without-settings"];
  // After an intrusion, the operator first reads the list, and then restores into another folder.
  const trial = await (await newSite(home, "trial", settings)).run(...restore);
  expect(trial.text).toMatch(/--without-staff-protections:\n.*exclusion .* set by staff/);
  const restored = await next.run(...restore, "--without-staff-protections");
  expect(restored.text).toMatch(dropped);
  expect(restored.text).toMatch(regained);
  expect(restored.text).toContain("withdrawals wait until");
  // The test does not wait for a minute to pass.
  const path = join(next.data, "node1/restore-note.json");
  const note = JSON.parse(await readFile(path, "utf8")) as { completeUntil: number };
  await writeFile(path, JSON.stringify({ ...note, completeUntil: note.completeUntil - 60_000 }));
  const second = await next.run("start");
  const run = async (...words: string[]) =>
    await runProgram(words, {
      QUORUMBOOK_URL: `http://127.0.0.1:${next.port}`,
      QUORUMBOOK_TOKEN: await adminOf(next),
    });
  const shown = (await run("reconcile")).out;
  expect(shown).toMatch(dropped);
  expect(shown).toMatch(new RegExp(`markets of 3 matches[^]*payment 2 +${bookId}-2[^]*Withdrawals wait`));

  expect((await run("customer", "show", "ann", "--json")).json).toMatchObject([
    { limits: { excludedUntil, deposit: { week: 700 } } },
  ]);

  const listed = (await run("payment", "list")).out;
  const [, payReference = "none"] = /(\w{18}) +Ann, account 12345678/.exec(listed) ?? [];
  expect((await run("payment", "find", "Winnings", payReference)).out).toBe(listed);

  const statement = join(home, "statement.csv");
  const rows = [
    "Referenz;Typ;Betrag;Währung;Kunde;Text",
    "in-1;Einzahlung;50,00;EUR;;",
    `po-3;Auszahlung;-20,00;EUR;${userId};${bookId}-3`,
  ];
  await writeFile(statement, [...rows, "x;Rätsel;1,00;EUR;;"].join("\r\n"), "latin1");
  expect(await run("reconcile", statement, "--encoding", "windows-1252")).toMatchObject({
    out: expect.stringMatching(/po-3 .* entered\n.*NEEDS A PERSON: The type "Rätsel"[^]*Withdrawals wait/),
    error: { exitCode: 3 },
  });
  await writeFile(statement, Buffer.from("504b03040000", "hex"));
  expect((await run("reconcile", statement)).error).toMatchObject({
    exitCode: 1,
    message: expect.stringContaining("is damaged"),
  });
  await writeFile(statement, rows.join("\n"));
  expect(
    await run("reconcile", statement, "--period", `2020-01-01..${new Date().toISOString()}`),
  ).toMatchObject({
    out: expect.stringContaining("Withdrawals are not on hold."),
    error: undefined,
  });
  expect(
    (await run("payment", "enter", "withdrawal", "ann", "25", "--reference", "cash", "--lost")).out,
  ).toContain("confirmed");
  await next.expectBalance(-500);
  expect((await run("resume", "--after-restore", "--json")).json).toEqual([{ fixtures: [], games: [2, 1] }]);

  await second.stop();
  const members = `node1=127.0.0.1:${portsFrom(next.port).nodeRaft(1)}`;
  const node = ["--data", join(next.data, "node1"), "--node", "node1", "--members", members];
  expect((await runProgram(["recover", ...node, "--accept-data-loss"])).out).toContain(
    "quorumbook reconcile",
  );
  await next.run("start");
  expect((await run("reconcile", "--json")).json).toMatchObject([
    {
      hold: expect.stringContaining("reconcile"),
      restore: { comparedAt: null, dropped: [], inDoubt: [{ lastingId: `${bookId}-2` }] },
    },
  ]);
}, 400_000);
