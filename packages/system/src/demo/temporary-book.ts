// The book of a demonstration or a drill: three nodes in a folder that is deleted afterwards.
import { portsFrom, requireFreePorts, waitForPorts } from "../config/ports.ts";
import { DEFAULT_NODES, type Settings } from "../config/settings.ts";
import { DataFolder } from "../data-folder/data-folder.ts";
import type { OnLogged } from "../logs/warnings.ts";
import { launcherLog, type Say } from "../processes/launcher-log.ts";
import type { Programs } from "../processes/programs.ts";
import { planProcesses } from "../supervisor/process-plan.ts";
import { Supervisor } from "../supervisor/supervisor.ts";

const KEPT_SETTINGS = new Set(["QUORUMBOOK_SOCKETS", "QUORUMBOOK_LOG_LEVEL"]);

/** Almost no setting reaches a temporary book, so it cannot touch a real book, database or mail server. */
export function temporaryEnv(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const isKept = (name: string) => KEPT_SETTINGS.has(name) || !/^QUORUMBOOK_|^DATABASE_URL$/.test(name);
  return {
    ...Object.fromEntries(Object.entries(env).filter(([name]) => isKept(name))),
    // All customers come from one address.
    QUORUMBOOK_RATE_LIMIT: "0",
  };
}

/** Prepares the servers without starting them. The caller stops the supervisor, and releases the folder. */
export async function prepareTemporaryBook(
  settings: Settings,
  env: NodeJS.ProcessEnv,
  run: Programs,
  { print, logged }: { readonly print: (line: string) => void; readonly logged: OnLogged },
): Promise<{ readonly supervisor: Supervisor; readonly folder: DataFolder }> {
  const ports = portsFrom(settings.port);
  await waitForPorts(ports, DEFAULT_NODES);
  await requireFreePorts(ports, DEFAULT_NODES, 0);
  const folder = DataFolder.open(settings.dataDir, {
    nodes: undefined,
    nodesDefault: DEFAULT_NODES,
    log: settings.log,
    fresh: false,
  });
  folder.begin({ isPlain: true });
  const log = launcherLog(folder.path);
  const say: Say = (line, level) => {
    log(line, level);
    // A line for each process that is ready would hide what matters.
    if (!line.includes(" is ready")) print(line);
  };
  const plan = planProcesses(settings, folder.marker, ports, run, env);
  return { supervisor: new Supervisor(plan, folder, ports, say, undefined, logged), folder };
}
