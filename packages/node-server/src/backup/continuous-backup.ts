// The leader copies the book to another place, in the background. It reads what the log has stored anyway, so no bet
// waits for the place, and nothing piles up in memory while the place is out of reach.
import { setTimeout as sleep } from "node:timers/promises";
import type { BackupAnswer } from "../features/cluster/schemas.ts";
import { AccountsShipment } from "./accounts-shipment.ts";
import { BookCopy } from "./book-copy.ts";
import type { Place } from "./places/port.ts";
import { prune } from "./prune.ts";
import { Shipment, type Shipped } from "./shipment.ts";

export interface ContinuousBackupOptions extends Shipped {
  readonly place: Place;
  readonly keepMs: number;
  readonly bookId: () => string | undefined;
  /** A book that has ended deletes nothing, because its successor shares the archive's files. */
  readonly hasEnded?: () => boolean;
  readonly onWarning: (message: string) => void;
}

const ROUND_MS = 1_000;
/** The leader looks this often for a safety decision, which must be in the place within a second. */
const LOOK_MS = 250;
/** A store that hangs shows no failure for a while. A safety decision that has waited this long is reported anyway. */
const UNSAFE_MS_MAX = 5_000;
const PRUNE_MS = 3_600_000;
/** No upload takes this long, so an older unfinished one is that of a killed leader. */
const ABANDONED_MS = 86_400_000;
/** The leader looks this often at what the place really has, because somebody may have deleted objects. */
const RENEW_MS = 3_600_000;
/** A try at a large object costs much work before it fails. So the pause after it doubles, up to this. */
const RETRY_MS_MAX = 30_000;
/** A copy of a snapshot is followed by a pause of so many times its duration. */
const REST_FACTOR = 10;
/** A leader that stops tries this long to send its last entries. */
const LAST_ROUND_MS = 2_000;

type Part = "book" | "accounts" | "archive";
type Job = Part | "changes" | "snapshot" | "pruning" | "renewal";

/** These jobs send small objects, so after a failure they are tried again in the next round. */
const EVERY_ROUND: ReadonlySet<Job> = new Set(["book", "changes"]);

export class ContinuousBackup {
  readonly #options: ContinuousBackupOptions;
  readonly #stopping = new AbortController();
  #shipment: { readonly term: number; readonly since: number; readonly begun: Promise<Shipment> } | undefined;
  readonly #startedAt = performance.now();
  /** Each part was last complete at this time, in monotonic milliseconds. */
  readonly #completeAt: Partial<Record<Part, number>> = {};
  #accounts: { readonly term: number; readonly shipment: AccountsShipment } | undefined;
  /** The last safety decision in the log that the place lacks, and when the first of them was applied. */
  #urgent: { readonly index: number; readonly since: number } | undefined;
  /** Each of these jobs pauses until the given time. */
  readonly #restsUntil = { snapshot: 0, pruning: 0 };
  readonly #failures = new Map<Job, string>();
  /** When each failing job is tried again, and after which pause. */
  readonly #retries = new Map<Job, { readonly at: number; readonly pauseMs: number }>();

  constructor(options: ContinuousBackupOptions) {
    this.#options = options;
  }

  /** Only the leader has a report. */
  get report(): BackupAnswer | undefined {
    if (this.#options.log.status().role !== "leader") return undefined;
    const age = (part: Part): number =>
      Math.round(this.completeAgoMs(part) ?? performance.now() - this.#startedAt);
    const now = performance.now();
    const since = Math.min(
      this.#urgent?.since ?? Infinity,
      this.#accounts?.shipment.waitingSince ?? Infinity,
    );
    const failing = this.#failures.size > 0;
    // The field is absent while all is well, because older nodes discard a report with unknown fields.
    const isUnsafe = now - since >= (failing ? 0 : UNSAFE_MS_MAX);
    return {
      ageMs: { book: age("book"), accounts: age("accounts"), archive: age("archive") },
      failing,
      ...(isUnsafe && { unsafeMs: Math.round(now - since) }),
    };
  }

  /** Returns undefined if this node has never completed the part. */
  completeAgoMs(part: Part): number | undefined {
    const at =
      (part === "accounts" ? this.#accounts?.shipment.completeAt : undefined) ?? this.#completeAt[part];
    return at === undefined ? undefined : performance.now() - at;
  }

  /** The entry has just been applied, and must not wait for the next round. */
  hurry(index: number): void {
    this.#urgent = { index, since: this.#urgent?.since ?? performance.now() };
  }

  start(): void {
    void this.#repeat("book", (shipment) => this.#sendEntries(shipment));
    void this.#loop("changes", () => this.#sendChanges());
    void this.#repeat("archive", (shipment) =>
      this.#complete("archive", async () => shipment.isChecked && (await shipment.sendArchive())),
    );
    void this.#repeat("snapshot", (shipment) => this.#sendSnapshot(shipment));
    void this.#repeat("accounts", (shipment) => this.#currentAccounts()?.sendWhole(shipment.copy));
    void this.#repeat("pruning", (shipment) => this.#prune(shipment));
    void this.#repeat("renewal", (shipment) => this.#renew(shipment));
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    const begun = this.#shipment?.begun;
    const last = Promise.allSettled([
      begun?.then((shipment) => shipment.sendEntries()),
      begun?.then(({ copy }) => this.#accounts?.shipment.sendChanges(() => Promise.resolve(copy), true)),
    ]);
    await Promise.race([last, sleep(LAST_ROUND_MS, undefined, { ref: false })]);
  }

  #repeat(job: Job, work: (shipment: Shipment) => Promise<void> | undefined): Promise<void> {
    return this.#loop(job, async () => {
      const shipment = await this.#currentShipment();
      if (shipment !== undefined) await work(shipment);
    });
  }

  async #loop(job: Job, work: () => Promise<void>): Promise<void> {
    const { signal } = this.#stopping;
    const stepMs = EVERY_ROUND.has(job) ? LOOK_MS : ROUND_MS;
    for (let triedAt = Number.NEGATIVE_INFINITY; !signal.aborted; ) {
      const began = performance.now();
      if (this.#isDue(job, began, triedAt)) await this.#attempt(job, work, (triedAt = began));
      await sleep(Math.max(0, began + stepMs - performance.now()), undefined, { signal }).catch(
        () => undefined,
      );
    }
  }

  #isDue(job: Job, now: number, triedAt: number): boolean {
    // These jobs read the book, which a halted node may be rebuilding.
    if (!EVERY_ROUND.has(job))
      return this.#options.log.status().ready && now >= (this.#retries.get(job)?.at ?? 0);
    const hurries = (job === "changes" || this.#urgent !== undefined) && !this.#failures.has(job);
    // A timer may fire a little early, which must not cost another step.
    return hurries || now >= triedAt + ROUND_MS - LOOK_MS / 2;
  }

  async #attempt(job: Job, work: () => Promise<void>, began: number): Promise<void> {
    try {
      await work();
      // The place is back. Its entries may name files and customers that it lacks, so no job waits any longer.
      if (EVERY_ROUND.has(job) && this.#failures.has(job)) this.#retries.clear();
      this.#failures.delete(job);
      this.#retries.delete(job);
    } catch (error) {
      const { message, cause } = error as Error;
      const failure =
        cause instanceof Error && !message.includes(cause.message) ? `${message}: ${cause.message}` : message;
      if (!this.#stopping.signal.aborted && ![...this.#failures.values()].includes(failure))
        this.#options.onWarning(`the backup fails, and is tried again: ${failure}`);
      this.#failures.set(job, failure);
      const pauseMs = Math.min(RETRY_MS_MAX, 2 * (this.#retries.get(job)?.pauseMs ?? ROUND_MS));
      if (!EVERY_ROUND.has(job)) this.#retries.set(job, { at: began + pauseMs, pauseMs });
    }
  }

  /**
   * Whether this node leads and has caught up. An entry that fails can halt the leader until an operator decides. What
   * was acknowledged before it, and the changes of the accounts, must not wait that long.
   */
  get #sends(): boolean {
    const { role, ready, halt, leader, nodeId } = this.#options.log.status();
    return halt === undefined ? role === "leader" && ready : leader === nodeId;
  }

  #currentShipment(): Promise<Shipment> | undefined {
    const { log, place, bookId } = this.#options;
    const { role, term } = log.status();
    const id = bookId();
    // Another leader sends what this node applies.
    if (role !== "leader") this.#urgent = undefined;
    if (!this.#sends || id === undefined) return (this.#shipment = undefined);
    if (this.#shipment?.term === term) return this.#shipment.begun;
    const begun = Shipment.beginQuickly(new BookCopy(place, id), this.#options);
    this.#shipment = { term, since: performance.now(), begun };
    begun.catch(() => {
      if (this.#shipment?.begun === begun) this.#shipment = undefined;
    });
    return begun;
  }

  /** Unlike a shipment, this needs nothing from the place. So it learns of changes also while that is out of reach. */
  #currentAccounts(): AccountsShipment | undefined {
    const { term } = this.#options.log.status();
    if (!this.#sends || this.#options.bookId() === undefined) return undefined;
    if (this.#accounts?.term !== term) {
      const completeAt = this.#accounts?.shipment.completeAt;
      if (completeAt !== undefined) this.#completeAt.accounts = completeAt;
      this.#accounts = { term, shipment: new AccountsShipment(this.#options) };
    }
    return this.#accounts.shipment;
  }

  async #sendChanges(): Promise<void> {
    await this.#currentAccounts()?.sendChanges(async () => {
      const shipment = await this.#currentShipment();
      if (shipment === undefined) throw new Error("this node leads no longer");
      return shipment.copy;
    });
  }

  async #sendEntries(shipment: Shipment): Promise<void> {
    const began = performance.now();
    const known = this.#urgent;
    await this.#complete("book", () => shipment.sendEntries());
    const urgent = this.#urgent;
    if (urgent === undefined || known === undefined || !shipment.has(known.index)) return;
    this.#urgent = shipment.has(urgent.index) ? undefined : { index: urgent.index, since: began };
  }

  /** The old shipment goes on until the new one has read the place. */
  async #renew({ copy, isChecked }: Shipment): Promise<void> {
    const old = this.#shipment;
    if (old === undefined || (isChecked && performance.now() < old.since + RENEW_MS)) return;
    const begun = Shipment.begin(copy, this.#options, isChecked);
    await begun;
    await this.#accounts?.shipment.compareWith(copy);
    if (this.#shipment === old) this.#shipment = { term: old.term, since: performance.now(), begun };
  }

  async #complete(part: Part, send: () => Promise<boolean>): Promise<void> {
    const began = performance.now();
    if (await send()) this.#completeAt[part] = began;
  }

  async #sendSnapshot(shipment: Shipment): Promise<void> {
    const began = performance.now();
    if (!shipment.isChecked || (began < this.#restsUntil.snapshot && !shipment.needsSnapshot)) return;
    await shipment.sendSnapshot();
    this.#restsUntil.snapshot = began + REST_FACTOR * (performance.now() - began);
  }

  async #prune({ copy }: Shipment): Promise<void> {
    if (performance.now() < this.#restsUntil.pruning || this.#options.hasEnded?.() === true) return;
    // A place that forbids deleting is not asked every second.
    this.#restsUntil.pruning = performance.now() + PRUNE_MS;
    const { log, book, keepMs } = this.#options;
    await prune(copy, book().archive.segments, log.now() - keepMs, log.now());
    await copy.place.sweep(Date.now() - ABANDONED_MS);
  }
}
