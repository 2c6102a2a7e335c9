import { type ChildProcess, spawn } from "node:child_process";
import { closeSync } from "node:fs";
import { signalChild } from "@quorumbook/raft-store/platform";
import { backoffMs } from "@quorumbook/server-kit";
import { exitCodes } from "../lib/exit-codes.ts";
import { httpJson } from "../lib/http-json.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { until } from "../lib/until.ts";
import type { OnLogged } from "../logs/warnings.ts";
import { followLog, lastLine, openLog } from "./log-file.ts";
import { identityOf, type ProcessIdentity } from "./process-identity.ts";

/** How to run one process of the system. */
export interface ProcessSpec {
  /** It names the folder and the log. */
  readonly name: string;
  /** A node's id in its cluster. */
  readonly memberId?: string;
  /** Undefined stands for Node, whose `args` then have `childFlags`. */
  readonly program?: string;
  readonly args: readonly string[];
  /** A command prefix that execs Node, such as `nsenter … --`. */
  readonly through?: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Standard output and error are appended to it. */
  readonly logFile: string;
  /** Answers 200 once the process can serve. */
  readonly readyUrl: string;
  /** What to check if it does not start. */
  readonly advice?: string;
  /** What to do once it has found its files damaged. That may destroy data, so no other failure gets this advice. */
  readonly ifDamaged?: string;
}

/** Every machine of a cluster has a folder node1, so messages name a node by its id. */
export function nameOf({ name, memberId = name }: Pick<ProcessSpec, "name" | "memberId">): string {
  return memberId;
}

/**
 * The state of a process: `up` (started; not necessarily ready), `paused` by us, `waiting` to be restarted after a
 * crash, or `down` until somebody starts it.
 */
export type ProcessState = "up" | "paused" | "waiting" | "down";

export interface ProcessExit {
  /** A description for the operator. */
  readonly how: string;
  /** Null after a signal. */
  readonly code: number | null;
  /** The last line of its log. */
  readonly lastWords: string;
}

export interface ProcessEvents {
  /** Its pid or state has changed. */
  changed(): void;
  /** A message for the operator's terminal. */
  said(line: string): void;
  /** It serves again after a crash. */
  recovered?(name: string): void;
  /** It gets each line of the log. */
  readonly logged?: OnLogged | undefined;
  /** Whether the whole system is stopping. */
  isStopping?(): boolean;
  /** It is asked after a crash. If it says no, the process stays down. */
  mayRestart?(exit: ProcessExit, livedMs: number): boolean;
}

/** A server of the system: a child process, or a part of this one. */
export type Managed = Pick<ManagedProcess, keyof ManagedProcess>;

/** First wait before a crashed process is started again; doubled with each crash in a row. In ms. */
const BACKOFF_MS_MIN = 250;
/** The longest wait, so that a process that keeps crashing does not load the machine. */
const BACKOFF_MS_MAX = 10_000;
/** A process that lived this long has recovered: its next crash counts as the first. */
export const STABLE_MS = 30_000;
/** How long a process may take to end by itself before it is killed. */
export const STOP_GRACE_MS = 12_000;
const READ_LOG_EVERY_MS = 2_000;
const READY_PROBE_MS = 1_000;
const RECOVERY_POLL_MS = 500;

/** One supervised process, which is restarted when it crashes. */
export class ManagedProcess {
  /** A new one counts from the next start. */
  spec: ProcessSpec;
  readonly #events: ProcessEvents;
  #child: ChildProcess | undefined;
  #identity: ProcessIdentity | null = null;
  #state: ProcessState = "down";
  #startedAt = 0;
  #crashesInARow = 0;
  #logTimer: NodeJS.Timeout | undefined;
  #restartTimer: NodeJS.Timeout | undefined;
  /** While this is set, an exit does not count as a crash. */
  #expectExit = false;
  #lastExit: ProcessExit | undefined;
  #restarts = 0;

  constructor(spec: ProcessSpec, events: ProcessEvents) {
    this.spec = spec;
    this.#events = events;
  }

  get state(): ProcessState {
    return this.#state;
  }

  get identity(): ProcessIdentity | null {
    return this.#identity;
  }

  /** How often it was started again after a crash. */
  get restarts(): number {
    return this.#restarts;
  }

  /** Its last exit, if any. */
  get lastExit(): ProcessExit | undefined {
    return this.#lastExit;
  }

  get crashesInARow(): number {
    return this.#crashesInARow;
  }

  start(): void {
    if (this.#child !== undefined) return;
    clearTimeout(this.#restartTimer);
    this.#expectExit = false;
    this.#startedAt = performance.now();
    const log = openLog(this.spec.logFile);
    const newLines = followLog(this.spec.logFile);
    const readLog = (): void => {
      for (const line of newLines()) this.#events.logged?.(nameOf(this.spec), line);
    };
    try {
      const { through = [], program = process.execPath, args } = this.spec;
      const [first = "", ...rest] = [...through, program, ...args];
      const child = spawn(first, rest, {
        env: { NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"], ...this.spec.env },
        stdio: ["pipe", log ?? "ignore", log ?? "ignore"],
        // Its own process group: Ctrl-C on the terminal reaches the supervisor alone, which then stops everything
        // in order.
        detached: true,
        windowsHide: true,
      });
      this.#child = child;
      this.#logTimer = setInterval(readLog, READ_LOG_EVERY_MS).unref();
      child.once("exit", readLog);
      this.#identity = child.pid === undefined ? null : identityOf(child.pid);
      // The pipe lets the child notice our exit. Its own exit arrives as "exit".
      child.stdin?.on("error", () => child.stdin?.destroy());
      child.once("error", (error) => this.#ended(`could not be started: ${error.message}`, null));
      child.once("exit", (code, signal) =>
        this.#ended(signal === null ? `exit code ${code}` : `signal ${signal}`, code),
      );
    } finally {
      if (log !== undefined) closeSync(log);
    }
    this.#setState("up");
  }

  /** Whether its readiness probe succeeds. */
  async isReady(): Promise<boolean> {
    return this.#state === "up" && (await answersReady(this.spec));
  }

  /** Records why it is not started. */
  refuse(exit: ProcessExit): void {
    this.#lastExit = exit;
  }

  /** SIGKILL; it stays down until `start`. */
  async kill(): Promise<void> {
    this.#expectExit = true;
    clearTimeout(this.#restartTimer);
    this.#signal("SIGKILL");
    await this.#waitForExit(STOP_GRACE_MS);
    this.#setState("down");
  }

  /** Sends SIGHUP, which reloads its settings. */
  reload(): void {
    this.#signal("SIGHUP");
  }

  /** Sends SIGSTOP. Returns false if there is nothing to pause. */
  pause(): boolean {
    if (this.#child === undefined) return false;
    this.#signal("SIGSTOP");
    this.#setState("paused");
    return true;
  }

  /** Sends SIGCONT. Returns false if there is nothing to resume. */
  resume(): boolean {
    if (this.#child === undefined) return false;
    this.#signal("SIGCONT");
    this.#setState("up");
    return true;
  }

  /** Stops the process gracefully, and kills it after a grace period. It stays down until `start`. */
  async stop(): Promise<void> {
    this.#expectExit = true;
    clearTimeout(this.#restartTimer);
    // A paused process handles SIGTERM only after SIGCONT.
    this.#signal("SIGTERM");
    this.#signal("SIGCONT");
    if (!(await this.#waitForExit(STOP_GRACE_MS))) {
      this.#events.said(`${nameOf(this.spec)} did not stop within ${STOP_GRACE_MS / 1000} s; killing it`);
      this.#signal("SIGKILL");
      await this.#waitForExit(STOP_GRACE_MS);
    }
    this.#setState("down");
  }

  #signal(signal: NodeJS.Signals): void {
    if (this.#child !== undefined) signalChild(this.#child, signal, this.spec.program === undefined);
  }

  async #waitForExit(timeoutMs: number): Promise<boolean> {
    return (await until(() => this.#child === undefined, timeoutMs)) === true;
  }

  #ended(how: string, code: number | null): void {
    if (this.#child === undefined) return;
    this.#child = undefined;
    clearInterval(this.#logTimer);
    this.#identity = null;
    this.#lastExit = { how, code, lastWords: lastLine(this.spec.logFile) };
    if (this.#expectExit) {
      this.#setState("down");
      return;
    }
    if (code === exitCodes.config) {
      // The same settings would be refused again.
      this.#events.said(`${nameOf(this.spec)} has an invalid setting: ${this.#lastExit.lastWords}`);
      this.#crashesInARow += 1;
      this.#setState("down");
      return;
    }
    const livedMs = performance.now() - this.#startedAt;
    this.#crashesInARow = livedMs > STABLE_MS ? 1 : this.#crashesInARow + 1;
    if (this.#events.mayRestart?.(this.#lastExit, livedMs) === false) {
      this.#setState("down");
      return;
    }
    const waitMs = restartPauseMs(this.#crashesInARow);
    const [name, { logFile }] = [nameOf(this.spec), this.spec];
    // A process manager such as pm2 signals all processes at once, so a server may stop just before its launcher does.
    const hasStopped = code === exitCodes.ok;
    if (!hasStopped) this.#events.said(describeCrash(this, this.#lastExit, waitMs));
    this.#setState("waiting");
    this.#restartTimer = setTimeout(() => {
      if (this.#events.isStopping?.() === true) return;
      if (hasStopped)
        this.#events.said(`${name} stopped unexpectedly (${how}); restarting; its log: ${logFile}`);
      this.#restarts += 1;
      this.start();
      if (this.#events.recovered) void this.#reportRecovery();
    }, waitMs);
  }

  async #reportRecovery(): Promise<void> {
    const child = this.#child;
    const hasEnded = (): boolean => this.#child !== child || this.#expectExit;
    await until(() => hasEnded() || this.isReady().catch(() => false), Infinity, RECOVERY_POLL_MS);
    if (!hasEnded()) this.#events.recovered?.(nameOf(this.spec));
  }

  #setState(state: ProcessState): void {
    this.#state = state;
    this.#events.changed();
  }
}

/** A server that ends with a fatal error has named it. The first crash in a row shows that reason. */
export function describeCrash(
  { spec, crashesInARow }: Pick<Managed, "spec" | "crashesInARow">,
  { how, code, lastWords }: ProcessExit,
  waitMs: number,
): string {
  const reason = code === exitCodes.broken && crashesInARow === 1 ? `\n  ${lastWords}` : "";
  return `${nameOf(spec)} crashed (${how}); restarting in ${waitMs} ms; its log: ${spec.logFile}${reason}`;
}

/** The line that follows the report of a failed server, if there is any advice for that failure. */
export function adviceAfter(code: ProcessExit["code"] | undefined, spec: Partial<ProcessSpec>): string {
  const advice = code === exitCodes.damaged ? spec.ifDamaged : spec.advice;
  return advice === undefined ? "" : `\n  ${advice}`;
}

/** raft-store advises replacing a corrupt member manually. With several nodes, the launcher or `recover` does that. */
export function withoutReplaceAdvice(text: string): string {
  return text.replace(/ (?:Nothing was changed\. Do not delete parts of it|Otherwise delete nothing):.*/, "");
}

export function restartPauseMs(crashesInARow: number): number {
  return backoffMs(crashesInARow, BACKOFF_MS_MIN, BACKOFF_MS_MAX);
}

/** If it is a node that waits for an operator's decision, says why. */
export async function whyHalted(
  spec: Pick<ProcessSpec, "name" | "memberId" | "readyUrl">,
): Promise<{ readonly text: string; readonly isBehindBackup: boolean } | undefined> {
  const [name, { readyUrl }] = [nameOf(spec), spec];
  const answer = await httpJson(readyUrl, { timeoutMs: READY_PROBE_MS }).catch(() => undefined);
  const { status, reason, condition } = (answer?.json ?? {}) as Partial<Record<string, string>>;
  if (status !== "halted") return undefined;
  const text =
    reason === undefined
      ? `${name} cannot apply an entry, and takes no bets: ${typedCommand("check")} says what to do`
      : `${name}: ${reason}`;
  return { text, isBehindBackup: condition === "behindBackup" };
}

export async function answersReady({ readyUrl }: Pick<ProcessSpec, "readyUrl">): Promise<boolean> {
  try {
    return (await httpJson(readyUrl, { timeoutMs: READY_PROBE_MS })).status === 200;
  } catch (error) {
    // A starting process refuses connections, so it is not ready.
    if (error instanceof Error && "code" in error) return false;
    throw error;
  }
}
