// A book of one node runs in the launcher's own process. That process starts itself again: when it begins, because the
// allocator and the heap can be set only from outside, and after each crash, as the launcher would restart a child.
//
// It does so with `execve`, because a supervisor would be one more Node in memory. The servers still talk over
// loopback, so their code is the same in every deployment. The cost is that a crash of the node or the gateway restarts
// everything, and that feeds share memory with the auth server.
import { setTimeout as sleep } from "node:timers/promises";
import { replaceProcess } from "@quorumbook/raft-store/platform";
import { exitCodes } from "../lib/exit-codes.ts";
import type { DataFolder } from "../data-folder/data-folder.ts";
import { keepContainerOpen } from "./open-container.ts";
import {
  adviceAfter,
  nameOf,
  restartPauseMs,
  type ProcessExit,
  type ProcessSpec,
} from "./managed-process.ts";
import { THREAD_POOL, v8PoolFlags } from "@quorumbook/server-kit";
import { THRIFTY_ALLOCATOR } from "./memory.ts";
import { FAILURES_FORGOTTEN_MS, FAILURES_MAX, waitForRoom } from "./restart-limit.ts";
import { youngGenerationFlags } from "./young-generation.ts";

/** The option of `start` by which the process tells its successor how many crashes in a row there were. */
export const CRASHES_OPTION = "crashes";

interface Tuning {
  readonly flags?: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
}

/** In a single arena, each thread can use what the others have freed. */
const ONE_ARENA = { MALLOC_ARENA_MAX: "1" };

/** How `start` was called. The process's own arguments may be those of `restore`, which must not run again. */
export interface StartCall {
  readonly words: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** The value of the option; undefined in the process that the operator has started. */
  readonly crashes: string | undefined;
}

export class OneProcess {
  readonly #call: StartCall;
  readonly #folder: DataFolder;
  readonly #crashes: number | undefined;
  readonly #stop: AbortSignal;
  readonly #say: (line: string) => void;

  constructor(folder: DataFolder, call: StartCall, say: (line: string) => void, stop: AbortSignal) {
    const { crashes } = call;
    this.#call = call;
    this.#stop = stop;
    this.#folder = folder;
    this.#crashes = crashes === undefined ? undefined : Number(crashes) || 0;
    this.#say = say;
  }

  /**
   * Returns in a process that is fit to run the parts. Call it before anything is changed or printed.
   *
   * @param isSmall false for a machine of a cluster, where the rate counts for more than the memory
   */
  async prepare(isSmall: boolean): Promise<void> {
    if (this.#crashes === undefined) {
      this.#folder.release();
      const { env, words } = this.#call;
      // Most other flags of V8 would make Node compile its own modules again at each start.
      const young = isSmall ? youngGenerationFlags("small", { env, flags: process.execArgv }) : [];
      this.#replace({ flags: [...v8PoolFlags(), ...young], ...(isSmall && { env: ONE_ARENA }) }, words, 0);
      this.#folder.lock();
    } else if (this.#crashes > 0) {
      await sleep(restartPauseMs(this.#crashes));
      await waitForRoom(this.#folder.path, this.#say, this.#stop);
    }
    const crash = (error: unknown): never => {
      const lastWords = error instanceof Error ? (error.stack ?? error.message) : String(error);
      return this.collapse({ name: "the process" }, { how: "an error", code: exitCodes.broken, lastWords });
    };
    process.on("uncaughtException", crash).on("unhandledRejection", crash);
  }

  /** Ends the process at once, as a crash would, and starts it again unless that cannot help. */
  readonly collapse = (
    { logFile, ...spec }: Pick<ProcessSpec, "name"> & Partial<ProcessSpec>,
    { how, code, lastWords }: ProcessExit,
  ): never => {
    const crashes = (process.uptime() * 1000 > FAILURES_FORGOTTEN_MS ? 0 : (this.#crashes ?? 0)) + 1;
    this.#say(
      `${nameOf(spec)} crashed (${how}): ${lastWords}${logFile === undefined ? "" : `\n  its log: ${logFile}`}`,
    );
    this.#folder.release();
    if (!this.#stop.aborted && code !== exitCodes.damaged && crashes < FAILURES_MAX) {
      // `--fresh` would now move the book aside.
      const words = this.#call.words.filter((word) => word !== "--fresh" && !isCrashesOption(word));
      this.#replace({}, words, crashes);
    }
    this.#say(`the system stops, and is not started again${adviceAfter(code, spec)}`);
    if (!this.#stop.aborted) keepContainerOpen(code, this.#call.env);
    return process.exit(code ?? exitCodes.broken);
  };

  /** A part cannot be killed alone, so the whole process starts again, unless it is ending anyway. */
  readonly killHung = (spec: ProcessSpec): void => {
    if (!this.#stop.aborted)
      this.collapse(spec, {
        how: "killed",
        code: exitCodes.broken,
        lastWords: "its shutdown has not finished",
      });
  };

  #replace({ flags = [], env }: Tuning, words: readonly string[], crashes: number): void {
    const args = [
      ...flags,
      ...process.execArgv,
      process.argv[1] ?? "",
      "start",
      ...words,
      `--${CRASHES_OPTION}=${crashes}`,
    ];
    // Unlike `spawn`, `execve` refuses a variable without a value, such as the `PATH` of a room that was given none.
    const given = Object.fromEntries(Object.entries(this.#call.env).filter(([, text]) => text !== undefined));
    replaceProcess(args, { ...THRIFTY_ALLOCATOR, ...THREAD_POOL, ...env, ...given });
  }
}

function isCrashesOption(word: string): boolean {
  return word.startsWith(`--${CRASHES_OPTION}=`);
}
