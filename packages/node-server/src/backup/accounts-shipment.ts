// The work of one leadership on the backup of the accounts: their changes as they come, and now and then a whole copy.
// The two run side by side, so that no change waits for a long upload.
import type { Book } from "@quorumbook/betting-core";
import { type AccountsRecord, checkEncrypted } from "@quorumbook/server-kit";
import type { ReplicatedLog } from "../replication/log/replicated-log.ts";
import { firstCustomersOf } from "../security/accounts-watch.ts";
import type { BookCopy } from "./book-copy.ts";
import type { Expected, Secrets } from "./secrets.ts";
import type { StoredUpTo } from "./succession/notes.ts";

export interface ShippedAccounts {
  readonly log: Pick<ReplicatedLog, "now" | "status">;
  readonly book: () => Book;
  readonly secrets: Pick<Secrets, "accounts" | "accountChanges">;
  readonly accountsRecord?: () => AccountsRecord | undefined;
  readonly keepMs?: number;
}

/** Changes that only add to the audit log, such as logins, are collected for this long. */
const PATIENCE_MS = 30_000;
/**
 * A restore reads all changes after its whole copy, and an erased person stays in the backup until that copy is pruned. So a new
 * one follows after this many objects, or this much time.
 */
const CHANGES_PER_COPY = 10_000;
const COPY_MS = 86_400_000;
/** A whole copy is followed by a pause of so many times its duration, up to a limit. */
const REST_FACTOR = 10;
const REST_MS_MAX = 30_000;
/** An auth-server that restarts is no failure of the backup. */
const SILENCE_MS_MAX = 5_000;
/** A clock that goes back further than this has been corrected. */
const STEP_MS_MAX = 10_000;

interface WholeCopy {
  readonly name: string;
  /** The time in that name. */
  readonly at: number;
  readonly keys: readonly string[] | undefined;
  readonly tag: string | undefined;
  /** It has the journal up to this batch. */
  readonly upTo: number | undefined;
  /** When it was last compared with the accounts. Like all times here, this is monotonic. */
  readonly comparedAt: number;
}

export class AccountsShipment {
  readonly #from: ShippedAccounts;
  #whole: WholeCopy | undefined;
  /** The objects of changes since that copy began. */
  #changes: string[] = [];
  /** The place has the changes up to this batch. A new leader takes all that the journal has, which overlaps. */
  #upTo: number | undefined;
  /** The journal does not reach back to the place's end, so only a whole copy can go on. */
  #isLost = false;
  /** A whole copy from before this batch lacks something. */
  #wholeFrom = 0;
  #answeredAt = Number.NEGATIVE_INFINITY;
  #followedAt = Number.NEGATIVE_INFINITY;
  #restsUntil = 0;
  #completeAt: number | undefined;
  /** The log was committed up to this entry then. */
  #completeIndex = 0;
  #waitingSince: number | undefined;
  /** The latest time in the names of the place's objects. Undefined until the place has been listed. */
  #namedAt: number | undefined;
  /** The clock showed this time when the last object was named. */
  #clockAt = 0;

  constructor(from: ShippedAccounts) {
    this.#from = from;
  }

  /** The place last had all accounts at this time. */
  get completeAt(): number | undefined {
    return this.#completeAt;
  }

  /** What a heartbeat may claim. Undefined while the place lacks a whole copy. */
  get stored(): StoredUpTo["accounts"] {
    const whole = this.#lacksWhole ? undefined : this.#whole;
    if (whole?.upTo === undefined) return undefined;
    return { copyAt: whole.at, batch: Math.max(whole.upTo, this.#upTo ?? 0), index: this.#completeIndex };
  }

  /** The endings of the keys to which auth-server has encrypted the last whole copy. */
  get keys(): readonly string[] | undefined {
    return this.#whole?.keys;
  }

  /** Since when a change is known that the place lacks. */
  get waitingSince(): number | undefined {
    return this.#waitingSince;
  }

  /** @param open is called only if there is something to store. So a change counts as waiting also if it fails */
  async sendChanges(open: () => Promise<BookCopy>, isLast = false): Promise<void> {
    if (this.#isLost) return;
    const [began, { commitIndex }] = [performance.now(), this.#from.log.status()];
    const changes = await this.#fetchChanges(!isLast && began < this.#followedAt + PATIENCE_MS);
    if (changes === undefined || changes === "can_wait") return;
    if (changes !== "none") {
      this.#waitingSince ??= began;
      this.#isLost = changes === "lost";
      if (changes === "lost") return;
      const copy = await open();
      const name = copy.accountChangesName(await this.#nextTime(copy), changes.upTo);
      await copy.place.put(name, checkEncrypted(once(changes.data), "the changes of the accounts"));
      this.#changes.push(name);
      this.#upTo = changes.upTo;
      this.#wholeFrom = Math.max(this.#wholeFrom, changes.wholeFrom);
    }
    [this.#followedAt, this.#waitingSince] = [began, undefined];
    if (!this.#lacksWhole) [this.#completeAt, this.#completeIndex] = [began, commitIndex];
  }

  /** Sends a whole copy if one is due. Accounts that have not changed since the last one cost the place no request. */
  async sendWhole(copy: BookCopy): Promise<void> {
    const began = performance.now();
    if (began < this.#restsUntil || !(this.#lacksWhole || this.#isWholeOld(began))) return;
    const { log, secrets } = this.#from;
    const { commitIndex } = log.status();
    const at = await this.#nextTime(copy);
    const [last, wasLost, earlier] = [this.#whole, this.#isLost, this.#changes.length];
    // Only the hash shows what somebody has written without the journal.
    const unless = this.#lacksWhole || earlier > 0 ? undefined : last?.tag;
    const name = copy.accountsName(at);
    const accounts = await secrets.accounts({ unless, ...this.#expected });
    if (accounts === undefined) throw new Error("auth-server has no QUORUMBOOK_BACKUP_KEY");
    if (accounts === "same") this.#whole = last && { ...last, comparedAt: began };
    else {
      try {
        await copy.place.put(name, checkEncrypted(accounts.data, "the accounts"));
      } finally {
        await accounts.data.cancel().catch(() => undefined);
      }
      const { tag, upTo, keys } = accounts;
      this.#whole = { name, at, keys, tag, upTo, comparedAt: began };
      this.#changes = this.#changes.slice(earlier);
      this.#upTo = wasLost ? upTo : (this.#upTo ?? upTo);
      if (wasLost) [this.#isLost, this.#wholeFrom, this.#waitingSince] = [false, 0, undefined];
    }
    this.#completeAt = Math.max(began, this.#completeAt ?? 0);
    this.#completeIndex = Math.max(commitIndex, this.#completeIndex);
    this.#restsUntil = began + Math.min(REST_MS_MAX, REST_FACTOR * (performance.now() - began));
  }

  /** Begins anew with a whole copy if somebody has deleted an object that a restore needs. */
  async compareWith(copy: BookCopy): Promise<void> {
    const [whole, changes] = [this.#whole, [...this.#changes]];
    if (whole === undefined) return;
    const stored = (await copy.accounts()).find(({ name }) => name === whole.name);
    const later = stored && changes.length > 0 ? await Array.fromAsync(copy.accountChanges(stored.at)) : [];
    const names = new Set(later.map(({ name }) => name));
    // An object that was on its way when the copy began is older than the copy, and no restore needs it.
    const isNeeded = (name: string): boolean => name >= copy.accountChangesName(stored?.at ?? 0, 0);
    const isWhole = stored !== undefined && changes.filter(isNeeded).every((name) => names.has(name));
    if (!isWhole && this.#whole === whole) this.#whole = undefined;
  }

  /** A name is always later than the stored ones, so that names keep the order of the objects if the clock goes back. */
  async #nextTime(copy: BookCopy): Promise<number> {
    const listed = this.#namedAt ?? (await latestNameIn(copy, Math.floor(this.#from.log.now())));
    const now = Math.floor(this.#from.log.now());
    // A restore to a time after the correction could not get past the changes that have the wrong time.
    if (now < this.#clockAt - STEP_MS_MAX) this.#whole = undefined;
    this.#clockAt = now;
    return (this.#namedAt = Math.max(now, listed + 1, (this.#namedAt ?? -1) + 1));
  }

  get #lacksWhole(): boolean {
    if (this.#whole === undefined || this.#isLost) return true;
    return (this.#whole.upTo ?? 0) < this.#wholeFrom;
  }

  #isWholeOld(now: number): boolean {
    const ageMs = now - (this.#whole?.comparedAt ?? 0);
    return ageMs >= COPY_MS || this.#changes.length >= CHANGES_PER_COPY;
  }

  get #expected(): Expected {
    const { book, log, accountsRecord, keepMs = Number.POSITIVE_INFINITY } = this.#from;
    const { position, loss, revertedAt = [] } = accountsRecord?.() ?? {};
    // The copy from before a rollback may hold people who were erased. It expires like any other, and needs a successor.
    const hasExpired = loss !== undefined && log.now() - (revertedAt.at(-1) ?? 0) >= keepMs;
    return { firstCustomer: firstCustomersOf(book(), 1)[0], position: hasExpired ? undefined : position };
  }

  async #fetchChanges(isPatient: boolean) {
    const wanted = { after: this.#upTo, isPatient, ...this.#expected };
    try {
      const changes = await this.#from.secrets.accountChanges(wanted);
      this.#answeredAt = performance.now();
      return changes;
    } catch (error) {
      if (performance.now() > this.#answeredAt + SILENCE_MS_MAX) throw error;
      return undefined;
    }
  }
}

/** Of the changes, it lists only those that are not in the past. */
async function latestNameIn(copy: BookCopy, now: number): Promise<number> {
  let latest = Math.max(-1, ...(await copy.accounts()).map(({ at }) => at));
  for await (const { at } of copy.accountChanges(Math.max(now, latest))) latest = at;
  return latest;
}

async function* once(data: Uint8Array): AsyncGenerator<Uint8Array> {
  yield data;
}
