// Whether this book is still the one at its backup's address.
//
// A node has a lease on payouts for a minute from the start of its last read that found no mark. A successor offers none
// until a minute after it has written the mark. So two books never pay at the same time, whatever their clocks show.
// An idle node may let it lapse, and renews it for a payout.
//
// What this costs in storage requests:
// - A node reads the marker at its start, and every 5 s while the book takes writes. In an idle book, the leader reads
//   it every 55 s and the others hourly, because they rely on the leader's reports. A follower that gets none reads it
//   every 5 s. On NATS, the nodes need each other's addresses for those reports.
// - Before a node offers a payout, it reads the marker unless it has done so within a minute. The built-in gateway
//   sends a cashier's polls to the leader. Behind another proxy, each polled follower makes two reads a minute while a
//   withdrawal waits.
// - The search for a fork runs every 5 s. In an idle book, it runs every 10 minutes in a bucket and every minute in a
//   folder. Each claim of a withdrawal lists the storage five times or more.
import { setTimeout as sleep } from "node:timers/promises";
import type { Job } from "@quorumbook/server-kit";
import type { NodeAnswer } from "../../features/cluster/schemas.ts";
import type { Permissions } from "../../permissions/permissions.ts";
import { REQUEST_WAIT_MS } from "../../replication/log/deadline.ts";
import { LEASE_MS, type Moment, msSince, thisMoment } from "../lease.ts";
import type { Place } from "../places/port.ts";
import type { KnownStore } from "../store/known-store.ts";
import { BookNotes, type Note, type Notes } from "./notes.ts";
import { readOrigin } from "./origin.ts";
import { type MarkOptions, OwnMark } from "./own-mark.ts";
import { endBook, livingAmong, rivalsIn } from "./rivals.ts";
import { type Present, SignsOfLife, type SignsOptions } from "./signs-of-life.ts";

type PeerReport = Pick<NodeAnswer, "role" | "reachable" | "ended" | "holdLiftedUntil" | "takeoverWaitedOut">;

export interface SuccessionWatchOptions extends SignsOptions, MarkOptions {
  readonly bookId: () => string | undefined;
  /** Without a place, nothing can end the book, and no payout is held. */
  readonly place: Place | undefined;
  readonly store?: Pick<KnownStore, "token" | "fault" | "require">;
  readonly isTrial?: boolean | undefined;
  /** Returns the last report of each other node. */
  readonly peers: () => readonly PeerReport[];
  readonly onWarning: (message: string) => void;
  readonly watchMs?: number;
  readonly permissions: Pick<Permissions, "allows">;
  /** Returns the id that the book had before an operator accepted a loss. */
  readonly acceptedFrom?: () => string | undefined;
  /** Returns the time at which the book noted its last restore. */
  readonly restoredAt?: () => number | undefined;
}

/** A node reads this often while the book takes writes. */
const BUSY_READ_MS = 5_000;
/** The leader of an idle book reads this often, and the others watch its report. A free bucket allows 2 500 reads a day. */
const IDLE_READ_MS = LEASE_MS - BUSY_READ_MS;
/** Every node reads all notes at least this often. */
const FULL_READ_MS = 3_600_000;
const RETRY_MS = 1_000;
/** A starting node, or a payout, waits so long for a read. A dead store must not keep a book closed. */
const READ_WAIT_MS = 3_000;
/** A starting node may need several reads for its first lease, as while the secrets rotate. */
const FIRST_LEASE_MS = 15_000;
const IDLE_MS = 100;
/** A node that starts so long after a takeover does not wait the minute again. */
const SETTLED_MS = 600_000;

export class SuccessionWatch {
  readonly isTrial: boolean;
  readonly #options: SuccessionWatchOptions;
  #origin: ReturnType<typeof readOrigin>;
  #own: OwnMark;
  #notes: BookNotes | undefined;
  #mark: Note<"ended"> | undefined;
  #signs: SignsOfLife | undefined;
  #began: Notes["began"] | undefined;
  /** These times are monotonic. */
  #firstAskedAt: number | undefined;
  #endedAt = 0;
  /** The leader has seen the mark in all reports since then. */
  #seenByAllAt: number | undefined;
  #paysFrom = 0;
  #grewAt = 0;
  #commitIndex = -1;
  /** The last read began then, the last that gave the lease, and the last that found the anchor. */
  #asked: Moment | undefined;
  #leased: Moment | undefined;
  #anchored: Moment | undefined;
  /** A lease holds only for the store of this token. */
  #leasedToken: string | undefined;
  /** A write was logged or refused since the last read began. */
  #isWritten = false;
  #readFails = false;
  #lacksAnchor = false;
  #renewal: { readonly done: Promise<unknown>; isLate: boolean } | undefined;
  #hasAnswer = false;
  #hasPeerWaited = false;
  #liftedUntil = 0;
  /** The time that is written in the note which has set `#paysFrom`. It is only a name, and no clock is compared with it. */
  #waitedFor: number | undefined;

  constructor(options: SuccessionWatchOptions) {
    this.#options = options;
    this.#origin = options.dataDir === undefined ? undefined : readOrigin(options.dataDir);
    this.#own = new OwnMark(options, this.#origin !== undefined);
    this.isTrial = options.isTrial === true || this.#origin?.isTrial === true;
  }

  /** Says why the book takes no writes, if it has ended. */
  get ended(): string | undefined {
    if (this.#mark === undefined) return undefined;
    const { at, successor } = this.#mark.says;
    // No warrant covers the successor, and customers read this.
    const other = /^[0-9a-f]{16}$/.test(successor ?? "") ? `the book ${successor}` : "a restored book";
    return `This book was fenced at ${new Date(at).toISOString()}, because ${other} has taken over its backup storage. Use that book. If this is a mistake, see: quorumbook lift-mark --help`;
  }

  /** An operator has lifted the mark of this time. The book lacks what its successor did from then on. */
  get gapFrom(): number | undefined {
    return this.#began?.hasGap === true ? this.#began.lifts : undefined;
  }

  /** Only a node that a restore has filled knows this. */
  get restoredFrom(): string | undefined {
    return this.#origin?.from;
  }

  /** The book that this one replaces knows only the present key, so a rotation must wait. */
  get needsItsKey(): boolean {
    return this.#place !== undefined && this.#isTakingOver;
  }

  /** A mark has stopped the payouts, and not ended the book. Even a book without a cashier must report that. */
  get isContested(): boolean {
    return this.#own.stop !== undefined;
  }

  /** A site that comes back should learn of its end before it takes a bet. */
  get hasLooked(): boolean {
    if (this.#place === undefined || this.#hasAnswer) return true;
    return this.#firstAskedAt !== undefined && performance.now() - this.#firstAskedAt > READ_WAIT_MS;
  }

  /** Says why the leader's signs of life do not reach the store. */
  get signFailure(): string | undefined {
    return this.#leads && this.#signs?.term === this.#options.log.status().term
      ? this.#signs.failure
      : undefined;
  }

  /** Says why the storage is not the book's. */
  get storageFault(): string | undefined {
    return this.#place && this.#options.store?.fault;
  }

  /**
   * The lease on payouts at this moment. It is `idle` if nobody has needed it, and `pending` if the node has just started.
   * Only `lost` is a fault.
   */
  get lease(): "valid" | "idle" | "pending" | "lost" {
    if (this.#place === undefined || this.#hasLease) return "valid";
    if (this.#leased !== undefined && !this.#isTroubled) return "idle";
    if (this.#readFails || this.storageFault !== undefined) return "lost";
    return performance.now() < (this.#firstAskedAt ?? Infinity) + FIRST_LEASE_MS ? "pending" : "lost";
  }

  /**
   * A node that has joined since the restore has no origin, but must wait like the others. It may never find the note of
   * the takeover, as after a move of the backup, so another node's report also ends its wait.
   */
  get awaitsTakeover(): boolean {
    if (this.#place === undefined) return false;
    if (this.#origin !== undefined || this.#began !== undefined) return this.#isTakingOver;
    const { log, restoredAt } = this.#options;
    return !this.#hasPeerWaited && log.now() - (restoredAt?.() ?? Number.NEGATIVE_INFINITY) < SETTLED_MS;
  }

  /** The book that this one has replaced may pay for this long. */
  get waitLeftMs(): number {
    return this.#paysFrom - performance.now();
  }

  /** Names a recent takeover by its time, once the minute after it is over. A node that starts later need not wait again. */
  get takeoverWaitedOut(): number | undefined {
    const isRecent = performance.now() < this.#paysFrom + SETTLED_MS;
    return isRecent && this.waitLeftMs <= 0 ? this.#waitedFor : undefined;
  }

  /** An admin has lifted the hold up to this time, at any node. */
  get liftedUntil(): number | undefined {
    return this.#liftedUntil > this.#options.log.now() ? this.#liftedUntil : undefined;
  }

  /** Takes over the lifts of other nodes, and the waits that they have completed. Both outlast the node that reported them. */
  notePeerReports(): void {
    for (const { holdLiftedUntil = 0, takeoverWaitedOut } of this.#options.peers()) {
      this.#liftedUntil = Math.max(this.#liftedUntil, holdLiftedUntil);
      if (takeoverWaitedOut === undefined) continue;
      if (this.#origin === undefined && this.awaitsTakeover) this.#hasPeerWaited = true;
      if (takeoverWaitedOut === this.#waitedFor) this.#paysFrom = Math.min(this.#paysFrom, performance.now());
    }
  }

  /** A lift never shortens an earlier one. @returns its end */
  lift(ms: number): number {
    const until = Math.floor(this.#options.log.now()) + ms;
    return (this.#liftedUntil = Math.max(this.liftedUntil ?? 0, until));
  }

  /** Call it before a payout is offered, and then ask the table. It reads the store if the lease is nearly over. */
  async renewLease(): Promise<void> {
    const notes = this.#notes;
    // A troubled node reads every second anyway.
    if (notes === undefined || this.#mark !== undefined || this.#isTroubled) return;
    if (this.#leaseAgeMs < LEASE_MS - BUSY_READ_MS) return;
    const renewal = (this.#renewal ??= {
      done: this.look(notes)
        .catch(() => undefined)
        .finally(() => (this.#renewal = undefined)),
      isLate: false,
    });
    await Promise.race([renewal.done, sleep(READ_WAIT_MS, undefined, { ref: false })]);
    renewal.isLate = true;
  }

  /** An ended book that is asked for writes looks for a lift as often as a busy one looks for a mark. */
  noteRefusedWrite(): void {
    this.#isWritten = true;
  }

  /** The anchor has the old key's signature, which the next read finds out. The leader then writes it again. */
  noteNewKey(): void {
    this.#anchored = undefined;
  }

  /** The store is back, or is another one, so its notes are read again and its signs counted again. */
  startOver(): void {
    [this.#signs, this.#anchored] = [undefined, undefined];
  }

  newJobs(): Job[] {
    const place = this.#place;
    if (place === undefined) return [];
    const job = (
      name: string,
      purpose: string,
      everyMs: number,
      work: (notes: BookNotes, signal: AbortSignal) => Promise<void>,
    ): Job => ({
      name,
      purpose,
      subject: "backup",
      everyMs,
      busyMs: 0,
      retryMs: RETRY_MS,
      run: async (signal) => {
        const id = this.#options.bookId();
        if (id !== undefined) await work(this.#notesOf(place, id), signal);
      },
    });
    const takeOver = job("takeover", "take over the address of the backup", RETRY_MS, (notes, signal) =>
      this.takeOver(notes, signal),
    );
    return [
      job("succession", "see whether another book has replaced this one", IDLE_MS, (notes) =>
        this.#lookIfDue(notes),
      ),
      job("signs-of-life", "write heartbeats to the backup", IDLE_MS, (notes) => this.signLife(notes)),
      takeOver,
    ];
  }

  /** Reads the book's notes once. Without the anchor it costs one request, and gives no lease at a folder. */
  async look(notes: BookNotes, { withAnchor = true } = {}): Promise<void> {
    const asked = thisMoment();
    if (this.#firstAskedAt === undefined) {
      this.#own.recall(notes);
      this.#noteMark();
    }
    this.#firstAskedAt ??= asked.at;
    [this.#asked, this.#isWritten] = [asked, false];
    try {
      const [anchor, found] = await Promise.all([
        withAnchor ? this.#anchorOf(notes) : undefined,
        notes.read("ended"),
      ]);
      const readsBeginning = this.#own.awaitsLift(found) || this.#leased === undefined || this.awaitsTakeover;
      const began = readsBeginning ? await notes.read("began") : undefined;
      if (notes.id !== (this.#notes ?? notes).id) return;
      if (withAnchor) this.#lacksAnchor = anchor === undefined;
      const kept = this.#own.take(notes.id, found, began);
      this.#noteBeginning(this.#own.began);
      this.notePeerReports();
      this.#noteMark();
      await kept;
      const token = await this.#options.store?.require(this.#lacksAnchor ? 0 : undefined);
      // A folder that is not there has no mark either. So a read of it counts only if it finds the book's own anchor.
      if (anchor !== undefined) this.#leased = this.#anchored = asked;
      else if (!this.#lacksAnchor && notes.place.failsIfGone === true) this.#leased = asked;
      if (this.#leased === asked) this.#leasedToken = token;
      this.#readFails = false;
    } catch (error) {
      this.#readFails = true;
      throw error;
    } finally {
      this.#hasAnswer = true;
    }
  }

  /** Writes a sign of life, if this node leads and one is due. */
  async signLife(notes: BookNotes): Promise<void> {
    if (!this.#leads) this.#signs = undefined;
    if (!this.#leads || !this.#hasAnswer || !this.#options.permissions.allows("announce")) return;
    if (this.#signs?.term !== this.#options.log.status().term) this.#signs = new SignsOfLife(this.#options);
    this.#noteGrowth();
    const present = { grewAt: this.#grewAt, lacksAnchor: this.#lacksAnchor, end: this.#end() };
    if (!(await this.#signs.writeIfDue(notes, present)) || !present.lacksAnchor) return;
    [this.#lacksAnchor, this.#asked, this.#isWritten] = [false, undefined, true];
  }

  /** The leader of a restored book ends the others. If one of them lives, it ends its own book instead. */
  async takeOver(notes: BookNotes, signal?: AbortSignal): Promise<void> {
    // The book's own sign comes first, so that of two restored books at least one sees the other.
    if (!this.#leads || !this.#isTakingOver || this.#mark !== undefined || !this.#hasLease) return;
    const { log, receiptKey, publicKeys, watchMs, permissions, acceptedFrom } = this.#options;
    if (!permissions.allows("announce")) return;
    const { from, key = receiptKey, replaced = [], marks = {}, silentAfter } = this.#origin ?? {};
    const line = new Map(Object.keys(marks).map((id) => [id, key]));
    const rivals = await rivalsIn(notes.place, [key, receiptKey], {
      from,
      line,
      publicKeys,
      except: notes.id,
    });
    const unwatched = rivals.filter(
      (rival) => rival.life?.at !== silentAfter && rival.notes.id !== acceptedFrom?.(),
    );
    const living = await livingAmong(unwatched, watchMs);
    if (signal?.aborted === true) return;
    const markBy = (successor: string) => ({ at: Math.floor(log.now()), successor });
    if (living === undefined) {
      for (const rival of rivals) {
        const found = await rival.notes.mark(rival.key, publicKeys);
        const warranted = found?.warrant === undefined ? marks[rival.notes.id] : found;
        await endBook(rival, { ...markBy(notes.id), ...warranted });
      }
      const all = new Set([...replaced, ...rivals.map((rival) => rival.notes.id)]);
      await notes.write("began", { at: Math.floor(log.now()), from, replaced: [...all] }, receiptKey);
    } else await endBook({ notes, key: receiptKey }, markBy(living.notes.id));
    await this.look(notes);
  }

  /** An accepted loss gives the running book a new id. It then takes the address from its old id, as a recovered book does. */
  #notesOf(place: Place, id: string): BookNotes {
    if (this.#notes?.id === id) return this.#notes;
    const from = this.#options.acceptedFrom?.();
    if (from !== undefined) {
      this.#origin = { from, key: undefined };
      this.#own = new OwnMark(this.#options, false);
      this.#began = this.#firstAskedAt = this.#asked = this.#leased = undefined;
      this.startOver();
    }
    return (this.#notes = new BookNotes(place, id));
  }

  get #place(): Place | undefined {
    return this.isTrial ? undefined : this.#options.place;
  }

  get #leads(): boolean {
    const { role, ready } = this.#options.log.status();
    return role === "leader" && ready;
  }

  get #isTakingOver(): boolean {
    return this.#origin !== undefined && this.#began === undefined;
  }

  get #hasLease(): boolean {
    return this.#leaseAgeMs < LEASE_MS;
  }

  get #leaseAgeMs(): number {
    return msSince(this.#leasedToken === this.#options.store?.token ? this.#leased : undefined);
  }

  get #isTroubled(): boolean {
    if (this.#options.store?.fault !== undefined) return true;
    return this.#readFails || this.#lacksAnchor || this.#renewal?.isLate === true;
  }

  async #lookIfDue(notes: BookNotes): Promise<void> {
    this.#noteGrowth();
    const agoMs = msSince(this.#asked);
    if (agoMs >= this.#fullReadMs()) return await this.look(notes);
    // An ended book needs two requests for a look, and shares the store with its successor.
    const idleMs = this.#mark === undefined ? IDLE_READ_MS : 2 * IDLE_READ_MS;
    if ((this.#leads || this.isContested) && agoMs >= idleMs) await this.look(notes, { withAnchor: false });
  }

  /** Says how long the node may go without a read of all its notes. */
  #fullReadMs(): number {
    // The job has paused after its failure, and only a read can end that failure.
    if (this.#readFails) return 0;
    if (this.#leaseAgeMs === Infinity || this.#isTroubled || this.awaitsTakeover) return RETRY_MS;
    if (this.isContested && this.#own.needsNoWarrant) return 0;
    if (msSince(this.#anchored) >= FULL_READ_MS) return 0;
    const { peers } = this.#options;
    const heard = peers().filter(({ reachable }) => reachable);
    const hasEnded = this.#mark !== undefined;
    const isOnItsOwn = !this.#leads && !heard.some(({ role }) => role === "leader");
    const disagrees = heard.some(({ ended }) => (ended !== undefined) !== hasEnded);
    // A restore that fails lifts its mark again.
    const hasJustEnded = hasEnded && performance.now() < this.#endedAt + SETTLED_MS;
    const isBusy = this.#isWritten || isOnItsOwn || disagrees || hasJustEnded;
    return isBusy ? BUSY_READ_MS : FULL_READ_MS;
  }

  #noteGrowth(): void {
    const { commitIndex } = this.#options.log.status();
    if (commitIndex === this.#commitIndex) return;
    [this.#commitIndex, this.#grewAt, this.#isWritten] = [commitIndex, performance.now(), true];
  }

  /** A node that cannot hear the leader reads every five seconds. The others report the mark. */
  #end(): Present["end"] {
    const isSeen = this.#options.peers().every(({ reachable, ended }) => !reachable || ended !== undefined);
    const markAt = isSeen ? this.#mark?.says.at : undefined;
    this.#seenByAllAt = markAt === undefined ? undefined : (this.#seenByAllAt ?? performance.now());
    if (markAt === undefined || this.#seenByAllAt === undefined) return undefined;
    return {
      markAt,
      quietFrom: Math.max(this.#endedAt + 2 * BUSY_READ_MS, this.#seenByAllAt + REQUEST_WAIT_MS),
    };
  }

  async #anchorOf(notes: BookNotes): Promise<Note<"alive"> | undefined> {
    const note = await notes.read("alive");
    return note?.isSignedBy(this.#options.receiptKey) === true ? note : undefined;
  }

  #noteBeginning(began: Notes["began"] | undefined): void {
    if (began === undefined || (began.at === this.#began?.at && began.lifts === this.#began.lifts)) return;
    this.#began = began;
    if (began.replaced.length > 0 && this.#options.log.now() - began.at < SETTLED_MS)
      [this.#paysFrom, this.#waitedFor] = [performance.now() + LEASE_MS, began.at];
  }

  #noteMark(): void {
    const { ending } = this.#own;
    if (ending?.text === this.#mark?.text) return;
    if (this.#mark === undefined) this.#endedAt = performance.now();
    this.#mark = ending;
    this.#options.onWarning(
      this.ended ?? "this book's fencing marker was removed, and it accepts writes again",
    );
  }
}
