// `accounts-backup`: what 100 000 customers with one login a second cost the backup, and how soon it has an ended key.
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { createAdmin, createPasswordHasher } from "@quorumbook/auth-server";
import { createBackupKey } from "@quorumbook/server-kit";
import { until } from "@quorumbook/system/command";
import { freeEntryPort } from "@quorumbook/test-support";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import { type Row, rowOf } from "./lib/report.ts";

const CUSTOMERS = 100_000;
const LOGINS_EACH = 10;
const WATCH_S = 120;
const DECISIONS = 20;
const PATIENCE_MS = 300_000;
const PASSWORD = "a password for the bench";
/** A whole copy follows once a day, which has so many half minutes. */
const HALF_MINUTES_A_DAY = 2_880;

type Call = (method: string, path: string, body?: object, token?: string) => Promise<Record<string, string>>;

export async function benchAccountsBackup(): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-accounts-"));
  const [place, port] = [join(folder, "backups"), await freeEntryPort()];
  await mkdir(place);
  const env = {
    PORT: String(port),
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_BACKUP_URL: place,
    QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
  };
  const call: Call = async (method, path, body, token) => {
    const headers = {
      ...(body && { "content-type": "application/json" }),
      ...(token && { authorization: `Bearer ${token}` }),
    };
    const request = { method, headers, ...(body && { body: JSON.stringify(body) }) };
    const answer = await fetch(`http://127.0.0.1:${port}/api/auth/${path}`, request);
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${path}: ${text}`);
    return JSON.parse(text || "{}") as Record<string, string>;
  };
  try {
    await running(folder, env, () => addCustomers(join(folder, "data/auth")));
    return await running(folder, env, () => measure(place, call));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function running<Result>(
  cwd: string,
  env: NodeJS.ProcessEnv,
  work: () => Promise<Result>,
): Promise<Result> {
  const system = spawn(process.execPath, [exitWithParent(), builtProgram("main"), "start"], { cwd, env });
  const ended = once(system, "exit");
  try {
    let output = "";
    for (const stream of [system.stdout, system.stderr])
      stream.on("data", (text) => (output += String(text)));
    if ((await until(() => output.includes("is ready:"), PATIENCE_MS)) !== true) throw new Error(output);
    return await work();
  } finally {
    system.kill();
    await ended;
  }
}

async function measure(place: string, call: Call): Promise<Row[]> {
  const largest = async () => Math.max(0, ...(await sizesIn(place)).values());
  await need("the whole copy arrives", async () => (await largest()) > 50 * CUSTOMERS);
  const before = await sizesIn(place);
  const began = performance.now();
  for (let second = 0; second < WATCH_S; second++) {
    await call("POST", "login", { username: `customer${second}`, password: PASSWORD });
    await sleep(Math.max(0, began + (second + 1) * 1_000 - performance.now()));
  }
  const halfMinutes = (performance.now() - began) / 30_000;
  const added = [...(await sizesIn(place))].reduce(
    (sum, [name, bytes]) => sum + (before.has(name) ? 0 : bytes),
    0,
  );
  const whole = await largest();
  return [
    rowOf("accounts-backup.whole", "MB", [whole / 1e6]),
    rowOf("accounts-backup.changes", "kB", [added / halfMinutes / 1e3]),
    rowOf("accounts-backup.all", "kB", [(added / halfMinutes + whole / HALF_MINUTES_A_DAY) / 1e3]),
    rowOf("accounts-backup.decision", "ms", await timeDecisions(place, call)),
  ];
}

/** From the answer to the ending of a key, until the place has one more object. */
async function timeDecisions(place: string, call: Call): Promise<number[]> {
  const { accessToken } = await call("POST", "login", { username: "chief", password: PASSWORD });
  const count = async () =>
    [...(await sizesIn(place)).keys()].filter((name) => name.includes("account-")).length;
  const times: number[] = [];
  for (let turn = 0; turn < DECISIONS; turn++) {
    const body = { name: "Leaked", scope: "read", currentPassword: PASSWORD };
    const { id } = await call("POST", "keys", body, accessToken);
    await sleep(1_000 + 250 * Math.random());
    const before = await count();
    await call("DELETE", `keys/${id}`, undefined, accessToken);
    const answeredAt = performance.now();
    await need("the ended key arrives", async () => (await count()) > before, 5);
    times.push(performance.now() - answeredAt);
  }
  return times;
}

/** Hashing so many passwords would take an hour, so the users are written into the database, and only some can log in. */
async function addCustomers(dataDir: string): Promise<void> {
  await createAdmin({ dataDir, databaseUrl: undefined }, "chief", PASSWORD);
  const known = await (await createPasswordHasher()).hash(PASSWORD);
  const file = new DatabaseSync(join(dataDir, "accounts.sqlite"), { timeout: 10_000 });
  const now = Date.now();
  const user = file.prepare(
    "insert into users (id, username, username_key, role, disabled, password_hash, created_at) values (?, ?, ?, 'bettor', 0, ?, ?)",
  );
  const login = file.prepare(
    "insert into user_audit (at, actor, user_id, action, device, address) values (?, ?, ?, 'logged_in', 'Chrome on Android', ?)",
  );
  file.exec("begin immediate");
  for (let number = 0; number < CUSTOMERS; number++) {
    const hash =
      number < WATCH_S ? known : `$argon2id$v=19$m=19456,t=2,p=1$${randomBytes(48).toString("base64")}`;
    user.run(1_000 + number, `customer${number}`, `customer${number}`, hash, now);
  }
  for (let turn = 0; turn < LOGINS_EACH * CUSTOMERS; turn++) {
    const number = (turn * 7_919) % CUSTOMERS;
    login.run(now - 2_592_000_000 + turn * 2_500, 1_000 + number, 1_000 + number, `192.0.2.${number % 250}`);
  }
  file.exec("commit");
  file.close();
}

async function sizesIn(place: string): Promise<Map<string, number>> {
  const sizes = new Map<string, number>();
  for (const name of await readdir(place, { recursive: true }))
    if (name.endsWith(".age")) sizes.set(name, (await stat(join(place, name))).size);
  return sizes;
}

async function need(what: string, holds: () => Promise<boolean>, pollMs = 500): Promise<void> {
  if ((await until(holds, PATIENCE_MS, pollMs)) !== true)
    throw new Error(`not within ${PATIENCE_MS} ms: ${what}`);
}
