// `idle-backup`: what a book of 10 000 customers uploads in a day in which only its cashier asks for work.
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  createAccessTokens,
  keyFolderOf,
  makeKey,
  openDatabase,
  readKeys,
  unixMillis,
  type UserId,
  wallClock,
} from "@quorumbook/auth-server";
import { createBackupKey } from "@quorumbook/server-kit";
import { until } from "@quorumbook/system/command";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import { freeEntryPort } from "@quorumbook/test-support";
import { type Row, rowOf } from "./lib/report.ts";

const CUSTOMERS = 10_000;
const AT_ONCE = 100;
const START_MS = 150_000;
/** The last change of the accounts is uploaded within this time. */
const SETTLE_S = 45;
const WATCH_S = 120;
const DAY_S = 86_400;

type Store = Parameters<typeof makeKey>[0];
type Get = (path: string, token: string) => Promise<void>;

export async function benchIdleBackup(): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-idle-"));
  const [place, port] = [join(folder, "backups"), await freeEntryPort()];
  const env = {
    PORT: String(port),
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_RULES: JSON.stringify({ payments: "cashier" }),
    QUORUMBOOK_BACKUP_URL: place,
    QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
  };
  const system = spawn(process.execPath, [exitWithParent(), builtProgram("main"), "start"], {
    cwd: folder,
    env,
  });
  const ended = once(system, "exit");
  const get: Get = async (path, token) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, {
      headers: { authorization: `Bearer ${token}` },
    });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${path}: ${text}`);
  };
  try {
    let output = "";
    for (const stream of [system.stdout, system.stderr])
      stream.on("data", (text) => (output += String(text)));
    if ((await until(() => output.includes("is ready:"), START_MS)) !== true) throw new Error(output);
    const store = { dataDir: join(folder, "data/auth"), databaseUrl: undefined, pageOrigin: undefined };
    const { key } = await makeKey(store, { name: "Cashier", scope: "cashier", admin: "admin" });
    await addCustomers(store, get);
    const uploads = new Map<string, number>();
    const watch = async (seconds: number): Promise<number> => {
      for (const end = performance.now() + seconds * 1_000; performance.now() < end; await sleep(1_000)) {
        await get("/api/admin/payments", key);
        await noteUploads(place, uploads);
      }
      return [...uploads.values()].reduce((sum, bytes) => sum + bytes, 0);
    };
    const settled = await watch(SETTLE_S);
    const idle = (await watch(WATCH_S)) - settled;
    return [rowOf("idle-backup.per_day", "MB", [(idle * DAY_S) / WATCH_S / 1e6])];
  } finally {
    system.kill();
    await ended;
    await rm(folder, { recursive: true, force: true });
  }
}

/** Hashing so many passwords would take minutes, so the users are written into the database. */
async function addCustomers(store: Store, get: Get): Promise<void> {
  const options = { issuer: "quorumbook", audience: "quorumbook", lifetime: 900, clock: wallClock };
  const tokens = createAccessTokens(await readKeys(keyFolderOf(store.dataDir)), options);
  const session = { sessionId: "bench", expiresAt: unixMillis(Date.now() + 3_600_000) };
  const database = await openDatabase(store);
  for (let first = Date.now(), end = first + CUSTOMERS; first < end; first += AT_ONCE) {
    const rows = Array.from({ length: AT_ONCE }, (_, at) => {
      const username = randomBytes(6).toString("hex");
      const password_hash = `$argon2id$v=19$m=19456,t=2,p=1$${randomBytes(48).toString("base64")}`;
      const id = first + at;
      return {
        id,
        username,
        username_key: username,
        role: "bettor",
        disabled: 0,
        password_hash,
        created_at: id,
      };
    });
    await database.queries.insertInto("users").values(rows).execute();
    await Promise.all(
      rows.map(async ({ id, username }) => {
        const user = {
          id: String(id) as UserId,
          username,
          role: "bettor",
          disabled: false,
          createdAt: unixMillis(id),
        } as const;
        await get("/api/balance", (await tokens.issue(user, session)).accessToken);
      }),
    );
  }
  await database.close();
}

/** An object that is written again counts again, as it does in a versioned bucket. */
async function noteUploads(place: string, uploads: Map<string, number>): Promise<void> {
  for (const name of await readdir(place, { recursive: true })) {
    const found = name.startsWith(".") ? undefined : await stat(join(place, name));
    if (found?.isFile() === true) uploads.set(`${name} ${found.mtimeMs}`, found.size);
  }
}
