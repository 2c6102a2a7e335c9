// Deliberate bugs. Each replaces lines of a module while that is loaded (`import-mutated.ts`), so that the program
// itself has no switches for them. A space matches any white space; the text must occur exactly once.

import { ASIDE_MUTANTS } from "./aside-mutants.ts";

/** A text replacement in `file`, a path relative to `src` without extension. */
export type Replacement = readonly [file: string, from: string, to: string];

/** Mutants that the simulator detects. */
const found = {
  /** Term and vote are not written before the vote is given (§5.1). */
  "vote-not-persisted": [
    ["core/roles", "state.votedFor = votedFor; issueHardState(state);", "state.votedFor = votedFor;"],
    ["core/roles", "votedFor: state.votedFor }", "votedFor: null }"],
  ],
  /** A follower acknowledges entries before its sync (§5.3). */
  "ack-before-sync": [
    ["core/append-entries", "if (nothingToWaitFor || state.receivedRound > state.answeredRound)", ""],
    ["core/append-entries", "Math.min(verified, state.out.durableIndex)", "(verified)"],
  ],
  /** The leader counts its own copy before its sync. */
  "leader-counts-unsynced": [["core/commitment", "state.out.durableIndex", "state.log.lastIndex"]],
  /** An entry of an earlier term is committed by counting replicas (§5.4.2, Figure 8). */
  "commit-older-term-by-counting": [
    ["core/commitment", "if (state.log.termAt(index) === state.currentTerm)", ""],
  ],
  /** AppendEntries skips the consistency check (§5.3). */
  "no-log-matching-check": [
    [
      "core/append-entries",
      "if (!startsBeforeCommit && state.log.termAt(message.prevLogIndex) !== message.prevLogTerm) {",
      `if (prevIndex > state.log.lastIndex) {
        return reject(state, from, message, state.log.lastIndex, state.log.lastTerm);`,
    ],
  ],
  /** A shorter append deletes the entries after it. */
  "truncate-on-shorter-append": [
    [
      "core/append-entries",
      "appendNewEntries(state, entries);",
      `const end = entries.at(-1)?.index ?? prevIndex;
       if ([...entries].every((entry) => state.log.termAt(entry.index) === entry.term)) {
         if (end < state.log.lastIndex) truncateLog(state, end + 1);
       } else appendNewEntries(state, entries);`,
    ],
  ],
  /** A conflict inside a run drops the whole run instead of its suffix. */
  "conflict-drops-whole-run": [
    ["core/raft-log", "if (run.index < index) this.#runs.push(run.cut(0, index - run.index));", ""],
  ],
  /** An append acknowledges the whole log rather than what it verified. */
  "ack-unverified-tail": [
    [
      "core/append-entries",
      "if (last > state.verifiedIndex) state.verifiedIndex = last;",
      "state.verifiedIndex = Math.max(state.verifiedIndex, state.log.lastIndex);",
    ],
  ],
  /** A vote is given to a candidate with an older log (§5.4.1). */
  "vote-for-stale-log": [
    [
      "core/election",
      "const upToDate = state.log.isUpToDate(message.lastLogIndex, message.lastLogTerm);",
      "const upToDate = true;",
    ],
  ],
  /** The vote is forgotten on stepping down within a term. */
  "vote-cleared-in-term": [
    [
      "core/roles",
      "if (term > state.currentTerm) enterTerm(state, term, null);",
      "if (term > state.currentTerm) enterTerm(state, term, null); else setVote(state, null);",
    ],
  ],
  /** PreVote raises the voter's term and clears its vote. */
  "pre-vote-mutates-term": [
    ["core/election", "import { becomeCandidate,", "import { becomeFollower, becomeCandidate,"],
    [
      "core/election",
      "const couldVote = message.term > state.currentTerm ||",
      `if (message.term > state.currentTerm) becomeFollower(state, message.term, null);
       const couldVote =`,
    ],
  ],
  /** A read is answered without a round of heartbeats (thesis §6.4). */
  "read-without-round": [
    ["core/read-index", "const confirmed = confirmedRound(state);", "const confirmed = state.round;"],
  ],
  /** A read is answered before the leader has committed in its own term (thesis §6.4). */
  "read-without-own-commit": [["core/read-index", "state.commitIndex >= state.termStart", "true"]],
  /** A completed write marks entries as durable that have since replaced the written ones. */
  "stale-completion": [
    [
      "core/output",
      "this.#capDurableIndex(before);",
      "this.durableIndex = Math.min(this.durableIndex, before);",
    ],
  ],
  /** A received snapshot is installed over a newer commit. */
  "snapshot-over-commit": [
    ["core/install-snapshot", "if (snapshot.index <= state.commitIndex) {", "if (false) {"],
    ["driver/snapshots/compaction", "this.snapshots.reached(index);", ""],
  ],
  /** A forwarded command that arrives twice is appended twice. */
  "forward-not-deduplicated": [
    ["core/propose", "deduplicate(state, session, settledBelow, proposals);", "proposals;"],
  ],
  /** A proposal is sent again before its first copy is known to be dropped. */
  "resubmit-too-early": [
    [
      "core/proposals",
      "for (const command of this.#sent.values()) { if (command.term !== term ||",
      "this.#requeueOlderThan(term); for (const command of this.#sent.values()) { if (command.term !== term ||",
    ],
  ],
  /** Membership changes do not wait for the leader's own commit, nor for one another (thesis §4.1, corrected 2015). */
  "membership-unguarded": [["core/membership", "state.mayChangeConfiguration", "true"]],
  /** Storage reports a write durable without a sync. */
  "no-sync": [
    ["simulator/cluster/sim-disk", "dataSync: () => {", "dataSync: async () => { if (true) return;"],
  ],
  /** A rename is treated as durable without a sync of its directory. */
  "no-directory-sync": [
    [
      "simulator/cluster/sim-disk",
      "syncDirectory: (path) =>",
      "syncDirectory: async () => {}, notCalled: (path) =>",
    ],
  ],
  /** A term learned from a peer is not persisted unless the node votes in it (§5.1). */
  "term-not-persisted": [
    [
      "core/roles",
      "state.answeredRound = 0; issueHardState(state);",
      "state.answeredRound = 0; if (votedFor !== null) issueHardState(state);",
    ],
  ],
  /** Term and vote are written, but the vote is sent before that is done (§5.1). */
  "vote-before-sync": [["core/output", "if (this.#hardStateOp > this.#completedOp) {", "if (false) {"]],
  /** A second candidate of a term gets a vote as well (§5.2). */
  "vote-given-twice": [["core/election", "return state.votedFor === candidate ||", "return true ||"]],
  /** A refused vote counts (§5.2). */
  "refusal-counted": [
    ["core/election", 'state.role !== "candidate" || !message.granted', 'state.role !== "candidate"'],
  ],
  /** A vote for an earlier candidacy counts for the present one (§5.2). */
  "old-vote-counted": [
    ["core/raft-core", "stale ? undefined : handleRequestVoteReply", "handleRequestVoteReply"],
  ],
  /** Entries of a deposed leader are accepted (§5.1). */
  "old-append-taken": [["core/raft-core", "stale ? rejectStaleAppend(state, from, message) :", ""]],
  /** The leader treats sent entries as acknowledged (§5.3). */
  "leader-counts-sent": [
    [
      "core/replication",
      "handleAccepted(state, progress, message.matchIndex);",
      `handleAccepted(state, progress, progress.state === "replicate" ? progress.nextIndex - 1 : message.matchIndex);`,
    ],
  ],
  /** A follower commits its own tail up to the leader's commit index, verified or not (Figure 2, rule 5). */
  "commit-unverified-tail": [
    [
      "core/append-entries",
      "Math.min(message.leaderCommit, last)",
      "Math.min(message.leaderCommit, state.log.lastIndex)",
    ],
  ],
  /** Two of four count as a majority. */
  "half-is-a-majority": [
    [
      "core/commitment",
      "quorumValue(matches)",
      "quorumValue(matches.length % 2 === 0 ? [...matches, Infinity] : matches)",
    ],
  ],
  /** A learner's copy counts toward commitment (thesis §4.2.1). */
  "learner-counted": [
    [
      "core/commitment",
      "state.voters.map((voter) =>",
      "state.configuration.members.map(({ nodeId: voter }) =>",
    ],
  ],
  /** A configuration is in force once committed rather than once appended (§6). */
  "configuration-at-commit": [
    [
      "core/raft-state",
      "return this.latestConfiguration.configuration;",
      "return this.committedConfiguration;",
    ],
  ],
  /** A configuration stays in force though its entry was truncated (§6). */
  "cut-configuration-kept": [["core/append-entries", "truncateConfigurations(state, index);", ""]],
  /** A membership change does not wait for the leader's own commit (the bug of 2015). */
  "change-before-own-commit": [["core/raft-state", "this.commitIndex >= this.termStart &&", ""]],
  /** A membership change does not wait for the one before it (thesis §4.1). */
  "two-changes-at-once": [["core/raft-state", "&& this.latestConfiguration.index <= this.commitIndex", ""]],
  /** A leader continues though its removal is committed (thesis §4.2.2). */
  "removed-leader-stays": [["core/membership", "if (state.promotable) return;", "return;"]],
  /** A log that contradicts a received snapshot is kept (Figure 13, rule 7). */
  "snapshot-keeps-conflict": [
    [
      "core/install-snapshot",
      "state.log.termAt(snapshot.index) === snapshot.term",
      "state.log.termAt(snapshot.index) !== undefined",
    ],
  ],
  /** A received snapshot deletes what follows it in a log that agrees with it (Figure 13, rule 6). */
  "snapshot-drops-suffix": [
    ["core/install-snapshot", "if (state.log.termAt(snapshot.index) === snapshot.term) {", "if (false) {"],
  ],
  /** A snapshot records an index that is one too low. */
  "snapshot-named-early": [
    ["driver/snapshots/compaction", "const first = { index,", "const first = { index: index - 1,"],
  ],
  /** The log is compacted before the snapshot is durable (§7). */
  "compact-before-snapshot": [
    [
      "driver/snapshots/compaction",
      "replica.snapshotStarted();",
      "replica.snapshotStarted(); this.#compactLog(index);",
    ],
  ],
  /** A snapshot includes changes made while it is encoded. */
  "snapshot-not-isolated": [
    [
      "simulator/cluster/append-machine",
      "const { image, inner } = this;",
      "const { inner } = this; const machine = this;",
    ],
    [
      "simulator/cluster/append-machine",
      "new TextEncoder().encode(image);",
      "(await machine.#options.later(), new TextEncoder().encode(machine.image));",
    ],
    [
      "simulator/cluster/sim-node",
      "ballastBytes: plan.ballastBytes,",
      "ballastBytes: plan.ballastBytes, later: () => new Promise((resolve) => runtime.deliver(5, resolve)),",
    ],
  ],
  /** A read is confirmed by answers to a round that began before it (thesis §6.4). */
  "read-in-old-round": [["core/read-index", "if (!leased) startRound(state);", ""]],
  /** A read is served before its index is applied here (thesis §6.4). */
  "read-before-apply": [
    ["raft-node", "outcomes(effects.reads, this.#readableIndex)", "outcomes(effects.reads, 2 ** 40)"],
  ],
  /** A command without an answer is reported as without effect. */
  "unknown-called-refused": [
    ["core/proposals", 'return waited ? "refused" : "unknown";', 'return "refused";'],
  ],
  /** A restarted process reuses the previous session. */
  "session-reused": [["driver/core-setup", "session: sessionOf(runtime),", "session: 1,"]],
  /** Time stamps follow the leader's clock when it goes back. */
  "time-goes-back": [["core/propose", "Math.max(now, state.log.lastAt ?? state.snapshot?.at ?? 0)", "(now)"]],
  /** A node whose disk was lost is admitted under its old name. */
  "incarnation-ignored": [
    ["raft-node", "admit: (peer) => this.#peers.admit(peer),", "admit: async () => undefined,"],
    ["core/raft-core", "isImpostor(state, from, sender, message)", "false"],
  ],
  /** A node refuses peers outside its configuration, which may be outdated (thesis §4.1). */
  "unknown-caller-refused": [
    [
      "driver/members/admission",
      "const mismatch =",
      `const isKnown = latest.members.length === 0 || latest.members.some(({ nodeId }) => nodeId === peer.nodeId);
       const mismatch = !isKnown ? "not a member" :`,
    ],
  ],
  /** A member is dialled where the configuration says, and nowhere else. */
  "only-configured-address": [["driver/members/peers", "[address, given]", "[address]"]],
  /** A failed sync is treated as successful. */
  "sync-error-ignored": [
    [
      "simulator/cluster/sim-disk",
      "const file = this.#file(runtime, inode);",
      `const file = this.#file(runtime, inode);
       const { dataSync } = file;
       file.dataSync = async () => dataSync().catch(() => {});`,
    ],
  ],
  /** A file with damage in it is removed, and the node starts with the rest. */
  "damaged-file-dropped": [
    [
      "simulator/cluster/sim-node",
      "const data = await openDataDirectory({",
      "const data = await openSoundFiles({",
    ],
    [
      "simulator/cluster/sim-node",
      'const CLUSTER_ID = "simulated";',
      `const CLUSTER_ID = "simulated";
       const openSoundFiles = (options) =>
         openDataDirectory(options).catch(async (error) => {
           const path = /(\\/[^\\s:,]+\\.(?:log|snapshot))/.exec(String(error))?.[1];
           if (error.code !== "RAFT_STORAGE_CORRUPT" || path === undefined) throw error;
           await options.fileSystem.remove(path);
           return openSoundFiles(options);
         });`,
    ],
  ],
  /** The machine reads the local clock. */
  "machine-reads-clock": [
    [
      "simulator/cluster/append-machine",
      "this.#state ^ version",
      "this.#state ^ version ^ this.#options.clock()",
    ],
    [
      "simulator/cluster/sim-node",
      "ballastBytes: plan.ballastBytes,",
      "ballastBytes: plan.ballastBytes, clock: () => runtime.clock.wallMs(),",
    ],
  ],
  /** A lease is relied upon although the leader has asked another to campaign. */
  "lease-outlives-transfer": [
    ["core/lease", "state.transfer !== undefined || state.timeoutNowSent", "false"],
  ],
  /** A restarted voter votes at once, although it may have promised its vote before the restart. */
  "lease-forgotten-on-restart": [
    ["core/raft-state", "Math.max(ownTicks, options.promisedTicksAtStart ?? 0)", "0"],
  ],
  /** A restarted node waits for its present time-out, and not for the longer one that it has promised. */
  "promise-shortened-by-restart": [["core/raft-state", "options.promisedTicksAtStart ?? 0", "0"]],
  /** A node campaigns before its promise ends. */
  "own-vote-not-promised": [["core/tick", "if (isPromised(state)) return;", ""]],
  /** A leader calculates its lease from its own time-out, and not from the voters' promises. */
  "lease-by-own-timeout": [["core/lease", "reply.promisedMs", "promisedMs(state)"]],
  /** A leader takes commands although its disk is nearly full. */
  "low-space-ignored": [["core/propose", "if (lacksSpace(state))", "if (false)"]],
  /** Only the leader's free space is checked. */
  "followers-room-ignored": [
    ["core/low-space", "if (state.lowSpace) return true;", "return state.lowSpace;"],
  ],
  /** A voter that has not answered this leader counts as alive when members are changed. */
  "silent-voter-counted": [
    ["core/progress", "return this.hasReplied && this.recentlyActive;", "return this.recentlyActive;"],
  ],
  /** Commands begin before all first members have the first cluster entry. */
  "begun-by-majority": [["core/cluster", "return isDurableOnAll ?", "return true ?"]],
  /** Nodes with different lists of first members admit each other. */
  "first-list-ignored": [["driver/members/admission", "?? this.#firstListMismatch(peer)", ""]],
  /** A promotion does not bind the new voter's incarnation. */
  "promotion-unbound": [["core/membership", "bindVoters(state, cluster, voters(next))", "cluster"]],
  /** The leader's digest is written, whatever the majority has. */
  "leaders-digest-written": [
    [
      "core/state-digest",
      "if (agreeing >= majority(voters.length)",
      "if (from === state.nodeId || agreeing >= majority(voters.length)",
    ],
  ],
  /** An election times out while its votes are being synced. */
  "slow-votes-not-awaited": [["core/tick", "if (awaitsSlowVotes) {", "if (false) {"]],
  /** A leader with a stalled disk resigns, although no other disk is faster. */
  "shared-stall-deposes": [["core/slow-disks", "SLOWER_TIMES * copyTicks", "0"]],
  /** A leader stays, although only its own disk is slow. */
  "slow-leader-stays": [["core/tick", "if (hasSlowerDisk(state))", "if (false)"]],
  /** A node starts the log with the machine version of its own options. */
  "own-initial-version": [["driver/commands/replica", "entry.data.length > 0 &&", "false &&"]],
} satisfies Readonly<Record<string, readonly Replacement[]>>;

/** Mutants that a dedicated test detects. */
const scripted = {
  /** The machine version is raised without checking that every member supports it. */
  "version-raised-unasked": [["core/machine-version", 'return supported ? undefined : "unsupported";', ""]],
  /** A vote or a copy counts, although it comes from another incarnation than the log binds. */
  "other-incarnation-counted": [["core/raft-core", "isImpostor(state, from, sender, message)", "false"]],
  /** A node refuses a peer because of an uncommitted binding. */
  "uncommitted-binding-refuses": [
    [
      "driver/members/admission",
      "this.#knownIncarnation(peer.nodeId)",
      "latest.cluster?.bound.get(peer.nodeId) ?? this.#knownIncarnation(peer.nodeId)",
    ],
  ],
  /** A follower's acknowledgements still count after it has lost the entries. */
  "forgotten-log-counted": [["core/replication", "progress.regress(matchHint);", ""]],
  /** Any unreadable record is treated as the end of the log. */
  "torn-tail-trusted": [["storage/segment", "if (offset < mustReach) {", "if (false) {"]],
  /** Recovery ignores the durable mark. */
  "mark-ignored": [
    ["storage/segment-recovery", "await DurableMark.read(fileSystem, directory);", "undefined;"],
  ],
  /** A follower is sent entries that have been truncated and replaced. */
  "cut-entry-read": [["storage/segment-index", "last: Math.min(block.last, index)", "last: block.last"]],
  /** A node without its log begins a new one. */
  "lost-log-begun-anew": [["driver/disk/recover", "if (identity.begun &&", "if (false &&"]],
  ...ASIDE_MUTANTS,
} satisfies Readonly<Record<string, readonly Replacement[]>>;

/** The name of a deliberate bug. Real nodes never load one. */
export type Mutant = keyof typeof found | keyof typeof scripted;

/** Deliberate bugs that the simulator finds, each within a budget of seeds. */
export const MUTANTS = Object.keys(found) as readonly (keyof typeof found)[];

/** Bugs that need a setup which the simulator does not generate. A unit test detects each. */
export const SCRIPTED_MUTANTS = Object.keys(scripted) as readonly (keyof typeof scripted)[];

/** The source replacements of a mutant. */
export function replacementsOf(mutant: Mutant): readonly Replacement[] {
  return { ...found, ...scripted }[mutant];
}
