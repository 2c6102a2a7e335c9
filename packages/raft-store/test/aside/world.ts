// A cluster of buggy machines on the simulator's time, network and disks. It notes every result that any process has told
// anybody, and fails as soon as two of them disagree about an entry.
import { resolveTuning } from "../../src/config.ts";
import { configuration, NO_MEMBERS } from "../../src/core/configuration.ts";
import { type Random, seededRandom } from "../../src/core/random.ts";
import { commandMachine, commandSetAside } from "../../src/driver/commands/command-machine.ts";
import { openDataDirectory } from "../../src/driver/disk/recover.ts";
import type { RaftError } from "../../src/errors.ts";
import { RaftNode } from "../../src/raft-node.ts";
import { chance, derivedSeed } from "../../src/simulator/cluster/chance.ts";
import { SimDisk } from "../../src/simulator/cluster/sim-disk.ts";
import { SimNetwork } from "../../src/simulator/cluster/sim-network.ts";
import { SimRuntime } from "../../src/simulator/cluster/sim-runtime.ts";
import { quiescent, VirtualTime } from "../../src/simulator/cluster/virtual-time.ts";
import { decodeMessage } from "../../src/transport/message-codec.ts";
import { nodeId, type NodeId } from "../../src/units.ts";
import { type Bug, BuggyMachine, CODEC, type Result } from "./buggy-machine.ts";

export const DIRECTORY = "/data";
const PATIENCE_MS = 20_000;

export interface WorldOptions {
  readonly voters?: number;
  readonly snapshotAfterBytes?: number;
  readonly trailingLogBytes?: number;
  readonly perHourMax?: number;
  readonly fromVersion?: number;
  readonly keepsVote?: boolean;
}

export interface Host {
  readonly id: NodeId;
  readonly disk: SimDisk;
  release: number;
  /** The network loses its reports about failed entries. */
  losesReports?: boolean;
  runtime?: SimRuntime | undefined;
  /** The process, once it has opened its data. */
  up?: { readonly raft: RaftNode; readonly machine: BuggyMachine } | undefined;
  /** Why the last process has stopped by itself. */
  fatal?: Error | undefined;
}

/** What has become of a command so far. */
export interface Call {
  answer?: Result & { readonly index: number };
  error?: RaftError;
}

export class World {
  readonly time = new VirtualTime();
  readonly random: Random;
  readonly network: SimNetwork;
  readonly hosts: Host[] = [];
  /** Maps each index to the first result that was told of it. */
  readonly told = new Map<number, Result>();
  /** How often a node has taken the leader's snapshot. */
  restores = 0;
  readonly #seed: number;
  readonly #options: WorldOptions;
  readonly #founders: readonly Host[];
  #streams = 0;
  #commands = 0;
  #violation: Error | undefined;

  private constructor(seed: number, options: WorldOptions) {
    this.#seed = seed;
    this.#options = options;
    this.random = this.#stream();
    this.network = new SimNetwork(this.time, this.#stream());
    this.#founders = Array.from({ length: options.voters ?? 3 }, () => this.#addHost());
  }

  /** A running cluster that has applied a few commands. */
  static async start(seed: number, options: WorldOptions = {}): Promise<World> {
    const world = new World(seed, options);
    for (const host of world.hosts) world.start(host);
    await world.untilServing();
    return world;
  }

  get leader(): Host | undefined {
    const leaders = this.hosts.filter(({ up }) => up?.raft.status().role === "leader");
    return leaders.toSorted((a, b) => statusOf(b).term - statusOf(a).term)[0];
  }

  get followers(): Host[] {
    return this.hosts.filter((host) => host !== this.leader);
  }

  get setAside(): number[] {
    return [...this.told].flatMap(([index, { isSetAside }]) => (isSetAside ? index : []));
  }

  /** Starts a host that is not a member yet. */
  startNewcomer(release = 1): Host {
    const host = Object.assign(this.#addHost(), { release });
    this.start(host);
    return host;
  }

  /** Starts a host, and asks the leader to add it as a learner. */
  join(release = 1): { readonly host: Host; readonly added: Promise<unknown> } {
    const host = this.startNewcomer(release);
    const change = { type: "add-learner", nodeId: host.id, address: addressOf(host) } as const;
    return { host, added: raftOf(this.leader).administer(change, PATIENCE_MS) };
  }

  start(host: Host): void {
    if (host.runtime !== undefined) return;
    const runtime = new SimRuntime(this.time, { rate: 1, wallOffsetMs: 0 }, this.#stream());
    [host.runtime, host.fatal] = [runtime, undefined];
    host.disk.unlockAll();
    this.#open(host, runtime).catch((error: Error) => this.violated(error));
  }

  kill(host: Host, losesPower = true): void {
    if (host.runtime === undefined) return;
    host.runtime.kill();
    [host.runtime, host.up] = [undefined, undefined];
    this.network.processDied(host.id, false);
    if (losesPower) host.disk.losePower();
  }

  async close(host: Host): Promise<void> {
    await this.settled(raftOf(host).close({ transfer: true }));
    this.kill(host, false);
  }

  restart(host: Host, release = host.release): void {
    this.kill(host);
    host.release = release;
    this.start(host);
  }

  isolate({ id }: Host): void {
    for (const other of this.hosts) {
      this.network.cut(id, other.id);
      this.network.cut(other.id, id);
    }
  }

  submit(host: Host | undefined, bug?: Bug): Call {
    const call: Call = {};
    const command = { id: ++this.#commands, ...(bug && { bug: { ...bug, madeAt: this.time.now } }) };
    raftOf(host).submit(CODEC.encode(command), PATIENCE_MS, {
      applied: ({ index }, result) => {
        call.answer = { index, ...(result as Result) };
        this.#tell(index, result as Result);
      },
      failed: (error) => {
        call.error = error;
      },
    });
    return call;
  }

  /** Waits until each of the hosts takes a command, and all have the same state. */
  async untilServing(hosts: readonly Host[] = this.hosts): Promise<void> {
    for (const host of hosts) {
      let call: Call | undefined;
      await this.until(`${host.id} serves`, () => {
        if (host.up?.raft.status().ready === true && (call === undefined || call.error !== undefined))
          call = this.submit(host);
        return call?.answer !== undefined;
      });
    }
    const states = (): Set<unknown> =>
      new Set(hosts.map(({ up }) => up?.machine.isWhole && up.machine.state));
    await this.until("all have one state", () => states().size === 1);
  }

  /** Waits until each of the hosts has reported a failure, and returns its index. */
  async untilHalted(hosts: readonly Host[] = this.hosts): Promise<number> {
    await this.until("they halt", () => hosts.every(({ up }) => up?.raft.status().halt !== undefined));
    return statusOf(hosts[0]).halt?.index as number;
  }

  /** Waits until each of the hosts is halted at an entry that stands, and returns its index. */
  async untilStranded(hosts: readonly Host[]): Promise<number> {
    await this.until("they are stranded", () => hosts.every(isStranded));
    return statusOf(hosts[0]).halt?.index as number;
  }

  async settled<Value>(promise: Promise<Value>): Promise<Value> {
    let isSettled = false;
    const note = (): boolean => (isSettled = true);
    void promise.then(note, note);
    await this.until("a call ends", () => isSettled);
    return await promise;
  }

  async until(what: string, isDone: () => boolean): Promise<void> {
    if (await this.pass(2 * PATIENCE_MS, isDone)) return;
    const states = this.hosts.map(
      ({ id, up, fatal }) =>
        `${id}: ${JSON.stringify(up ? { ...up.raft.status(), members: undefined } : String(fatal))}`,
    );
    throw new Error(`it never happens that ${what}\n${states.join("\n")}`);
  }

  /** Lets time pass, but not beyond the moment at which `isDone`. @returns whether that moment has come */
  async pass(ms: number, isDone = (): boolean => false): Promise<boolean> {
    const end = this.time.now + ms;
    this.time.after(ms, () => undefined);
    for (await quiescent(); !isDone(); await quiescent()) {
      if (this.#violation !== undefined) throw this.#violation;
      if (this.time.nextAt() > end) return false;
      this.time.runNext();
    }
    if (this.#violation !== undefined) throw this.#violation;
    return true;
  }

  violated(error: Error): void {
    this.#violation ??= error;
  }

  async #open(host: Host, runtime: SimRuntime): Promise<void> {
    const {
      snapshotAfterBytes = 1 << 20,
      perHourMax = 1000,
      fromVersion = 1,
      keepsVote = false,
    } = this.#options;
    const tuning = resolveTuning({
      tickMs: 20,
      heartbeatMs: 60,
      electionTimeoutMs: 300,
      snapshotAfterBytes,
      snapshotAfterShare: 0,
      trailingLogBytes: this.#options.trailingLogBytes ?? 512,
      segmentBytes: 16 << 10,
      appendBytesMax: 500,
      digestEveryEntries: 100,
    });
    const members = this.#founders.map((each) => ({
      nodeId: each.id,
      address: addressOf(each),
      voter: true,
    }));
    const fileSystem = host.disk.mount(runtime);
    await fileSystem.makeDirectory(DIRECTORY);
    const common = { nodeId: host.id, fileSystem, directory: DIRECTORY };
    const data = await openDataDirectory({
      ...common,
      random: runtime.random,
      clusterId: "buggy",
      bootstrap: this.#founders.includes(host) ? configuration(members) : NO_MEMBERS,
      segmentBytes: tuning.segmentBytes,
      promiseMs: 0,
    });
    const machine = new BuggyMachine(
      { ...common, release: host.release, startedAt: this.time.now, tell: (...told) => this.#tell(...told) },
      chance(runtime.random, 0.5),
    );
    const { setAside, codec } = commandSetAside(
      { ...machine.options, perHourMax, fromVersion, keepsVote },
      CODEC,
    );
    const { incarnation, epoch, firstList } = data.identity;
    const identity = { nodeId: host.id, incarnation, epoch, firstList, address: addressOf(host) };
    const transport = this.network.transport(identity, runtime);
    const raft = new RaftNode({
      ...common,
      addresses: new Map(this.hosts.map((each) => [each.id, addressOf(each)])),
      runtime,
      data,
      transport: {
        ...transport,
        send: (to, frame) => (host.losesReports === true && isReport(frame)) || transport.send(to, frame),
      },
      machine: commandMachine(machine, codec),
      setAside,
      tuning,
      begin: "all",
      machineVersions: { min: 1, max: 2, initial: 1 },
    });
    raft.on((event) => {
      if (event.type === "snapshot-restored") this.restores += 1;
      if (event.type !== "fatal" || host.runtime !== runtime) return;
      if (!/a bug|has set entry/.test(event.error.message)) this.violated(event.error);
      this.kill(host, false);
      host.fatal = event.error;
    });
    await raft.start();
    if (host.runtime === runtime) host.up = { raft, machine };
  }

  #tell(index: number, result: Result): void {
    const first = this.told.get(index) ?? result;
    this.told.set(index, first);
    if (first.state !== result.state)
      this.violated(new Error(`entry ${index} was answered with ${JSON.stringify(first)}, and has changed`));
  }

  #addHost(): Host {
    const host = { id: nodeId(`n${this.hosts.length + 1}`), disk: new SimDisk(this.#stream()), release: 1 };
    this.hosts.push(host);
    return host;
  }

  #stream(): Random {
    return seededRandom(derivedSeed(this.#seed, this.#streams++));
  }
}

export function raftOf(host: Host | undefined): RaftNode {
  if (host?.up === undefined)
    throw new Error(`${host?.id ?? "the leader"} does not run: ${String(host?.fatal)}`);
  return host.up.raft;
}

export function statusOf(host: Host | undefined) {
  return raftOf(host).status();
}

export function isStranded({ up }: Host): boolean {
  return up?.raft.status().halt?.stands === true;
}

function isReport(frame: readonly Uint8Array[]): boolean {
  return decodeMessage(Buffer.concat(frame)).type === "HaltReport";
}

export function addressOf({ id }: Host): string {
  return `${id}:1`;
}
