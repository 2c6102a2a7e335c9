// `failover`: how long writes pause when the leader fails, and whether a leader that has not failed is left alone.
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandError } from "@quorumbook/system/command";
import { runInside, whyNoNamespaces } from "../test/trials/chaos/enclosure.ts";
import type { EnclosedOrder } from "./failover/enclosed.ts";
import { logFailover } from "./failover/log.ts";
import { systemFailover } from "./failover/system.ts";
import { sized } from "./lib/brief.ts";
import { findProgram } from "./lib/programs.ts";
import type { Row } from "./lib/report.ts";

interface Options {
  /** Some of `log`, `system`, `silent` and `calm`. The last two need root, and run only if they are named. */
  readonly only?: readonly string[];
  /** The number of faults of each kind. */
  readonly rounds?: number;
  /** How long `calm` runs. */
  readonly minutes?: number;
  /** The folder of another built checkout, whose system takes turns with ours. */
  readonly against?: string;
}

export async function benchFailover(options: Options): Promise<Row[]> {
  const { only = ["log", "system"], rounds, minutes = sized(30, 0.1), against } = options;
  const rows: Row[] = [];
  if (only.includes("log")) rows.push(...(await logFailover(rounds ?? sized(20, 1))));
  if (only.includes("system")) rows.push(...(await systemFailover(rounds ?? sized(20, 1), against)));
  if (only.includes("silent")) {
    const order = { rounds: rounds ?? sized(40, 1), etcd: findProgram("etcd", "etcd-server"), against };
    rows.push(...(await enclosed((folder) => ({ part: "silent", folder, ...order }))));
  }
  if (only.includes("calm")) {
    need("vde_switch", "vde-switch");
    need("wirefilter", "vde-wirefilter");
    rows.push(...(await enclosed((folder) => ({ part: "calm", folder, ms: minutes * 60_000, against }))));
  }
  return rows;
}

async function enclosed(orderFor: (folder: string) => EnclosedOrder): Promise<Row[]> {
  const obstacle = whyNoNamespaces();
  if (obstacle !== undefined) throw new CommandError(obstacle);
  need("nft", "nftables");
  need("ip", "iproute2");
  using folder = mkdtempDisposableSync(join(tmpdir(), "quorumbook-failover-"));
  const order = orderFor(folder.path);
  const script = join(import.meta.dirname, "failover/enclosed.ts");
  const exitCode = await runInside(script, [JSON.stringify(order)], process.env);
  if (exitCode !== 0) throw new CommandError(`the part ${order.part} has exited with ${exitCode}`);
  return JSON.parse(readFileSync(join(folder.path, "rows.json"), "utf8")) as Row[];
}

function need(program: string, debianPackage: string): void {
  if (findProgram(program, debianPackage) === undefined)
    throw new CommandError(`${program} is missing. On Debian, install ${debianPackage}`);
}
