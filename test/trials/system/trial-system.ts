import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type AdminCredentials,
  ControlClient,
  HOST,
  portsFrom,
  readDataDir,
  streamLeader,
} from "@quorumbook/system";
import { CommandError, projectRoot, until } from "@quorumbook/system/command";
import { freeEntryPort } from "@quorumbook/test-support";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import type { AuditedNodes } from "../crowd/audit.ts";

/** The longest wait for a temporary system to start. */
const START_MS = 150_000;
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
  const dataDir = mkdtempSync(join(tmpdir(), "quorumbook-trial-"));
  const onNats = options.includes("--nats");
  const port = await freeEntryPort();
  say(`starting a system of its own on port ${port}, with its data in ${dataDir}`);
  const child = spawn(process.execPath, [exitWithParent(), program, "start", ...options], {
    cwd: projectRoot,
    env: {
      ...env,
      PORT: String(port),
      QUORUMBOOK_DATA: dataDir,
      QUORUMBOOK_NODES: String(NODES),
    },
    // The system exits when this pipe closes.
    stdio: ["pipe", "pipe", "inherit"],
    detached: true,
  });
  let output = "";
  child.stdout.on("data", (chunk: Buffer) => (output += chunk.toString()));
  const exited = once(child, "exit");
  const close = async (keepData: boolean) => {
    child.kill("SIGTERM");
    await exited;
    if (keepData) say(`the data and logs are kept in ${dataDir}`);
    else rmSync(dataDir, { recursive: true, force: true });
  };
  const control = await until(() => {
    if (child.exitCode !== null) throw new CommandError(`the system did not start:\n${output}`);
    return output.includes("Quorumbook is ready") && ControlClient.find(dataDir);
  }, START_MS);
  if (control === undefined) {
    await close(true);
    throw new CommandError(`the system was not ready within ${START_MS / 1000} s:\n${output}`);
  }
  return { ...connected(control, port, true, onNats, close), dataDir };
}
