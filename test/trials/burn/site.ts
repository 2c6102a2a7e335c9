// A system in a temporary folder, run by the command `quorumbook`, with a continuous backup that outlives it.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { BookCopy, placeOf } from "@quorumbook/node-server/operations";
import { CommandError, until } from "@quorumbook/system/command";
import { forgetIndexes, noteCrashesIn, startS3 } from "@quorumbook/test-support";
import { findFreeEntryPort } from "@quorumbook/test-support/entry-port";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";

export const PASSWORD = "a password for the trial";
export const KEY_FILE = "backup.key";
const START_MS = 150_000;

export class Site {
  readonly home: string;
  readonly port: number;
  /** The backup's URL or folder. */
  readonly address: string;
  readonly #s3: Awaited<ReturnType<typeof startS3>>;
  readonly #env: NodeJS.ProcessEnv;
  #running: { readonly child: ChildProcess; readonly ended: Promise<unknown> } | undefined;

  private constructor(home: string, port: number, s3: Awaited<ReturnType<typeof startS3>>) {
    this.home = home;
    this.port = port;
    this.address = s3 === undefined ? join(home, "backups") : "s3://backups/book";
    this.#s3 = s3;
    // The caller's own settings could name a real book, database or bucket.
    const { PATH, NODE_COMPILE_CACHE } = process.env;
    this.#env = {
      PATH,
      NODE_COMPILE_CACHE,
      ...s3?.env,
      PORT: String(port),
      QUORUMBOOK_DATA: join(home, "data"),
      QUORUMBOOK_ADMIN: `admin:${PASSWORD}`,
      QUORUMBOOK_BACKUP_URL: this.address,
      QUORUMBOOK_BANKROLL: "100000000000",
      QUORUMBOOK_RATE_LIMIT: "0",
    };
  }

  static async create(): Promise<Site> {
    const home = await mkdtemp(join(tmpdir(), "quorumbook-burn-"));
    const s3 = await startS3(join(home, "s3"), "backups");
    return new Site(home, await findFreeEntryPort(3), s3);
  }

  async start(): Promise<void> {
    this.#env["QUORUMBOOK_BACKUP_KEY"] = (await this.run("backup-key", KEY_FILE))["publicKey"];
    await this.serve("start");
  }

  /** Runs a command that ends, and returns its JSON. */
  async run(...words: readonly string[]): Promise<Record<string, string>> {
    const args = [builtProgram("main"), ...words, "--json"];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: this.home, env: this.#env });
    return JSON.parse(stdout) as Record<string, string>;
  }

  /** Runs a command that starts the system, and returns its output once that is ready. */
  async serve(...words: readonly string[]): Promise<string> {
    const child = spawn(process.execPath, [exitWithParent(), builtProgram("main"), ...words], {
      cwd: this.home,
      env: this.#env,
    });
    this.#running = { child, ended: once(child, "exit") };
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += String(text)));
    child.once("exit", () => noteCrashesIn(output));
    await until(() => output.includes("is ready:") || child.exitCode !== null, START_MS);
    if (!output.includes("is ready:")) throw new CommandError(`${words[0]} failed:\n${output}`);
    return output;
  }

  /** The backup of one book. */
  copyOf(bookId: string): BookCopy {
    return new BookCopy(placeOf(this.address, this.#env, "the address"), bookId);
  }

  /** Kills every process without warning, and deletes the data. @returns the time of the kill */
  async burn(): Promise<number> {
    const { processes } = JSON.parse(await readFile(join(this.home, "data/cluster.json"), "utf8")) as {
      processes: { identity: { pid: number } }[];
    };
    // The supervisor would start them again if it lived, and they would stop in order if it died first.
    this.#running?.child.kill("SIGSTOP");
    for (const { identity } of processes) process.kill(identity.pid, "SIGKILL");
    const at = Date.now();
    this.#running?.child.kill("SIGKILL");
    await this.#running?.ended;
    await rm(join(this.home, "data"), { recursive: true, maxRetries: 5 });
    forgetIndexes();
    return at;
  }

  async close(keepsData: boolean): Promise<void> {
    this.#running?.child.kill("SIGTERM");
    this.#running?.child.kill("SIGCONT");
    await this.#running?.ended;
    await this.#s3?.stop();
    if (!keepsData) await rm(this.home, { recursive: true, force: true });
  }
}
