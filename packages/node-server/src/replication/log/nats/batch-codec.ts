// One message of the stream: its sender, its number and its commands.
import type { SetAside } from "@quorumbook/raft-store";

/** A batch as its sender describes it. */
export interface BatchHead {
  /** The node that sent it. */
  readonly nodeId: string;
  /** Each process draws a random session. Sequence numbers restart with each session. */
  readonly session: string;
  /** Counts the session's batches, from 1. */
  readonly seq: number;
  /** The session's batches below this number are applied or abandoned. */
  readonly floor: number;
  /** What the sender had applied when it sent this. */
  readonly appliedIndex: number;
  /** The sender's digest at the newest multiple of 1000 that it had passed. */
  readonly digest?: { readonly index: number; readonly value: string };
  /** The newest version of the book that the sender's program can run. Release 0.1.0 does not say it. */
  readonly knows?: number;
  /** The leader's last sign of life outside the stream, as the sender heard it. */
  readonly follows?: { readonly nodeId: string; readonly agoMs: number };
  /** The book has this version from here on. */
  readonly raisesTo?: number;
  /** The sender cannot apply this entry, and waits for a verdict. */
  readonly haltedAt?: number;
  /** An operator's verdict on an earlier entry. Only books from version 5 on have one, so no older program reads it. */
  readonly setsAside?: SetAside & { readonly index: number };
  /** The stream was reverted: it lacks messages up to this time, which the sender had applied. */
  readonly lostUntil?: number;
  /** The sender is still catching up. */
  readonly catchingUp?: true;
  /** The sender is shutting down. */
  readonly leaving?: true;
}

export interface Batch {
  readonly head: BatchHead;
  readonly commands: readonly Uint8Array[];
}

/** The bytes are not a valid batch. */
export class BatchDamage extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "BatchDamage";
  }
}

/** A batch that another version of the program has written, which this one cannot read. */
export class BatchVersionUnknown extends Error {
  constructor(version: number) {
    super(`the stream holds a batch of format ${version}, which this program does not know: upgrade it`);
    this.name = "BatchVersionUnknown";
  }
}

const MAGIC = Buffer.from("QBL", "latin1");
const VERSION = 1;
/** A batch that raises the book has this format, so that a program that would ignore the raise stops at it. */
const RAISING = 0x80 | VERSION;
const PREFIX_BYTES = MAGIC.length + 1;
const LENGTH_BYTES = 4;

/** Overhead per command, in bytes. */
export const COMMAND_OVERHEAD_BYTES = LENGTH_BYTES;

/**
 * Writes `QBL`, one byte for the format, the head as JSON, and the commands. The head and each command follow their
 * length (u32, little-endian).
 */
export function encodeBatch({ head, commands }: Batch): Uint8Array {
  const json = Buffer.from(JSON.stringify(head), "utf8");
  let bytes = PREFIX_BYTES + LENGTH_BYTES + json.length;
  for (const command of commands) bytes += LENGTH_BYTES + command.length;
  const batch = Buffer.allocUnsafe(bytes);
  let at = MAGIC.copy(batch);
  at = batch.writeUInt8(head.raisesTo === undefined ? VERSION : RAISING, at);
  for (const part of [json, ...commands]) {
    at = batch.writeUInt32LE(part.length, at);
    batch.set(part, at);
    at += part.length;
  }
  return batch;
}

/** @throws BatchDamage, BatchVersionUnknown */
export function decodeBatch(bytes: Uint8Array): Batch {
  const batch = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (batch.length < PREFIX_BYTES || !batch.subarray(0, MAGIC.length).equals(MAGIC)) {
    throw new BatchDamage("a message of the stream is not a batch of commands");
  }
  const version = batch.readUInt8(MAGIC.length);
  if (version !== VERSION && version !== RAISING) throw new BatchVersionUnknown(version);
  const parts: Buffer[] = [];
  for (let at = PREFIX_BYTES; at < batch.length;) {
    const from = at + LENGTH_BYTES;
    const to = from <= batch.length ? from + batch.readUInt32LE(at) : Number.POSITIVE_INFINITY;
    if (to > batch.length) throw new BatchDamage("a batch of the stream is cut short");
    parts.push(batch.subarray(from, to));
    at = to;
  }
  const [head, ...commands] = parts;
  if (head === undefined) throw new BatchDamage("a batch of the stream has no head");
  return { head: readHead(head), commands };
}

function readHead(bytes: Buffer): BatchHead {
  let head: unknown;
  try {
    head = JSON.parse(bytes.toString("utf8"));
  } catch (cause) {
    throw new BatchDamage("the head of a batch is not JSON", { cause });
  }
  if (!isHead(head)) throw new BatchDamage("the head of a batch lacks a field");
  return head;
}

function isHead(value: unknown): value is BatchHead {
  if (typeof value !== "object" || value === null) return false;
  const { nodeId, session, seq, floor, appliedIndex, digest } = value as Record<string, unknown>;
  return (
    typeof nodeId === "string" &&
    typeof session === "string" &&
    [seq, floor, appliedIndex].every((number) => Number.isSafeInteger(number)) &&
    (digest === undefined || (typeof digest === "object" && digest !== null))
  );
}
