import { fail } from "node:assert";
import { type ChildProcess, spawn } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { noteCrashesIn, watchExit } from "./crashes.ts";
import { afterDeath, endLater, showOnFailure } from "./lifetime.ts";
import { unscrambled, withScrambling } from "./scramble.ts";
import { waitFor } from "./wait-for.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

export interface ProgramOptions {
  /** It gets these, and of this process's variables only `INHERITED`. */
  readonly env?: Environment;
  readonly cwd?: string;
  /** Its standard input. Without this, the input stays open. */
  readonly input?: string;
  /** A file descriptor in the place of `out`. */
  readonly stdout?: number;
  /** Opens Node's channel for `child.send`. */
  readonly hasChannel?: boolean;
  /** For messages. */
  readonly name?: string;
  /** It ends with the file, and not with the test that starts it. */
  readonly isShared?: boolean;
}

export interface Ended {
  /** Null if a signal ended it. */
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
  /** Both streams, in the order of their arrival. */
  readonly output: string;
}

const INHERITED = ["PATH", "TMPDIR", "NODE_COMPILE_CACHE", "QUORUMBOOK_ARCHIVE_TEST_ROWS"];
const SHOWN_CHARACTERS = 2_000;
/** From SIGTERM to SIGKILL, when a test has ended. */
const GRACE_MS = 60_000;
/** The same for the shell, which gives a group ten seconds. */
const END_GROUP =
  'kill -TERM "-$0"; kill -CONT "-$0"; for _ in 1 2 3 4 5 6 7 8 9 10; do sleep 1; kill -0 "-$0" || exit; done; kill -KILL "-$0"';

/**
 * A running program, in a process group of its own. The group ends with the test that started it, or else with the file,
 * and at the latest with this process. A test that fails shows its output, and a crash fails the test.
 */
export class Program {
  readonly child: ChildProcess;
  readonly name: string;
  /** Its exit code, once all its output is read. Null if a signal ended it. */
  readonly ended: Promise<number | null>;
  out = "";
  err = "";
  /** Both streams, in the order of their arrival. */
  output = "";
  hasEnded = false;
  /** Its test is over, and may have taken its folder or its database away. */
  #isDiscarded = false;
  readonly #openLine = { out: "", err: "" };

  constructor([file = "", ...words]: readonly string[], options: ProgramOptions = {}) {
    const inherited = Object.fromEntries(INHERITED.map((name) => [name, process.env[name]]));
    const child = spawn(file, words, {
      cwd: options.cwd,
      env: withScrambling({ ...inherited, ...options.env }),
      stdio: ["pipe", options.stdout ?? "pipe", "pipe", ...(options.hasChannel ? ["ipc" as const] : [])],
      detached: true,
    });
    this.child = child;
    this.name = options.name ?? nameOf([file, ...words]);
    const callOff = child.pid === undefined ? undefined : afterDeath(END_GROUP, String(child.pid));
    child.stdout?.setEncoding("utf8").on("data", (text: string) => this.#hear("out", unscrambled(text)));
    child.stderr?.setEncoding("utf8").on("data", (text: string) => this.#hear("err", unscrambled(text)));
    child.on("error", (error) => this.#hear("err", `${error.message}\n`));
    // It may end without reading its input.
    child.stdin?.on("error", () => undefined);
    if (options.input !== undefined) child.stdin?.end(options.input);
    this.ended = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        this.hasEnded = true;
        if (!this.#isDiscarded) watchExit(this.name, [file, ...words], signal ?? code, this.err);
        callOff?.();
        resolve(code);
      });
    });
    endLater(() => this.end(), options.isShared);
    showOnFailure(() => `${this.#state()}:\n${this.output.slice(-SHOWN_CHARACTERS)}`);
  }

  get pid(): number {
    return this.child.pid ?? fail(`${this.name} could not be started`);
  }

  /** Waits for a condition that needs this program. It fails at once if the program ends before. */
  waitFor<Value>(
    what: string,
    condition: () => Value | undefined | false | Promise<Value | undefined | false>,
    withinMs?: number,
  ): Promise<Value> {
    return waitFor<Value>(
      `${this.name} ${what}`,
      () => {
        if (!this.hasEnded) return condition();
        // CI shows only the first line of an error.
        const lastLine = this.output.trimEnd().split("\n").at(-1);
        return fail(
          `${this.#state()} before it ${what}: ${lastLine}\n${this.output.slice(-SHOWN_CHARACTERS)}`,
        );
      },
      withinMs,
    );
  }

  /** Waits until it has printed this so many times. @returns the first group of a pattern, or else the text */
  async says(text: string | RegExp, times = 1): Promise<string> {
    const said = (): string | undefined => {
      if (typeof text === "string") return this.output.split(text).length > times ? text : undefined;
      const found = [...this.output.matchAll(new RegExp(text, `${text.flags}g`))][times - 1];
      return found?.[1] ?? found?.[0];
    };
    const what = `says ${String(text)}`;
    // Its last words count too.
    await waitFor(`${this.name} ${what}`, () => this.hasEnded || said());
    return said() ?? this.waitFor(what, said);
  }

  /** Waits for the banner of `quorumbook start` or `demo`. */
  async ready(times = 1): Promise<void> {
    await this.says("Quorumbook is ready", times);
  }

  /** Sends a signal to the program alone, and waits for its end. @returns its exit code */
  stop(signal: NodeJS.Signals = "SIGTERM"): Promise<number | null> {
    this.child.kill(signal);
    return this.ended;
  }

  /** Waits until SIGSTOP has reached every thread. On a busy machine, some go on answering for a while. */
  async pause(): Promise<void> {
    this.child.kill("SIGSTOP");
    await this.waitFor("stands still", () =>
      readdirSync(`/proc/${this.pid}/task`).every((thread) => statOf(Number(thread))?.[0] === "T"),
    );
  }

  resume(): void {
    this.child.kill("SIGCONT");
  }

  /** As Ctrl-C in a terminal does. */
  signalGroup(signal: NodeJS.Signals): void {
    if (!this.hasEnded && this.child.pid !== undefined) signalIfThere(-this.child.pid, signal);
  }

  /** Ends it and its group, even if they are paused or do not listen. */
  async end(): Promise<void> {
    if (this.hasEnded) return;
    this.#isDiscarded = true;
    this.signalGroup("SIGTERM");
    this.signalGroup("SIGCONT");
    const force = setTimeout(() => {
      for (const pid of this.processes()) signalIfThere(pid, "SIGKILL");
      this.signalGroup("SIGKILL");
    }, GRACE_MS);
    await this.ended;
    clearTimeout(force);
  }

  /** The program's process, and all that descend from it. */
  processes(): number[] {
    const all = readdirSync("/proc").flatMap((name) => (/^\d+$/.test(name) ? Number(name) : []));
    const parents = new Map(all.map((pid) => [pid, Number(statOf(pid)?.[1])]));
    const family = [this.pid].filter((pid) => parents.get(pid) === process.pid);
    // The loop also visits what it adds.
    for (const parent of family) family.push(...all.filter((pid) => parents.get(pid) === parent));
    return family;
  }

  #hear(stream: "out" | "err", text: string): void {
    this[stream] += text;
    this.output += text;
    const lines = (this.#openLine[stream] + text).split("\n");
    this.#openLine[stream] = lines.pop() ?? "";
    if (!this.#isDiscarded) for (const line of lines) noteCrashesIn(line);
  }

  #state(): string {
    const how = this.child.signalCode ?? this.child.exitCode;
    return how === null ? `${this.name} still runs` : `${this.name} ended with ${how}`;
  }
}

/** Runs a program to its end. */
export async function runToEnd(command: readonly string[], options: ProgramOptions = {}): Promise<Ended> {
  const program = new Program(command, { input: "", ...options });
  const code = await program.ended;
  return { code, out: program.out, err: program.err, output: program.output };
}

/** The same for a program that must succeed. @returns its standard output */
export async function outputOf(command: readonly string[], options: ProgramOptions = {}): Promise<string> {
  const { code, out, err } = await runToEnd(command, options);
  if (code !== 0) throw new Error(`${nameOf(command)} ended with ${code}: ${err || out}`);
  return out;
}

/** The command that runs a TypeScript file of this checkout. */
export function fromSource(file: string, ...words: readonly string[]): string[] {
  return [process.execPath, "--conditions=@quorumbook/source", file, ...words];
}

export function isRunning(pid: number): boolean {
  const state = statOf(pid)?.[0];
  return state !== undefined && state !== "Z";
}

function nameOf(command: readonly string[]): string {
  const words = command.filter(
    (word) => word !== process.execPath && !/^--(?:import|conditions)=/.test(word),
  );
  return words
    .map((word) => basename(word))
    .join(" ")
    .slice(0, 80);
}

function signalIfThere(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}

/** The state of a process, its parent, and so on. */
function statOf(pid: number): readonly string[] | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  } catch {
    return undefined; // it has ended meanwhile
  }
}
