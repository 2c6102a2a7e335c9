import { asBuffer } from "../encoding/bytes.ts";
import type { AppendEntries, ForwardRejectedReason, Message, Proposal } from "../core/messages.ts";
import { EntryRuns, runsOf } from "../core/run-list.ts";
import { encodedRunBytes, RUN_FIXED_BYTES } from "../encoding/run-codec.ts";
import { nodeId } from "../units.ts";
import type {
  Administer,
  AdministerReply,
  AdministrationOutcome,
  AdministrationRequest,
} from "./administration-messages.ts";
import type { AppliedCheck, AppliedCheckReply } from "./applied-messages.ts";
import type { ClockReport } from "./clock-message.ts";
import type { HaltReport } from "./halt-message.ts";
import type { Answer, Question } from "./question-messages.ts";
import { WireReader } from "./wire-reader.ts";
import { WireWriter } from "./wire-writer.ts";
import { UnknownMessageError } from "./unknown-message-error.ts";
import type { SnapshotAck, SnapshotChunk } from "./snapshot-messages.ts";

/** Everything a driver sends: the core's messages, and the driver's own for snapshots, for operators and of the time. */
export type WireMessage =
  | Message
  | SnapshotChunk
  | SnapshotAck
  | Administer
  | AdministerReply
  | AppliedCheck
  | AppliedCheckReply
  | ClockReport
  | Question
  | Answer
  | HaltReport;

/** The first byte of a message. Values are never reused, and 5 and 6 have been in use. */
const TYPE = {
  PreVote: 1,
  PreVoteReply: 2,
  RequestVote: 3,
  RequestVoteReply: 4,
  Forward: 7,
  ForwardRejected: 8,
  ReadIndex: 9,
  ReadIndexReply: 10,
  TimeoutNow: 11,
  SnapshotChunk: 12,
  SnapshotAck: 13,
  Administer: 14,
  AdministerReply: 15,
  ClockReport: 16,
  AppendEntries: 17,
  AppendEntriesReply: 18,
  DigestReport: 19,
  Question: 20,
  Answer: 21,
  HaltReport: 22,
  AppliedCheck: 24,
  AppliedCheckReply: 25,
} as const satisfies Record<WireMessage["type"], number>;

/** An AppendEntries that ends with leaderships. */
const APPEND_WITH_LEADERSHIPS = 23;
const LEADERSHIP_BYTES = 4 * 8;

const REJECT_REASONS: readonly ForwardRejectedReason[] = ["overloaded", "transferring", "low-space"];

/**
 * A message as the chunks of a frame: a type byte, then the fields in the order of their declaration. Numbers are 8
 * bytes, booleans and closed sets 1, lists are led by a 4-byte count, bytes by a 4-byte length.
 */
export function encodeMessage(message: WireMessage): Uint8Array[] {
  if (message.type === "AppendEntries") return [encodeRuns(message)];
  const w = new WireWriter(sizeOf(message));
  w.u8(TYPE[message.type]);
  switch (message.type) {
    case "PreVote":
      w.u64s(message.term, message.lastLogIndex, message.lastLogTerm);
      break;
    case "PreVoteReply":
    case "RequestVoteReply":
      w.u64s(message.term);
      w.flag(message.granted);
      break;
    case "RequestVote":
      w.u64s(message.term, message.lastLogIndex, message.lastLogTerm);
      w.flag(message.transfer);
      break;
    case "AppendEntriesReply":
      w.u64s(message.term);
      w.flag(message.success);
      w.u64s(message.round, message.matchIndex, message.rejectedIndex, message.hintIndex, message.hintTerm);
      w.u64s(message.machineVersion, message.promisedMs);
      w.flag(message.lowSpace);
      break;
    case "Forward":
      w.u64s(message.term, message.session, message.settledBelow);
      w.u32(message.proposals.length);
      for (const { seq, data } of message.proposals) {
        w.u64(seq);
        w.bytes(data);
      }
      break;
    case "ForwardRejected":
      w.u64s(message.term, message.session);
      w.u8(REJECT_REASONS.indexOf(message.reason));
      w.u32(message.seqs.length);
      for (const seq of message.seqs) w.u64(seq);
      break;
    case "ReadIndex":
      w.u64s(message.term, message.session, message.request);
      break;
    case "ReadIndexReply":
      w.u64s(message.term, message.session, message.request, message.index);
      break;
    case "TimeoutNow":
      w.u64s(message.term);
      break;
    case "DigestReport":
      w.u64s(message.term, message.index);
      return [w.done(), message.digest];
    case "SnapshotChunk":
      w.u64s(message.term, message.stream);
      w.u64s(message.snapshotIndex, message.snapshotTerm, message.bytes, message.offset);
      w.flag(message.last);
      return [w.done(), message.data];
    case "SnapshotAck":
      w.u64s(message.term, message.stream, message.received);
      w.u8(ACK_STATES.indexOf(message.state));
      break;
    case "Administer":
      w.u64s(message.session, message.request);
      w.u8(REQUEST_TYPES.indexOf(message.operation.type));
      for (const text of requestTexts(message.operation)) w.bytes(Buffer.from(text));
      break;
    case "AdministerReply":
      w.u64s(message.session, message.request);
      w.u8(OUTCOMES.indexOf(message.outcome));
      w.u64s(message.index);
      break;
    case "AppliedCheck":
      w.u64s(message.session, message.request, message.index);
      break;
    case "AppliedCheckReply":
      w.u64s(message.session, message.request);
      w.flag(message.hasApplied);
      break;
    case "ClockReport":
      w.u64s(message.wallMs);
      break;
    case "HaltReport":
      return [w.done(), message.data];
    case "Question":
    case "Answer":
      w.u64s(message.session, message.request);
      if (message.type === "Answer") w.flag(message.ok);
      return [w.done(), message.data];
    default:
      message satisfies never;
  }
  return [w.done()];
}

function encodeRuns(message: AppendEntries): Uint8Array {
  const { leaderships } = message;
  const otherBytes = FIXED_BYTES_MAX + (leaderships?.length ?? 0) * LEADERSHIP_BYTES;
  const runs = runsOf(message.entries);
  const w = new WireWriter(runs.reduce((size, run) => size + encodedRunBytes(run), otherBytes));
  w.u8(leaderships === undefined ? TYPE.AppendEntries : APPEND_WITH_LEADERSHIPS);
  w.u64s(message.term, message.prevLogIndex, message.prevLogTerm, message.leaderCommit, message.round);
  w.u32(runs.length);
  for (const run of runs) w.run(run);
  if (leaderships !== undefined) {
    w.u32(leaderships.length);
    for (const { index, term, previousTerm, id } of leaderships) w.u64s(index, term, previousTerm, id);
  }
  return w.done();
}

const ACK_STATES: readonly SnapshotAck["state"][] = ["receiving", "received", "failed"];
const REQUEST_TYPES: readonly AdministrationRequest["type"][] = [
  "add-learner",
  "promote",
  "demote",
  "remove",
  "transfer",
  "raise-version",
];
const OUTCOMES: readonly AdministrationOutcome[] = [
  "done",
  "not-leader",
  "in-progress",
  "invalid",
  "not-caught-up",
  "transferring",
  "transfer-failed",
  "superseded",
  "unknown",
  "unsupported",
  "starting",
];

/** Id and address, empty where there is none: a transfer may leave the choice to the leader. */
function requestTexts(operation: AdministrationRequest): readonly [string, string] {
  if (operation.type === "transfer") return [operation.to ?? "", ""];
  if (operation.type === "raise-version") return [String(operation.version), ""];
  return [operation.nodeId, operation.type === "add-learner" ? operation.address : ""];
}

function requestOf(type: AdministrationRequest["type"], id: string, address: string): AdministrationRequest {
  if (type === "transfer") return id === "" ? { type } : { type, to: nodeId(id) };
  if (type === "raise-version") return { type, version: machineVersion(id) };
  return type === "add-learner" ? { type, nodeId: nodeId(id), address } : { type, nodeId: nodeId(id) };
}

function machineVersion(text: string): number {
  if (!/^[1-9][0-9]{0,8}$/.test(text)) throw new RangeError("not a version of a machine");
  return Number(text);
}

/**
 * Reads one message. The data in it are views of `bytes`.
 *
 * @throws UnknownMessageError, UnknownEntryError if a newer program may have written it; RangeError or another TypeError
 *   if the bytes are not a message at all
 */
export function decodeMessage(bytes: Uint8Array): WireMessage {
  const r = new WireReader(asBuffer(bytes));
  const message = readMessage(r);
  r.end();
  return message;
}

function readMessage(r: WireReader): WireMessage {
  const type = r.u8();
  switch (type) {
    case TYPE.PreVote:
      return { type: "PreVote", term: r.term(), lastLogIndex: r.index(), lastLogTerm: r.term() };
    case TYPE.PreVoteReply:
      return { type: "PreVoteReply", term: r.term(), granted: r.flag() };
    case TYPE.RequestVote:
      return {
        type: "RequestVote",
        term: r.term(),
        lastLogIndex: r.index(),
        lastLogTerm: r.term(),
        transfer: r.flag(),
      };
    case TYPE.RequestVoteReply:
      return { type: "RequestVoteReply", term: r.term(), granted: r.flag() };
    case TYPE.AppendEntries:
      return { ...readAppendHead(r), entries: new EntryRuns(r.list(RUN_FIXED_BYTES, () => r.run())) };
    case APPEND_WITH_LEADERSHIPS:
      return {
        ...readAppendHead(r),
        entries: new EntryRuns(r.list(RUN_FIXED_BYTES, () => r.run())),
        leaderships: r.list(LEADERSHIP_BYTES, () => ({
          index: r.index(),
          term: r.term(),
          previousTerm: r.term(),
          id: r.u64(),
        })),
      };
    case TYPE.AppendEntriesReply:
      return {
        type: "AppendEntriesReply",
        term: r.term(),
        success: r.flag(),
        round: r.u64(),
        matchIndex: r.index(),
        rejectedIndex: r.index(),
        hintIndex: r.index(),
        hintTerm: r.term(),
        machineVersion: r.u64(),
        promisedMs: r.u64(),
        lowSpace: r.flag(),
      };
    case TYPE.Forward:
      return {
        type: "Forward",
        term: r.term(),
        session: r.u64(),
        settledBelow: r.u64(),
        proposals: r.list<Proposal>(PROPOSAL_FIXED_BYTES, () => ({ seq: r.u64(), data: r.bytes() })),
      };
    case TYPE.ForwardRejected:
      return {
        type: "ForwardRejected",
        term: r.term(),
        session: r.u64(),
        reason: r.oneOf(REJECT_REASONS),
        seqs: r.list(8, () => r.u64()),
      };
    case TYPE.ReadIndex:
      return { type: "ReadIndex", term: r.term(), session: r.u64(), request: r.u64() };
    case TYPE.ReadIndexReply:
      return { type: "ReadIndexReply", term: r.term(), session: r.u64(), request: r.u64(), index: r.index() };
    case TYPE.TimeoutNow:
      return { type: "TimeoutNow", term: r.term() };
    case TYPE.DigestReport:
      return { type: "DigestReport", term: r.term(), index: r.index(), digest: r.rest() };
    case TYPE.SnapshotChunk:
      return {
        type: "SnapshotChunk",
        term: r.term(),
        stream: r.u64(),
        snapshotIndex: r.index(),
        snapshotTerm: r.term(),
        bytes: r.u64(),
        offset: r.u64(),
        last: r.flag(),
        data: r.rest(),
      };
    case TYPE.SnapshotAck:
      return {
        type: "SnapshotAck",
        term: r.term(),
        stream: r.u64(),
        received: r.u64(),
        state: r.oneOf(ACK_STATES),
      };
    case TYPE.Administer:
      return {
        type: "Administer",
        session: r.u64(),
        request: r.u64(),
        operation: requestOf(r.oneOf(REQUEST_TYPES), r.text(), r.text()),
      };
    case TYPE.AdministerReply:
      return {
        type: "AdministerReply",
        session: r.u64(),
        request: r.u64(),
        outcome: r.oneOf(OUTCOMES),
        index: r.index(),
      };
    case TYPE.AppliedCheck:
      return { type: "AppliedCheck", session: r.u64(), request: r.u64(), index: r.index() };
    case TYPE.AppliedCheckReply:
      return { type: "AppliedCheckReply", session: r.u64(), request: r.u64(), hasApplied: r.flag() };
    case TYPE.ClockReport:
      return { type: "ClockReport", wallMs: r.u64() };
    case TYPE.HaltReport:
      return { type: "HaltReport", data: r.rest() };
    case TYPE.Question:
      return { type: "Question", session: r.u64(), request: r.u64(), data: r.rest() };
    case TYPE.Answer:
      return { type: "Answer", session: r.u64(), request: r.u64(), ok: r.flag(), data: r.rest() };
    default:
      throw new UnknownMessageError(`a message of unknown type ${type}`);
  }
}

function readAppendHead(r: WireReader): Omit<AppendEntries, "entries"> {
  return {
    type: "AppendEntries",
    term: r.term(),
    prevLogIndex: r.index(),
    prevLogTerm: r.term(),
    leaderCommit: r.index(),
    round: r.u64(),
  };
}

const PROPOSAL_FIXED_BYTES = 8 + 4;
/** More than the fixed fields of any message. */
const FIXED_BYTES_MAX = 96;

function sizeOf(message: WireMessage): number {
  let size = FIXED_BYTES_MAX;
  if (message.type === "Forward") {
    for (const { data } of message.proposals) size += PROPOSAL_FIXED_BYTES + data.length;
  } else if (message.type === "ForwardRejected") {
    size += message.seqs.length * 8;
  } else if (message.type === "Administer") {
    for (const text of requestTexts(message.operation)) size += 4 + Buffer.byteLength(text);
  }
  return size;
}
