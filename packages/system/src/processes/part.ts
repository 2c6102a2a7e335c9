// A server that runs inside the launcher's own process, with the controls of a child process.
import { ConfigError, isDamage, isNewerFormat, type RunningPart, type RunPart } from "@quorumbook/server-kit";
import { exitCodes } from "../lib/exit-codes.ts";
import { until } from "../lib/until.ts";
import { LogFile } from "./log-file.ts";
import {
  answersReady,
  describeCrash,
  nameOf,
  restartPauseMs,
  type Managed,
  type ProcessEvents,
  type ProcessExit,
  type ProcessSpec,
  type ProcessState,
  STABLE_MS,
  STOP_GRACE_MS,
} from "./managed-process.ts";
import { identityOf, type ProcessIdentity } from "./process-identity.ts";

export interface PartEvents extends Pick<ProcessEvents, "changed" | "said" | "logged"> {
  /**
   * A part has failed while it ran, and nothing in the process can be trusted. So this must end the process.
   * A part without it holds nothing that others need, and is started again alone.
   */
  readonly collapsed?: ((spec: ProcessSpec, exit: ProcessExit) => never) | undefined;
  /** A part has not stopped in time. If it holds files that its next run needs, this must start the process again. */
  readonly hung?: ((spec: ProcessSpec) => void) | undefined;
}

export class Part implements Managed {
  spec: ProcessSpec;
  restarts = 0;
  crashesInARow = 0;
  readonly #load: () => Promise<RunPart>;
  readonly #events: PartEvents;
  readonly #log: LogFile;
  readonly #identity = identityOf(process.pid);
  #state: ProcessState = "down";
  #lastExit: ProcessExit | undefined;
  #running: RunningPart | undefined;
  #startedAt = 0;
  #restartTimer: NodeJS.Timeout | undefined;
  /** The present run, from its start until it is told to close. It gives undefined if the start has failed. */
  #run: Promise<RunningPart | undefined> | undefined;
  /** The last run has closed, or was given up. A start waits only for this, which has a time limit. */
  #closed: Promise<void> = Promise.resolve();

  constructor(spec: ProcessSpec, load: () => Promise<RunPart>, events: PartEvents) {
    this.spec = spec;
    this.#load = load;
    this.#events = events;
    this.#log = new LogFile(spec.logFile, (line) => events.logged?.(nameOf(spec), line));
  }

  get state(): ProcessState {
    return this.#state;
  }

  get identity(): ProcessIdentity | null {
    return this.#state === "down" ? null : this.#identity;
  }

  get lastExit(): ProcessExit | undefined {
    return this.#lastExit;
  }

  start(): void {
    if (this.#state === "up") return;
    clearTimeout(this.#restartTimer);
    this.#startedAt = performance.now();
    this.#setState("up");
    const run: Promise<RunningPart | undefined> = this.#closed.then(() =>
      this.#open(() => this.#run === run),
    );
    this.#run = run;
  }

  /** @param isWanted turns false once this run is told to close. From then on, it must not disturb the next one */
  async #open(isWanted: () => boolean): Promise<RunningPart | undefined> {
    try {
      const runPart = await this.#load();
      const running = await runPart({
        env: this.spec.env,
        output: this.#log,
        onFatal: (error) => this.#fail(error, isWanted()),
        isStopping: () => !isWanted(),
      });
      if (isWanted()) this.#running = running;
      return running;
    } catch (error) {
      const exit = this.#record(error);
      if (isWanted()) this.#goDown(exit);
      return undefined;
    }
  }

  /** Takes a failure after which the part must not go on. A wrong setting stops only this part. */
  #fail(error: unknown, isWanted: boolean): void {
    const exit = this.#record(error);
    if (exit.code !== exitCodes.config) this.#events.collapsed?.(this.spec, exit);
    if (!isWanted) return;
    void this.#close();
    this.#goDown(exit);
  }

  #record(error: unknown): ProcessExit {
    const {
      message,
      stack,
      code: name,
    }: NodeJS.ErrnoException = error instanceof Error ? error : new Error(String(error));
    const err = { message, stack, code: name };
    this.#log.write(
      `${JSON.stringify({ level: 60, time: Date.now(), err, msg: `${nameOf(this.spec)} stops` })}\n`,
    );
    if (error instanceof ConfigError)
      return { how: "a wrong setting", code: exitCodes.config, lastWords: message };
    const how = name ?? "an error";
    // Like a wrong setting, data of a newer release stay as they are until the operator acts.
    if (isNewerFormat(error)) return { how, code: exitCodes.config, lastWords: message };
    return { how, code: isDamage(error) ? exitCodes.damaged : exitCodes.broken, lastWords: message };
  }

  #goDown(exit: ProcessExit): void {
    if (this.#state !== "up") return;
    const name = nameOf(this.spec);
    this.#lastExit = exit;
    if (exit.code === exitCodes.config || this.#events.collapsed !== undefined) {
      this.#events.said(`${name} has stopped (${exit.how}): ${exit.lastWords}`);
      this.#setState("down");
      return;
    }
    this.crashesInARow = performance.now() - this.#startedAt > STABLE_MS ? 1 : this.crashesInARow + 1;
    const waitMs = restartPauseMs(this.crashesInARow);
    this.#events.said(describeCrash(this, exit, waitMs));
    this.#setState("waiting");
    this.#restartTimer = setTimeout(() => {
      this.restarts += 1;
      this.start();
    }, waitMs);
  }

  async isReady(): Promise<boolean> {
    return this.#state === "up" && this.#running !== undefined && (await answersReady(this.spec));
  }

  refuse(exit: ProcessExit): void {
    this.#lastExit = exit;
  }

  reload(): void {
    this.#running?.reload?.();
  }

  /** A part has no process to kill or to freeze, so this and `pause` close it in good order. */
  kill(): Promise<void> {
    return this.stop();
  }

  pause(): boolean {
    if (this.#state === "down") return false;
    void this.#close();
    this.#setState("paused");
    return true;
  }

  resume(): boolean {
    if (this.#state === "down") return false;
    this.start();
    return true;
  }

  async stop(): Promise<void> {
    clearTimeout(this.#restartTimer);
    await this.#close();
    this.#setState("down");
  }

  #close(): Promise<void> {
    if (this.#run !== undefined) this.#closed = this.#closeOrGiveUp(this.#run);
    this.#run = this.#running = undefined;
    return this.#closed;
  }

  /** A run that is still starting is closed when it has started, however late that is. */
  async #closeOrGiveUp(run: Promise<RunningPart | undefined>): Promise<void> {
    let isClosed = false;
    void run
      .then((running) => running?.close("SIGTERM"))
      .catch((error: unknown) => this.#record(error))
      .finally(() => (isClosed = true));
    if (await until(() => isClosed, STOP_GRACE_MS, 10)) return;
    this.#events.said(`${nameOf(this.spec)} did not stop within ${STOP_GRACE_MS / 1000} s`);
    this.#events.hung?.(this.spec);
  }

  #setState(state: ProcessState): void {
    this.#state = state;
    this.#events.changed();
  }
}
