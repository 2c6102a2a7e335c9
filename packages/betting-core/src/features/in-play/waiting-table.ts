// Bets, sales and multiples in play that wait for their decision, oldest first.

import type { BookState } from "../../all-features/book-state.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { TAG } from "../../kernel/base/tags.ts";
import type { BetId, GameId, MinorUnits, Odds, UnixMillis } from "../../kernel/base/units.ts";
import type { AcceptPolicy } from "../../kernel/base/values.ts";
import type { NumberedBet } from "../../kernel/bets/numbered-bet.ts";
import { Deadlines } from "../../kernel/games/deadlines.ts";
import { type Trading, type GameRecord, NONE } from "../../kernel/games/game-record.ts";
import type { RequestHash } from "../../kernel/keys/hash-request.ts";
import { frozenJson, type StoredList } from "../../kernel/snapshot/stored-list.ts";
import type { WaitingMultiple } from "../multiples/waiting-multiples.ts";

/** What every waiting request has. */
export interface Waiting extends RequestHash {
  /** The log index of the entry with the request. It is also the record's id. */
  readonly index: number;
  readonly decideAt: UnixMillis;
  /** From version 4 on, this is the time of its arrival. */
  readonly at?: UnixMillis;
  /** An admin has voided what this game took while the request waited, so it will be refused. */
  readonly voidedIn?: number;
  readonly account: number;
  readonly key: string | undefined;
  /** The money that nothing else can spend meanwhile. Bets that arrived before version 3 hold none. */
  readonly held?: number;
  /** The house's money that is set aside meanwhile, because the game's margin may have to grow. */
  readonly reserved?: number;
}

export interface WaitingBet extends Waiting, Omit<NumberedBet, "type" | "source" | "hasKey" | "keyId"> {
  readonly type?: undefined;
  readonly keyId?: number;
  /** Under the rule `risk`: the odds on its arrival, at which it counts against the limits meanwhile. */
  readonly countedOdds?: Odds;
  /** The model's odds on its arrival. */
  readonly keptOdds?: Odds;
}

export interface WaitingSale extends Waiting {
  readonly type: "requestCashOut";
  readonly gameId: GameId;
  readonly betId: BetId;
  readonly price: MinorUnits;
  readonly accept: AcceptPolicy;
  readonly gainMax?: MinorUnits;
  readonly stake?: MinorUnits;
  /** Under the rule `risk`: the stake that makes no room on its match meanwhile. */
  readonly counted?: { readonly position: number; readonly stake: number };
  readonly kept?: KeptPrice;
}

/** What the model offered for so much of a stake when its cash-out arrived. */
export interface KeptPrice {
  readonly stake: number;
  readonly price: number;
}

/** `type` names the command whose declaration decides the record. A bet has none. */
export type WaitingRecord = WaitingBet | WaitingSale | WaitingMultiple;

/** The games that a request waits on. */
export function gamesOfWaiting(record: WaitingRecord): number[] {
  if (record.type !== "placeMultiple") return [record.gameId];
  return record.claim.parts.flat().flatMap(({ picks }) => picks.map(({ game }) => game));
}

/** Whether the game was stopped, or the request was voided in it, while the request waited. */
export function hasStopped(
  { emergency }: BookState,
  { text, trading }: GameRecord,
  { index, voidedIn }: Waiting,
): boolean {
  return Math.max((trading as Trading).stoppedIndex, emergency.pulledIndex) > index || voidedIn === text.id;
}

const NO_RECORDS: ReadonlySet<WaitingRecord> = new Set();

export class WaitingTable {
  readonly digest = new DigestSum();
  /** Called when a record comes, and with a sign of −1 when it goes. */
  onCount: (record: WaitingRecord, sign: 1 | -1) => void = () => undefined;
  readonly #records = new Map<number, WaitingRecord>();
  readonly #byAccount = new Map<number, { readonly records: Set<WaitingRecord>; held: number }>();
  readonly #deadlines = new Deadlines((index) => this.#records.get(index)?.decideAt ?? NONE);
  readonly #hasher: Hasher;
  #reserved = 0;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  get(index: number): WaitingRecord | undefined {
    return this.#records.get(index);
  }

  all(): Iterable<WaitingRecord> {
    return this.#records.values();
  }

  /** The games on which any request waits. */
  games(): number[] {
    return [...this.all()].flatMap(gamesOfWaiting);
  }

  ofAccount(account: number): ReadonlySet<WaitingRecord> {
    return this.#byAccount.get(account)?.records ?? NO_RECORDS;
  }

  /** The part of the account's balance that its waiting bets hold. */
  heldBy(account: number): number {
    return this.#records.size === 0 ? 0 : (this.#byAccount.get(account)?.held ?? 0);
  }

  /** The house's money that all waiting requests have set aside. */
  get reserved(): number {
    return this.#reserved;
  }

  hasDue(at: number): boolean {
    return this.#deadlines.due(at) !== 0;
  }

  add(record: WaitingRecord): void {
    this.#records.set(record.index, record);
    this.#deadlines.watch(record.index);
    const own = this.#byAccount.get(record.account) ?? { records: new Set(), held: 0 };
    own.records.add(record);
    own.held += record.held ?? 0;
    this.#byAccount.set(record.account, own);
    this.#reserved += record.reserved ?? 0;
    this.digest.add(this.#hash(record));
    this.onCount(record, 1);
  }

  /** Marks a record, which keeps its place in all lists. */
  markVoided(record: WaitingRecord, game: number): void {
    const marked = { ...record, voidedIn: game };
    const own = this.#byAccount.get(record.account)!.records;
    const others = [...own];
    own.clear();
    for (const each of others) own.add(each === record ? marked : each);
    this.#records.set(record.index, marked);
    this.digest.remove(this.#hash(record));
    this.digest.add(this.#hash(marked));
  }

  /** Removes the oldest records whose time has come, one at a time. So none can spend what a later one has set aside. */
  *takeDue(
    at: number,
    countMax: number,
    passesBy: (record: WaitingRecord) => boolean,
  ): Iterable<WaitingRecord> {
    let left = countMax;
    for (const record of this.all()) {
      if (left === 0 || !this.hasDue(at)) break;
      if (record.decideAt > at || passesBy(record)) continue;
      this.#remove(record);
      left--;
      yield record;
    }
  }

  rehash(): void {
    this.digest.reset();
    for (const record of this.all()) this.digest.add(this.#hash(record));
  }

  #remove(record: WaitingRecord): void {
    this.#records.delete(record.index);
    this.digest.remove(this.#hash(record));
    this.#reserved -= record.reserved ?? 0;
    this.onCount(record, -1);
    const own = this.#byAccount.get(record.account);
    if (own === undefined) return;
    own.records.delete(record);
    own.held -= record.held ?? 0;
    if (own.records.size === 0) this.#byAccount.delete(record.account);
  }

  #hash(record: WaitingRecord): Hasher {
    return this.#hasher.start(TAG.waitingBet).text(JSON.stringify(record)).finish();
  }
}

export function waitingList({ waiting }: BookState): StoredList {
  return {
    section: 12,
    digestPart: "bets",
    digest: () => waiting.digest,
    freeze: () => frozenJson([...waiting.all()]),
    restore: (text) => waiting.add(JSON.parse(text) as WaitingRecord),
    rehash: () => waiting.rehash(),
  };
}
