// Compares the cluster's history with its backup: before a cluster serves, before a leader uploads, and while it runs.
// decisions.ts has the rules. Unreachable storage proves nothing, so it never stops a bet.
//
// A reverted disk reuses its indexes and terms, so comparing those stops revealing the rollback once the log has grown
// again. Each leader therefore logs a random id, and the book keeps the last 1 000. A position is such an id with an
// index, and backup objects carry theirs in their names. A leader announces its id in the storage, and then searches
// for other histories, before it uploads. Two copies of a cluster both write before they read, so at least one sees the
// other. history-model.test.ts checks every order of these events, and shows that each step is needed. The cost is one
// entry for each election, and that a restore lists all of a book's log objects to find its histories.
import type { KeyObject } from "node:crypto";
import { SYSTEM } from "@quorumbook/betting-core";
import { type LogPosition, positionIn, SINCE } from "@quorumbook/betting-core/internal";
import type { HistoryAlarm, NodeAnswer } from "../../features/cluster/schemas.ts";
import type { Permissions } from "../../permissions/permissions.ts";
import { newLeadershipId } from "../../replication/book-versions.ts";
import type { BettingStateMachine } from "../../replication/book/betting-state-machine.ts";
import { REQUEST_WAIT_MS } from "../../replication/log/deadline.ts";
import type { LogStatus, ReplicatedLog } from "../../replication/log/replicated-log.ts";
import { BookCopy, isPartOf, type Position } from "../book-copy.ts";
import type { Place } from "../places/port.ts";
import { BookNotes } from "../succession/notes.ts";
import { alarmText } from "./alarm.ts";
import { judgeHistory } from "./decisions.ts";
import type { HistoryState } from "./history-state.ts";
import { missingEntries, survey } from "./survey.ts";

/** A starting leader serves without a comparison once the storage has been silent this long, or has failed this often. */
const START_WAIT_MS = 3_000;
const START_TRIES = 3;
/** A starting node serves reads after this long, even if its leader can log nothing, as on a full disk. */
const LEADER_WAIT_MS = 5_000;
/** How often a leader looks for other leaderships. An idle book's looks add under a tenth to its storage requests. */
const LOOK_MS = { busy: 5_000, idleFolder: 60_000, idleBucket: 600_000 };
/** A book without leaderships needs this many requests for a look, so it looks more rarely while idle. */
const REQUESTS_PER_SURVEY = 4;

export interface HistoryWatchOptions {
  readonly state: HistoryState;
  readonly machine: BettingStateMachine;
  readonly log: ReplicatedLog;
  readonly permissions: Permissions;
  readonly place: Place | undefined;
  readonly receiptKey: () => KeyObject;
  readonly retiredKeys: () => readonly KeyObject[];
  readonly peers: () => ReadonlyMap<string, NodeAnswer>;
  readonly onAlarm: (message: string) => void;
}

export class HistoryWatch {
  /** Returns the time from which entries are missing, if something other than the backup shows a loss. */
  otherLoss: () => number | undefined = () => undefined;
  readonly state: HistoryState;
  /** Undefined if there is nothing to compare with. */
  readonly place: Place | undefined;
  readonly #options: HistoryWatchOptions;
  readonly #startedAt = Date.now();
  /** A log in memory cannot be rolled back. */
  readonly #isDurable: boolean;
  #hasServed: boolean;
  #caughtUpAt: number | undefined;
  /** The first comparison, while this node leads a starting cluster. */
  #start = { term: -1, triesLeft: 0, givesUpAt: 0 };
  /** The leadership that this process has logged. */
  #led: { readonly id: string; readonly term: number } | undefined;
  /** The storage has the announcement of this `tenure`, and was searched afterwards. */
  #verified: string | undefined;
  #looked = { at: 0, index: 0 };
  #verifying: Promise<void> | undefined;

  constructor(options: HistoryWatchOptions) {
    this.#options = options;
    this.state = options.state;
    this.#isDurable = options.log.committedAfter !== undefined;
    this.#hasServed = !this.#isDurable;
    this.place = this.#isDurable ? options.place : undefined;
    options.machine.listen({
      onApplied: ({ command }) => {
        if (!this.#hasServed && command.type === "beginLeadership") queueMicrotask(() => this.advanceStart());
      },
      onRestored: () => undefined,
    });
  }

  /** This node's alarm, or that of another member. Every request asks for it. */
  get alarm(): HistoryAlarm | undefined {
    const { peers, log } = this.#options;
    let { alarm } = this.state;
    for (const { historyAlarm, nodeId } of peers().values())
      if (historyAlarm !== undefined && log.status().members.some((member) => member.nodeId === nodeId))
        alarm ??= this.state.current(historyAlarm);
    return alarm;
  }

  get isBehind(): boolean {
    return this.alarm?.kind === "behind";
  }

  /** A process that has just started may run on a reverted disk, so it must not add to the previous leadership. */
  get hasJoined(): boolean {
    return this.#hasServed;
  }

  get hasWaitedForLeader(): boolean {
    return performance.now() > (this.#caughtUpAt ?? Number.POSITIVE_INFINITY) + LEADER_WAIT_MS;
  }

  /** Names the leader in its heartbeats while two clusters may be writing them. */
  get writer(): string {
    return `${this.#options.log.status().term}-${positionIn(this.state.history).leadership}`;
  }

  /** Whether the comparison at the start is over, or was given up. A follower learns that by joining. */
  get isCompared(): boolean {
    if (this.#hasServed) return true;
    const status = this.#options.log.status();
    if (!leads(status)) return false;
    if (this.place === undefined || this.alarm !== undefined) return true;
    const { term, triesLeft, givesUpAt } = this.#start;
    return term === status.term && (triesLeft <= 0 || performance.now() > givesUpAt);
  }

  /** A starting leader begins the comparison here, and any starting node joins once it may. Call it regularly. */
  advanceStart(): void {
    if (this.#hasServed || this.isBehind) return;
    const { log, machine } = this.#options;
    const status = log.status();
    if (leads(status) && !this.isCompared) {
      if (this.#start.term !== status.term)
        this.#start = {
          term: status.term,
          triesLeft: START_TRIES,
          givesUpAt: performance.now() + START_WAIT_MS,
        };
      // The backup's jobs meet the same failure, and report it.
      this.#verify().catch(() => undefined);
    }
    if (!status.ready || status.leader === undefined || !machine.opened) return;
    this.#caughtUpAt ??= performance.now();
    this.#hasServed = this.#mayJoin(status, status.leader);
  }

  get needsLeadership(): boolean {
    const { role, ready, term } = this.#options.log.status();
    if (role !== "leader" || !ready || !this.#logsLeaderships) return false;
    return this.#led?.term !== term || this.#led.id !== positionIn(this.state.history).leadership;
  }

  /** @param term 0 does not open the cluster for writes. @throws LogError */
  async beginLeadership(term = this.#options.log.status().term): Promise<void> {
    if (!this.#logsLeaderships) return;
    this.#led = { id: newLeadershipId(this.#options.machine.book), term };
    await this.#options.log.submit({ type: "beginLeadership", actor: SYSTEM, ...this.#led }, REQUEST_WAIT_MS);
  }

  /** The objects of this history in a place. */
  copyIn(place: Place, bookId: string): BookCopy {
    return new BookCopy(place, bookId, { history: () => this.state.history, key: this.#options.receiptKey });
  }

  /** Whether the leader may store what it has applied. It first makes any comparison that is due. @throws if the storage fails */
  async mayUpload(bookId: string): Promise<boolean> {
    if (this.place === undefined) return true;
    if (this.#verified !== this.tenure || this.#isLookDue || this.#mustLogAlarm) await this.#verify();
    // A leadership may have begun meanwhile.
    if (this.#verified !== this.tenure) await this.#verify();
    if (this.#verified !== this.tenure || bookId !== this.state.bookId) return false;
    return (
      this.#options.permissions.allows("upload") && (this.alarm === undefined || this.state.isAlarmLogged)
    );
  }

  /** The storage is back or is another one, or this leader is about to stop. */
  startOver(): void {
    this.#verified = undefined;
  }

  /**
   * Searches the storage, and raises the alarm if this history lacks anything.
   *
   * @returns the leaderships that are announced there
   */
  async compare(notes: BookNotes, from?: Position): Promise<readonly LogPosition[]> {
    const { log, machine, receiptKey, retiredKeys, onAlarm } = this.#options;
    const { evidence, announced } = await survey(
      notes,
      {
        history: this.state.history,
        end: { index: Math.max(log.status().appliedIndex, this.state.history.index), at: machine.book.at },
        timeOf: async (index) =>
          (await log.committedAfter?.(index - 1, 1))?.find((one) => one.index === index)?.at,
        startedAt: this.#startedAt,
        key: receiptKey(),
        retiredKeys: retiredKeys(),
        onProgress: () => (this.#start.givesUpAt = performance.now() + START_WAIT_MS),
      },
      from,
    );
    if (evidence.length === 0) return announced;
    // The storage has answered, so a start now waits for the verdict.
    this.#start.givesUpAt = this.#start.triesLeft = Number.POSITIVE_INFINITY;
    // A deposed leader or a slow follower only seems to be behind.
    const committed = await log.barrier(REQUEST_WAIT_MS);
    const { history } = this.state;
    const own =
      history.leaderships.length > 0 ? history : { ...history, index: Math.max(committed, history.index) };
    const kind = judgeHistory(own, evidence, !this.#hasServed && leads(log.status()));
    const missing = missingEntries(own, evidence);
    if (kind === "consistent" || missing === undefined || this.alarm !== undefined) return announced;
    if (notes.id !== this.state.bookId) return announced;
    const { text, firstAt, last, areDistinct } = missing;
    // A clone of a running process reuses its leadership, so reaching that position later would prove nothing.
    const isClone = kind === "forked" && last.leadership === positionIn(own).leadership;
    const alarm: HistoryAlarm = {
      kind,
      bookId: notes.id,
      index: history.index,
      missing: text,
      completeUntil: Math.min(firstAt, machine.book.at),
      ...(areDistinct && !(isClone && this.#hasServed) && { last }),
    };
    onAlarm(`${alarmText(alarm)} Run quorumbook check.`);
    await this.state.raise(alarm);
    return announced;
  }

  /** Changes with the book's id, and with each election or leadership. */
  get tenure(): string {
    return `${this.state.bookId} ${this.writer}`;
  }

  /** An old book is compared with its backup before it is upgraded, so this file alone knows what such a book cannot log. */
  get keepsRecords(): boolean {
    return this.#options.machine.version >= SINCE.clusterRecords;
  }

  /** A command that was quarantined is refused until its freeze is released. */
  get #logsLeaderships(): boolean {
    const { book } = this.#options.machine;
    if (!this.#isDurable || book.version < SINCE.leaderships) return false;
    return !book.freezes().some(({ command }) => command === "beginLeadership");
  }

  #mayJoin({ role, term }: LogStatus, leader: string): boolean {
    const { peers } = this.#options;
    if (role === "leader") return this.isCompared && !this.needsLeadership;
    if (this.#logsLeaderships) return this.state.history.leaderships.at(-1)?.term === term;
    // An older book logs nothing, but its leader reports on the backup only after the comparison.
    return this.place === undefined || peers().get(leader)?.backup !== undefined || this.hasWaitedForLeader;
  }

  get #mustLogAlarm(): boolean {
    if (this.alarm === undefined || this.state.isAlarmLogged) return false;
    return this.#hasServed && !this.isBehind && this.keepsRecords;
  }

  get #isLookDue(): boolean {
    const { index, leaderships } = this.state.history;
    const idleMs = this.place?.failsIfGone === true ? LOOK_MS.idleBucket : LOOK_MS.idleFolder;
    const everyMs =
      index > this.#looked.index ? LOOK_MS.busy : idleMs * (leaderships.length > 0 ? 1 : REQUESTS_PER_SURVEY);
    return performance.now() > this.#looked.at + everyMs;
  }

  #verify(): Promise<void> {
    return (this.#verifying ??= this.#verifyOnce()
      .catch((error: unknown) => {
        this.#start.triesLeft -= 1;
        throw error;
      })
      .finally(() => (this.#verifying = undefined)));
  }

  async #verifyOnce(): Promise<void> {
    const { log, receiptKey } = this.#options;
    const [{ bookId, history }, tenure, status] = [this.state, this.tenure, log.status()];
    if (this.place === undefined || bookId === undefined || !leads(status) || this.isBehind) return;
    const notes = new BookNotes(this.place, bookId);
    const { leadership } = positionIn(history);
    const search = () => (this.alarm === undefined ? this.compare(notes) : notes.announcements());
    // Once a leadership is verified, another cluster can only show up with an announcement.
    let announced = this.#verified === tenure && leadership !== "" ? await notes.announcements() : undefined;
    if (announced?.every((position) => isPartOf(history, position)) !== true) announced = await search();
    this.#start = { term: status.term, triesLeft: 0, givesUpAt: 0 };
    if (this.alarm?.kind === "behind") return;
    if (leadership !== "" && !announced.some((one) => one.leadership === leadership)) {
      await notes.announce(history, Math.floor(log.now()), receiptKey());
      await search();
    }
    [this.#verified, this.#looked] = [tenure, { at: performance.now(), index: history.index }];
    const { alarm } = this;
    if (alarm === undefined || !this.#mustLogAlarm) return;
    // The announcement of a new leadership makes the other cluster notice the fork too.
    await this.beginLeadership();
    await this.state.logAlarm(alarm);
  }
}

/**
 * Whether this node leads and has caught up. An entry that fails can halt the leader until an operator decides. What
 * was acknowledged before it, and the changes of the accounts, must not wait that long.
 */
export function leads({ role, ready, halt, leader, nodeId }: LogStatus): boolean {
  return halt === undefined ? role === "leader" && ready : leader === nodeId && halt.stands !== true;
}
