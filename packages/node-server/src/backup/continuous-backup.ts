// The leader copies the book to another place, in the background. It reads what the log has stored anyway, so no bet
// waits for the place, and nothing piles up in memory while the place is out of reach.
import { setTimeout as sleep } from "node:timers/promises";
import type { Item, Job, Jobs } from "@quorumbook/server-kit";
import type { BackupAnswer } from "../features/cluster/schemas.ts";
import { AccountsShipment, type ShippedAccounts } from "./accounts-shipment.ts";
import { BookCopy } from "./book-copy.ts";
import { leads } from "./history/history-watch.ts";
import type { Place } from "./places/port.ts";
import { prune } from "./prune.ts";
import { Shipment, type Shipped } from "./shipment.ts";
import type { StoredUpTo } from "./succession/notes.ts";
import { accountsKeyItems, earlierKeyItem } from "./used-keys.ts";

export interface ContinuousBackupOptions extends Shipped, Pick<ShippedAccounts, "accountsRecord"> {
  readonly place: Place;
  readonly keepMs: number;
  readonly bookId: () => string | undefined;
  /** Says why the place is not the book's store. */
  readonly storeFault?: () => string | undefined;
  readonly jobs: Jobs;
}

const ROUND_MS = 1_000;
/** auth-server may come up later than this node, so a failure to reach it is logged only after this long. */
const ACCOUNTS_QUIET_MS = 30_000;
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

export class ContinuousBackup {
  readonly #options: ContinuousBackupOptions;
  #shipment: { readonly term: number; readonly since: number; readonly begun: Promise<Shipment> } | undefined;
  /** The shipments that have begun. */
  readonly #begun = new WeakMap<Promise<Shipment>, Shipment>();
  #bookId: string | undefined;
  /** Until then, another node had to keep the copy up to date, or this one was not running. */
  #followedAt = performance.now();
  /** Each part was last complete at this time, in monotonic milliseconds. */
  readonly #completeAt: Partial<Record<Part, number>> = {};
  #accounts: { readonly term: number; readonly shipment: AccountsShipment } | undefined;
  /** The last safety decision in the log that the place lacks, and when the first of them was applied. */
  #urgent: { readonly index: number; readonly since: number } | undefined;
  /** Each of these jobs pauses until the given time. */
  readonly #restsUntil = { snapshot: 0, pruning: 0 };
  #entriesTriedAt = Number.NEGATIVE_INFINITY;
  readonly #entries: Job = {
    ...this.#smallJob("book", "back up the book", () => {
      this.#entriesTriedAt = performance.now();
      return this.#withShipment((shipment) => this.#sendEntries(shipment));
    }),
    isDue: () =>
      (this.#urgent !== undefined && !this.#options.jobs.isFailing(this.#entries)) ||
      // A timer may fire a little early, which must not cost another look.
      performance.now() >= this.#entriesTriedAt + ROUND_MS - LOOK_MS / 2,
  };
  readonly #changes: Job = {
    ...this.#smallJob("changes", "back up the changes of the accounts", () => this.#sendChanges()),
    retryMs: ROUND_MS,
    quietMs: ACCOUNTS_QUIET_MS,
  };
  /** A place that forbids deleting is asked ever more rarely. It still has a complete backup. */
  readonly #pruning: Job = {
    ...this.#largeJob("pruning", "delete old backups", (shipment) => this.#prune(shipment)),
    retryMs: RETRY_MS_MAX,
    retryMsMax: PRUNE_MS,
  };
  readonly #large = [
    this.#largeJob("archive", "back up the archive", (shipment) =>
      this.#complete("archive", async () => shipment.isChecked && (await shipment.sendArchive())),
    ),
    this.#largeJob("snapshot", "back up a snapshot", (shipment) => this.#sendSnapshot(shipment)),
    {
      ...this.#largeJob("accounts", "back up the accounts", ({ copy }) =>
        this.#currentAccounts()?.sendWhole(copy),
      ),
      quietMs: ACCOUNTS_QUIET_MS,
    },
    this.#pruning,
    this.#largeJob("renewal", "see what the backup has", (shipment) => this.#renew(shipment)),
  ];
  readonly #all = [this.#entries, this.#changes, ...this.#large];

  constructor(options: ContinuousBackupOptions) {
    this.#options = options;
  }

  /** Only the leader has a report. */
  get report(): BackupAnswer | undefined {
    if (this.#options.log.status().role !== "leader") return undefined;
    const age = (part: Part): number =>
      Math.round(Math.min(this.completeAgoMs(part) ?? Infinity, performance.now() - this.#followedAt));
    const now = performance.now();
    const since = Math.min(
      this.#urgent?.since ?? Infinity,
      this.#accounts?.shipment.waitingSince ?? Infinity,
    );
    const failing = this.#all.some((job) => job !== this.#pruning && this.#options.jobs.isFailing(job));
    // The field is absent while all is well.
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

  /** What a heartbeat claims. Of a part that this leader has not compared yet, the last heartbeat's claim still holds. */
  stored(bookId: string, last: StoredUpTo | undefined): StoredUpTo {
    const isOwn = bookId === this.#bookId && this.#sends;
    const own = isOwn ? this.#present?.stored : undefined;
    const hasAccounts = isOwn && this.#accounts?.term === this.#options.log.status().term;
    return {
      index: own?.index ?? last?.index,
      accounts: (hasAccounts ? this.#accounts?.shipment.stored : undefined) ?? last?.accounts,
      segments: own?.segments ?? last?.segments,
    };
  }

  /** Only the leader has any. */
  findings(): Item[] {
    const shipment = this.#present;
    if (shipment === undefined) return [];
    return [
      ...(shipment.earlierKeyUse ? [earlierKeyItem(shipment.earlierKeyUse)] : []),
      ...accountsKeyItems(this.#options.publicKeys, this.#accounts?.shipment.keys),
    ];
  }

  /** The entry has just been applied, and must not wait for the next round. */
  hurry(index: number): void {
    this.#urgent = { index, since: this.#urgent?.since ?? performance.now() };
  }

  /** A cashier waits for the entry that has just been applied. */
  sendNow(): void {
    this.#entriesTriedAt = Number.NEGATIVE_INFINITY;
    queueMicrotask(() => void this.#options.jobs.runNow(this.#entries));
  }

  /** The store is back, or is another one. The leader finds out what it lacks, as a new leader would. */
  startOver(): void {
    this.#shipment = undefined;
    this.#dropAccounts();
    this.#restsUntil.snapshot = 0;
    for (const job of this.#large) void this.#options.jobs.runNow(job);
  }

  start(): void {
    this.#options.jobs.start(...this.#all);
  }

  async stop(): Promise<void> {
    // A place that hangs must not hold up the stop.
    void this.#options.jobs.stop(this.#all);
    const begun = this.#shipment?.begun;
    const { history } = this.#options;
    const last = Promise.allSettled([
      begun?.then(async (shipment) => {
        await shipment.sendEntries();
        // At the next start, a test copy that this cluster has not noticed yet would look like its own future.
        history?.startOver();
        return await history?.mayUpload(shipment.copy.id);
      }),
      begun?.then(({ copy }) => this.#accounts?.shipment.sendChanges(() => Promise.resolve(copy), true)),
    ]);
    await Promise.race([last, sleep(LAST_ROUND_MS, undefined, { ref: false })]);
  }

  /** Such a job sends small objects, so after a failure it is tried again in the next round. */
  #smallJob(part: string, purpose: string, work: () => Promise<void>): Job {
    let hasFailed = false;
    const run = async (): Promise<void> => {
      const { jobs } = this.#options;
      await work().catch((error: unknown) => {
        hasFailed = true;
        throw error;
      });
      // The place is back. Its entries may name files and customers that it lacks, so no job waits any longer.
      if (hasFailed) for (const job of this.#large) void jobs.runNow(job);
      hasFailed = false;
    };
    return { name: `backup-${part}`, purpose, subject: "backup", everyMs: LOOK_MS, busyMs: 0, run };
  }

  #largeJob(part: string, purpose: string, work: (shipment: Shipment) => Promise<void> | undefined): Job {
    return {
      name: `backup-${part}`,
      purpose,
      subject: "backup",
      everyMs: ROUND_MS,
      isLong: true,
      busyMs: 0,
      retryMs: 2 * ROUND_MS,
      retryMsMax: RETRY_MS_MAX,
      // These jobs read the book, which a halted node may be rebuilding.
      isDue: () => this.#options.log.status().ready,
      run: () => this.#withShipment(work),
    };
  }

  async #withShipment(work: (shipment: Shipment) => Promise<void> | undefined): Promise<void> {
    // An idle book sends nothing, and must not take that for a complete backup.
    const fault = this.#sends ? this.#options.storeFault?.() : undefined;
    if (fault !== undefined) throw new Error(fault);
    const shipment = await this.#currentShipment();
    if (shipment !== undefined) await work(shipment);
  }

  /** This leadership's shipment, once it has begun. */
  get #present(): Shipment | undefined {
    const shipment = this.#shipment;
    const isPresent = this.#sends && shipment?.term === this.#options.log.status().term;
    return isPresent ? this.#begun.get(shipment.begun) : undefined;
  }

  get #sends(): boolean {
    return leads(this.#options.log.status());
  }

  async #currentShipment(): Promise<Shipment | undefined> {
    const { log, place, bookId, history } = this.#options;
    const { role, term, leader } = log.status();
    const id = bookId();
    // Another leader sends what this node applies.
    if (role !== "leader") this.#urgent = undefined;
    if (role !== "leader" && leader !== undefined) this.#followedAt = performance.now();
    if (!this.#sends || id === undefined) return (this.#shipment = undefined);
    if ((await history?.mayUpload(id)) === false) return undefined;
    // An accepted loss changes the id.
    const hasNewId = id !== (this.#bookId ?? id);
    this.#bookId = id;
    if (hasNewId) this.startOver();
    if (this.#shipment?.term === term) return await this.#shipment.begun;
    const begun = Shipment.beginQuickly(history?.copyIn(place, id) ?? new BookCopy(place, id), this.#options);
    this.#shipment = { term, since: performance.now(), begun };
    begun.then(
      (shipment) => this.#begun.set(begun, shipment),
      () => {
        if (this.#shipment?.begun === begun) this.#shipment = undefined;
      },
    );
    return await begun;
  }

  /** Unlike a shipment, this needs nothing from the place. So it learns of changes also while that is out of reach. */
  #currentAccounts(): AccountsShipment | undefined {
    const { term } = this.#options.log.status();
    if (!this.#sends || this.#options.bookId() === undefined) return undefined;
    if (this.#accounts?.term !== term) {
      this.#dropAccounts();
      this.#accounts = { term, shipment: new AccountsShipment(this.#options) };
    }
    return this.#accounts.shipment;
  }

  #dropAccounts(): void {
    const completeAt = this.#accounts?.shipment.completeAt;
    if (completeAt !== undefined) this.#completeAt.accounts = completeAt;
    this.#accounts = undefined;
  }

  async #sendChanges(): Promise<void> {
    if (!this.#options.permissions.allows("upload")) return;
    await this.#currentAccounts()?.sendChanges(async () => {
      const shipment = await this.#currentShipment();
      if (shipment === undefined) throw new Error("this node may not write to the backup now");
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
    this.#begun.set(begun, await begun);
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

  async #prune(shipment: Shipment): Promise<void> {
    const { copy } = shipment;
    const { log, book, keepMs, permissions, accountsRecord } = this.#options;
    // A successor, or the other history of a fork, needs the objects that it shares with this book.
    if (performance.now() < this.#restsUntil.pruning || !permissions.allows("prune")) return;
    await prune(copy, book().archive.segments, log.now() - keepMs, log.now(), accountsRecord?.()?.revertedAt);
    await shipment.pruneDue();
    await copy.place.sweep(Date.now() - ABANDONED_MS);
    this.#restsUntil.pruning = performance.now() + PRUNE_MS;
  }
}
