// What a club's game for points stores: the matches that take picks, and each member's choices. Their points are not stored.

import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { isUnplayed } from "../fixtures/pick-times.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export const COUPONS: TableDeclaration = { tag: 180, section: 180, digestPart: "games" };
export const PICKS: TableDeclaration = { tag: 181, section: 181, digestPart: "bets" };
export const JOKERS: TableDeclaration = { tag: 182, section: 182, digestPart: "bets" };

/** A season question belongs to no round. */
export const NO_ROUND = 0;

/** The terms on which a fixture takes picks. */
export interface PickOffer {
  readonly fixtureId: number;
  /** `1x2` has a draw, and counts regular time. `winner` has none. `outright` goes by the order of finish. */
  readonly market: "1x2" | "winner" | "outright";
  /** In ten-thousandths, in the order of that market's outcomes. A match without a price has none. */
  readonly odds?: readonly number[];
}

/** A fixture that was opened for picks in one season. */
export interface Coupon extends PickOffer {
  readonly id: number;
  readonly season: number;
  readonly round: number;
  /** Its season ended before it began, so its picks count for nothing. The fixture can get a new coupon. */
  readonly isDropped?: true;
  /** Its round has not opened yet. It takes picks, but gets its final terms only then. */
  readonly isAhead?: true;
  /** Its round does not wait for its new date. */
  readonly wasPostponed?: true;
  /** When the match first turned out to be unplayed after its picks had closed, and how often that has happened. */
  readonly reopened?: { readonly at: number; readonly times: number };
}

export class CouponsTable extends RecordTable<Coupon> {
  /** Grows with each change. No command reads it. */
  revision = 0;
  readonly #byFixture = new Map<number, number>();
  readonly #firstOfRound = new Map<string, number>();
  readonly #fixturesOfRound = new Map<string, Set<number>>();

  find(fixtureId: number): Coupon | undefined {
    const coupon = this.get(this.#byFixture.get(fixtureId) ?? 0);
    return coupon?.isDropped === true ? undefined : coupon;
  }

  ofSeason(season: number): Coupon[] {
    return Array.from(this.entries(), ([, coupon]) => coupon).filter(
      (coupon) => coupon.season === season && coupon.isDropped !== true,
    );
  }

  /** Whoever can move a start could use that to see the picks, or the match, before choosing. So it leaves a mark. */
  noteReopening(old: FixtureRecord, next: FixtureRecord, at: number): void {
    const coupon = this.find(next.id);
    if (coupon === undefined || isUnplayed(old, at) || !isUnplayed(next, at)) return;
    const before = coupon.reopened ?? { at, times: 0 };
    this.put(coupon.id, { ...coupon, reopened: { at: before.at, times: before.times + 1 } });
  }

  notePostponement({ id, facts }: FixtureRecord): void {
    const coupon = facts?.state === "postponed" ? this.find(id) : undefined;
    if (coupon !== undefined) this.put(coupon.id, { ...coupon, wasPostponed: true });
  }

  /** The jokers of a round are stored under its first coupon. */
  firstOfRound({ season, round }: Coupon): number {
    return this.#firstOfRound.get(`${season} ${round}`) as number;
  }

  fixturesOfRound({ season, round }: Pick<Coupon, "season" | "round">): ReadonlySet<number> | undefined {
    return this.#fixturesOfRound.get(`${season} ${round}`);
  }

  override restore(id: number, coupon: Coupon): void {
    super.restore(id, coupon);
    this.revision++;
    this.#byFixture.set(coupon.fixtureId, id);
    const key = `${coupon.season} ${coupon.round}`;
    if (!this.#firstOfRound.has(key)) this.#firstOfRound.set(key, id);
    this.#fixturesOfRound.set(
      key,
      (this.#fixturesOfRound.get(key) ?? new Set<number>()).add(coupon.fixtureId),
    );
  }
}

/** All that one member has chosen on one coupon. Every change is kept, because a real start may be learnt later. */
export interface Choices {
  readonly coupon: number;
  readonly account: number;
  /** Admins can read the book's digest. Without this random number, they could try which pick explains its change. */
  readonly salt: number;
  /** Pairs of a time and a choice, oldest first. The choice 0 is none. */
  readonly changes: readonly number[];
}

export class ChoicesTable extends RecordTable<Choices> {
  /** By coupon, and then by account. */
  readonly #rows = new Map<number, Map<number, number>>();
  readonly #revisions: number[] = [];

  /** Grows with each change on that coupon. No command reads it. */
  revisionOf(coupon: number): number {
    return this.#revisions[coupon] ?? 0;
  }

  has(coupon: number): boolean {
    return this.#rows.has(coupon);
  }

  on(coupon: number): Choices[] {
    return [...(this.#rows.get(coupon)?.values() ?? [])].map((row) => this.get(row) as Choices);
  }

  changesOf(coupon: number, account: number): readonly number[] {
    return this.get(this.#rows.get(coupon)?.get(account) ?? 0)?.changes ?? [];
  }

  add({ coupon, account, salt }: Omit<Choices, "changes">, at: number, choice: number): void {
    const changes = this.changesOf(coupon, account).concat(at, choice);
    this.put(this.#rows.get(coupon)?.get(account) ?? this.count + 1, { coupon, account, salt, changes });
  }

  override restore(row: number, choices: Choices): void {
    super.restore(row, choices);
    this.#revisions[choices.coupon] = this.revisionOf(choices.coupon) + 1;
    const rows = this.#rows.get(choices.coupon) ?? new Map<number, number>();
    this.#rows.set(choices.coupon, rows.set(choices.account, row));
  }
}
