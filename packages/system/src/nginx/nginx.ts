import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  findProgram,
  hasSignals,
  readDisposable,
  writeDisposableSync,
} from "@quorumbook/raft-store/platform";
import { identityOf, isAlive, type ProcessIdentity, signalIfAlive } from "../processes/process-identity.ts";
import type { GatewaySettings } from "@quorumbook/entry-point";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { until } from "../lib/until.ts";
import { entryPointConfig, mainConfig } from "./render-config.ts";

/** Distributions install nginx in a folder that is only on root's PATH. */
const MORE_FOLDERS = ["/usr/sbin", "/usr/local/sbin", "/opt/homebrew/bin"];
/** How long nginx may take to listen, in ms. */
const START_MS = 10_000;
/** How long running requests may take after a stop. */
const DRAIN_MS = 2_000;

/** @returns the program's path, or undefined where it is not installed */
export function findNginx(path: string, moreFolders = MORE_FOLDERS): string | undefined {
  return findProgram("nginx", path, moreFolders);
}

/** @throws CommandError (exit 78) that says how to get it */
export function requireNginx(path: string, moreFolders = MORE_FOLDERS): string {
  if (!hasSignals)
    throw new CommandError(
      "--nginx needs signals, which Windows lacks. Leave it out to use the built-in gateway",
      exitCodes.config,
    );
  const program = findNginx(path, moreFolders);
  if (program !== undefined) return program;
  throw new CommandError(
    "nginx is not installed (looked for it in PATH and /usr/sbin): install it (apt-get install nginx, " +
      "brew install nginx), or leave --nginx out to use the built-in gateway",
    exitCodes.config,
  );
}

/** A real nginx as the entry point: its configuration is the one of deploy/nginx. */
export class Nginx {
  readonly #child: ChildProcess;
  readonly #folder: string;
  readonly #pidFile: string | undefined;
  readonly #settings: GatewaySettings;
  readonly #program: string;

  private constructor(
    child: ChildProcess,
    folder: string,
    remembered: string | undefined,
    settings: GatewaySettings,
    program: string,
  ) {
    this.#child = child;
    this.#folder = folder;
    this.#pidFile = remembered;
    this.#settings = settings;
    this.#program = program;
  }

  /**
   * Starts nginx, and resolves once it listens.
   *
   * @param pidFile a file that records the process, so that the next start can stop an orphan
   * @throws CommandError with nginx's message if it does not start
   */
  static async open(settings: GatewaySettings, path: string, pidFile?: string): Promise<Nginx> {
    const program = requireNginx(path);
    if (pidFile !== undefined) await stopOrphan(pidFile);
    // When root starts nginx, the workers run as another user and need access to their temporary files.
    const folder = mkdtempSync(join(tmpdir(), "quorumbook-nginx-"));
    chmodSync(folder, 0o711);
    try {
      const arguments_ = configure(program, folder, settings);
      const child = spawn(program, arguments_, { stdio: ["ignore", "inherit", "inherit"] });
      if (pidFile !== undefined && child.pid !== undefined) {
        writeDisposableSync(pidFile, JSON.stringify(identityOf(child.pid)));
      }
      const nginx = new Nginx(child, folder, pidFile, settings, program);
      const listens = await until(async () => {
        return child.exitCode !== null || (await isListening(settings.host, settings.port));
      }, START_MS);
      if (listens !== true || child.exitCode !== null) {
        await nginx.close();
        throw new CommandError(
          `nginx does not listen on ${settings.host}:${settings.port}; see its error above`,
        );
      }
      return nginx;
    } catch (error) {
      rmSync(folder, { recursive: true, force: true });
      throw error;
    }
  }

  /** Uses these nodes from now on. Nginx's old workers finish the running requests. */
  async setNodes(nodes: GatewaySettings["nodes"]): Promise<void> {
    configure(this.#program, this.#folder, { ...this.#settings, nodes });
    this.#child.kill("SIGHUP");
  }

  /** Resolves when it has ended by itself or by `close`. */
  async ended(): Promise<void> {
    if (this.#child.exitCode === null && this.#child.signalCode === null) await once(this.#child, "exit");
  }

  /** Stops listening, gives running requests a moment to finish, and closes everything. */
  async close(): Promise<void> {
    const ended = this.ended();
    this.#child.kill("SIGQUIT");
    const cut = setTimeout(() => this.#child.kill("SIGTERM"), DRAIN_MS);
    await ended;
    clearTimeout(cut);
    rmSync(this.#folder, { recursive: true, force: true });
    if (this.#pidFile !== undefined) rmSync(this.#pidFile, { force: true });
  }
}

/** Writes the configuration. @returns nginx's arguments @throws CommandError where nginx refuses it */
function configure(program: string, folder: string, settings: GatewaySettings): readonly string[] {
  const config = join(folder, "nginx.conf");
  writeDisposableSync(config, mainConfig(folder, entryPointConfig(settings)), { inPlace: "w", mode: 0o644 });
  const arguments_ = ["-p", folder, "-c", config, "-e", "stderr"];
  check(program, arguments_);
  return arguments_;
}

/** Tests the configuration first, to report nginx's message and not only an exit code. */
function check(program: string, arguments_: readonly string[]): void {
  try {
    execFileSync(program, [...arguments_, "-t", "-q"], { stdio: ["ignore", "ignore", "pipe"] });
  } catch (error) {
    const output = error instanceof Error && "stderr" in error ? String(error.stderr).trim() : String(error);
    throw new CommandError(`the nginx configuration is invalid: ${output}`, exitCodes.config, {
      cause: error,
    });
  }
}

function isListening(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = connect(port, host);
    probe.once("connect", () => {
      probe.destroy();
      resolve(true);
    });
    probe.once("error", () => resolve(false));
  });
}

async function stopOrphan(file: string): Promise<void> {
  const identity = readDisposable<ProcessIdentity>(file);
  if (identity === undefined) return;
  if (signalIfAlive(identity, "SIGTERM")) await until(() => !isAlive(identity), DRAIN_MS);
  signalIfAlive(identity, "SIGKILL");
  rmSync(file, { force: true });
}
