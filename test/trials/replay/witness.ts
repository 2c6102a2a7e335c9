// Notes what a customer and the desk could see of each match, and bets around its real kick-off.
import type { FixtureView } from "@quorumbook/betting-core";
import type { Listing, Score } from "@quorumbook/sources";
import type { ReplayedBook } from "./replayed-book.ts";
import { numberOf, type TrueMatch, type Truth } from "./truth.ts";

const MINUTE_MS = 60_000;
/** The customer bets just before the kick-off, just after it, and when the result is known. */
const BETS_MS = [-MINUTE_MS, MINUTE_MS, 120 * MINUTE_MS];

interface Scores {
  readonly score?: Score | readonly number[] | undefined;
  readonly halfTime?: Score | readonly number[] | undefined;
}

export interface Seen {
  fixture: FixtureView;
  /** Undefined for a match that was not played within the history. */
  match: TrueMatch | undefined;
  /** All fixtures of one match have the same. */
  identity: string;
  /** When it took bets, as `[from, until]`. */
  readonly open: [number, number][];
  readonly bets: number[];
  /** Each result that it was settled by. */
  readonly paid: Scores[];
}

export interface Correction {
  /** Whether the book had paid what the source took back. */
  readonly wasPaid: boolean;
  hasReachedDesk: boolean;
}

export class Witness {
  readonly truth: Truth;
  /** By the fixture's id. */
  readonly seen = new Map<number, Seen>();
  /** The last result of each match, by feed. */
  readonly results = new Map<TrueMatch, Map<string, Scores>>();
  readonly corrections = new Map<TrueMatch, Correction>();
  readonly #book: ReplayedBook;
  /** The bets that are still to come, the next one last. */
  readonly #bets: { readonly at: number; readonly match: TrueMatch }[];

  constructor(book: ReplayedBook, truth: Truth) {
    this.#book = book;
    this.truth = truth;
    this.#bets = truth.matches
      .flatMap((match) => BETS_MS.map((ms) => ({ at: Date.parse(match.start) + ms, match })))
      .filter(({ at }) => at > book.now())
      .sort((one, other) => other.at - one.at);
  }

  get nextBetAt(): number {
    return this.#bets.at(-1)?.at ?? Infinity;
  }

  fixturesOf(match: TrueMatch): Seen[] {
    return [...this.seen.values()].filter((seen) => seen.match === match);
  }

  /** Notes the results in an answer, before the feed gets it. */
  reads(feed: string, listing: Listing): Listing {
    for (const { participants, round, start, result } of listing.matches) {
      const match = result?.state === "final" && start && this.truth.find(participants, round, start.at);
      if (!match) continue;
      const results = this.results.get(match) ?? new Map<string, Scores>();
      if (differ(results.get(feed) ?? {}, result)) {
        const wasPaid = this.fixturesOf(match).some(({ paid }) => differ(paid.at(-1) ?? {}, result));
        if (wasPaid || !this.corrections.has(match))
          this.corrections.set(match, { wasPaid, hasReachedDesk: false });
      }
      this.results.set(match, results.set(feed, result));
    }
    return listing;
  }

  /** Reads the book after a round. The customer bets on each match as soon as they can. */
  async looks(): Promise<void> {
    const book = this.#book;
    const waiting = new Set(book.state.feeds().flatMap((feed) => feed.waiting.map(({ ref }) => ref)));
    for (const fixture of book.fixtures()) {
      const { id, ref, participants, round, startsAt, facts } = fixture;
      const seen = this.seen.get(id) ?? {
        fixture,
        match: undefined,
        identity: "",
        open: [],
        bets: [],
        paid: [],
      };
      this.seen.set(id, seen);
      seen.fixture = fixture;
      seen.match = this.truth.find(participants, round, startsAt) ?? seen.match;
      seen.identity = `${this.truth.sidesOf(participants)} ${seen.match?.start ?? numberOf(round) ?? startsAt}`;
      const last = seen.paid.at(-1);
      if (facts?.state === "final" && JSON.stringify(last) !== JSON.stringify(facts)) seen.paid.push(facts);
      const correction = seen.match && this.corrections.get(seen.match);
      if (correction !== undefined && waiting.has(ref)) correction.hasReachedDesk = true;
      if (seen.bets.length === 0 && isPending(fixture) && book.isOpen(fixture, book.now()))
        seen.bets.push(...(await book.bet(fixture)));
    }
  }

  async betsAroundKickOffs(): Promise<void> {
    for (
      let due = this.#bets.at(-1);
      due !== undefined && due.at <= this.#book.now();
      due = this.#bets.at(-1)
    ) {
      this.#bets.pop();
      for (const { fixture, bets } of this.fixturesOf(due.match))
        bets.push(...(await this.#book.bet(fixture)).filter((id) => !bets.includes(id)));
    }
  }

  /** Notes how long each fixture stays open. Until that time only the clock moves, and it opens nothing. */
  watchesUntil(until: number): void {
    const book = this.#book;
    const now = book.now();
    for (const { fixture, open } of this.seen.values()) {
      if (!isPending(fixture) || !book.isOpen(fixture, now)) continue;
      let [isOpenAt, isClosedAt] = [book.isOpen(fixture, until - 1) ? until - 1 : now, until];
      while (isClosedAt - isOpenAt > 1) {
        const middle = Math.floor((isOpenAt + isClosedAt) / 2);
        if (book.isOpen(fixture, middle)) isOpenAt = middle;
        else isClosedAt = middle;
      }
      const last = open.at(-1);
      if (last?.[1] === now) last[1] = isClosedAt;
      else open.push([now, isClosedAt]);
    }
  }
}

/** A part that only one of them has is no difference. */
export function differ(one: Scores, other: Scores): boolean {
  return (["score", "halfTime"] as const).some(
    (part) => one[part] !== undefined && other[part] !== undefined && one[part].join() !== other[part].join(),
  );
}

function isPending({ state }: FixtureView): boolean {
  return state !== "final" && state !== "abandoned";
}
