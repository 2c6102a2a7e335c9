// Sends commands into the stream in batches, and waits until they come back. A batch that may be lost is repeated under
// the same number.
import type { Applied } from "@quorumbook/betting-core";
import { type Committed, LogError, type LogErrorCode } from "../replicated-log.ts";
import { type BatchHead, COMMAND_OVERHEAD_BYTES, encodeBatch } from "./batch-codec.ts";

/** What became of one attempt to put a message into the stream. */
export type Sent =
  /** It is in the stream. */
  | "stored"
  /** This attempt did not store it: no server was available. */
  | "nobody"
  /** This attempt did not store it: the stream refused it, or is full. */
  | "refused"
  /** It may be in the stream. */
  | "unknown";

export interface OutboxOptions {
  readonly session: string;
  /** Puts a message into the stream. It always ends within `timeoutMs`, and never rejects. */
  readonly send: (seq: number, message: Uint8Array, timeoutMs: number) => Promise<Sent>;
  /** The head of the next batch, without the fields that the outbox sets. */
  readonly describe: () => Omit<BatchHead, "session" | "seq" | "floor">;
  /** The index up to which the book is applied. */
  readonly appliedIndex: () => number;
}

/** This many messages may be under way at once, so that the next ones travel while the servers write the first. */
const IN_FLIGHT_MAX = 4;
/** The longest message. NATS allows 1 MiB by default. */
const BATCH_BYTES_MAX = 256 << 10;
/** An attempt that is not answered in this time is repeated. */
const ATTEMPT_MS = 1_000;
/** The pause before a retry, because an attempt can fail at once. */
const PAUSE_MS = 50;
/** How often time limits are checked. */
const SWEEP_MS = 25;

interface Waiting {
  /** A barrier has no command. It only needs a batch to travel in. */
  readonly command: Uint8Array | undefined;
  readonly deadline: number;
  readonly committed: (done: Committed | undefined) => void;
  readonly failed: (error: LogError) => void;
  /** The caller has been told of a time-out. Its command keeps its place in a message that may be in the stream. */
  told: boolean;
}

interface Flight {
  readonly seq: number;
  waiting: Waiting[];
  /**
   * A retry leaves out expired commands, so a batch can have several versions. This maps the number of commands in each
   * to its callers.
   */
  readonly sent: Map<number, readonly Waiting[]>;
  /** The message is fixed once it may be in the stream, because one number must never name two messages. */
  message: Uint8Array | undefined;
  /** How the last attempt ended. */
  last: Sent | undefined;
  over: boolean;
}

export class Outbox {
  readonly #options: OutboxOptions;
  #gathered: Waiting[] = [];
  readonly #flights = new Map<number, Flight>();
  #lastSeq = 0;
  #pumping: NodeJS.Immediate | undefined;
  readonly #sweeper: NodeJS.Timeout;
  #closed = false;
  #sentAt = Number.NEGATIVE_INFINITY;

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.#sweeper = setInterval(() => this.#sweep(), SWEEP_MS);
  }

  /** When the last batch was sent, on the monotonic clock, in milliseconds. */
  get sentAt(): number {
    return this.#sentAt;
  }

  /** Sends the command in one batch with the others of this turn. Rejects with a `LogError`. */
  submit(command: Uint8Array, timeoutMs: number): Promise<Committed> {
    return this.#wait(command, timeoutMs) as Promise<Committed>;
  }

  /** Resolves once a batch that was sent after the call has been applied here. */
  async pass(timeoutMs: number): Promise<number> {
    await this.#wait(undefined, timeoutMs);
    return this.#options.appliedIndex();
  }

  #wait(command: Uint8Array | undefined, timeoutMs: number): Promise<Committed | undefined> {
    if (this.#closed) return Promise.reject(new LogError("no_leader", "the log is closed"));
    return new Promise((committed, failed) => {
      const deadline = performance.now() + timeoutMs;
      this.#gathered.push({ command, deadline, committed, failed, told: false });
      // Sending waits for the end of the turn, so that requests that were read together travel together.
      this.#pumping ??= setImmediate(() => this.#pump());
    });
  }

  /** A batch of this session has been applied here, for the first time. */
  applied(seq: number, results: readonly { readonly index: number; readonly applied: Applied }[]): void {
    const flight = this.#flights.get(seq);
    if (flight === undefined) return;
    const sent = flight.sent.get(results.length);
    // Results are in the order of the commands that were sent, including those whose callers have timed out.
    sent?.forEach(({ committed }, at) => committed(results[at]));
    for (const { command, committed, failed } of flight.waiting) {
      if (command === undefined) committed(undefined);
      else if (sent === undefined) failed(new LogError("outcome_unknown", "another message came back"));
    }
    this.#end(flight);
  }

  /** Rejects all waiting commands. Those that may be in the stream have an unknown outcome. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    clearInterval(this.#sweeper);
    clearImmediate(this.#pumping);
    for (const waiting of this.#gathered) waiting.failed(new LogError("no_leader", "the node ends"));
    this.#gathered = [];
    for (const flight of this.#flights.values()) {
      for (const waiting of flight.waiting) waiting.failed(failureOf(flight));
      flight.over = true;
    }
    this.#flights.clear();
  }

  #pump(): void {
    this.#pumping = undefined;
    while (this.#gathered.length > 0 && this.#flights.size < IN_FLIGHT_MAX && !this.#closed) {
      this.#lastSeq += 1;
      const flight: Flight = {
        seq: this.#lastSeq,
        waiting: this.#takeGathered(),
        sent: new Map(),
        message: undefined,
        last: undefined,
        over: false,
      };
      this.#flights.set(flight.seq, flight);
      void this.#sendUntilApplied(flight);
    }
  }

  #takeGathered(): Waiting[] {
    let bytes = 0;
    let count = 0;
    for (const { command } of this.#gathered) {
      bytes += command === undefined ? 0 : COMMAND_OVERHEAD_BYTES + command.length;
      if (bytes > BATCH_BYTES_MAX && count > 0) break;
      count += 1;
    }
    return this.#gathered.splice(0, count);
  }

  /** Sends a batch until it has been applied here, or nobody waits for it any more. */
  async #sendUntilApplied(flight: Flight): Promise<void> {
    while (!flight.over) {
      const message = flight.message ?? this.#encode(flight);
      // The message may be in the stream from here on, until it is known to be refused.
      flight.message = message;
      const wasUnknown = flight.last === "unknown";
      this.#sentAt = performance.now();
      const sent = await this.#options.send(flight.seq, message, ATTEMPT_MS);
      if (sent === "stored" || flight.over) {
        flight.last = "stored";
        return;
      }
      // A failed attempt does not settle an earlier one whose outcome is unknown.
      flight.last = wasUnknown ? "unknown" : sent;
      if (flight.last !== "unknown") flight.message = undefined;
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }

  #encode({ seq, waiting, sent }: Flight): Uint8Array {
    const { session, describe } = this.#options;
    const floor = Math.min(...this.#flights.keys());
    const senders = waiting.filter(({ command }) => command !== undefined);
    sent.set(senders.length, senders);
    const commands = senders.flatMap(({ command }) => command ?? []);
    return encodeBatch({ head: { ...describe(), session, seq, floor }, commands });
  }

  #sweep(): void {
    const now = performance.now();
    this.#gathered = this.#gathered.filter((waiting) => {
      if (waiting.deadline > now) return true;
      waiting.failed(new LogError("no_leader", "the command was not sent in time"));
      return false;
    });
    for (const flight of this.#flights.values()) {
      let remaining = 0;
      for (const waiting of flight.waiting) {
        if (!waiting.told && waiting.deadline > now) {
          remaining += 1;
        } else if (!waiting.told) {
          waiting.told = true;
          waiting.failed(failureOf(flight));
        }
      }
      if (remaining === 0) this.#end(flight);
      // Expired commands that cannot be in the stream are left out of the next attempt.
      else if (flight.message === undefined) flight.waiting = flight.waiting.filter(({ told }) => !told);
    }
  }

  #end(flight: Flight): void {
    flight.over = true;
    this.#flights.delete(flight.seq);
    this.#pumping ??= setImmediate(() => this.#pump());
  }
}

/** The error for the commands of an abandoned batch. */
function failureOf({ message, last }: Flight): LogError {
  if (message !== undefined) {
    return new LogError(
      "outcome_unknown",
      "the command may be in the stream, and was not applied here in time",
    );
  }
  const code: LogErrorCode = last === "refused" ? "overloaded" : "no_leader";
  return new LogError(code, "the servers did not take the command");
}
