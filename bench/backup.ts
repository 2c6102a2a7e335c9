// `backup`: bets on a cluster with a continuous backup, in turns with the same load on a cluster without one.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createBackupKey } from "@quorumbook/server-kit";
import { startS3 } from "@quorumbook/test-support";
import { TestCluster } from "../packages/node-server/test/integration/support/cluster.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { makeBettors, openGames } from "./load/bettors.ts";
import { loadOverHttp } from "./load/http-load.ts";

const ROUND_MS = 3_000;
/** Both clusters warm up in turns. One that waited for the other's warm-up was slower for the rest of the run. */
const WARM_PAIRS = 3;
/** After this, the backup has sent the last bets of a round, so its work never slows the other cluster. Both wait. */
const DRAIN_MS = 1_200;
/** A backup that is older than this has not kept up, and its rate would mean nothing. */
const AGE_MS_MAX = 3_000;

interface Round {
  readonly perSecond: number;
  readonly perCpuSecond: number;
}

export async function benchBackup(pairs = 8): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-backup-"));
  const s3 = await startS3(join(folder, "s3"), "backups");
  if (s3 === undefined) process.stderr.write("minio is not installed: the backup goes to a folder\n");
  const backup = {
    ...s3?.env,
    QUORUMBOOK_BACKUP_URL: s3 === undefined ? join(folder, "backups") : "s3://backups/book",
    QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
  };
  const clusters: TestCluster[] = [];
  const start = async (more: object): Promise<TestCluster> => {
    const cluster = await TestCluster.start({
      QUORUMBOOK_SOCKETS: "ws",
      QUORUMBOOK_BANKROLL: "100000000000",
      ...more,
    });
    clusters.push(cluster);
    return cluster;
  };
  try {
    const [withBackup, without] = [await start(backup), await start({})];
    const on = await prepare(withBackup, s3 === undefined ? [] : [s3]);
    const off = await prepare(without);
    const runs: { readonly on: Round; readonly off: Round }[] = [];
    // The order changes from pair to pair, so that a drift of the machine favours neither.
    for (let pair = 0; pair < WARM_PAIRS + pairs; pair++)
      runs.push(pair % 2 === 0 ? { on: await on(), off: await off() } : { off: await off(), on: await on() });
    runs.splice(0, WARM_PAIRS);
    const rows = (name: string, field: keyof Round): Row[] => [
      rowOf(
        name,
        "bets/s",
        runs.map((run) => run.on[field]),
        runs.map((run) => run.off[field]),
      ),
      rowOf(
        `${name}.pairs`,
        "on/off",
        runs.map((run) => run.on[field] / run.off[field]),
      ),
    ];
    return [...rows("backup.per_s", "perSecond"), ...rows("backup.per_cpu_s", "perCpuSecond")];
  } finally {
    for (const cluster of clusters) await cluster.stop();
    await s3?.stop();
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Fills a cluster, and returns the function that measures one round on it.
 *
 * @param store the processes of the backup's place; undefined if the cluster has no backup
 */
async function prepare(
  cluster: TestCluster,
  store?: readonly { readonly pid: number | undefined }[],
): Promise<() => Promise<Round>> {
  const { leader } = await cluster.roles();
  const [tokens, games] = [await makeBettors(cluster, 200), await openGames(leader, 100)];
  const ports = cluster.nodes.map(({ httpPort }) => httpPort);
  const processes = [...cluster.nodes, ...(store ?? []), process];
  const load = { ports, tokens, games, policy: "any", connections: 128, warmMs: 0 } as const;
  const measure = async (measureMs: number): Promise<Round> => {
    const before = cpuUsOf(processes);
    const { acceptedPerSecond: perSecond, refusals } = await loadOverHttp({ ...load, measureMs });
    if (perSecond === 0) throw new Error(`no bet was accepted: ${JSON.stringify(refusals)}`);
    await sleep(DRAIN_MS);
    return { perSecond, perCpuSecond: (perSecond * measureMs * 1_000) / (cpuUsOf(processes) - before) };
  };
  return async () => {
    const round = await measure(ROUND_MS);
    if (store !== undefined) await requireBackup(cluster);
    return round;
  };
}

async function requireBackup(cluster: TestCluster): Promise<void> {
  const { leader } = await cluster.roles();
  const { backup } = (await leader.cluster()).nodes.find(({ nodeId }) => nodeId === leader.nodeId) ?? {};
  if (backup === undefined || backup.failing || backup.ageMs.book > AGE_MS_MAX)
    throw new Error(`the backup does not keep up: ${JSON.stringify(backup)}`);
}
