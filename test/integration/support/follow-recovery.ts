// Follows backup.md and disaster-recovery.md of docs/operate on one machine: the system burns while bets arrive, and is restored from its continuous backup.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { verifyReceipt } from "@quorumbook/betting-core";
import { projectRoot } from "@quorumbook/system/command";
import {
  assertDenied,
  assertNo,
  freeEntryPort,
  outputOf,
  Program,
  startS3,
  testFetch,
  waitFor,
} from "@quorumbook/test-support";
import { expect, onTestFinished } from "vitest";

const PASSWORD = "a password for tests";
const ADDRESS = "s3://example-backups/book";

/** @param outer its PATH has the command `quorumbook` */
export async function followRecovery(home: string, outer: Readonly<Record<string, string>>): Promise<void> {
  const s3 = await startS3(join(home, "s3"), "example-backups");
  onTestFinished(() => s3?.stop());
  const address = s3 === undefined ? join(home, "backups") : ADDRESS;
  const page = ["backup", "disaster-recovery"]
    .map((name) => readFileSync(join(projectRoot, `docs/operate/${name}.md`), "utf8"))
    .join("")
    .replaceAll(ADDRESS, address);
  const [makeKey = "", start = "", rehearse = "", restore = ""] = [
    ...page.matchAll(/^# run on one machine\n(.*?)^```/gms),
  ].map(([, code]) => code);
  const port = await freeEntryPort();
  const url = `http://127.0.0.1:${port}`;
  const env = {
    ...outer,
    ...s3?.env,
    PORT: `${port}`,
    QUORUMBOOK_URL: url,
    QUORUMBOOK_RATE_LIMIT: "0",
  };
  const shell = (script: string) => outputOf(["bash", "-euc", script], { cwd: home, env });

  async function serve(script: string, more: object = {}): Promise<Program> {
    const system = new Program(["bash", "-c", `exec ${script}`], { cwd: home, env: { ...env, ...more } });
    await system.ready();
    return system;
  }

  async function call(path: string, token?: string, body?: object) {
    const headers = {
      "content-type": "application/json",
      "idempotency-key": randomUUID(),
      ...(token && { authorization: `Bearer ${token}` }),
    };
    for (;;) {
      const answer = await testFetch(url + path, {
        headers,
        ...(body && { method: "POST", body: JSON.stringify(body) }),
      });
      if (answer.status < 500)
        return {
          status: answer.status,
          headers: answer.headers,
          body: (await answer.json()) as Record<string, unknown>,
        };
    }
  }
  const signIn = async (how: string, username: string, password = PASSWORD): Promise<string> =>
    (await call(`/api/auth/${how}`, undefined, { username, password })).body["accessToken"] as string;

  await shell(makeKey);
  await serve(start, { QUORUMBOOK_ADMIN: `admin:${PASSWORD}` });
  const admin = await signIn("login", "admin");
  await expect
    .poll(
      async () => JSON.parse(await shell(`quorumbook verify ${address} --key backup.key --json`)) as object,
    )
    .toHaveProperty("accounts");
  const beforeAnn = new Date().toISOString();
  const [ann, late] = [await signIn("register", "ann"), await signIn("register", "late")];
  const game = await call("/api/games", admin, {
    question: "Who wins?",
    category: "real",
    outcomes: ["Home", "Away"],
  });
  const bet = () =>
    call("/api/bets", ann, {
      gameId: game.body["id"],
      outcome: "opt1",
      stake: 100,
      odds: 1.01,
      accept: "any",
    });
  const { id: betId } = (await bet()).body["bet"] as { id: number };
  const receipt = (await call(`/api/bets/${betId}/receipt?consistency=linearizable`, ann)).body;
  const lateBalance = (await call("/api/deposits", late, { amount: 4_200 })).body["balance"];
  const publishedKey = (await call("/api/receipt-key")).body;
  const bookId = game.headers.get("book-id");

  // A point before a wrong command, with a snapshot after it.
  const snapshot = `QUORUMBOOK_TOKEN=${admin} bash -c 'for n in 11 12 13; do quorumbook snapshot --url http://127.0.0.1:$((PORT + n)); done'`;
  const ownDigest = async () => {
    const view = (await call("/api/cluster?consistency=linearizable")).body as unknown as {
      nodeId: string;
      nodes: { nodeId: string; appliedIndex: number; digest: { index: number; value: string } }[];
    };
    const own = view.nodes.find(({ nodeId }) => nodeId === view.nodeId);
    // A node reports an older digest until it has been idle for a moment.
    return own !== undefined && own.digest.index === own.appliedIndex ? own.digest : undefined;
  };
  const point = {
    ...(await waitFor("a node reports the digest of its whole book", ownDigest)),
    time: new Date().toISOString(),
  };
  await shell(snapshot);
  await bet();
  const verified = async (more = "") =>
    JSON.parse(await shell(`quorumbook verify ${address} --key backup.key --json ${more}`)) as Record<
      string,
      unknown
    >;
  await expect
    .poll(() => verified())
    .toMatchObject({
      accounts: { users: 3 },
      index: expect.toSatisfy((index: number) => index > point.index) as number,
    });
  expect(await shell(rehearse)).toMatch(/age of the continuous backup: book \d+ s.*sound: cluster/s);
  expect(await verified(`--time ${point.time}`)).toMatchObject({ digest: point.value });
  const atIndex = await verified(`--index ${point.index} --accounts-time ${beforeAnn}`);
  assertNo("differing digests", () =>
    expect(atIndex).toMatchObject({
      index: point.index,
      digest: point.value,
    }),
  );

  const { supervisor, processes } = JSON.parse(readFileSync(join(home, "data/cluster.json"), "utf8")) as {
    supervisor: { pid: number };
    processes: { identity: { pid: number } }[];
  };
  const betting = (async () => {
    for (;;) await call("/api/deposits", ann, { amount: 1 });
  })().catch(() => undefined);
  await bet();
  process.kill(supervisor.pid, "SIGKILL");
  for (const { identity } of processes) process.kill(identity.pid, "SIGKILL");
  await betting;
  await rm(join(home, "data"), { recursive: true, maxRetries: 5 });

  const second = await serve(restore);
  expect(second.output).toMatch(/up to entry \d+ of 20\S+Z, digest/);
  assertDenied((await call("/api/balance", ann)).status, 401, "a token from before the restore");
  const annAgain = await signIn("login", "ann");
  const kept = await call(`/api/bets/${betId}`, annAgain);
  assertNo("lost or doubled write", () => expect(kept.status, "a bet that the backup had").not.toBe(404));
  expect([kept.status, kept.headers.get("book-id") === bookId]).toEqual([200, false]);
  expect((await call("/api/receipt-key")).body).toEqual(publishedKey);
  for (const signed of [receipt, (await call(`/api/bets/${betId}/receipt`, annAgain)).body])
    expect(await verifyReceipt(signed as never, Object.values(publishedKey)[0] as string)).toMatchObject({
      valid: true,
    });
  await second.stop();

  // With accounts from before their registration, the book has customers without a user.
  await rm(join(home, "data"), { recursive: true });
  const third = await serve(`${restore.trim()} --book ${bookId} --accounts-time ${beforeAnn}`, {
    QUORUMBOOK_NODES: "1",
  });
  const [, lateId] =
    new RegExp(`user (\\d+), balance ${(Number(lateBalance) / 100).toFixed(2)}`).exec(third.output) ?? [];
  const { password } = JSON.parse(await shell(`quorumbook recreate-user ${lateId} late --json`)) as {
    password: string;
  };
  const restored = await call("/api/balance", await signIn("login", "late", password));
  expect(restored.status).toBe(200);
  assertNo("lost or doubled write", () => expect(restored.body["balance"]).toBe(lateBalance));
}
