// A leader fails without closing its connections, in a whole system, in another release and in etcd. They take turns.
import { setTimeout as sleep } from "node:timers/promises";
import { type Row, median, short } from "../lib/report.ts";
import { type Etcd, startEtcd } from "../raft/etcd.ts";
import { dropLink } from "./network.ts";
import { type Customers, type Fault, rowsOf, withCustomers } from "./system.ts";

const FAULTS: Readonly<Record<string, Fault>> = {
  async freeze({ pid }) {
    process.kill(pid, "SIGSTOP");
    return async () => process.kill(pid, "SIGCONT");
  },
  link: ({ pid }) => dropLink(pid),
};

/** Customers who never rest would fill both cores of a small machine, and the bench would measure its scheduler. */
const REST_MS = 20;
/** A failure takes etcd seconds, so it gets fewer. */
const ROUNDS_PER_ETCD_ROUND = 4;
/** A follower of etcd keeps a write for seconds after it has passed it to a dead leader, so the client does not wait. */
const ETCD_WRITE_EVERY_MS = 20;
const ETCD_PATIENCE_MS = 30_000;

interface Options {
  readonly rounds: number;
  readonly folder: string;
  /** The program, if it is installed. */
  readonly etcd: string | undefined;
  readonly against?: string | undefined;
}

export async function silentFailover({ rounds, folder, etcd: program, against }: Options): Promise<Row[]> {
  const etcd = program === undefined ? undefined : await startEtcd(program, folder);
  const measure = async (books: readonly Customers[]): Promise<Row[]> => {
    const rows: Row[] = [];
    for (const [name, fault] of Object.entries(FAULTS)) {
      const outages: number[] = [];
      for (let round = 0; round < rounds; round++) {
        if (round % 10 === 0) process.stderr.write(`${name}: round ${round + 1} of ${rounds}\n`);
        for (const book of books) await book.betThrough(fault, REST_MS);
        if (etcd && round % ROUNDS_PER_ETCD_ROUND === 0) outages.push(await etcdOutageMs(etcd, fault));
      }
      const ofEtcd: Record<string, number> = {
        [`failover.${name}.outage_median_ms`]: median(outages),
        [`failover.${name}.outage_max_ms`]: Math.max(...outages),
      };
      for (const row of await rowsOf(`failover.${name}`, books)) {
        const value = etcd && ofEtcd[row.name];
        rows.push(value === undefined ? row : { ...row, more: { etcd: short(value) } });
      }
    }
    return rows;
  };
  try {
    return await withCustomers(against, measure);
  } finally {
    await etcd?.stop();
  }
}

/** From the fault to the first response to a write that was sent to a follower after it. */
async function etcdOutageMs(etcd: Etcd, fault: Fault): Promise<number> {
  const [leader, follower] = await etcd.leaderFirst();
  const repair = await fault({ name: "etcd", pid: leader!.pid });
  const failedAt = performance.now();
  const written = new AbortController();
  const body = JSON.stringify({ key: btoa("key"), value: btoa("value") });
  let outageMs = Number.POSITIVE_INFINITY;
  const write = async (): Promise<void> => {
    const url = `http://127.0.0.1:${follower!.port}/v3/kv/put`;
    const response = await fetch(url, { method: "POST", body, signal: written.signal }).catch(
      () => undefined,
    );
    if (response?.ok !== true) return;
    outageMs = Math.min(outageMs, performance.now() - failedAt);
    written.abort();
  };
  while (!written.signal.aborted && performance.now() - failedAt < ETCD_PATIENCE_MS) {
    void write();
    await sleep(ETCD_WRITE_EVERY_MS);
  }
  await repair();
  return outageMs;
}
