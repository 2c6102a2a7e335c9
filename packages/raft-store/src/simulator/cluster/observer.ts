// Checks Raft's safety properties across the cluster after every step of every core.
import { isConfiguration } from "../../core/configuration.ts";
import type { Effects, Input, PersistOp } from "../../core/effects.ts";
import type { Entry } from "../../core/entry.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import { checksum } from "../../encoding/checksum.ts";
import { logIndex } from "../../units.ts";
import { ClusterChecks } from "./cluster-checks.ts";
import { AgreementViolation, ClusterLog } from "./cluster-log.ts";
import { LeaseChecks } from "./lease-checks.ts";
import type { Trace } from "./trace.ts";
import type { VirtualTime } from "./virtual-time.ts";
import {
  checkRecovered,
  held,
  newNodeRecord,
  onlyLastWriteMissing,
  perform,
  type NodeRecord,
} from "./node-record.ts";

/** Messages that carry the sender's current term, which must be durable before they are sent (§5.1). */
const CARRIES_TERM = new Set(["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"]);

export class Observer {
  readonly cluster = new ClusterChecks((node, { index, term }) => held(this.#records.get(node), index, term));
  readonly #log = new ClusterLog();
  readonly #records = new Map<string, NodeRecord>();
  readonly #leases = new Map<string, LeaseChecks>();
  readonly #applied: Entry[] = [];
  readonly #payloads = new Map<string, number>();
  readonly #time: VirtualTime;
  readonly #trace: Trace;
  #violation: Error | undefined;

  constructor(time: VirtualTime, trace: Trace) {
    this.#time = time;
    this.#trace = trace;
  }

  /** The first violation. */
  get violation(): Error | undefined {
    return this.#violation;
  }

  /** The index at which the bytes of a `submit` call were committed, if they were. */
  committedAt(payload: string): number | undefined {
    return this.#payloads.get(payload);
  }

  /** The commands that took effect, in order. */
  get commands(): readonly Entry[] {
    return this.#applied;
  }

  violated(error: Error): void {
    this.#violation ??= error;
  }

  /** The host's disk was replaced. Delayed acknowledgements of the old disk's entries still count. */
  wiped(node: string): void {
    const before = this.#records.get(node);
    this.#records.set(node, { ...newNodeRecord(), ...(before !== undefined && { before }) });
    this.#log.forget(node);
    this.#leases.delete(node);
  }

  /** Checks that all machines have the same `state` at `index`. */
  reached(node: string, index: number, state: number): void {
    this.#guard(() => this.#log.reached(node, index, state));
  }

  /**
   * A process has recovered its data: all completed writes must be there.
   *
   * @param rotten a bit of its disk was flipped. A damaged last write looks like an interrupted one. Nothing else may
   *   be
   *   missing.
   * @returns false if the last write is missing
   */
  recovered(node: string, core: RaftCore, rotten: boolean): boolean {
    const record = this.#records.get(node) ?? newNodeRecord();
    this.#records.set(node, record);
    if (!this.#leases.has(node)) this.#leases.set(node, new LeaseChecks(node));
    const { snapshotIndex, lastIndex } = core.view();
    // A node may do without a damaged snapshot. It must then have each durable entry after the snapshot that it has.
    if (rotten && lastIndex >= record.durableSnapshot) record.durableSnapshot = snapshotIndex;
    try {
      checkRecovered(node, record, core);
    } catch (error) {
      if (rotten && onlyLastWriteMissing(record, core)) return false;
      this.violated(error as Error);
    }
    record.pending = [];
    record.seen = [];
    record.checkedCommit = snapshotIndex;
    record.ledTerm = 0;
    record.durable.length = Math.min(record.durable.length, core.log.lastIndex + 1);
    for (let index = core.log.lastIndex; index > core.log.base.index; index--) {
      record.durable[index] = core.log.termAt(logIndex(index)) ?? 0;
    }
    record.durableSnapshot = Math.max(record.durableSnapshot, snapshotIndex);
    this.#guard(() => this.#compareLog(node, record, core));
    return true;
  }

  /** Checks one step of a core. */
  stepped(node: string, core: RaftCore, input: Input, effects: Effects): void {
    const record = this.#records.get(node);
    if (record === undefined || this.#violation !== undefined) return;
    const view = core.view();
    this.#trace.note(
      this.#time.now,
      node,
      input.type === "message" ? input.message.type : input.type,
      input.type === "message" ? input.from : "",
      view.role,
      "term",
      view.currentTerm,
      "commit",
      view.commitIndex,
      "durable",
      view.durableIndex,
      "last",
      view.lastIndex,
    );
    this.#guard(() => {
      this.#checkSent(node, record, core, effects);
      this.#checkInstall(node, record, effects);
      this.#compareLog(node, record, core);
      this.#checkMembership(node, record, core, effects);
      this.#followStorage(node, record, core, input, effects);
      this.#checkCommit(node, record, core);
      this.cluster.stepped(node, input, effects);
      this.#leases.get(node)?.stepped(core, input, effects, this.#time.now);
      if (view.role !== "leader") record.ledTerm = 0;
      else if (record.ledTerm !== view.currentTerm) {
        record.ledTerm = view.currentTerm;
        this.#log.leads(node, view.currentTerm);
        this.#log.elected(node, view.currentTerm, votersOf(core));
        this.#log.leaderHolds(node, view.currentTerm, core.log.base.index + 1, (index) =>
          core.log.termAt(logIndex(index)),
        );
      }
    });
  }

  #guard(check: () => void): void {
    try {
      check();
    } catch (error) {
      this.violated(error as Error);
    }
  }

  /** Checks outgoing votes (one per term, across crashes, §5.2) and acknowledgements (§5.3). */
  #checkSent(node: string, record: NodeRecord, core: RaftCore, effects: Effects): void {
    for (const { to, message } of effects.send) {
      if (message.type === "RequestVote") this.#log.hardState(node, message.term, node);
      if (message.type === "RequestVoteReply" && message.granted) this.#log.hardState(node, message.term, to);
      if (!CARRIES_TERM.has(message.type)) continue;
      record.sentTerm = Math.max(record.sentTerm, message.term);
      if (message.type === "AppendEntriesReply" && message.success) {
        this.#checkAcknowledged(node, to, core, message.term, message.matchIndex);
      }
    }
  }

  /** An acknowledged entry equals the leader's entry, as long as that node leads. */
  #checkAcknowledged(node: string, to: string, core: RaftCore, term: number, matchIndex: number): void {
    const leader = this.#records.get(to);
    if (leader === undefined || leader.ledTerm !== term || matchIndex < leader.base) return;
    const theirs = leader.seen[matchIndex];
    const ours = core.log.termAt(logIndex(matchIndex));
    if (theirs === undefined || ours === undefined || theirs === ours) return;
    throw new AgreementViolation(
      `${node} acknowledges entry ${matchIndex} to ${to}, leader of term ${term}, which holds one of term ${theirs} ` +
        `there; ${node} has one of term ${ours} (§5.3)`,
    );
  }

  /** A snapshot replaces only a log that conflicts with it or ends before it (Figure 13). */
  #checkInstall(node: string, record: NodeRecord, { persist }: Effects): void {
    if (persist?.snapshot === undefined) return;
    const { index, term } = persist.snapshot;
    if (record.seen[index] !== term) return;
    throw new AgreementViolation(
      `${node} drops its log for a snapshot at ${index} that agrees with it (Figure 13)`,
    );
  }

  /** A leader changes one thing at a time, and nothing before it has committed in its own term (thesis §4.1). */
  #checkMembership(node: string, record: NodeRecord, core: RaftCore, { persist }: Effects): void {
    if (persist === undefined) return;
    const { role, lastIndex, commitIndex, currentTerm } = core.view();
    if (persist.truncateFrom !== undefined) checkConfigurationInLog(node, core);
    if (role !== "leader" || record.ledTerm !== currentTerm) return;
    const changes = [...persist.entries].filter((entry) => isConfiguration(entry.type));
    for (const { index } of changes) {
      const before = core.configurationAt(logIndex(Math.min(index - 1, lastIndex))).index;
      const own = core.log.termAt(commitIndex) === currentTerm || commitIndex === core.log.base.index;
      if (before <= commitIndex && own) continue;
      throw new AgreementViolation(
        `${node} changes the members at ${index}, having committed ${commitIndex}; the change before is at ${before}` +
          (own ? "" : ", and nothing of its own term is committed (thesis §4.1, corrected 2015)"),
      );
    }
  }

  /** Checks Log Matching for the entries that changed since this node's last step. */
  #compareLog(node: string, record: NodeRecord, core: RaftCore): void {
    const { log } = core;
    record.seen.length = Math.min(record.seen.length, log.lastIndex + 1);
    record.base = log.base.index;
    record.seen[log.base.index] = log.base.term;
    for (let index = log.lastIndex; index > log.base.index; index--) {
      const entry = log.entryAt(logIndex(index)) as Entry;
      if (record.seen[index] === entry.term) return;
      const prevTerm = log.termAt(logIndex(index - 1)) ?? 0;
      this.#log.held(node, index, entry.term, prevTerm, fingerprint(entry));
      record.seen[index] = entry.term;
    }
  }

  /** Models the disk's contents from the issued and completed writes. */
  #followStorage(node: string, record: NodeRecord, core: RaftCore, input: Input, effects: Effects): void {
    if (input.type === "persisted") {
      record.lastWrite = { from: record.durable.length, term: record.term };
      while (record.pending[0] !== undefined && record.pending[0].opId <= input.opId) {
        perform(record, record.pending.shift() as PersistOp);
      }
    }
    if (input.type === "snapshotTaken") {
      record.durableSnapshot = Math.max(record.durableSnapshot, input.snapshot.index);
    }
    if (effects.persist !== undefined) record.pending.push(effects.persist);
    const { durableIndex } = core.view();
    // Undefined while a snapshot is being installed over what was durable.
    const claimed = core.log.termAt(durableIndex);
    const known = claimed !== undefined && durableIndex > record.durableSnapshot;
    if (known && record.durable[durableIndex] !== claimed) {
      throw new AgreementViolation(
        `${node} treats entry ${durableIndex} of term ${claimed} as durable; ` +
          `the disk has term ${record.durable[durableIndex] ?? "none"} there`,
      );
    }
  }

  /** All nodes agree on committed entries, and a leader commits only entries that are durable on a majority. */
  #checkCommit(node: string, record: NodeRecord, core: RaftCore): void {
    const { commitIndex, currentTerm, role } = core.view();
    for (let index = record.checkedCommit + 1; index <= commitIndex; index++) {
      const entry = core.log.entryAt(logIndex(index));
      if (entry === undefined) continue;
      this.#log.applied(node, index, entry.term, fingerprint(entry), currentTerm);
      this.#checkOnce(entry);
      this.cluster.committed(entry);
      if (role === "leader") this.#checkOnMajority(node, core, entry);
    }
    const advanced = commitIndex > record.checkedCommit;
    if (advanced && role === "leader" && core.log.termAt(commitIndex) !== currentTerm) {
      throw new AgreementViolation(
        `${node}, leader of term ${currentTerm}, committed up to entry ${commitIndex} of another term (§5.4.2)`,
      );
    }
    if (advanced && role === "leader") checkMayLead(node, core);
    record.checkedCommit = Math.max(record.checkedCommit, commitIndex);
  }

  /** Each `submit` call is committed at most once, despite forwarding and retries. */
  #checkOnce(entry: Entry): void {
    if (entry.type !== "command") return;
    const payload = new TextDecoder().decode(entry.data);
    const earlier = this.#payloads.get(payload);
    if (earlier !== undefined && earlier !== entry.index) {
      throw new AgreementViolation(`one submit was committed twice, at ${earlier} and at ${entry.index}`);
    }
    if (earlier === undefined) this.#applied.push(entry);
    this.#payloads.set(payload, entry.index);
  }

  #checkOnMajority(node: string, core: RaftCore, { index, term }: Entry): void {
    // Use the latest configuration in the log, not the one that the node reports (§6).
    const { members } = core.configurationAt(core.view().lastIndex).configuration;
    const voters = members.filter((member) => member.voter);
    const holders = voters.filter(({ nodeId }) => held(this.#records.get(nodeId), index, term)).length;
    if (holders * 2 > voters.length) return;
    throw new AgreementViolation(
      `${node} committed entry ${index} of term ${term}, which is on ${holders} of ${voters.length} disks`,
    );
  }
}

/** The configuration in force is the latest of those in the log (§6). */
function checkConfigurationInLog(node: string, core: RaftCore): void {
  const inForce = core.status().members;
  const { configuration, index } = core.configurationAt(core.view().lastIndex);
  const same =
    inForce.length === configuration.members.length &&
    configuration.members.every((member, i) => {
      const other = inForce[i];
      return other?.nodeId === member.nodeId && other.voter === member.voter;
    });
  if (same) return;
  throw new AgreementViolation(
    `${node} does not use the latest configuration in its log, entry ${index} (§6)`,
  );
}

function votersOf(core: RaftCore): string[] {
  const { members } = core.configurationAt(core.view().lastIndex).configuration;
  return members.filter((member) => member.voter).map(({ nodeId }) => nodeId);
}

/** A leader whose removal is committed has stepped down (thesis §4.2.2). */
function checkMayLead(node: string, core: RaftCore): void {
  const { commitIndex, lastIndex } = core.view();
  const configurations = [commitIndex, lastIndex].map((index) => core.configurationAt(index).configuration);
  const mayLead = configurations.some(({ members }) => members.some((m) => m.voter && m.nodeId === node));
  if (!mayLead)
    throw new AgreementViolation(`${node} still leads after its removal as a voter was committed`);
}

function fingerprint(entry: Entry): string {
  return `${entry.type} ${entry.session} ${entry.seq} ${entry.at} ${checksum([entry.data])}`;
}
