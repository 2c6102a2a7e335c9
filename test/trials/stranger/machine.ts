// A disposable copy of this machine with one ordinary user. Its writes stay in memory, and only npm reaches the network.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { findProgram, shellWord } from "@quorumbook/raft-store/platform";
import { CommandError, projectRoot } from "@quorumbook/system/command";
import { type Environment, Program } from "@quorumbook/test-support";
import { warningsIn } from "@quorumbook/test-support/system";
import { runProgram } from "../system/run-program.ts";
import { Page } from "./page.ts";

const USER = "stranger";
export const HOME = `/home/${USER}`;
export const CHECKOUT = `${HOME}/quorumbook`;
export const ADDRESS = "10.0.0.9";
/** The outer process passes its network namespace as this file. */
const OUTER_NETWORK = "/proc/1/fd/3";
/** The manual's examples of other disks, which its reader has mounted. */
const DISKS = ["/backups", "/mnt/new-backup"];
/** How npm reaches its registry here. */
const NPM_SETTINGS = ["registry", "cafile", "proxy", "https-proxy"];
const WARNING = /\bwarn(?:ing)?[: ]/i;

const ALWAYS_NAMED = [
  // Caddy warns of what it was asked to do, and of a certificate from its own authority.
  /^caddy\.log: .*(?:admin endpoint disabled|stapling OCSP|exiting)/,
];

export interface RunOptions {
  /** It may reach npm's registry, and none of this trial's servers. */
  readonly isOnline?: boolean;
  readonly input?: string;
  /** The exit code that the manual gives for this case. */
  readonly code?: number;
}

export class Machine {
  /** The reader's folder. */
  cwd = HOME;
  readonly #root: string;
  readonly #base: Environment;
  #named: RegExp[] = [];

  private constructor(root: string, base: Environment) {
    this.#root = root;
    this.#base = base;
  }

  /** Must run in namespaces of its own. @param revision is cloned into the user's empty home */
  static async open(folder: string, revision: string): Promise<Machine> {
    const [root = "", upper = "", work = ""] = ["root", "upper", "work"].map((name) => join(folder, name));
    await mount("-t", "tmpfs", "-o", "mode=755", "tmpfs", folder);
    for (const path of [root, upper, work]) mkdirSync(path);
    await mount("-t", "overlay", "-o", `lowerdir=/,upperdir=${upper},workdir=${work}`, "overlay", root);
    for (const path of ["/dev", "/proc"]) await mount("--rbind", path, root + path);
    await runProgram("ip", "link", "add", "eth0", "type", "veth", "peer", "name", "switch");
    await runProgram("ip", "address", "add", `${ADDRESS}/24`, "dev", "eth0");
    for (const link of ["lo", "switch", "eth0"]) await runProgram("ip", "link", "set", link, "up");
    const names = `127.0.0.1 bets.example kickers.example\n${ADDRESS} db.internal\n`;
    writeFileSync(`${root}/etc/hosts`, `${readFileSync("/etc/hosts", "utf8")}\n${names}`);
    writeFileSync(`${root}/etc/resolv.conf`, readFileSync("/etc/resolv.conf"));
    writeFileSync(`${root}/etc/sudoers.d/${USER}`, `Defaults !fqdn\n${USER} ALL=(ALL) NOPASSWD: ALL\n`);
    await runProgram("chroot", root, "useradd", "--home-dir", HOME, "--user-group", USER);
    await runProgram("git", "clone", "--quiet", "--no-hardlinks", projectRoot, root + CHECKOUT);
    await runProgram("git", "-C", root + CHECKOUT, "checkout", "--quiet", revision);
    for (const disk of DISKS) {
      mkdirSync(root + disk, { recursive: true });
      await mount("-t", "tmpfs", "-o", "mode=755", "tmpfs", root + disk);
    }
    await runProgram("chroot", root, "chown", "-R", `${USER}:`, HOME, ...DISKS);
    return new Machine(root, { HOME, USER, PATH: usersPath(), ...(await npmSettings()) });
  }

  /** A path of that machine, as this process reaches it. */
  file(path: string): string {
    return join(this.#root, path.startsWith("/") ? path : join(this.cwd, path));
  }

  page(path: string, heading?: string): Page {
    return new Page(path, readFileSync(this.file(`${CHECKOUT}/${path}`), "utf8"), heading);
  }

  /** Goes into a folder of the user's home, and creates it if necessary. */
  async enter(name: string): Promise<void> {
    this.cwd = HOME;
    await this.run(`mkdir -p ${name}`);
    this.cwd = `${HOME}/${name}`;
  }

  /** Allows these warnings until the present path ends. */
  expectWarnings(...named: readonly RegExp[]): void {
    this.#named.push(...named);
  }

  /** Begins a command in a new shell of the user. */
  launch(command: string, options: RunOptions = {}): Program {
    return this.#launch(command, command, options);
  }

  #launch(command: string, script: string, { isOnline = false, input }: RunOptions): Program {
    process.stderr.write(`stranger: ${this.cwd.replace(HOME, "~")}$ ${command}\n`);
    const network = isOnline ? ["nsenter", `--net=${OUTER_NETWORK}`] : [];
    const asUser = ["chroot", `--userspec=${USER}:${USER}`, this.#root, "env", "-i", `--chdir=${this.cwd}`];
    const variables = Object.entries(this.#base).map(([name, value]) => `${name}=${value}`);
    const words = [...network, ...asUser, ...variables, "bash", "-o", "pipefail", "-c", script];
    return new Program(words, { name: command, ...(input !== undefined && { input }) });
  }

  /** The same under a pseudo-terminal. */
  launchInTerminal(command: string): Program {
    // Like an interactive shell, this one outlives Ctrl-C.
    const script = shellWord(`trap : INT; ${command}`);
    return this.#launch(
      command,
      `SHELL=/bin/bash exec script --quiet --return --command ${script} /dev/null`,
      {},
    );
  }

  async run(command: string, options: RunOptions = {}): Promise<string> {
    return await this.finish(this.launch(command, { input: "", ...options }), options.code);
  }

  /** Waits for a program's end. @returns its output @throws CommandError after another exit code, or a warning */
  async finish(program: Program, code = 0): Promise<string> {
    const ended = await program.ended;
    if (ended !== code)
      throw new CommandError(`${program.name} ended with ${ended}:\n${program.output.slice(-3_000)}`);
    this.#refuse(program.output.split("\n").filter((line) => WARNING.test(line)));
    return program.output;
  }

  /** Presses Ctrl-C in the terminal of a book. */
  async interrupt(program: Program): Promise<void> {
    program.child.stdin?.write("\u0003");
    await this.finish(program);
  }

  /** Reads the logs of the book in the present folder. */
  checkLogs(): void {
    this.#refuse(warningsIn(this.file("data")));
  }

  endPath(): void {
    this.checkLogs();
    this.#named = [];
  }

  #refuse(warnings: readonly string[]): void {
    const unnamed = warnings.filter(
      (line) => ![...ALWAYS_NAMED, ...this.#named].some((one) => one.test(line)),
    );
    if (unnamed.length > 0)
      throw new CommandError(`the trial does not name these warnings:\n${unnamed.join("\n")}`);
  }
}

function mount(...words: readonly string[]): Promise<string> {
  return runProgram("mount", "--no-mtab", ...words);
}

/** It has the machine's Node, and none of this checkout's programs. */
function usersPath(): string {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((one) => !one.includes("node_modules"));
  const node = folders.map((folder) => findProgram("node", folder)).find((one) => one !== undefined);
  return ["/usr/local/bin", ...(node === undefined ? [] : [dirname(node)]), "/usr/bin", "/bin"].join(
    delimiter,
  );
}

async function npmSettings(): Promise<Environment> {
  const settings = JSON.parse(await runProgram("npm", "config", "list", "--json")) as Record<
    string,
    string | null
  >;
  return Object.fromEntries(
    NPM_SETTINGS.flatMap((name) =>
      settings[name] ? [[`npm_config_${name.replace("-", "_")}`, settings[name]]] : [],
    ),
  );
}
