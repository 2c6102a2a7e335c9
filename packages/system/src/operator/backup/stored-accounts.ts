// Reads the accounts of a continuous backup: the newest usable whole copy, and the changes that continue it.
// Releases up to 1.0.0 named these objects by a clock that can go back, so the batches decide on their order.
import {
  ChangedAccounts,
  type CopiedAccounts,
  checkAccounts,
  haveLost,
  headOfAccounts,
  type ReadChanges,
  readChanges,
} from "@quorumbook/auth-server";
import {
  type BookCopy,
  byAge,
  type StoredAccounts,
  type StoredChanges,
} from "@quorumbook/node-server/operations";
import { isDamage, unlessDamage } from "./backup-key.ts";
import { type Damage, damageOf, keyFieldOf } from "./damage.ts";
import { type Gap, timeOf } from "./gaps.ts";
import type { ObjectReader } from "./object-reader.ts";

/** A whole copy of the accounts, with the changes that follow it. */
export interface Continued {
  readonly read: () => AsyncIterable<Uint8Array>;
  readonly whole: StoredAccounts;
  readonly baseline: number;
  /** The last batch that it has. Releases up to 0.3.0 name none. */
  readonly upTo: number | undefined;
  /** It is complete up to this time. */
  readonly until: number;
  /** Why later changes cannot be used, if there are any. */
  readonly hole?: Gap | undefined;
}

export interface FoundAccounts {
  readonly accounts: Continued | undefined;
  /** A newer copy was passed over, because it lacks the book's customers. */
  readonly isEmptied: boolean;
  /** Why the newest copy cannot be read. */
  readonly damage: Damage | undefined;
}

/** Objects that are downloaded ahead of the one that is applied. */
const AHEAD = 16;

export class StoredAccountsReader {
  readonly #copy: BookCopy;
  readonly #objects: ObjectReader;
  /** Takes the accounts of this time, and not the newest. */
  readonly #time: number | undefined;
  #damage: Damage | undefined;

  constructor(copy: BookCopy, objects: ObjectReader, time: number | undefined) {
    this.#copy = copy;
    this.#objects = objects;
    this.#time = time;
  }

  /** Without the book, the oldest copy shows whether a later one was emptied. */
  async firstUser(): Promise<string | undefined> {
    const [oldest] = await this.#copy.accounts();
    const copied = oldest && (await checkAccounts(this.#objects.read(oldest.name)).catch(unlessDamage));
    return copied?.firstUserId.toString();
  }

  /** Release 0.2.0 also stored emptied copies, which count only if asked for, or alone. */
  async find(firstCustomer: string | undefined): Promise<FoundAccounts> {
    const older = await this.#copy.accounts();
    let emptied: Continued | undefined;
    for (let whole = older.pop(); whole !== undefined; whole = older.pop()) {
      const next = older.length > 0 ? "; trying the copy before it" : "";
      const copied = (await this.#isInTime(whole)) ? await this.#check(whole, next) : undefined;
      if (copied === undefined) continue;
      const continued = await this.#withChanges(whole, copied);
      // A new book's first copy can precede its first user, who is then among the changes.
      const isLost =
        this.#time === undefined &&
        haveLost(copied, firstCustomer) &&
        haveLost(await checkAccounts(continued.read()), firstCustomer);
      if (!isLost) {
        const accounts = (await this.#misnamed(continued, older)) ?? continued;
        return { accounts, isEmptied: emptied !== undefined, damage: this.#damage };
      }
      if (emptied === undefined) this.#objects.progress(`${whole.name} lacks the book's customers${next}`);
      emptied ??= continued;
    }
    return { accounts: emptied, isEmptied: emptied !== undefined, damage: this.#damage };
  }

  /** Between copies at the same index of the log, only their batches show whether the clock had gone back. */
  async #misnamed(found: Continued, older: readonly StoredAccounts[]): Promise<Continued | undefined> {
    let best: StoredAccounts | undefined;
    let upTo = found.upTo ?? Number.POSITIVE_INFINITY;
    for (const whole of found.upTo === undefined ? [] : older) {
      if (indexOf(whole) !== indexOf(found.whole) || whole.at > (this.#time ?? whole.at)) continue;
      const head = await headOfAccounts(this.#objects.read(whole.name)).catch(unlessDamage);
      if (head?.upTo !== undefined && head.upTo > upTo) [best, upTo] = [whole, head.upTo];
    }
    const copied = best && (await this.#check(best, ""));
    // A restored user database begins a new journal, whose batches cannot be compared with the old one's.
    if (best === undefined || copied === undefined || copied.baseline < found.baseline) return undefined;
    return await this.#withChanges(best, copied);
  }

  /** After a clock was ahead, names are later than their objects. */
  async #isInTime({ name, at }: StoredAccounts): Promise<boolean> {
    if (this.#time === undefined || at <= this.#time) return true;
    const head = await headOfAccounts(this.#objects.read(name)).catch(unlessDamage);
    return head !== undefined && head.at <= this.#time;
  }

  async #check({ name }: StoredAccounts, next: string): Promise<CopiedAccounts | undefined> {
    try {
      return await checkAccounts(this.#objects.read(name));
    } catch (error) {
      if (!isDamage(error)) throw error;
      this.#damage ??= damageOf(error);
      this.#objects.progress(error.message + next);
      return undefined;
    }
  }

  async #withChanges(whole: StoredAccounts, copied: CopiedAccounts): Promise<Continued> {
    const { upTo, baseline } = copied;
    const until = Math.min(whole.at, copied.at);
    const start = { read: () => this.#objects.read(whole.name), whole, baseline, upTo, until };
    if (upTo === undefined) return start;
    const later: StoredChanges[] = [];
    for await (const stored of this.#copy.accountChanges()) {
      // The other cluster of a fork wrote such an object while its log still ended before the fork.
      const isEarlier =
        indexOf(stored) < indexOf(whole) && (this.#copy.view !== undefined || stored.at < whole.at);
      if (stored.upTo > upTo && !isEarlier) later.push(stored);
    }
    later.sort((a, b) => a.upTo - b.upTo || byAge(a, b));
    // An object that seems older than the copy has a wrong time, or is from the journal of a database that was replaced.
    const certain = later.filter((stored) => byAge(stored, whole) >= 0);
    const without = await this.#chain({ ...start, upTo }, certain);
    if (certain.length === later.length) return without;
    const all = await this.#chain({ ...start, upTo }, later);
    return all.upTo > without.upTo ? all : without;
  }

  /** A later object may fill a hole, because leaders overlap. What stays behind one cannot be used. */
  async #chain(start: Continued & { readonly upTo: number }, objects: readonly StoredChanges[]) {
    const accounts = new ChangedAccounts(start.read, start.upTo);
    let hole: Partial<Damage> | undefined;
    let { until } = start;
    for await (const { name, at: namedAt, upTo, changes } of this.#load(objects)) {
      const at = "damage" in changes ? namedAt : Math.min(namedAt, changes.at);
      if (at > (this.#time ?? at)) break;
      const outcome = "damage" in changes ? undefined : accounts.add(changes);
      if (outcome === "added") [hole, until] = [undefined, at];
      if (outcome === "apart") hole ??= { text: `the changes before ${name} are missing` };
      if ("damage" in changes && upTo > accounts.upTo) hole ??= changes.damage;
      this.#objects.reportNowAndThen(`read the changes of the accounts up to ${timeOf(at)} …`);
    }
    const text = `${hole?.text}. The accounts are complete up to ${timeOf(until)}`;
    const gap: Gap = {
      part: "accounts",
      text,
      toGoOn: "discard their later changes",
      isHole: true,
      ...keyFieldOf(hole),
    };
    return {
      ...start,
      read: () => accounts.copy(),
      upTo: accounts.upTo,
      until,
      hole: hole === undefined ? undefined : gap,
    };
  }

  /** For a damaged object, it gives the reason. */
  async *#load(objects: readonly StoredChanges[]) {
    const loading: Promise<
      StoredChanges & { readonly changes: ReadChanges | { readonly damage: Damage } }
    >[] = [];
    for (const stored of objects) {
      const loaded = readChanges(this.#objects.read(stored.name))
        .catch((error: unknown) => {
          if (isDamage(error)) return { damage: damageOf(error) };
          throw error;
        })
        .then((changes) => ({ ...stored, changes }));
      // The failure is thrown when it is that object's turn.
      loaded.catch(() => undefined);
      if (loading.push(loaded) > AHEAD) yield* loading.splice(0, 1);
    }
    yield* loading;
  }
}

function indexOf({ position }: StoredAccounts): number {
  return position?.index ?? 0;
}
