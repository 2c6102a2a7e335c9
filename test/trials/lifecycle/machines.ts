// The machines of docs/operate/separate-programs.md as processes on loopback addresses,
// and a `systemctl` that commands them.
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { type AdminCredentials, ManagedProcess, readNodeStatuses } from "@quorumbook/system";
import { CommandError, projectRoot, sourceFlags, until } from "@quorumbook/system/command";
import { builtPackage, builtProgram, exitWithParent } from "@quorumbook/test-support/programs";
import type { AuditedNodes } from "../crowd/audit.ts";
import { SystemdUnit } from "../system/systemd-unit.ts";
import { earlierRelease } from "./earlier-release.ts";
import { notingCrashes } from "../system/crashes.ts";

/** The page's ports and addresses: auth-server on 10.0.0.9, the entry point on 10.0.0.10, node N on 10.0.0.N. */
const AUTH = { host: 9, port: 8081 } as const;
const ENTRY = { host: 10, port: 8080 } as const;
const NODE_PORT = 8090;
const RAFT_PORT = 7000;
/** The nodes configured at the entry point. It skips those that are down. */
const NODES = [1, 2, 3, 4, 5, 6, 7, 8] as const;

/** How long a program may take to find out that it is too old, in ms. */
const EXIT_MS = 30_000;

const AUTH_UNIT = "quorumbook-auth";

export class Machines {
  readonly folder = mkdtempSync(join(tmpdir(), "quorumbook-lifecycle-"));
  readonly entry: string;
  /** Replaces the prefix 10.0.0. */
  readonly #network: string;
  readonly #systemctl: Server;
  readonly #processes = new Map<string, ManagedProcess>();
  readonly #say: (line: string) => void;
  #gateway: ManagedProcess | undefined;
  /** The name of the process that is meant to end by itself. */
  #mustEnd: string | undefined;

  private constructor(network: string, say: (line: string) => void) {
    this.#network = network;
    this.#say = say;
    this.entry = `http://${this.address(ENTRY.host)}:${ENTRY.port}`;
    for (const name of ["lib", "backups", "logs", "bin", "opt"]) mkdirSync(join(this.folder, name));
    symlinkSync(earlierRelease(), join(this.folder, "opt/quorumbook-1"));
    symlinkSync(builtPackage(), join(this.folder, "opt/quorumbook-2"));
    this.install("quorumbook-1");
    this.#systemctl = createServer((request, response) => {
      text(request)
        .then((body) => this.#command(JSON.parse(body) as readonly string[]))
        .then(
          () => response.end(),
          (error: unknown) => response.writeHead(500).end(String(error)),
        );
    });
  }

  /** @param network three numbers of a loopback network that nobody else uses, as `127.4.2` */
  static async open(network: string, say: (line: string) => void): Promise<Machines> {
    const machines = new Machines(network, say);
    machines.#systemctl.listen(0, "127.0.0.1");
    await once(machines.#systemctl, "listening");
    machines.#writeShims();
    machines.#startGateway();
    return machines;
  }

  address(machine: number): string {
    return `${this.#network}.${machine}`;
  }

  /** Some of the nodes, to compare their books. */
  nodes(...machines: readonly number[]): AuditedNodes {
    const addresses = new Map(machines.map((machine) => [`node${machine}`, this.address(machine)]));
    return {
      nodes: () => {
        const processes = [...addresses.keys()].map((name) => ({
          name,
          pid: this.#unit(`quorumbook-node@${name}`).identity?.pid ?? null,
          httpPort: NODE_PORT,
          raftPort: RAFT_PORT,
        }));
        return readNodeStatuses(processes, (name) => addresses.get(name) ?? "");
      },
      origins: async () =>
        new Map([...addresses].map(([name, address]) => [name, `http://${address}:${NODE_PORT}`])),
    };
  }

  /** The first admin of docs/operate/separate-programs.md. */
  get admin(): AdminCredentials {
    const [username = "", password = ""] = (this.#environment(AUTH_UNIT)["QUORUMBOOK_ADMIN"] ?? "").split(
      ":",
    );
    return { username, password };
  }

  /** Replaces the manual's addresses and folders with those of this run. */
  translate(script: string): string {
    return script
      .replaceAll("10.0.0.", `${this.#network}.`)
      .replaceAll("/opt/quorumbook", join(this.folder, "opt/quorumbook"))
      .replaceAll("/etc/quorumbook", join(this.folder, "etc"))
      .replaceAll("/var/lib/quorumbook", join(this.folder, "lib"))
      .replaceAll("/var/backups/quorumbook", join(this.folder, "backups"));
  }

  /** What the operator's shell has in its environment. */
  get shell(): NodeJS.ProcessEnv {
    const { port } = this.#systemctl.address() as AddressInfo;
    const hasAdmin = existsSync(join(this.folder, "etc/auth.env"));
    return {
      PATH: [join(this.folder, "bin"), process.env["PATH"]].join(delimiter),
      HOME: this.folder,
      NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"],
      LIFECYCLE_SYSTEMCTL: `http://127.0.0.1:${port}`,
      QUORUMBOOK_URL: this.entry,
      ...(hasAdmin && { QUORUMBOOK_USER: this.admin.username, QUORUMBOOK_PASSWORD: this.admin.password }),
    };
  }

  /** Makes a release the one that is started from now on. */
  install(release: "quorumbook-1" | "quorumbook-2"): void {
    const link = join(this.folder, "opt/quorumbook");
    rmSync(link, { force: true });
    symlinkSync(release, link);
  }

  /** Starts a node and waits for it to end by itself. @returns its exit code, and its last output */
  async startAndAwaitExit(
    node: string,
  ): Promise<{ readonly code: number | null; readonly lastWords: string }> {
    const unit = this.#unit(`quorumbook-node@${node}`);
    const before = unit.lastExit;
    this.#mustEnd = unit.spec.name;
    unit.start();
    await until(() => unit.lastExit !== before, EXIT_MS);
    await unit.stop();
    this.#mustEnd = undefined;
    const { code, lastWords } = unit.lastExit ?? { code: null, lastWords: "" };
    return { code, lastWords };
  }

  /** Destroys a host's process and disk. */
  async destroy(node: string): Promise<void> {
    await this.#processes.get(`quorumbook-node@${node}`)?.kill();
    rmSync(join(this.folder, "lib", node), { recursive: true, force: true });
  }

  /** Ends everything. */
  async close(keep: boolean): Promise<void> {
    this.#systemctl.close();
    await this.#gateway?.stop();
    await Promise.all([...this.#processes.values()].map((one) => one.stop()));
    if (!keep) rmSync(this.folder, { recursive: true, force: true });
  }

  async #command([verb, unit, ...rest]: readonly string[]): Promise<void> {
    if (unit === undefined || rest.length > 0) throw new CommandError(`systemctl takes a verb and a unit`);
    switch (verb) {
      case "start":
        this.#unit(unit).start();
        return;
      case "stop":
        await this.#unit(unit).stop();
        return;
      case "restart":
        await this.#unit(unit).stop();
        this.#unit(unit).start();
        return;
      case undefined:
      default:
        throw new CommandError(`this systemctl has no ${verb}`);
    }
  }

  #unit(name: string): ManagedProcess {
    const known = this.#processes.get(name);
    if (known !== undefined) return known;
    const made = this.#process(
      name.replace("quorumbook-", "").replace("@", "-"),
      name === AUTH_UNIT ? builtProgram("auth") : join(this.folder, "opt/quorumbook/dist/node.js"),
      this.#environment(name),
    );
    this.#processes.set(name, made);
    return made;
  }

  #process(name: string, program: string, env: Record<string, string>): ManagedProcess {
    return new ManagedProcess(
      {
        name,
        args: [exitWithParent(), program],
        env: { PATH: process.env["PATH"] ?? "", ...env },
        logFile: join(this.folder, "logs", `${name}.log`),
        readyUrl: `${this.entry}/api/cluster`,
      },
      notingCrashes(name, this.#say, () => name === this.#mustEnd),
    );
  }

  #startGateway(): void {
    this.#gateway = this.#process("gateway", builtProgram("gateway"), {
      QUORUMBOOK_HOST: this.address(ENTRY.host),
      QUORUMBOOK_GATEWAY_PORT: String(ENTRY.port),
      QUORUMBOOK_GATEWAY_AUTH: `${this.address(AUTH.host)}:${AUTH.port}`,
      QUORUMBOOK_GATEWAY_NODES: NODES.map((n) => `${this.address(n)}:${NODE_PORT}`).join(","),
    });
    this.#gateway.start();
  }

  #environment(unit: string): Record<string, string> {
    const environment = new SystemdUnit(unit, (text) => this.translate(text)).environment();
    return { ...environment, QUORUMBOOK_RATE_LIMIT: "0" };
  }

  #writeShims(): void {
    const node = `exec ${process.execPath} ${sourceFlags.join(" ")}`;
    const shims = {
      quorumbook: `exec ${process.execPath} ${builtProgram("main")} "$@"`,
      systemctl: `${node} ${join(projectRoot, "test/trials/lifecycle/systemctl.ts")} "$@"`,
      // There is one user here.
      chown: "true",
      runuser: 'while [ "$1" != -- ]; do shift; done; shift; exec "$@"',
    };
    for (const [name, line] of Object.entries(shims)) {
      writeFileSync(join(this.folder, "bin", name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
    }
  }
}
