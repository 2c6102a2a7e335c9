// The leader copies the book to another place, in the background. It reads what the log has stored anyway, so no bet
// waits for the place, and nothing piles up in memory while the place is out of reach.
import { setTimeout as sleep } from "node:timers/promises";
import type { BackupAnswer } from "../features/cluster/schemas.ts";
import { BookCopy } from "./book-copy.ts";
import type { Place } from "./places/port.ts";
import { prune } from "./prune.ts";
import { type SentAccounts, Shipment, type Shipped } from "./shipment.ts";

export interface ContinuousBackupOptions extends Shipped {
  readonly place: Place;
  readonly keepMs: number;
  readonly bookId: () => string | undefined;
  /** A book that has ended deletes nothing, because its successor shares the archive's files. */
  readonly hasEnded?: () => boolean;
  readonly onWarning: (message: string) => void;
}

const ROUND_MS = 1_000;
/** Changed accounts are copied this often, and sooner if the book has a new customer. */
const ACCOUNTS_MS = 30_000;
const NEW_CUSTOMER_MS = 5_000;
const PRUNE_MS = 3_600_000;
/** No upload takes this long, so an older unfinished one is that of a killed leader. */
const ABANDONED_MS = 86_400_000;
/** The leader looks this often at what the place really has, because somebody may have deleted objects. */
const RENEW_MS = 3_600_000;
/** A try at a large object costs much work before it fails. So the pause after it doubles, up to this. */
const RETRY_MS_MAX = 30_000;
/** A copy of a snapshot or the accounts is followed by a pause of so many times its duration. */
const REST_FACTOR = 10;
/** A leader that stops tries this long to send its last entries. */
const LAST_ROUND_MS = 2_000;

type Part = "book" | "accounts" | "archive";
type Job = Part | "snapshot" | "pruning" | "renewal";

export class ContinuousBackup {
  readonly #options: ContinuousBackupOptions;
  readonly #stopping = new AbortController();
  #shipment: { readonly term: number; readonly since: number; readonly begun: Promise<Shipment> } | undefined;
  readonly #startedAt = performance.now();
  /** Each part was last complete at this time, in monotonic milliseconds. */
  readonly #completeAt: Partial<Record<Part, number>> = {};
  #sentAccounts: SentAccounts | undefined;
  /** Each of these jobs pauses until the given time. */
  readonly #restsUntil = { snapshot: 0, accounts: 0, pruning: 0 };
  #customers = -1;
  readonly #failures = new Map<Job, string>();
  /** When each failing job is tried again, and after which pause. Entries are tried every round. */
  readonly #retries = new Map<Job, { readonly at: number; readonly pauseMs: number }>();

  constructor(options: ContinuousBackupOptions) {
    this.#options = options;
  }

  /** Only the leader has a report. */
  get report(): BackupAnswer | undefined {
    if (this.#options.log.status().role !== "leader") return undefined;
    const age = (part: Part): number =>
      Math.round(performance.now() - (this.#completeAt[part] ?? this.#startedAt));
    return {
      ageMs: { book: age("book"), accounts: age("accounts"), archive: age("archive") },
      failing: this.#failures.size > 0,
    };
  }

  /** Returns undefined if this node has never completed the part. */
  completeAgoMs(part: Part): number | undefined {
    const at = this.#completeAt[part];
    return at === undefined ? undefined : performance.now() - at;
  }

  start(): void {
    void this.#repeat("book", (shipment) => this.#complete("book", () => shipment.sendEntries()));
    void this.#repeat("archive", (shipment) =>
      this.#complete("archive", async () => shipment.isChecked && (await shipment.sendArchive())),
    );
    void this.#repeat("snapshot", (shipment) => this.#sendSnapshot(shipment));
    void this.#repeat("accounts", (shipment) => this.#sendAccounts(shipment));
    void this.#repeat("pruning", (shipment) => this.#prune(shipment));
    void this.#repeat("renewal", (shipment) => this.#renew(shipment));
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    const last = this.#shipment?.begun.then((shipment) => shipment.sendEntries()).catch(() => undefined);
    await Promise.race([last, sleep(LAST_ROUND_MS, undefined, { ref: false })]);
  }

  async #repeat(job: Job, work: (shipment: Shipment) => Promise<void>): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      const began = performance.now();
      if (began >= (this.#retries.get(job)?.at ?? 0)) await this.#attempt(job, work, began);
      await sleep(Math.max(0, began + ROUND_MS - performance.now()), undefined, { signal }).catch(
        () => undefined,
      );
    }
  }

  async #attempt(job: Job, work: (shipment: Shipment) => Promise<void>, began: number): Promise<void> {
    try {
      const shipment = await this.#currentShipment();
      if (shipment !== undefined) await work(shipment);
      // The place is back. Its entries may name files and customers that it lacks, so no job waits any longer.
      if (job === "book" && this.#failures.has(job)) this.#retries.clear();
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
      if (job !== "book") this.#retries.set(job, { at: began + pauseMs, pauseMs });
    }
  }

  /** Returns undefined unless this node leads and has caught up. */
  #currentShipment(): Promise<Shipment> | undefined {
    const { log, place, bookId } = this.#options;
    const { role, ready, term } = log.status();
    const id = bookId();
    if (role !== "leader" || !ready || id === undefined) return (this.#shipment = undefined);
    if (this.#shipment?.term === term) return this.#shipment.begun;
    const begun = Shipment.beginQuickly(new BookCopy(place, id), this.#options);
    this.#shipment = { term, since: performance.now(), begun };
    this.#customers = -1;
    this.#sentAccounts = undefined;
    begun.catch(() => {
      if (this.#shipment?.begun === begun) this.#shipment = undefined;
    });
    return begun;
  }

  /** The old shipment goes on until the new one has read the place. */
  async #renew({ copy, isChecked }: Shipment): Promise<void> {
    const old = this.#shipment;
    if (old === undefined || (isChecked && performance.now() < old.since + RENEW_MS)) return;
    const begun = Shipment.begin(copy, this.#options, isChecked);
    await begun;
    const sent = this.#sentAccounts;
    if (sent !== undefined && !(await copy.accounts()).some(({ name }) => name === sent.name))
      this.#sentAccounts = undefined;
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

  async #sendAccounts(shipment: Shipment): Promise<void> {
    const began = performance.now();
    const book = this.#options.book();
    const customers = book.index === 0 ? 0 : book.totals().accounts;
    if (began < this.#restsUntil.accounts) return;
    if (customers === this.#customers && began < (this.#completeAt.accounts ?? 0) + ACCOUNTS_MS) return;
    this.#sentAccounts = await shipment.sendAccounts(this.#sentAccounts);
    this.#customers = customers;
    this.#completeAt.accounts = began;
    this.#restsUntil.accounts =
      began + Math.min(ACCOUNTS_MS, Math.max(NEW_CUSTOMER_MS, REST_FACTOR * (performance.now() - began)));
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
