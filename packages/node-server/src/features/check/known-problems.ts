// The problems of `quorumbook check` that a node knows by itself, for its metrics. It asks no server, and makes no trial.
import { setTimeout as pause } from "node:timers/promises";
import type { MachineReport } from "../../machine/machines.ts";
import type { BackupServices } from "../../services/backup-services.ts";
import type { SiteServices } from "../../services/site-services.ts";
import type { StatusServices } from "../../services/status-services.ts";
import { listOf } from "./gather-list.ts";

/** If the disk takes longer to tell its free space, the scrape uses the last report. */
const REPORT_MS_MAX = 500;

type ProblemCounter = (
  services: BackupServices & SiteServices & StatusServices,
) => Promise<ReadonlyMap<string, number>>;

/** Returns a function that counts the problems of each kind. */
export function problemCounter(): ProblemCounter {
  /** Scrapes share one reading, so that a disk that hangs blocks only one of Node's threads. */
  let reading: Promise<unknown> | undefined;
  let report: MachineReport | undefined;
  const count: ProblemCounter = async (services) => {
    reading ??= services.machines
      .own()
      .then((own) => (report = own))
      .finally(() => (reading = undefined));
    await Promise.race([reading, pause(REPORT_MS_MAX, undefined, { ref: false })]);
    const { nodeId } = services.log.status();
    const items = listOf(
      services,
      new Map(report && [[nodeId, report]]),
      new Map([[nodeId, services.machines.knownFindings()]]),
    );
    const byKind = Map.groupBy(
      items.filter(({ isProblem }) => isProblem),
      ({ kind }) => kind,
    );
    return new Map([...byKind].map(([kind, { length }]) => [kind, length]));
  };
  // A check that throws must not cost the scrape its other metrics. Its alert leads to `check`, which logs the error.
  return (services) => count(services).catch(() => new Map([["check-fails", 1]]));
}
