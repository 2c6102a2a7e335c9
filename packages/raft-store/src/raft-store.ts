import { resolve as resolvePath } from "node:path";
import { checkedOptions, checkedSubmitter, checkProtection, timeoutOf, wrong } from "./check-arguments.ts";
import { commandSizeLimit, promiseMsOf, type ResolvedTuning, resolveTuning } from "./config.ts";
import { commandMachine, commandSetAside } from "./driver/commands/command-machine.ts";
import { configuration, NO_MEMBERS } from "./core/configuration.ts";
import type { Backup } from "./driver/snapshots/backup.ts";
import type { RaftListener } from "./driver/raft-events.ts";
import { type DataDirectory, openDataDirectory } from "./driver/disk/recover.ts";
import { asStorageError, isNoSpace } from "./driver/disk/failures.ts";
import { RaftError, type RaftErrorCode } from "./errors.ts";
import { messagePack } from "./message-pack.ts";
import { nodeRuntime } from "./node-runtime.ts";
import { Loading } from "./plain-state/loading.ts";
import { printUnhandled } from "./print-unhandled.ts";
import { RaftNode } from "./raft-node.ts";
import type { RaftStoreOptions } from "./raft-store-options.ts";
import { checkedVersion, resolveMachineVersions } from "./machine-version-options.ts";
import type { CommandCodec } from "./state-machine.ts";
import type { DirectoryLock } from "./storage/file-system.ts";
import { nodeFileSystem } from "./storage/node-file-system.ts";
import { NamedListeners, type RaftEventHandler, type RaftEventType } from "./named-listeners.ts";
import type { StoreStatus } from "./store-status.ts";
import type { AdministrationRequest } from "./transport/administration-messages.ts";
import { FRAME_BYTES_MAX, parseAddress } from "./transport/tcp-options.ts";
import type { TlsCredentials } from "./transport/tcp-link.ts";
import { TcpTransport } from "./transport/tcp-transport.ts";
import { logIndex, type LogIndex, nodeId, type NodeId, type Term, type UnixMillis } from "./units.ts";
import { type LoggedEntry, loggedEntry } from "./logged-entry.ts";

const CHECK_EVERY_MS = 60_000;
/** A new member must copy the whole state, which takes longer than any other call. */
const REPLACE_TIMEOUT_MS = 60_000;

/** A command that is committed, and applied on this node. */
export interface SubmitResult<Result> {
  readonly index: LogIndex;
  readonly term: Term;
  readonly at: UnixMillis;
  readonly result: Result;
}

/** The callbacks of a command: exactly one of the two is called, once. If one throws, the node stops. */
export interface Submitter<Result> {
  /** The command is committed, and was applied on this node just now. */
  applied(where: Omit<SubmitResult<Result>, "result">, result: Result): void;
  /** Receives the error that `submit` would reject with. */
  failed(error: RaftError): void;
}

/** A time-out in milliseconds. Default: `RaftTuning.timeoutMs`. */
export interface WaitOptions {
  readonly timeoutMs?: number;
}

/**
 * One node of a replicated state machine.
 *
 * @example
 * let sum = 0;
 * const store = await RaftStore.open<number, number>({
 *   clusterId: "example", nodeId: "a", dataDir: "sum/a", members: { a: "127.0.0.1:7000" },
 *   machine: {
 *     apply: ({ command }) => (sum += command),
 *     snapshot: (copy = sum) => ({ async *encode() { yield Buffer.from(`${copy}`); } }),
 *     restore: async (chunks) => { sum = Number(Buffer.concat(await Array.fromAsync(chunks))); },
 *   },
 * });
 * store.on("fatal", (error) => console.error(error.message));
 * console.log((await store.submit(2)).result); // 2
 * await store.close();
 */
export class RaftStore<Command, Result> {
  readonly #nodeId: NodeId;
  readonly #node: RaftNode;
  readonly #codec: CommandCodec<Command>;
  readonly #lock: DirectoryLock;
  readonly #transport: TcpTransport;
  readonly #loading: Loading;
  readonly #timeoutMs: number;
  readonly #commandBytesMax: number;
  readonly #named: NamedListeners;
  readonly #snapshotsBeforeBackup: boolean;
  #closed: Promise<void> | undefined;

  private constructor(
    id: NodeId,
    node: RaftNode,
    codec: CommandCodec<Command>,
    owned: { readonly lock: DirectoryLock; readonly transport: TcpTransport; readonly loading: Loading },
    tuning: ResolvedTuning,
    snapshotsBeforeBackup: boolean,
  ) {
    if (!(node instanceof RaftNode))
      throw new TypeError("a store has no public constructor: write await RaftStore.open(options)");
    this.#named = new NamedListeners((listener, type) => node.on(listener, type));
    this.#nodeId = id;
    this.#node = node;
    this.#codec = codec;
    this.#lock = owned.lock;
    this.#transport = owned.transport;
    this.#loading = owned.loading;
    this.#timeoutMs = tuning.timeoutMs;
    this.#commandBytesMax = commandSizeLimit(tuning);
    this.#snapshotsBeforeBackup = snapshotsBeforeBackup;
    // The caller of `open` subscribes first, so that warnings from the start go to its handlers.
    const { scheduler, clock } = nodeRuntime;
    scheduler.endOfTurn(() => node.onUnhandled(printUnhandled(id, () => clock.monotonicMs())));
  }

  /**
   * Opens the node's data, restores the machine from its last snapshot, and joins the cluster. On return the node is
   * running, but may not have found a leader or caught up yet (`status().ready`).
   *
   * @throws RaftError `RAFT_CONFIG_INVALID`, `RAFT_STORAGE_CORRUPT`, `RAFT_STORAGE_FAILED`
   */
  static async open<Command, Result>(
    given: RaftStoreOptions<Command, Result>,
  ): Promise<RaftStore<Command, Result>> {
    const options = checkedOptions(given);
    const { snapshotPolicy } = options.machine;
    const tuning = resolveTuning(options, snapshotPolicy);
    const id = checkedId(options.nodeId);
    const named = configuration(
      Object.entries(options.members).map(([member, address]) => ({
        nodeId: checkedId(member),
        address: member === id ? (options.advertise ?? address) : address,
        voter: true,
      })),
    );
    const machineVersions = resolveMachineVersions(options.machineVersions);
    if (![undefined, "majority", "all"].includes(options.begin))
      throw new RaftError("RAFT_CONFIG_INVALID", `begin must be "majority" or "all", not "${options.begin}"`);
    const joins = options.join === true;
    const listen = options.members[id];
    if (listen === undefined)
      throw new RaftError(
        "RAFT_CONFIG_INVALID",
        `node ${id} is not among the members: add it, or take a nodeId of ${Object.keys(options.members).join(", ")}`,
      );
    if (options.advertise !== undefined) checkAdvertised(options.advertise);
    checkProtection(options);
    const codec = options.codec ?? messagePack<Command>();
    // The process may change its working directory later.
    const directory = resolvePath(options.dataDir);
    const failStorage = (error: unknown): never => {
      throw asStorageError(error, directory);
    };
    await nodeFileSystem.makeDirectory(directory).catch(failStorage);
    const lock = await lockOf(directory);
    let node: RaftNode | undefined;
    let data: DataDirectory | undefined;
    try {
      data = await openDataDirectory({
        fileSystem: nodeFileSystem,
        directory,
        random: nodeRuntime.random,
        clusterId: options.clusterId,
        nodeId: id,
        bootstrap: joins ? NO_MEMBERS : named,
        segmentBytes: tuning.segmentBytes,
        promiseMs: promiseMsOf(tuning),
        level: options.level,
      }).catch(failStorage);
      const { machine, clusterId, secret, tls } = options;
      const { incarnation, epoch, firstList } = data.identity;
      const transport = new TcpTransport(
        {
          clusterId,
          nodeId: id,
          incarnation,
          epoch,
          firstList,
          listen,
          advertise: options.advertise,
          frameBytesMax: frameBytesMax(tuning),
          ...(secret !== undefined && { secret }),
          otherSecret: options.otherSecret,
          ...(tls ? { tls } : {}),
        },
        nodeRuntime,
      );
      const aside = options.setAside ? commandSetAside(options.setAside, codec) : undefined;
      const loading = new Loading(machine);
      node = new RaftNode({
        nodeId: id,
        addresses: new Map(named.members.map((member) => [member.nodeId, member.address])),
        runtime: {
          ...nodeRuntime,
          clock: { ...nodeRuntime.clock, ...(options.wallClock && { wallMs: options.wallClock }) },
        },
        fileSystem: nodeFileSystem,
        directory,
        data,
        transport,
        machine: loading.allow(commandMachine(machine, aside?.codec ?? codec)),
        setAside: aside && loading.allow(aside.setAside),
        machineVersions,
        tuning,
        begin: options.begin,
        answer: options.answer,
      });
      node.on(() => loading.end(), "ready");
      await node.start();
      node.checkDisk(options.checkEveryMs ?? CHECK_EVERY_MS);
      return new RaftStore(
        id,
        node,
        codec,
        { lock, transport, loading },
        tuning,
        snapshotPolicy?.beforeBackup === true,
      );
    } catch (error) {
      if (node === undefined) await data?.log.close();
      else await node.close();
      await lock.release();
      throw error;
    }
  }

  /**
   * Replicates a command. Resolves with the machine's result once the command is durable on a majority and applied
   * here. Works on any node: a follower forwards it to the leader.
   *
   * @throws RaftError with `retry: "safe"` if nothing was appended (`RAFT_NO_LEADER`, `RAFT_OVERLOADED`,
   *   `RAFT_TIMEOUT`, `RAFT_SHUTDOWN`), or `RAFT_OUTCOME_UNKNOWN`; for an invalid command, the errors of `submitWith`
   */
  submit(command: Command, options: WaitOptions = {}): Promise<SubmitResult<Result>> {
    return new Promise((resolve, reject) => {
      const applied: Submitter<Result>["applied"] = ({ index, term, at }, result) =>
        resolve({ index, term, at, result });
      this.submitWith(command, { applied, failed: reject }, options);
    });
  }

  /**
   * Like `submit`, with callbacks. Use it when a promise per command is too expensive, or to wrap it in your own.
   * `applied` is called in the turn that applies the command. `failed` may be called before this returns.
   *
   * @throws RangeError if the command is too large, TypeError if the codec cannot decode its own output, or the codec's
   *   error; in all cases the command is never appended
   */
  submitWith(command: Command, submitter: Submitter<Result>, options: WaitOptions = {}): void {
    const checked = checkedSubmitter(submitter);
    this.#node.submit(
      this.#encode(command),
      timeoutOf(options) ?? this.#timeoutMs,
      this.#endingLoad(checked),
    );
  }

  /**
   * Like `submit` for each command of a list, with one promise and one time-out. It is no transaction: each command is
   * applied or fails by itself.
   *
   * @returns for each command, in the order of the list, its result or the error with which `submit` would reject
   * @throws the errors of `submitWith` if a command is invalid; then none is appended
   */
  submitAll(
    commands: readonly Command[],
    options: WaitOptions = {},
  ): Promise<(SubmitResult<Result> | RaftError)[]> {
    return new Promise((resolve) => {
      const given: unknown = commands;
      if (!Array.isArray(given)) throw wrong("the commands of submitAll", "a list", commands);
      const encoded = commands.map((command) => this.#encode(command));
      const results: (SubmitResult<Result> | RaftError)[] = [];
      let left = encoded.length;
      const settle = (place: number, result: SubmitResult<Result> | RaftError): void => {
        results[place] = result;
        if (--left === 0) resolve(results);
      };
      if (left === 0) resolve(results);
      for (const [place, data] of encoded.entries()) {
        const submitter: Submitter<Result> = {
          applied: ({ index, term, at }, result) => settle(place, { index, term, at, result }),
          failed: (error) => settle(place, error),
        };
        this.#node.submit(data, timeoutOf(options) ?? this.#timeoutMs, this.#endingLoad(submitter));
      }
    });
  }

  /** A node that applies a new command has applied all earlier ones, perhaps before it is `ready`. */
  #endingLoad(submitter: Submitter<Result>): Submitter<Result> {
    if (this.#loading.isOver) return submitter;
    return {
      applied: (where, result) => {
        this.#loading.end();
        submitter.applied(where, result);
      },
      failed: (error) => submitter.failed(error),
    };
  }

  #encode(command: Command): Uint8Array {
    if (typeof command === "function" || command instanceof Promise)
      throw wrong("a command", "data that every node can read from the log, such as { add: 1 }", command);
    const data = this.#codec.encode(command);
    if (!(data instanceof Uint8Array))
      throw wrong("the result of codec.encode", "a Uint8Array or a Buffer", data);
    if (data.length > this.#commandBytesMax) {
      throw new RangeError(
        `a command of ${data.length} bytes is longer than the ${this.#commandBytesMax} allowed`,
      );
    }
    if (this.#codec.checked !== true) assertReadable(this.#codec, data);
    return data;
  }

  /**
   * A linearizable read point: on return this node has applied every command that was acknowledged, by any node, before the
   * call (ReadIndex, thesis §6.4). A read of the machine afterwards sees them.
   */
  readBarrier(options: WaitOptions = {}): Promise<LogIndex> {
    const barrier = this.#node.readBarrier(timeoutOf(options) ?? this.#timeoutMs);
    return this.#loading.isOver ? barrier : barrier.then((index) => (this.#loading.end(), index));
  }

  /**
   * Resolves once this node has applied the entry at `index`. Lets a client read its own writes made through another
   * node.
   */
  async appliedAtLeast(index: number, options: WaitOptions = {}): Promise<void> {
    if (typeof index !== "number")
      throw wrong("the index", "a number, such as the index that submit gave", index);
    await this.#node.appliedAtLeast(logIndex(index), timeoutOf(options) ?? this.#timeoutMs);
    if (index > 0) this.#loading.end();
  }

  /**
   * Adds a member that receives the log and has no vote; it must have been started with `join`. Works on any node.
   * Resolves once the change is committed, with its index. Members change one at a time. To add a voter, call `addMember`.
   *
   * @param address where its transport listens, `host:port`
   * @throws RaftError `RAFT_MEMBERSHIP_INVALID` if it is a member already; `RAFT_CONFIG_IN_PROGRESS`,
   *   `RAFT_TRANSFERRING`,
   *   `RAFT_NOT_LEADER`, `RAFT_NO_LEADER`, `RAFT_TIMEOUT` (nothing has changed); `RAFT_OUTCOME_UNKNOWN`
   */
  async addLearner(member: string, address: string, options: WaitOptions = {}): Promise<LogIndex> {
    checkMemberAddress(address);
    return this.#administer({ type: "add-learner", nodeId: memberId(member), address }, options);
  }

  /**
   * Promotes a learner to voter. Works on any node; resolves once the change is committed.
   *
   * @throws RaftError as `addLearner`; `RAFT_NOT_CAUGHT_UP` until the learner has applied the log
   */
  async promote(member: string, options: WaitOptions = {}): Promise<LogIndex> {
    return this.#administer({ type: "promote", nodeId: memberId(member) }, options);
  }

  /**
   * Removes a member, which may be the leader. Works on any node; resolves once the change is committed. Its process
   * keeps running but is not `ready`. Its id must not be used for another data directory.
   *
   * @throws RaftError as `addLearner`
   */
  async removeMember(member: string, options: WaitOptions = {}): Promise<LogIndex> {
    return this.#administer({ type: "remove", nodeId: memberId(member) }, options);
  }

  /**
   * Adds a voter, which must have been started with `join`. It is a learner until it has applied the log. Like `replaceMember`,
   * the call works on any node, continues through a failover, and can be made again after an error.
   *
   * @param address where its transport listens, `host:port`
   * @throws RaftError `RAFT_MEMBERSHIP_INVALID` if a member has this id and another address; as `replaceMember` otherwise
   */
  async addMember(member: string, address: string, options: WaitOptions = {}): Promise<void> {
    const newcomer = memberId(member);
    checkMemberAddress(address);
    await this.#node.replaceMember({ newcomer, address }, timeoutOf(options) ?? REPLACE_TIMEOUT_MS);
  }

  /**
   * Replaces the voter `old` by `newcomer`, which must have been started with `join`. The newcomer is added as a learner,
   * and the voters stay as they are until it has applied the log. Then a dead `old` is removed before the promotion, and
   * a live one after it.
   *
   * The call continues through a failover. After an error, the steps so far stand: make the same call again, on any
   * member that stays. It gives up at the first attempt that fails after `timeoutMs`, by default a minute.
   *
   * @param address where the newcomer's transport listens, `host:port`
   * @throws RaftError `RAFT_MEMBERSHIP_INVALID` if `old` is not a voter; `RAFT_NOT_CAUGHT_UP` if the newcomer is down or
   *   still behind; as `addLearner` and `readBarrier` otherwise
   */
  async replaceMember(
    old: string,
    newcomer: string,
    address: string,
    options: WaitOptions = {},
  ): Promise<void> {
    const replacement = { old: memberId(old), newcomer: memberId(newcomer), address };
    checkMemberAddress(address);
    await this.#node.replaceMember(replacement, timeoutOf(options) ?? REPLACE_TIMEOUT_MS);
  }

  /**
   * Transfers leadership to `member`, or to the most up-to-date voter. Works on any node; resolves once the old leader
   * follows it. Does nothing if `member` is already the leader.
   *
   * @throws RaftError `RAFT_MEMBERSHIP_INVALID` if it is not a voter; `RAFT_TRANSFER_FAILED` if it did not take over
   *   within an election time-out; `RAFT_TRANSFERRING`; as `addLearner` otherwise
   */
  async transferLeadership(member?: string, options: WaitOptions = {}): Promise<void> {
    const to = member === undefined ? {} : { to: memberId(member) };
    await this.#administer({ type: "transfer", ...to }, options);
  }

  /**
   * Switches all replicas to a higher machine version at the same log index. Works on any node; resolves once the
   * switch is committed. Every member, learners included, must support the version, so do a rolling upgrade first. The
   * current version, or a lower one, changes nothing.
   *
   * @throws RaftError `RAFT_VERSION_UNSUPPORTED`; as `addLearner` otherwise
   */
  async raiseMachineVersion(version: number, options: WaitOptions = {}): Promise<LogIndex> {
    return this.#administer({ type: "raise-version", version: checkedVersion(version) }, options);
  }

  /**
   * Sets the entry in `status().halt` aside, where the members cannot do so by themselves. Works on any node that has failed
   * at it; resolves once the decision is committed. Every member that answers must have failed at the entry.
   *
   * It is a risk if a member is out of reach, or had the entry before a restart. That member may have applied the entry and
   * later ones, and the results that it gave would be void.
   *
   * @throws RaftError `RAFT_MEMBERSHIP_INVALID` if this node has not failed there, or a member is known to have passed the
   *   entry; `RAFT_CONFIG_IN_PROGRESS`; `RAFT_OUTCOME_UNKNOWN`, which a repeat resolves
   */
  async setAside(index: number, options: WaitOptions = {}): Promise<void> {
    if (!Number.isSafeInteger(index))
      throw wrong("the index", "a number, such as status().halt.index", index);
    await this.#node.setAside(index, timeoutOf(options) ?? this.#timeoutMs);
  }

  /**
   * Takes a snapshot of this node's machine now. Resolves once it is durable, with the index that it includes: at least
   * what was applied at the call.
   */
  takeSnapshot(): Promise<LogIndex> {
    return this.#node.takeSnapshot();
  }

  /** The time stamp that this node would give an entry now, in Unix milliseconds. See `clockSkewMsMax`. */
  now(): UnixMillis {
    return this.#node.now();
  }

  /**
   * This node's latest snapshot as a stream of bytes, for keeping elsewhere; undefined if there is none yet. For a current
   * one, call `takeSnapshot` first, unless the machine's `snapshotPolicy` does that.
   */
  async backup(): Promise<Backup | undefined> {
    // A node with a full disk must still give what it has. The failed snapshot is reported as a warning.
    if (this.#snapshotsBeforeBackup) await this.takeSnapshot().catch(() => undefined);
    return this.#node.backup();
  }

  /**
   * Committed entries after the index `after`, about `bytesMax` of them, for copying the log elsewhere. Resolves to
   * undefined if a snapshot has replaced the first of them. With `setAside`, it gives only entries that this node has
   * applied, and marks those that are set aside. So a copy can end anywhere.
   */
  async readCommitted(after: number, bytesMax: number): Promise<readonly LoggedEntry[] | undefined> {
    const entries = await this.#node.readCommitted(logIndex(after), bytesMax);
    return entries && Array.from(entries, (entry) => loggedEntry(entry, this.#node.setAsideAt(entry.index)));
  }

  /**
   * Sends bytes to another member's `answer` function, and returns its result. Use it for data outside the log, such as
   * files that the machine refers to. A question is delivered at most once. Each side may send 1 MiB.
   *
   * @throws RaftError `RAFT_TIMEOUT` with the reason if there is no answer, `RAFT_SHUTDOWN`; RangeError if the question is
   *   too long
   */
  async ask(member: string, question: Uint8Array, options: WaitOptions = {}): Promise<Uint8Array> {
    if (!(question instanceof Uint8Array)) throw wrong("the question", "a Uint8Array or a Buffer", question);
    return this.#node.ask(memberId(member), question, timeoutOf(options) ?? this.#timeoutMs);
  }

  /**
   * Uses renewed certificates for all new connections. Open connections are not affected.
   *
   * @throws RaftError `RAFT_CONFIG_INVALID` if they are not this node's, or the store was opened without `tls`; the
   *   current certificates stay in use
   */
  reloadTls(credentials: TlsCredentials): void {
    this.#transport.reloadTls(credentials);
  }

  /**
   * Admits only peers with this secret from now on, without a restart. Call it on all members at about the same time.
   *
   * @param graceMs connections that are open last for at least half of this time, and no longer than all of it
   * @throws RaftError `RAFT_CONFIG_INVALID` for an empty secret or a negative time
   */
  replaceSecret(secret: string, graceMs = 4_000): void {
    if (typeof secret !== "string" || secret === "" || !Number.isFinite(graceMs) || graceMs < 0)
      throw new RaftError(
        "RAFT_CONFIG_INVALID",
        "the secret must not be empty, and graceMs must be 0 or more",
      );
    this.#transport.replaceSecret(secret, graceMs);
  }

  /** This node's current view of itself and the cluster. */
  status(): StoreStatus {
    const {
      role,
      term,
      leader,
      lastIndex,
      commitIndex,
      appliedIndex,
      snapshotIndex,
      ready,
      members,
      ...rest
    } = this.#node.status();
    const { pulseFailure } = this.#transport;
    return {
      nodeId: this.#nodeId,
      role,
      term,
      leader,
      lastIndex,
      commitIndex,
      appliedIndex,
      snapshotIndex,
      ready,
      waitsFor: rest.waitsFor,
      machineVersion: rest.machineVersion,
      history: rest.history,
      unknownMessages: rest.unknownMessages,
      clockOffsetMs: rest.clockOffsetMs,
      ...(rest.halt && { halt: rest.halt }),
      ...(rest.fork && { fork: rest.fork }),
      ...(pulseFailure !== undefined && { pulseFailure }),
      members: members.map(({ nodeId: id, address, voter, reachable, hasPulse, matchIndex, lagMs }) => ({
        nodeId: id,
        address,
        voter,
        reachable,
        ...(hasPulse !== undefined && { hasPulse }),
        ...(matchIndex !== undefined && { matchIndex }),
        ...(lagMs !== undefined && { lagMs }),
      })),
    };
  }

  #administer(operation: AdministrationRequest, options: WaitOptions): Promise<LogIndex> {
    return this.#node.administer(operation, timeoutOf(options) ?? this.#timeoutMs);
  }

  /**
   * Subscribes to one type of event. The handler of `fatal` gets the error, and every other one gets the event. A handler
   * of `fatal` or `ready` is also called if that has happened already. What it throws is an uncaught exception.
   * Without a handler, `warning` and `fatal` are printed to standard error.
   *
   * @returns a function that unsubscribes
   */
  on<Type extends RaftEventType>(type: Type, handler: RaftEventHandler<Type>): () => void;
  /** Subscribes to all events. Returns a function that unsubscribes. */
  on(listener: RaftListener): () => void;
  on(first: RaftEventType | RaftListener, handler?: unknown): () => void {
    return typeof first === "function" ? this.#node.on(first) : this.#named.add(first, handler, "always");
  }

  /** Like `on`, for the next event of that type only. */
  once<Type extends RaftEventType>(type: Type, handler: RaftEventHandler<Type>): () => void {
    return this.#named.add(type, handler, "once");
  }

  /** Removes a handler that `on` or `once` has added for that type. */
  off<Type extends RaftEventType>(type: Type, handler: RaftEventHandler<Type>): void {
    this.#named.remove(type, handler);
  }

  /**
   * Stops accepting commands, waits for those in flight, and shuts down. With `transfer`, a leader transfers leadership
   * first. Further calls return the same promise.
   */
  close(options: { readonly transfer?: boolean } = {}): Promise<void> {
    this.#closed ??= this.#close(options);
    return this.#closed;
  }

  async #close(options: { readonly transfer?: boolean }): Promise<void> {
    await this.#node.close(options);
    await this.#lock.release();
  }
}

/** A command in the log that cannot be read stops every node that applies it, again at each start. */
function assertReadable(codec: CommandCodec<unknown>, data: Uint8Array): void {
  try {
    codec.decode(data);
  } catch (cause) {
    const why = (cause as Error).message;
    throw new TypeError(`the codec cannot read what it has written of this command: ${why}`, { cause });
  }
}

/**
 * Only a command or an append of about 64 MiB exceeds what every node accepts. The first release also forwards all its
 * in-flight commands in one frame.
 */
function frameBytesMax({ inFlightBytesMax, appendBytesMax, commandBytesMax }: ResolvedTuning): number {
  return Math.max(FRAME_BYTES_MAX, inFlightBytesMax + appendBytesMax + commandBytesMax);
}

function checkMemberAddress(address: string): void {
  try {
    parseAddress(address);
  } catch (cause) {
    throw new RaftError("RAFT_MEMBERSHIP_INVALID", (cause as Error).message, { cause });
  }
}

function checkAdvertised(address: string): void {
  try {
    parseAddress(address);
  } catch (cause) {
    throw new RaftError("RAFT_CONFIG_INVALID", `advertise: ${(cause as Error).message}`, { cause });
  }
}

async function lockOf(dataDir: string): Promise<DirectoryLock> {
  try {
    return await nodeFileSystem.lock(dataDir);
  } catch (cause) {
    const reason = (cause as Error).cause;
    if (reason !== undefined && isNoSpace(reason)) throw asStorageError(reason, dataDir);
    throw new RaftError("RAFT_CONFIG_INVALID", (cause as Error).message, { cause });
  }
}

function checkedId(id: string, code: RaftErrorCode = "RAFT_CONFIG_INVALID"): NodeId {
  try {
    return nodeId(id);
  } catch (cause) {
    throw new RaftError(code, (cause as Error).message, { cause });
  }
}

function memberId(id: string): NodeId {
  return checkedId(id, "RAFT_MEMBERSHIP_INVALID");
}
