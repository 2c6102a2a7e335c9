// One site of an operator: a system of one node and the example cashier, in a folder of their own.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { CommandError, projectRoot, until } from "@quorumbook/system/command";
import { builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import { forgetIndexes, noteCrashesIn } from "@quorumbook/test-support";
import { Entry } from "../entry.ts";

export const PATIENCE_MS = 180_000;

export class Premises {
  readonly entry: Entry;
  readonly #home: string;
  readonly #env: NodeJS.ProcessEnv;
  #system: ChildProcess | undefined;
  #cashier: ChildProcess | undefined;

  /** @param settings are all that it gets. The caller's own could name a real book */
  constructor(home: string, port: number, settings: NodeJS.ProcessEnv) {
    const { PATH, NODE_COMPILE_CACHE } = process.env;
    const own = {
      PORT: String(port),
      QUORUMBOOK_URL: `http://127.0.0.1:${port}`,
      QUORUMBOOK_DATA: join(home, "data"),
    };
    mkdirSync(home, { recursive: true });
    this.#home = home;
    this.#env = { PATH, NODE_COMPILE_CACHE, ...settings, ...own };
    this.entry = new Entry(port);
  }

  /** Runs a command that ends, and returns its JSON. @throws if its exit code is not 0 */
  async run<Answer>(words: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<Answer> {
    const args = [builtProgram("main"), ...words, "--json"];
    const { stdout } = await promisify(execFile)(process.execPath, args, {
      cwd: this.#home,
      env: { ...this.#env, ...env },
    }).catch((error: Error & { stdout: string }) => {
      throw new CommandError(`${error.message}${error.stdout}`);
    });
    return JSON.parse(stdout) as Answer;
  }

  /** Runs a command that starts the system, and waits until the book answers. */
  async serve(words: readonly string[]): Promise<void> {
    // Another book may have had this port.
    forgetIndexes();
    const child = this.#spawn("system", [builtProgram("main"), ...words], this.#home, {});
    this.#system = child;
    const answers = async (path: string) => (await this.entry.once(path, {}))?.status === 200;
    const isUp = async () =>
      (await answers("/api/rules?consistency=linearizable")) && answers("/api/auth/.well-known/jwks.json");
    if (
      (await until(async () => child.exitCode !== null || isUp(), PATIENCE_MS, 250)) !== true ||
      child.exitCode !== null
    )
      throw new CommandError(`${words[0]} failed in ${this.#home}`);
  }

  async startCashier(settings: NodeJS.ProcessEnv): Promise<void> {
    const folder = join(this.#home, "cashier");
    mkdirSync(folder, { recursive: true });
    const program = ["--conditions=@quorumbook/source", join(projectRoot, "examples/cashier/main.ts")];
    const child = this.#spawn("cashier", program, folder, settings);
    this.#cashier = child;
    await Promise.race([once(child.stdout, "data"), once(child, "exit")]);
    if (child.exitCode !== null) throw new CommandError(`the cashier failed in ${this.#home}`);
  }

  /** Kills every process without warning, and deletes the cashier's folder. The book's stays, so that the site can come back. */
  async burn(): Promise<void> {
    const alive = [this.#system, this.#cashier].flatMap((child) =>
      child?.exitCode === null && child.signalCode === null ? child : [],
    );
    const ended = alive.map((child) => once(child, "exit"));
    // The supervisor would start the servers again if it lived, and they would stop in order if it died first.
    for (const child of alive) child.kill("SIGSTOP");
    if (this.#system !== undefined && alive.includes(this.#system)) this.#killServers();
    for (const child of alive) child.kill("SIGKILL");
    await Promise.all(ended);
    rmSync(join(this.#home, "cashier"), { recursive: true, force: true });
  }

  #killServers(): void {
    try {
      const { processes } = JSON.parse(readFileSync(join(this.#home, "data/cluster.json"), "utf8")) as {
        processes: { identity: { pid: number } }[];
      };
      for (const { identity } of processes) process.kill(identity.pid, "SIGKILL");
    } catch (error) {
      // It has no servers yet, or one has ended. The others end with their supervisor.
      if (!["ENOENT", "ESRCH"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    }
  }

  #spawn(name: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv) {
    const child = spawn(process.execPath, [exitWithParent(), ...args], {
      cwd,
      env: { ...this.#env, ...env },
    });
    const log = createWriteStream(join(this.#home, `${name}.log`), { flags: "a" });
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => log.write(text));
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on("line", noteCrashesIn);
    child.once("close", () => log.end());
    return child;
  }
}
