import {
  amount,
  type BalanceChanged,
  betId,
  type BetsSettled,
  type Book,
  type BookEvent,
  type Command,
  createBook,
  DEFAULT_PRICING,
  type GameStatusChanged,
  gameId,
  logIndex,
  minorUnits,
  odds,
  type OddsChanged,
  type UserId,
  unixMillis,
  userId,
} from "@quorumbook/betting-core";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  EventFeed,
  type OddsAfterBet,
  type PersonalItem,
  type PublicItem,
  type SettlementItem,
} from "../../src/replication/feed/event-feed.ts";

/** What the feed is told of one entry. */
interface Told {
  readonly publicItems?: readonly PublicItem[];
  readonly settlements?: readonly SettlementItem[];
  readonly personalItems?: readonly PersonalItem[];
}

function add(feed: EventFeed, { publicItems = [], settlements = [], personalItems = [] }: Told): void {
  for (const item of publicItems) feed.addPublic(item);
  for (const item of settlements) feed.addSettlement(item);
  for (const item of personalItems) feed.addPersonal(item);
}

function entry(index: number, users: readonly string[]): Told {
  const status = { type: "gameSuspended", gameId: 1, version: index } as unknown as GameStatusChanged;
  return {
    publicItems: [{ index, event: status }],
    personalItems: users.map((userId) => ({
      index,
      event: { type: "balanceChanged", userId, seq: index } as unknown as BalanceChanged,
    })),
  };
}

function settled(index: number): Told {
  const event = { type: "betsSettled", gameId: index } as unknown as BetsSettled;
  return { settlements: [{ index, event }] };
}

function balanceOf(userId: string, seq: number): BalanceChanged {
  return { type: "balanceChanged", userId, seq } as unknown as BalanceChanged;
}

const [ann, bob, eve] = [userId("ann"), userId("bob"), userId("eve")];
const USERS = [ann, bob, eve];
/** The feed knows users by a hash, and two of these have the same one. */
const BETTORS = [ann, userId("Aa"), userId("BB")];
const ADMIN = userId("admin");

const bets: fc.Arbitrary<Command> = fc
  .record({
    actor: fc.constantFrom(...BETTORS),
    gameId: fc.integer({ min: 1, max: 3 }).map(gameId),
    outcome: fc.constantFrom("opt1", "opt2", "opt3"),
    stake: fc.integer({ min: 1, max: 50 }).map(amount),
    key: fc.option(fc.string({ minLength: 1, maxLength: 64 }), { nil: undefined }),
  })
  .map(({ key, ...bet }) => ({
    ...bet,
    type: "placeBet",
    odds: odds(10_100),
    accept: "any",
    ...(key === undefined ? {} : { key }),
  }));
const deposits = fc
  .constantFrom(...BETTORS)
  .map((actor): Command => ({ type: "deposit", actor, amount: amount(7) }));
const voids = fc
  .integer({ min: 1, max: 60 })
  .map((id): Command => ({ type: "voidBet", actor: ADMIN, betId: betId(id), reason: "Wrong", force: true }));
const changes = fc
  .record({ type: fc.constantFrom("suspendGame", "resumeGame"), id: fc.integer({ min: 1, max: 3 }) })
  .map(({ type, id }): Command => ({ type, actor: ADMIN, gameId: gameId(id) }));
/** What happens to a book of three users and three games. */
const happenings = fc.oneof({ arbitrary: bets, weight: 8 }, deposits, voids, changes);

const GAMES: readonly Command[] = [3, 5, 32].map((runners) => ({
  type: "createGame",
  actor: ADMIN,
  question: `Who wins the race of ${runners}?`,
  category: "real",
  outcomes: Array.from({ length: runners }, (_, at) => `Runner ${at + 1}`),
  pricing: DEFAULT_PRICING,
}));

function oddsAfterBet(events: readonly BookEvent[]): OddsAfterBet | undefined {
  const changed = events.find(({ type }) => type === "oddsChanged") as OddsChanged | undefined;
  if (changed === undefined) return undefined;
  const { version, odds: after, caps, staked } = changed;
  return { version, odds: after, caps, staked };
}

/** Applies the commands, and tells the feed; returns all that it was told. */
function live(book: Book, commands: readonly Command[], feed: EventFeed) {
  const told = { publicItems: [] as PublicItem[], personalItems: [] as PersonalItem[] };
  for (const [at, command] of commands.entries()) {
    const index = logIndex(at + 1);
    const { events } = book.apply(command, { index, at: unixMillis(at) });
    const publicItems = events.flatMap((event) => {
      return "version" in event ? [{ index, event }] : [];
    });
    const personalItems = events.flatMap((event): PersonalItem[] => {
      if (event.type === "betPlaced") {
        return [{ index, event, requestId: command.key, odds: oddsAfterBet(events) }];
      }
      return "userId" in event ? [{ index, event }] : [];
    });
    add(feed, { publicItems, personalItems });
    told.publicItems.push(...publicItems);
    told.personalItems.push(...personalItems);
  }
  return told;
}

/** Whether no later change of the game's odds is among the items. */
function isNewest({ index, event }: PublicItem, _: number, items: readonly PublicItem[]): boolean {
  if (event.type !== "oddsChanged") return true;
  const { type, gameId: game } = event;
  return !items.some((item) => item.index > index && item.event.type === type && item.event.gameId === game);
}

type Asked = Parameters<EventFeed["personalSince"]>[2];

/** A book in which nothing was settled. */
const NOTHING_SETTLED: Asked = {
  settledFor: () => [],
  betAsPlaced: () => undefined,
};

const indexesOf = (items: Iterable<{ index: number }> | undefined): number[] | undefined =>
  items === undefined ? undefined : [...items].map(({ index }) => index);

describe("the event feed", () => {
  it("returns each user's own items after an index", () => {
    const feed = new EventFeed();
    add(feed, entry(1, ["ann"]));
    add(feed, entry(3, ["bob", "ann"]));
    add(feed, entry(4, ["bob"]));
    expect(indexesOf(feed.publicSince(0))).toEqual([1, 3, 4]);
    expect(indexesOf(feed.publicSince(1))).toEqual([3, 4]);
    expect(indexesOf(feed.publicSince(4))).toEqual([]);
    expect(indexesOf(feed.personalSince(ann, 0, NOTHING_SETTLED))).toEqual([1, 3]);
    expect(indexesOf(feed.personalSince(bob, 3, NOTHING_SETTLED))).toEqual([4]);
    expect(indexesOf(feed.personalSince(eve, 0, NOTHING_SETTLED))).toEqual([]);
  });

  it("reports when missed items are gone", () => {
    const feed = new EventFeed({ publicMax: 2, personalMax: 3, settlementsMax: 3 });
    for (let index = 1; index <= 5; index += 1) add(feed, entry(index, ["ann"]));
    expect(feed.publicSince(2)).toBeUndefined();
    expect(indexesOf(feed.publicSince(3))).toEqual([4, 5]);
    expect(feed.personalSince(ann, 1, NOTHING_SETTLED)).toBeUndefined();
    expect(indexesOf(feed.personalSince(ann, 2, NOTHING_SETTLED))).toEqual([3, 4, 5]);
    expect(feed.personalSince(eve, 1, NOTHING_SETTLED)).toBeUndefined();
  });

  it("holds no events from before a restored snapshot", () => {
    const feed = new EventFeed();
    add(feed, entry(1, ["ann"]));
    feed.reset(10);
    expect(feed.publicSince(9)).toBeUndefined();
    expect(indexesOf(feed.publicSince(10))).toEqual([]);
    expect(feed.lastPublicIndex).toBe(10);
  });

  it("never gives less than everything above the index, whatever was dropped", async () => {
    const users = fc.subarray(["ann", "bob", "eve"]);
    await fc.assert(
      fc.property(fc.array(users, { maxLength: 200 }), fc.integer({ min: 1, max: 20 }), (entries, max) => {
        const feed = new EventFeed({ publicMax: max, personalMax: max, settlementsMax: max });
        entries.forEach((of, at) => add(feed, entry(at + 1, of)));
        for (let from = 0; from <= entries.length; from += 1) {
          const all = entries.map((_, at) => at + 1).filter((index) => index > from);
          const got = indexesOf(feed.publicSince(from));
          if (got !== undefined) expect(got).toEqual(all);
          for (const user of USERS) {
            const own = indexesOf(feed.personalSince(user, from, NOTHING_SETTLED));
            if (own !== undefined)
              expect(own).toEqual(all.filter((index) => entries[index - 1]?.includes(user)));
          }
        }
        expect(feed.publicSince(entries.length)).toBeDefined();
      }),
      { numRuns: 60 },
    );
  });

  it("returns the book's events, with the newest odds of each game and bets as placed", async () => {
    await fc.assert(
      fc.property(
        fc.array(happenings, { maxLength: 100 }),
        fc.integer({ min: 1, max: 120 }),
        (commands, max) => {
          const feed = new EventFeed({ publicMax: max, personalMax: max, settlementsMax: 1 });
          const book = createBook({ openingBankroll: minorUnits(1_000_000) });
          const { publicItems, personalItems } = live(book, [...GAMES, ...commands], feed);
          for (let from = 0; from <= book.index; from += 1) {
            const missed = publicItems.filter(({ index }) => index > from);
            const told = feed.publicSince(from);
            if (told !== undefined) expect(told).toEqual(missed.filter(isNewest));
            // An entry has two items at most, and at least half of what fits is there.
            const isHeld = 4 * (book.index - from) <= max;
            if (isHeld) expect(told).toBeDefined();
            for (const user of BETTORS) {
              const own = feed.personalSince(user, from, book);
              const events = personalItems.filter(
                ({ index, event }) => index > from && event.userId === user,
              );
              if (own !== undefined) expect(own).toEqual(events);
              if (isHeld) expect(own).toBeDefined();
            }
          }
        },
      ),
      { numRuns: 100 },
    );
  });

  it("merges a user's settlement events from the book in order", () => {
    const feed = new EventFeed();
    add(feed, entry(1, ["ann"]));
    add(feed, settled(2));
    add(feed, entry(3, ["ann", "bob"]));
    add(feed, settled(4));
    add(feed, settled(5));
    const book: Asked = {
      ...NOTHING_SETTLED,
      settledFor: (user, settlements) =>
        settlements.map(({ gameId }) =>
          gameId === 4 ? [] : [balanceOf(user, gameId), balanceOf(user, gameId)],
        ),
    };
    expect(indexesOf(feed.personalSince(ann, 0, book))).toEqual([1, 2, 2, 3, 5, 5]);
    expect(indexesOf(feed.personalSince(ann, 2, book))).toEqual([3, 5, 5]);
    expect(indexesOf(feed.personalSince(bob, 0, book))).toEqual([2, 2, 3, 5, 5]);
    expect(indexesOf(feed.personalSince(eve, 4, book))).toEqual([5, 5]);
    expect(indexesOf(feed.personalSince(eve, 5, book))).toEqual([]);
    expect([...(feed.personalSince(eve, 4, book) ?? [])].map(({ event }) => event.userId)).toEqual([
      "eve",
      "eve",
    ]);
  });

  it("gives nothing of a user who has too many bets in what was settled", () => {
    const feed = new EventFeed();
    add(feed, settled(1));
    add(feed, settled(2));
    const settledFor = (
      _: UserId,
      settlements: readonly BetsSettled[],
      betsMax: number,
    ): undefined | never[][] =>
      settlements.length * 1_001 > betsMax ? undefined : settlements.map(() => []);
    const book = { ...NOTHING_SETTLED, settledFor: settledFor as Book["settledFor"] };
    expect(feed.personalSince(ann, 0, book)).toBeUndefined();
    expect(indexesOf(feed.personalSince(ann, 1, book))).toEqual([]);
  });

  it("reports when a missed settlement is gone", () => {
    const feed = new EventFeed({ publicMax: 9, personalMax: 9, settlementsMax: 2 });
    for (let index = 1; index <= 4; index += 1) add(feed, settled(index));
    const book: Asked = {
      ...NOTHING_SETTLED,
      settledFor: (user, settlements) => settlements.map(({ gameId }) => [balanceOf(user, gameId)]),
    };
    expect(feed.personalSince(ann, 1, book)).toBeUndefined();
    expect(indexesOf(feed.personalSince(ann, 2, book))).toEqual([3, 4]);
    feed.reset(9);
    expect(feed.personalSince(ann, 8, book)).toBeUndefined();
    expect(indexesOf(feed.personalSince(ann, 9, book))).toEqual([]);
  });
});
