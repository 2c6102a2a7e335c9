// Containers without a container engine: each has a network namespace on one bridge, and a read-only root file system
// that bubblewrap builds. It must run inside the enclosure, so that nothing of it stays on the machine.
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { builtPackage } from "@quorumbook/test-support/programs";
import { watchLog } from "@quorumbook/test-support/trial";
import { runProgram } from "../system/run-program.ts";

export type Environment = Readonly<Record<string, string>>;

export interface Mount {
  readonly from: string;
  readonly to: string;
  readonly readOnly?: boolean;
}

export interface Container {
  readonly command: readonly string[];
  /** Also its group. */
  readonly uid: number;
  readonly env: Environment;
  readonly mounts: readonly Mount[];
  readonly workingFolder?: string;
  /** The folder that has its programs and libraries. By default, they are this machine's. */
  readonly root?: string;
}

export const RELEASE = "/opt/quorumbook";
const SYSTEM_FOLDERS = ["/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/alternatives"];
const ip = (words: string) => runProgram("ip", ...words.split(" "));

export class Site {
  /** The address of this process on the site's network. */
  readonly hub: string;
  readonly #name: string;
  readonly #folder: string;
  readonly #hosts = new Map<string, string>();
  readonly #running = new Map<string, ChildProcess>();
  readonly #containers = new Map<string, Container>();
  readonly #plugged = new Set<string>();

  private constructor(name: string, folder: string, hub: string) {
    this.#name = name;
    this.#folder = folder;
    this.hub = hub;
  }

  /** @param network the first three numbers of all addresses */
  static async open(parent: string, name: string, network: string): Promise<Site> {
    const site = new Site(name, join(parent, name), `${network}.254`);
    await ip(`link add ${name} address 02:00:00:00:00:01 up type bridge`);
    await ip(`addr add ${site.hub}/24 dev ${name}`);
    site.write("etc/passwd", "root:x:0:0::/:/bin/sh\nnobody:x:65534:65534::/:/bin/sh\n");
    site.write("etc/group", "root:x:0:\nnogroup:x:65534:\n");
    site.name("localhost", "127.0.0.1");
    // The links of the build would lead out of a container.
    await runProgram("cp", "-RL", `${builtPackage()}/.`, site.folder("../release"));
    return site;
  }

  /** Makes a folder of this site, and returns its path. */
  folder(name: string): string {
    const path = join(this.#folder, name);
    mkdirSync(path, { recursive: true });
    return path;
  }

  write(name: string, content: string): string {
    this.folder(dirname(name));
    writeFileSync(join(this.#folder, name), content);
    return join(this.#folder, name);
  }

  /** Gives a host name its address, also for running containers. */
  name(host: string, address: string): void {
    this.#hosts.set(host, address);
    this.write("etc/hosts", [...this.#hosts].map(([name, at]) => `${at} ${name}\n`).join(""));
  }

  /** Runs a container to its end, without a network. */
  run(container: Container): Promise<string> {
    return runProgram("bwrap", "--unshare-net", ...this.#sandbox(container));
  }

  async start(host: string, address: string, container: Container): Promise<void> {
    this.name(host, address);
    if (!this.#plugged.has(address)) await this.#plug(address);
    const log = openSync(join(this.#folder, `${host}.log`), "a");
    watchLog(join(this.#folder, `${host}.log`));
    const info = openSync(join(this.#folder, `${host}.json`), "w");
    const command = [`--net=/run/netns/${address}`, "bwrap", "--info-fd", "4", ...this.#sandbox(container)];
    const child = spawn("nsenter", command, { stdio: ["ignore", log, log, "pipe", info] });
    closeSync(log);
    closeSync(info);
    this.#containers.set(host, container);
    this.#running.set(host, child);
    child.once("close", () => this.#running.delete(host));
  }

  /** Runs a script inside a running container, as `docker exec` does. */
  exec(host: string, script: string): Promise<string> {
    const {
      uid,
      env,
      workingFolder = RELEASE,
    } = this.#containers.get(host) ?? assert.fail(`${host} was not started`);
    const pid = /"child-pid": (\d+)/.exec(readFileSync(join(this.#folder, `${host}.json`), "utf8"))?.[1];
    const enter = `--target ${pid} --mount --net --pid --root --setuid ${uid} --setgid ${uid} env -i -C ${workingFolder}`;
    return runProgram(
      "nsenter",
      ...enter.split(" "),
      ...Object.entries(env).map((pair) => pair.join("=")),
      "sh",
      "-ec",
      script,
    );
  }

  /** All that the containers of this name have printed. */
  output(host: string): string {
    return readFileSync(join(this.#folder, `${host}.log`), "utf8");
  }

  async setCable(address: string, state: "up" | "down"): Promise<void> {
    await ip(`link set v${address} ${state}`);
  }

  /** Kills a container. Its extra pipe closes when the last process in it has ended. */
  async kill(host: string): Promise<void> {
    const child = this.#running.get(host);
    child?.kill("SIGKILL");
    if (child !== undefined) await once(child, "close");
  }

  async close(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((host) => this.kill(host)));
  }

  async #plug(address: string): Promise<void> {
    this.#plugged.add(address);
    await ip(`netns add ${address}`);
    await ip(`link add v${address} master ${this.#name} up type veth peer name eth0 netns ${address}`);
    for (const words of [`addr add ${address}/24 dev eth0`, "link set eth0 up", "link set lo up"]) {
      await ip(`-n ${address} ${words}`);
    }
  }

  #sandbox({ command, uid, env, mounts, workingFolder = RELEASE, root = "" }: Container): string[] {
    const all: Mount[] = [
      { from: this.folder("../release"), to: RELEASE, readOnly: true },
      { from: process.execPath, to: "/opt/node/node", readOnly: true },
      ...["hosts", "passwd", "group"].map((file) => ({
        from: join(this.#folder, "etc", file),
        to: `/etc/${file}`,
        readOnly: true,
      })),
      ...mounts,
    ];
    const variables = {
      PATH: "/opt/node:/usr/bin:/usr/sbin",
      ...env,
    };
    return [
      "--unshare-pid --die-with-parent --clearenv --proc /proc --dev /dev --chmod 1777 /dev/shm --perms 1777 --tmpfs /tmp --tmpfs /run --dir /etc".split(
        " ",
      ),
      SYSTEM_FOLDERS.flatMap((folder) => ["--ro-bind-try", root + folder, folder]),
      all.flatMap(({ from, to, readOnly }) => [
        "--dir",
        dirname(to),
        readOnly ? "--ro-bind" : "--bind",
        from,
        to,
      ]),
      Object.entries(variables).flatMap((pair) => ["--setenv", ...pair]),
      `--remount-ro / --chdir ${workingFolder} setpriv --reuid ${uid} --regid ${uid} --clear-groups`.split(
        " ",
      ),
      command,
    ].flat();
  }
}
