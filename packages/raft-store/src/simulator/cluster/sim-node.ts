// One simulated host and its successive processes. They run the real driver, storage and recovery on a simulated disk,
// network and clock.
import { promiseMsOf } from "../../config.ts";
import { type Configuration, NO_MEMBERS, voters } from "../../core/configuration.ts";
import { seededRandom } from "../../core/random.ts";
import { openDataDirectory } from "../../driver/disk/recover.ts";
import { assertInvariant, RaftError } from "../../errors.ts";
import { RaftNode } from "../../raft-node.ts";
import type { NodeId } from "../../units.ts";
import { AppendMachine, BatchAppendMachine, DIVERGED_MARK } from "./append-machine.ts";
import { chance, derivedSeed, pick } from "./chance.ts";
import type { Observer } from "./observer.ts";
import type { Plan } from "./plan.ts";
import type { SimDisk } from "./sim-disk.ts";
import type { SimNetwork } from "./sim-network.ts";
import { beginsWithAll, drawTuning, SIM_MACHINE_VERSION_MAX } from "./sim-options.ts";
import { type MachineClock, SimRuntime } from "./sim-runtime.ts";
import type { InnerSubject } from "./inner-subject.ts";
import type { Trace } from "./trace.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** The longest time-out of any plan. */
export const SIM_ELECTION_TIMEOUT_MS = 1200;
const RESTART_MS = 100;
const DIRECTORY = "/data";
const CLUSTER_ID = "simulated";

export interface SimNodeOptions {
  readonly nodeId: NodeId;
  readonly bootstrap: Configuration;
  /** A machine that joins later. */
  readonly joins: boolean;
  /** The members' addresses in its options. */
  readonly addresses: ReadonlyMap<NodeId, string>;
  readonly plan: Plan;
  readonly time: VirtualTime;
  readonly network: SimNetwork;
  readonly disk: SimDisk;
  readonly observer: Observer;
  readonly trace: Trace;
  readonly seed: number;
  readonly subject: InnerSubject | undefined;
}

/** A running process. */
export interface SimProcess {
  readonly raft: RaftNode;
  readonly machine: AppendMachine;
  /** Resolves when the process exits, for any reason. */
  readonly ended: Promise<void>;
}

export class SimNode {
  readonly options: SimNodeOptions;
  readonly clock: MachineClock = { rate: 1, wallOffsetMs: 0 };
  /** Acknowledged data is lost or corrupt, so the node is not required to serve. */
  lost = false;
  /** It is not to be started again. */
  beyondRepair = false;
  /** It must not be started until this is cleared. */
  held = false;
  /** Its next start has a list of first members that lacks one of them. */
  hasWrongList = false;
  /** A bit has flipped in the memory of its process. */
  #diverged = false;
  #addresses: ReadonlyMap<NodeId, string>;
  #moves = 0;
  /** A bit of its disk has flipped since it was last read through. */
  #rotten = false;
  #starts = 0;
  #runtime: SimRuntime | undefined;
  #process: SimProcess | undefined;
  #end: () => void = () => {};
  /** The last process stopped on a disk error, so the page cache may differ from the disk. */
  #mustReboot = false;

  constructor(options: SimNodeOptions) {
    this.options = options;
    this.#addresses = options.addresses;
  }

  get id(): NodeId {
    return this.options.nodeId;
  }

  /** The process, if it is up and has opened its data. */
  get process(): SimProcess | undefined {
    return this.#process;
  }

  /** Whether a process runs or is starting. */
  get running(): boolean {
    return this.#runtime !== undefined;
  }

  /** Where it listens. */
  get address(): string {
    return `${this.id}:${1 + this.#moves}`;
  }

  /** Listens elsewhere from its next start on. */
  move(): void {
    this.#moves += 1;
  }

  /** Sets the addresses for its next start. */
  setAddresses(addresses: ReadonlyMap<NodeId, string>): void {
    this.#addresses = addresses;
  }

  get leads(): boolean {
    return this.#process?.raft.status().role === "leader";
  }

  start(): void {
    if (this.#runtime !== undefined || this.beyondRepair || this.held) return;
    const { disk, time, trace, seed } = this.options;
    if (this.#mustReboot) disk.losePower();
    this.#mustReboot = false;
    disk.unlockAll();
    this.#starts++;
    const runtime = new SimRuntime(time, this.clock, seededRandom(derivedSeed(seed, this.#starts)));
    this.#runtime = runtime;
    trace.note(time.now, this.id, "starts");
    trace.tally("start");
    this.#open(runtime).catch((error: unknown) => {
      if (this.#runtime === runtime) this.#fail(error);
    });
  }

  /** Kills the process between two events. */
  kill(how: { readonly powerLoss: boolean; readonly silently: boolean }): void {
    if (this.#runtime === undefined) return;
    const { network, disk, time, trace } = this.options;
    trace.note(time.now, this.id, how.powerLoss ? "loses power" : "is killed");
    this.#onExit();
    network.processDied(this.id, how.silently);
    if (how.powerLoss) disk.losePower();
  }

  /** Shuts the process down gracefully. */
  async close(): Promise<void> {
    const runtime = this.#runtime;
    const process = this.#process;
    if (process === undefined) return;
    const { time, trace } = this.options;
    trace.note(time.now, this.id, "closes");
    try {
      await process.raft.close({ transfer: true });
      if (this.#runtime === runtime) this.#onExit();
    } catch (error) {
      // A disk may fail while its files are closed.
      if (this.#runtime === runtime) this.#fail(error);
    }
  }

  /** Replaces the disk with an empty one. The next process keeps the node id. */
  wipe(): void {
    const { disk, time, trace, observer } = this.options;
    this.kill({ powerLoss: true, silently: false });
    trace.note(time.now, this.id, "is wiped");
    trace.tally("disk lost");
    disk.wipe();
    observer.wiped(this.id);
    this.lost = true;
  }

  /** A bit flips on the disk of a machine that is down. */
  rot(): void {
    const { disk, time, trace } = this.options;
    this.kill({ powerLoss: true, silently: false });
    const where = disk.rot();
    if (where === undefined) return;
    trace.note(time.now, this.id, "rots", where);
    trace.tally("bit flipped");
    this.#rotten = true;
  }

  /** While a bit is flipped, the digests of this process differ from all others. */
  setDiverged(diverged: boolean): void {
    this.#diverged = diverged && this.#process !== undefined;
  }

  pause(durationMs: number, isOnlyBusy = false): void {
    const { time, trace } = this.options;
    trace.note(time.now, this.id, isOnlyBusy ? "is busy" : "pauses", Math.floor(durationMs));
    this.#runtime?.pause(durationMs, isOnlyBusy);
  }

  async #open(runtime: SimRuntime): Promise<void> {
    const { nodeId, joins, plan, network, disk, observer, trace, subject } = this.options;
    const { address } = this;
    const addresses = new Map([...this.#addresses, [nodeId, address]]);
    const founders = this.options.bootstrap.members.map((member) => ({
      ...member,
      address: addresses.get(member.nodeId) ?? member.address,
    }));
    const bootstrap = joins ? NO_MEMBERS : { members: this.hasWrongList ? founders.slice(0, -1) : founders };
    const fileSystem = disk.mount(runtime);
    const tuning = drawTuning(plan, runtime.random);
    await fileSystem.makeDirectory(DIRECTORY);
    const data = await openDataDirectory({
      fileSystem,
      directory: DIRECTORY,
      random: runtime.random,
      clusterId: CLUSTER_ID,
      nodeId,
      bootstrap,
      segmentBytes: tuning.segmentBytes,
      promiseMs: promiseMsOf(tuning),
    });
    if (data.repairs.length > 0) trace.tally("the damage was passed over");
    const { incarnation, epoch, firstList } = data.identity;
    const Machine = chance(runtime.random, 0.5) ? BatchAppendMachine : AppendMachine;
    const machine = new Machine({
      inner: subject?.machine(),
      ballastBytes: plan.ballastBytes,
      damage: () => this.#damage(),
      reached: (index, state) => observer.reached(nodeId, index, state),
    });
    const transport = network.transport({ nodeId, incarnation, epoch, firstList, address }, runtime);
    const raft = new RaftNode({
      nodeId,
      addresses,
      runtime,
      fileSystem,
      directory: DIRECTORY,
      data,
      transport,
      machine,
      tuning,
      begin: beginsWithAll(plan) ? "all" : "majority",
      machineVersions: { min: 1, max: SIM_MACHINE_VERSION_MAX, initial: pick(runtime.random, [1, 2]) },
    });
    if (!observer.recovered(nodeId, raft.core, this.#rotten)) {
      this.#lose("the last write of its log was damaged, and cut off as torn");
      return;
    }
    const { core } = raft;
    observer.cluster.started(nodeId, {
      core,
      monotonicMs: () => runtime.clock.monotonicMs(),
      hasWrongList: this.hasWrongList,
      waitsFor: beginsWithAll(plan) ? voters(this.options.bootstrap) : [],
    });
    const step = core.step.bind(core);
    core.step = (input) => {
      const effects = step(input);
      observer.stepped(nodeId, core, input, effects);
      // No simulated fault may lose a committed entry, so a fence means a bug in Raft, or a false alarm.
      assertInvariant(
        core.fork === undefined,
        "a leader holds every committed entry",
        core.fork && { ...core.fork },
      );
      return effects;
    };
    raft.on((event) => {
      if (event.type === "snapshot-taken" || event.type === "snapshot-restored") trace.tally(event.type);
      if (
        event.type === "leader" &&
        event.loss?.reason === "silent" &&
        event.loss.silentMs < tuning.electionTimeoutMs - tuning.tickMs
      )
        trace.tally("a stopped pulse was noticed");
      if (event.type === "fatal" && this.#runtime === runtime) this.#fail(event.error);
    });
    await raft.start();
    if (this.#runtime !== runtime) return;
    const ended = new Promise<void>((resolve) => {
      this.#end = resolve;
    });
    this.#process = { raft, machine, ended };
  }

  /**
   * Diverges only where that is detectable: a sole voter is its own majority, and an upgrade trusts the leader's
   * digest.
   */
  #damage(): string {
    const core = this.#process?.raft.core;
    if (!this.#diverged || core === undefined) return "";
    const { configuration } = core.configurationAt(core.view().commitIndex);
    const isFound = configuration.cluster !== undefined && voters(core.status()).length > 2;
    return isFound ? `${DIVERGED_MARK}${this.id}` : "";
  }

  /** A process may stop on a disk failure or a flipped bit. Any other failure is a bug. */
  #fail(error: unknown): void {
    const { observer, network, time, trace } = this.options;
    const code = error instanceof RaftError ? error.code : systemCode(error);
    trace.note(time.now, this.id, "fails", code ?? "", String(error));
    if (code === "RAFT_STORAGE_CORRUPT" && this.#rotten) return this.#lose("the damage was found");
    const cause = code === "RAFT_STORAGE_FAILED" ? systemCode((error as RaftError).cause) : code;
    const byDisk = cause === "EIO" || cause === "ENOSPC";
    const byDivergence = code === "RAFT_STATE_DIVERGED" && String(error).includes(DIVERGED_MARK);
    if (byDivergence) {
      trace.tally("stopped by a digest");
      time.after(RESTART_MS, () => this.start());
    } else if (!byDisk) observer.violated(error instanceof Error ? error : new Error(String(error)));
    this.#mustReboot = true;
    this.#onExit();
    network.processDied(this.id, false);
  }

  /** The damage cannot be undone: the machine's data counts as lost. */
  #lose(why: string): void {
    const { network, time, trace } = this.options;
    trace.note(time.now, this.id, "is lost", why);
    trace.tally(why);
    this.lost = true;
    this.beyondRepair = true;
    this.#onExit();
    network.processDied(this.id, false);
  }

  #onExit(): void {
    this.options.observer.cluster.ended(this.id);
    this.#diverged = false;
    this.#runtime?.kill();
    this.#runtime = undefined;
    this.#process = undefined;
    this.#end();
  }
}

function systemCode(error: unknown): string | undefined {
  const code = (error as { code?: unknown } | undefined)?.code;
  return typeof code === "string" ? code : undefined;
}
