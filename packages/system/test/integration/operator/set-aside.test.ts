// A release with a bug runs the book, and the present one, in which it is mended, reads what that has left.
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { assertNo, testFetch, waitFor } from "@quorumbook/test-support";
import { builtPackage } from "@quorumbook/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { newSite, PASSWORD, PATIENCE_MS } from "../../operator/support/new-site.ts";
import { runProgram } from "../../operator/support/run-program.ts";

/** A deposit of 13 throws after it has changed the book. */
const BUG = {
  file: "packages/betting-core/src/kernel/apply/apply.ts",
  pattern: /state\.fault\?\.\(\{ kind: "request" \}, command\);/.source,
  replacement: 'if (command.type === "deposit" && command.amount === 13) throw new Error("a bug");',
};
const PATIENTLY = { timeout: PATIENCE_MS, interval: 500 };

/** A digest is undefined if its command has failed, which shows no difference. */
function expectSameDigest(one: string | undefined, other: string | undefined): void {
  expect([one, other]).not.toContain(undefined);
  assertNo("differing digests", () => expect(one).toBe(other));
}

test("an operator sets an entry aside, and every replay agrees, also after a fire before the decision", async () => {
  const home = await mkdtemp(join(tmpdir(), "quorumbook-set-aside-"));
  onTestFinished(() => rm(home, { recursive: true, force: true, maxRetries: 5 }));
  const [address, burnt, key] = [join(home, "backups"), join(home, "burnt"), join(home, "backup.key")];
  const [made] = (await runProgram(["backup-key", key, "--json"])).json as [{ publicKey: string }];
  const settings = {
    QUORUMBOOK_NODES: "3",
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
    QUORUMBOOK_BACKUP_KEY: made.publicKey,
    QUORUMBOOK_BACKUP_URL: address,
  };
  const withBug = join(builtPackage([BUG]), "dist/main.js");
  const site = await newSite(home, "site", settings, withBug);
  const runWithBug = (...words: string[]) =>
    spawnSync(process.execPath, [withBug, ...words], { cwd: home, encoding: "utf8" });
  const env = {
    QUORUMBOOK_URL: `http://127.0.0.1:${site.port}`,
    QUORUMBOOK_USER: "chief",
    QUORUMBOOK_PASSWORD: PASSWORD,
  };
  const run = (...words: string[]) => runProgram(words, env);
  const digestIn = async (...words: string[]) =>
    /digest (\w+)/.exec((await run("verify", ...words)).out)?.[1];
  const backedUp = async () =>
    (await run("verify", address, "--key", key, "--json")).json[0] as { index: number; digest: string };
  const cluster = async () =>
    (await site.ask("cluster")).json as {
      leader: string;
      nodes: { nodeId: string; digest: { index: number; value: string } }[];
    };

  const first = await site.run("start");
  const ann = await site.signIn("register");
  expect((await run("set-aside")).out).toContain("No entry waits");
  await expect.poll(() => digestIn(address, "--key", key), PATIENTLY).toBeDefined();
  const absent = (await cluster()).leader === "node3" ? "node2" : "node3";
  await site.run("cluster", "pause", absent);
  // Each of the other two is needed now, so a stall of either causes an election.
  const answerTo = (path: string, body?: object, requestKey = randomUUID()) =>
    waitFor(`${path} is answered`, async () => {
      const { status, json } = await site.ask(path, ann, body, requestKey);
      return status <= 500 && json;
    });
  // The backup's next round comes after the failure.
  const before = await answerTo("deposits", { amount: 500 });
  const unluckyKey = randomUUID();
  // The entry point says in plain text that an outcome is unknown.
  const unlucky = () => site.ask("deposits", ann, { amount: 13 }, unluckyKey).catch(() => undefined);
  expect((await unlucky())?.status ?? 502).toBeGreaterThan(500);

  await expect
    .poll(async () => (await run("check")).out, PATIENTLY)
    .toMatch(/Entry \d+ cannot be applied on node1, node[23]/);
  const asked = await run("set-aside");
  expect(asked.out).toContain(`${absent} has not reported the failure`);
  expect(asked.out).toContain("The risk");
  const index = Number(/set-aside (\d+) --accept-risk/.exec(String(asked.error))?.[1]);
  const after = await answerTo("balance");
  for (const answer of [before, after]) expect(answer).toHaveProperty("balance");
  assertNo("lost or doubled write", () => expect(after["balance"]).toBe(before["balance"]));

  // The fire: the store and a node's folder, as they are between the entry and the decision.
  await cp(join(site.data, "node1"), join(burnt, "node1"), {
    recursive: true,
    filter: (path) => !/lock/i.test(path),
  });
  const digestBefore = await digestIn(join(burnt, "node1"));
  expect((await run("verify", join(burnt, "node1"))).out).toContain(`entry ${index} waits for a decision`);
  const atFire = await waitFor("the backup has everything before the entry", async () => {
    const backup = await backedUp();
    return (backup.index >= index - 1 || backup.digest === digestBefore) && backup;
  });
  expectSameDigest(atFire.digest, digestBefore);

  // Until the entry point gives the paused node up, it prefers it to the halted ones, and it never repeats an order.
  await expect
    .poll(async () => (await testFetch(`${env.QUORUMBOOK_URL}/api/ready`, { mayLag: true })).text())
    .toBe("no\n");
  expect(String((await run("set-aside", `${index - 1}`, "--accept-risk")).error)).toContain(
    "has passed entry",
  );
  expect((await run("set-aside", `${index}`, "--accept-risk")).out).toContain(
    `Entry ${index} is quarantined`,
  );
  await expect.poll(async () => (await unlucky())?.json["code"], PATIENTLY).toBe("set_aside");
  await site.run("cluster", "resume", absent);
  // A request that has waited at the paused node may still add an entry, so the replay names this index.
  const agreed = await waitFor("the nodes and the backup agree", async () => {
    const backup = await backedUp();
    const { nodes } = await cluster();
    for (const { digest } of nodes)
      if (digest?.index === backup.index && backup.index >= index)
        expectSameDigest(digest.value, backup.digest);
    return nodes.every(({ digest }) => digest?.value === backup.digest) && nodes[0]?.digest;
  });
  expect(agreed.index).toBeGreaterThanOrEqual(index);
  const [digest, upToThere] = [agreed.value, ["--index", `${agreed.index}`]];
  await first.stop();

  const folder = join(site.data, absent);
  expectSameDigest(await digestIn(folder, ...upToThere), digest);
  expectSameDigest(await digestIn(folder, "--index", `${index - 1}`), digestBefore);
  const atEntry = await digestIn(folder, "--index", `${index}`);
  expect(atEntry).not.toBe(digestBefore);
  expectSameDigest(await digestIn(address, "--key", key, "--index", `${index}`), atEntry);
  const [logged] = (await run("log", folder, "--from", `${index}`, "--json")).json as [
    { at: string; command: { actor: string } },
  ];
  expect(logged).toMatchObject({ index, setAside: { error: "Error: a bug" } });
  expect(await digestIn(address, "--key", key, "--time", logged.at)).toBe(atEntry);
  expect((await run("report", "--data", folder, "--by", "customer")).error).toBeUndefined();

  // One node has waited at the entry, and the others have set it aside and kept it.
  const fromLog = runWithBug("bug-report", "--data", join(burnt, "node1"), "--out", "from-log.gz");
  expect(fromLog.stdout).toContain("fails in the same way as the book, with Error: a bug");
  expect(runWithBug("bug-report", "--data", site.data)).toMatchObject({ status: 0, stderr: "" });
  const report = join(home, `quorumbook-bug-${index}.gz`);
  const kept = join(site.data, "node1", `failure-${index}.private`);
  const textOf = async (path: string) => gunzipSync(await readFile(path)).toString("latin1");
  const { actor } = logged.command;
  expect(await textOf(kept)).toContain(actor);
  for (const real of [actor, home]) expect(await textOf(report)).not.toContain(real);
  expect(runWithBug("replay-bug", report).stderr).toContain("still fails with the same error");
  expect((await run("replay-bug", report)).out).toContain("it is fixed");
  expect(String((await run("replay-bug", kept)).error)).toContain("with real names");
  const late = await run("bug-report", "--data", site.data, "--out", join(home, "late.gz"));
  expect(String(late.error)).toContain("does not fail with this release");
  expect(String((await run("replay-bug", join(home, "late.gz"))).error)).toContain("cannot confirm a fix");

  const restored = await newSite(home, "restored", { ...settings, QUORUMBOOK_NODES: "1" });
  const { text } = await restored.run("restore", address, "--key", key, "--trial", "--no-start");
  expectSameDigest(/digest (\w+)/.exec(text)?.[1], await digestIn(address, "--key", key));
});
