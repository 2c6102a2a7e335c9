import {
  type AdminCredentials,
  ControlClient,
  HOST,
  portsFrom,
  readDataDir,
  streamLeader,
} from "@quorumbook/system";
import { CommandError, projectRoot } from "@quorumbook/system/command";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import { newSystem } from "@quorumbook/test-support/system";
import type { AuditedNodes } from "../crowd/audit.ts";

const NODES = 3;
const NATS_SERVERS = 3;

/** A system to bet on and to audit. */
export interface BettingSystem extends AuditedNodes {
  /** Address of the entry point, `http://host:port`. */
  readonly entry: string;
  createAdmin(username: string): Promise<AdminCredentials>;
}

/** A system whose nodes can be killed and started again. */
export interface TrialSystem extends BettingSystem {
  readonly control: ControlClient;
  /** Whether it was started for this trial, so that nobody else bets on it. */
  readonly own: boolean;
  /** Whether the book is on NATS servers of this system's own. */
  readonly onNats: boolean;
  /** The NATS server that leads the book's stream, if any. */
  natsLeader(): Promise<string | undefined>;
  /** Stops a temporary system. */
  close(keepData: boolean): Promise<void>;
}

/**
 * Takes the running system, or starts one in a temporary folder.
 *
 * @param options for `npm start`; any option forces a temporary system
 */
export async function openSystem(
  env: NodeJS.ProcessEnv,
  options: readonly string[],
  say: (line: string) => void,
): Promise<TrialSystem> {
  const running = ControlClient.find(readDataDir(env));
  if (running !== undefined && options.length === 0) {
    const { entryPort } = await running.report();
    say(`using the running system at http://${HOST}:${entryPort}`);
    return connected(running, entryPort, false, false, async () => undefined);
  }
  return startSystem({ ...env, QUORUMBOOK_RATE_LIMIT: "0" }, options, say);
}

function connected(
  control: ControlClient,
  entryPort: number,
  own: boolean,
  onNats: boolean,
  close: TrialSystem["close"],
): TrialSystem {
  const ports = portsFrom(entryPort);
  const servers = Array.from({ length: onNats ? NATS_SERVERS : 0 }, (_, at) => ({
    host: HOST,
    monitorPort: ports.nats(at + 1).monitor,
  }));
  const natsLeader = () => streamLeader(servers);
  const nodes = () => control.statuses();
  const origins = async () =>
    new Map((await control.report()).nodes.map((one) => [one.name, `http://${HOST}:${one.httpPort}`]));
  const createAdmin = (username: string) => control.createAdmin(username);
  const entry = `http://${HOST}:${entryPort}`;
  return { control, entry, own, onNats, natsLeader, nodes, origins, createAdmin, close };
}

/**
 * Starts a system in a temporary folder.
 *
 * @param options of `npm start`
 * @param program the file of the command `quorumbook`
 */
export async function startSystem(
  env: NodeJS.ProcessEnv,
  options: readonly string[],
  say: (line: string) => void,
  program = builtProgram("main"),
): Promise<TrialSystem & { readonly dataDir: string }> {
  const system = await newSystem({
    settings: { ...env, QUORUMBOOK_NODES: String(NODES) },
    quorumbook: [process.execPath, exitWithParent(), program],
    cwd: projectRoot,
  });
  const { port, dataDir } = system;
  say(`starting a system of its own on port ${port}, with its data in ${dataDir}`);
  const close = async (keepData: boolean) => {
    if (keepData) system.keepFolder();
    await system.close();
    if (keepData) say(`the data and logs are kept in ${dataDir}`);
  };
  const running = system.launch(["start", ...options]);
  running.child.stderr?.pipe(process.stderr);
  await running.ready().catch(async (cause: unknown) => {
    await close(true);
    throw new CommandError(`the system did not start:\n${running.out}`, undefined, { cause });
  });
  return { ...connected(system.control, port, true, options.includes("--nats"), close), dataDir };
}
