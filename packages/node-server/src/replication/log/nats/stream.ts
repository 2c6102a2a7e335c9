// The stream of one book on the NATS servers, by their client library. It is loaded only where the book is on NATS.
import {
  type Consumer,
  type ConsumerMessages,
  DeliverPolicy,
  DiscardPolicy,
  jetstream,
  JetStreamApiCodes,
  JetStreamApiError,
  type JetStreamClient,
  type JetStreamManager,
  jetstreamManager,
  type JsMsg,
  RetentionPolicy,
  StorageType,
  type StreamInfo,
} from "@nats-io/jetstream";
import {
  type Authenticator,
  connect,
  credsAuthenticator,
  type NatsConnection,
  nanos,
  tokenAuthenticator,
  usernamePasswordAuthenticator,
} from "@nats-io/transport-node";
import type { NatsSettings } from "./nats-settings.ts";
import { aboutOfflineServers } from "./offline-servers.ts";
import type { Sent } from "./outbox.ts";
import { publishOutcome } from "./publish-outcome.ts";
import type { StreamMessage } from "./replica.ts";
import { describe, hasSettled, isAnother, isMade, originOf, type StreamIdentity } from "./stream-identity.ts";
import { isTooOld, SERVER_VERSION_MIN, type StreamHealth } from "./stream-health.ts";
import { KEEP_FOLDER, StreamReverted, StreamUnusable } from "./stream-unusable.ts";
import { HEARTBEAT_MS } from "./roster.ts";
import { hasBook } from "./shared-snapshots.ts";
import { randomBytes } from "node:crypto";
import { BookObjects } from "./object-store.ts";

/** The servers' window for duplicates. A node repeats a message for some seconds at most. */
const DUPLICATE_WINDOW_MS = 20_000;
/** After two unanswered pings the client changes to another server. */
const PING_EVERY_MS = 2_000;
const CONNECT_MS = 2_000;
const RECONNECT_WAIT_MS = 100;
/** The pause between two tries to find the stream, or to continue reading it. */
const TRY_EVERY_MS = 250;
/** The pause between two looks at a stream that has just been created. */
const SETTLE_MS = 1_000;
/** The interval of the delivering server's heartbeats. */
const DELIVERY_HEARTBEAT_MS = 1_000;
/** A reader that is silent for this long is replaced. */
const SILENT_MS_MAX = 2_500;
/** A reader asks for the state of the stream and its replicas this often. */
const VERIFY_EVERY_MS = 3_000;
/** For this long, a new stream leader may lack the newest messages. */
const SHORT_MS_MAX = 20_000;
/** A server that cannot find the stream for this long may be cut off. */
const SERVER_MS_MAX = 10_000;
/** The time limit of a JetStream API request. */
const ANSWER_MS_MAX = 2_000;
/** The servers send this many messages ahead to this node. */
const DELIVER_AT_ONCE = 256;
/** A consumer whose reader is gone is forgotten by the servers after so long. */
const CONSUMER_IDLE_MS = 30_000;
/** Beyond this offset, log time is trusted instead of the local clock. */
const CLOCK_SKEW_MS_MAX = 1_000;

const ENOUGH = "enough";

type Take = (message: StreamMessage) => typeof ENOUGH | undefined;

export interface StreamOptions {
  readonly settings: NatsSettings;
  readonly nodeId: string;
  readonly clusterId: string;
  /** The stream that the local data belong to. A node without data creates the stream if it is missing. */
  readonly expected: StreamIdentity | undefined;
  /** The folder is from a restore: the stream must have this history, and `send` must succeed before it is made. */
  readonly seed:
    | { readonly history: string; readonly send: (objects: BookObjects) => Promise<void> }
    | undefined;
  readonly health: StreamHealth;
  /** Names a running node that has a book, going by the signs of life. */
  readonly nodeWithBook: () => string | undefined;
  /** Receives the signs of life of all nodes, this one included. */
  readonly onSign: (bytes: Uint8Array) => void;
  readonly onWarning: (message: string) => void;
  /** Whether a server is connected. */
  readonly onConnection: (connected: boolean) => void;
}

export class BookStream {
  readonly #connection: NatsConnection;
  readonly #manager: JetStreamManager;
  readonly #client: JetStreamClient;
  readonly #subject: string;
  readonly #options: StreamOptions;
  readonly identity: StreamIdentity;
  readonly objects: BookObjects;
  /** Whether the book begins with a snapshot in the object store. */
  readonly isRestored: boolean;
  /**
   * Whether old messages may be deleted. Streams of release 0.1.0 forbid it, and the servers do not let that be
   * changed.
   */
  readonly canBeCut: boolean;
  /** The first message, as of the last call of `extent`. */
  first = 0;
  #maySign = true;
  #connected = true;
  #closing = false;
  #reader: ConsumerMessages | undefined;
  /** When this node first saw the stream end before its own position, on the monotonic clock. */
  #shortSince: number | undefined;
  /** This machine's clock minus that of the server that stamps messages, in milliseconds. */
  #clockOffsetMs = 0;

  private constructor(
    connection: NatsConnection,
    manager: JetStreamManager,
    subject: string,
    { config, created }: StreamInfo,
    objects: BookObjects,
    options: StreamOptions,
  ) {
    this.#connection = connection;
    this.#manager = manager;
    this.#client = jetstream(connection, { timeout: ANSWER_MS_MAX });
    this.#subject = subject;
    this.#options = options;
    const origin = originOf(config.description);
    this.identity = { name: config.name, created, ...(origin && { history: origin.history }) };
    this.isRestored = origin?.isRestored === true;
    this.canBeCut = origin !== undefined && !config.deny_purge;
    this.objects = objects;
    connection.subscribe(signsSubject(subject), {
      callback: (error, message) => {
        // Older permissions do not include this subject. The node then writes its signs of life into the stream.
        if (error === null) options.onSign(message.data);
        else this.#maySign = false;
      },
    });
    void this.#watchConnection();
  }

  /**
   * Connects, for as long as that takes, and finds the stream or makes it.
   *
   * @throws StreamUnusable; the client's own error where the servers do not let this node in
   */
  static async open(options: StreamOptions, signal: AbortSignal): Promise<BookStream> {
    const { settings, nodeId, clusterId } = options;
    const authenticator = authenticatorOf(settings);
    const connection = await connect({
      servers: [...settings.servers],
      name: `quorumbook ${clusterId} ${nodeId}`,
      waitOnFirstConnect: true,
      maxReconnectAttempts: -1,
      reconnectTimeWait: RECONNECT_WAIT_MS,
      reconnectJitter: RECONNECT_WAIT_MS,
      reconnectJitterTLS: RECONNECT_WAIT_MS,
      timeout: CONNECT_MS,
      // Prefer the least recently used server. The client's own choice may be the one that it just left.
      reconnectToServer: (servers) => servers.toSorted((a, b) => a.lastConnect - b.lastConnect)[0] ?? null,
      pingInterval: PING_EVERY_MS,
      maxPingOut: 2,
      ...(settings.tls !== undefined && { tls: { ...settings.tls } }),
      ...(authenticator !== undefined && { authenticator }),
    });
    const version = connection.info?.version;
    if (version !== undefined && isTooOld(version)) {
      options.onWarning(
        `nats-server ${version} may leave a hole in the stream, or lose it in a crash: use ${SERVER_VERSION_MIN} or newer`,
      );
    }
    try {
      const manager = await jetstreamManager(connection, { checkAPI: false, timeout: ANSWER_MS_MAX });
      const { name, subject } = namesOf(clusterId);
      const objects = new BookObjects(jetstream(connection), manager, name, settings.replicas);
      const create = async (): Promise<string | undefined> =>
        (await traceOfBook(connection, objects, options)) ??
        (await tryCreateStream(manager, objects, options));
      const info = await find(connection, manager, name, create, options, signal);
      requireUsable(info, options);
      return new BookStream(connection, manager, subject, info, objects, options);
    } catch (error) {
      await connection.close();
      throw error;
    }
  }

  get connected(): boolean {
    return this.#connected;
  }

  get clockOffsetMs(): number {
    return this.#clockOffsetMs;
  }

  /** The time that the servers would stamp now, as far as this node can tell. */
  now(): number {
    return Math.abs(this.#clockOffsetMs) > CLOCK_SKEW_MS_MAX
      ? Math.round(Date.now() - this.#clockOffsetMs)
      : Date.now();
  }

  /**
   * Puts a message into the stream: see `OutboxOptions.send`.
   *
   * @param behind it is stored only if the stream still ends with this message
   */
  async send(id: string, message: Uint8Array, timeoutMs: number, behind?: number): Promise<Sent> {
    if (!this.#connected) {
      // The client would buffer it, and send it at some unknown later time.
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_WAIT_MS));
      return "nobody";
    }
    try {
      await this.#client.publish(this.#subject, message, {
        msgID: id,
        timeout: timeoutMs,
        retries: 1,
        ...(behind !== undefined && { expect: { lastSequence: behind } }),
      });
      return "stored";
    } catch (error) {
      return publishOutcome(error);
    }
  }

  /** Tells the other nodes something outside the stream. It may get lost. */
  sign(bytes: Uint8Array): void {
    if (this.#maySign && this.#connected && !this.#connection.isClosed())
      this.#connection.publish(signsSubject(this.#subject), bytes);
  }

  /**
   * The sequences of the first and the last message, and the time of the last. Each call also updates the health.
   *
   * @throws unless the stream has a leader, and is still the same
   */
  async extent(): Promise<{ readonly first: number; readonly last: number; readonly lastAt: number }> {
    const { name, created } = this.identity;
    const { health } = this.#options;
    const server = this.#connection.info;
    if (server !== undefined) health.noteVersion(server.server_name, server.version);
    const info = await this.#manager.streams.info(name).catch((error: unknown) => {
      if (isNotFound(error)) health.noteDeleted();
      throw error;
    });
    const { state, cluster } = info;
    if (cluster?.replicas !== undefined && !cluster.leader) throw new Error("the stream has no leader");
    if (isAnother(this.identity, info)) throw wrongStreamError(name, created, info.created);
    this.first = state.first_seq;
    health.noteInfo(info, performance.now());
    return { first: state.first_seq, last: state.last_seq, lastAt: Date.parse(state.last_ts) };
  }

  /** Deletes the messages before this one. */
  async cutBefore(seq: number): Promise<void> {
    if (seq > 1) await this.#manager.streams.purge(this.identity.name, { seq });
  }

  /**
   * Reads the stream until it is closed, and resumes after every failure.
   *
   * @param position the sequence of the last applied message
   * @param take gets messages in order, from the last applied one or, from a lagging server, an earlier one; if it
   * throws or has "enough", reading ends
   * @throws StreamUnusable
   */
  async read(position: () => number, take: Take): Promise<void> {
    while (!this.#closing) {
      try {
        await this.#readOnce(position, take);
      } catch (error) {
        if (error instanceof ReadingFailed && error.cause === ENOUGH) return;
        if (error instanceof ReadingFailed) throw error.cause;
        if (this.#connection.isClosed() && !this.#closing) throw error;
        // There is no reader to keep the health up to date.
        this.extent().catch(() => undefined);
      }
      await new Promise((resolve) => setTimeout(resolve, TRY_EVERY_MS));
    }
  }

  async #readOnce(position: () => number, take: Take): Promise<void> {
    const consumer = await this.#client.consumers.get(this.identity.name, {
      deliver_policy: DeliverPolicy.StartSequence,
      opt_start_seq: Math.max(1, position()),
      inactive_threshold: CONSUMER_IDLE_MS,
    });
    if (this.#closing) return;
    let failure: ReadingFailed | undefined;
    const fail = (cause: unknown): void => {
      failure = new ReadingFailed(cause);
      reader.stop();
    };
    let next = position() + 1;
    let heardAt = performance.now();
    const reader = await consumer.consume({
      max_messages: DELIVER_AT_ONCE,
      idle_heartbeat: DELIVERY_HEARTBEAT_MS,
      callback: (message: JsMsg) => {
        if (failure !== undefined || this.#reader !== reader) return;
        heardAt = performance.now();
        try {
          if (message.seq > next) void this.#noteGap(consumer, message.seq - 1);
          next = Math.max(next, message.seq + 1);
          const at = Math.floor(message.info.timestampNanos / 1e6);
          if (take({ seq: message.seq, at, data: message.data }) === ENOUGH) fail(ENOUGH);
        } catch (cause) {
          fail(cause);
        }
      },
    });
    this.#reader = reader;
    // This check is not awaited, because a stream without a leader does not answer.
    const verify = (): void => void this.#requireSame(position()).catch(fail);
    verify();
    const verifying = setInterval(verify, VERIFY_EVERY_MS);
    // A new reader is faster than the client's own recovery.
    const watch = setInterval(() => {
      if (performance.now() - heardAt > SILENT_MS_MAX || !this.#connected) reader.stop();
    }, TRY_EVERY_MS);
    void (async () => {
      for await (const { type } of reader.status()) if (type === "heartbeat") heardAt = performance.now();
    })();
    await reader.closed();
    clearInterval(watch);
    clearInterval(verifying);
    this.#reader = undefined;
    consumer.delete().catch(() => undefined);
    if (failure !== undefined) throw failure;
  }

  /** Each consumer lives on one server, and reads that server's replica. A gap before the first message is our own purge. */
  async #noteGap(consumer: Consumer, through: number): Promise<void> {
    const [info, extent] = await Promise.all([consumer.info(true), this.extent()]).catch(() => []);
    const server = info?.cluster?.leader;
    if (server !== undefined && extent !== undefined && through >= extent.first)
      this.#options.health.noteGap(server, through, performance.now());
  }

  /** @throws StreamUnusable where another stream has taken its place, or it has lost its end */
  async #requireSame(position: number): Promise<void> {
    const extent = await this.extent().catch((error: unknown) => {
      // The health reports any other failure, as the lack of a response.
      if (error instanceof StreamUnusable) throw error;
      return undefined;
    });
    const now = performance.now();
    const end = extent?.last ?? position;
    this.#shortSince = end < position ? (this.#shortSince ?? now) : undefined;
    if (this.#shortSince === undefined || now - this.#shortSince < SHORT_MS_MAX) return;
    throw new StreamReverted(`it ends at message ${end}, but this node has applied ${position}`);
  }

  /** Gives up the reader for a new one, which another server may deliver to. */
  readAnew(): void {
    this.#reader?.stop();
  }

  /** Leaves the server that this node is connected to for another one. */
  changeServer(): void {
    if (!this.#connected) return;
    this.#options.onWarning(`no messages come back through the NATS server ${this.#connection.getServer()}`);
    // `closed` reports a permanent end of the connection.
    this.#connection.reconnect().catch(() => undefined);
  }

  /** One of this node's own messages was stamped between these two moments of this machine's clock. */
  noteStamp(sentMs: number, stampMs: number, receivedMs: number): void {
    this.#clockOffsetMs = (sentMs + receivedMs) / 2 - stampMs;
  }

  /** Resolves when the connection ends permanently: after `close`, or because the servers refuse this node. */
  async closed(): Promise<Error | undefined> {
    return (await this.#connection.closed()) ?? undefined;
  }

  async close(): Promise<void> {
    this.#closing = true;
    this.#reader?.stop();
    await this.#connection.close();
  }

  async #watchConnection(): Promise<void> {
    for await (const status of this.#connection.status()) {
      if (status.type !== "disconnect" && status.type !== "reconnect") continue;
      this.#connected = status.type === "reconnect";
      this.#options.onConnection(this.#connected);
      if (!this.#connected && !this.#closing) {
        this.#options.onWarning(`the connection to the NATS server ${status.server} is gone`);
      }
    }
  }
}

/** Ends reading permanently. Its cause is what `take` has thrown or said, or a fault of the stream. */
class ReadingFailed extends Error {
  constructor(cause: unknown) {
    super("cannot continue to read the stream", { cause });
    this.name = "ReadingFailed";
  }
}

/** Names of streams and subjects have no dots, blanks or wildcards. */
function namesOf(clusterId: string): { readonly name: string; readonly subject: string } {
  const id = clusterId.replaceAll(/[^A-Za-z0-9_-]/g, "_");
  return { name: `quorumbook_${id}`, subject: `quorumbook.${id}.log` };
}

function signsSubject(subject: string): string {
  return subject.replace(/log$/, "alive");
}

function authenticatorOf({ user, password, token, creds }: NatsSettings): Authenticator | undefined {
  if (creds !== undefined) return credsAuthenticator(Buffer.from(creds, "utf8"));
  if (token !== undefined) return tokenAuthenticator(token);
  return user === undefined ? undefined : usernamePasswordAuthenticator(user, password ?? "");
}

/** Finds the stream. Creates it if it is missing and this node has no data. */
async function find(
  connection: NatsConnection,
  manager: JetStreamManager,
  name: string,
  create: () => Promise<string | undefined>,
  { expected, settings, onWarning }: StreamOptions,
  signal: AbortSignal,
): Promise<StreamInfo> {
  let told: string | undefined;
  let seen: StreamInfo | undefined;
  let triedSince = performance.now();
  for (;;) {
    signal.throwIfAborted();
    if (performance.now() - triedSince > SERVER_MS_MAX) {
      triedSince = performance.now();
      await connection.reconnect();
    }
    try {
      const info = await manager.streams.info(name);
      if (!isMade(info)) throw new Error("the servers are still creating it");
      if (expected !== undefined && isAnother(expected, info))
        throw wrongStreamError(name, expected.created, info.created);
      if (expected !== undefined || hasSettled(info, seen)) return info;
      seen = info;
      await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
    } catch (error) {
      if (error instanceof StreamUnusable) throw error;
      const isMissing = isNotFound(error);
      if (isMissing && expected !== undefined) {
        throw new StreamUnusable(
          `this node's data are from the stream ${name}, which the servers do not have. ${KEEP_FOLDER}`,
        );
      }
      const failure = isMissing ? await create() : String(error);
      const isSilent = failure !== undefined && /timeout|offline/i.test(failure);
      const why = isSilent ? failure + (await aboutOfflineServers(settings.servers)) : failure;
      if (why !== undefined && why !== told) onWarning(`the stream ${name} is not available yet: ${why}`);
      told = why;
      if (why !== undefined) await new Promise((resolve) => setTimeout(resolve, TRY_EVERY_MS));
    }
  }
}

function isNotFound(error: unknown): boolean {
  return error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound;
}

function wrongStreamError(name: string, expected: string, found: string): StreamUnusable {
  return new StreamUnusable(
    `this node's data are from the stream ${name} that was made at ${expected}; the one on the servers was made at ${found}. ${KEEP_FOLDER}`,
  );
}

/** Says what shows that a missing stream has had a book, or undefined if a new book may begin. */
async function traceOfBook(
  connection: NatsConnection,
  objects: BookObjects,
  { clusterId, seed, onSign, nodeWithBook }: StreamOptions,
): Promise<string | undefined> {
  if (seed !== undefined) return undefined;
  const { name, subject } = namesOf(clusterId);
  const signs = connection.subscribe(signsSubject(subject), {
    callback: (error, message) => {
      if (error === null) onSign(message.data);
    },
  });
  const [isInBucket] = await Promise.all([
    // The permissions of the first release do not reach the bucket, and such a book has none.
    hasBook(objects).catch((error: unknown) => (/permission/i.test(String(error)) ? false : undefined)),
    new Promise((resolve) => setTimeout(resolve, HEARTBEAT_MS)),
  ]);
  signs.unsubscribe();
  const holder = isInBucket === true ? `the bucket ${name}` : nodeWithBook();
  if (holder !== undefined)
    return `it is missing, but ${holder} has a book. Restore a backup, or give a new book a new cluster id`;
  return isInBucket === undefined ? `it is missing, and the bucket ${name} cannot be read` : undefined;
}

/** Creates the stream. @returns undefined, or why that failed, such as servers that are not up yet */
async function tryCreateStream(
  manager: JetStreamManager,
  objects: BookObjects,
  { clusterId, settings: { replicas }, seed }: StreamOptions,
): Promise<string | undefined> {
  const { name, subject } = namesOf(clusterId);
  try {
    await seed?.send(objects);
    await manager.streams.add({
      name,
      subjects: [subject],
      description: describe({
        history: seed?.history ?? randomBytes(16).toString("hex"),
        isRestored: seed !== undefined,
      }),
      retention: RetentionPolicy.Limits,
      discard: DiscardPolicy.New,
      storage: StorageType.File,
      num_replicas: replicas,
      duplicate_window: nanos(DUPLICATE_WINDOW_MS),
      deny_delete: true,
    });
    return undefined;
  } catch (error) {
    return String(error);
  }
}

/** @throws StreamUnusable where commands in it could get lost */
function requireUsable({ config }: StreamInfo, { settings, seed, onWarning }: StreamOptions): void {
  const faults: string[] = [];
  if (config.storage !== StorageType.File) faults.push("it is not kept in files");
  if (config.retention !== RetentionPolicy.Limits) faults.push("it drops what was read");
  if (config.max_age > 0 || config.max_msgs > 0 || config.max_msgs_per_subject > 0) {
    faults.push("it drops what is old");
  }
  if (config.max_bytes > 0 && config.discard !== DiscardPolicy.New) faults.push("it drops what is old");
  if (seed !== undefined && originOf(config.description)?.history !== seed.history)
    faults.push(
      "it holds another book than the one restored into this folder. Give the restored book a new cluster id",
    );
  if (faults.length > 0) throw new StreamUnusable(`the stream ${config.name}: ${faults.join("; ")}`);
  if (config.num_replicas < settings.replicas) {
    onWarning(`the stream ${config.name} has ${config.num_replicas} replicas, not ${settings.replicas}`);
  }
}
