// @module-tag long
// No entry walks all markets. The tests count the markets that an entry reads, and time nothing.

import { expect, test } from "vitest";
import { COMMAND_TYPES } from "../../src/all-features/declared.ts";
import { MARKETS_PER_SLICE } from "../../src/features/sweeps/sweep.ts";
import { type Command, restoreBook, unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { CLUB } from "../club/club-desk.ts";
import { command, type Desk, deskWith, match, reason } from "../contract/desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";
import { A, B, name, naming } from "../restores/restore-desk.ts";
import { Random } from "../support/random.ts";
import { randomCommand } from "../support/random-command.ts";

const [MATCHES, MARKETS_EACH] = [36, 20];
const MARKETS = MATCHES * MARKETS_EACH;
/** A slice ends with a whole match. */
const READ_MAX = MARKETS_PER_SLICE + 2 * MARKETS_EACH;
const TICK = command("expire", { actor: "system" });

/** A club's book, whose markets all have thin prices from a guess. */
function largeDesk(version = 5): Desk {
  const desk = deskWith(undefined, { version, rules: { ...CLUB, overroundBp: 100 } });
  name(desk, A);
  const model = { expectedGoals: [1.6, 1.1], guessed: true } as const;
  const standardMarkets = Array.from({ length: MARKETS_EACH }, (_, at) => ({ type: "total", line: 2 + at }));
  for (let id = 1; id <= MATCHES; id++) {
    const more = { ref: `match-${id}`, startsAt: START + id * DAY, model, standardMarkets };
    desk.accept("putFixture", match([], more));
  }
  for (const prices of desk.book.modelPrices(unixMillis(desk.now), MATCHES)) desk.apply(prices);
  expect(countOpen(desk)).toBe(MARKETS);
  return desk;
}

function countOpen(desk: Desk): number {
  return Array.from({ length: MARKETS }, (_, at) => desk.game(at + 1)).filter(
    ({ status }) => status === "open",
  ).length;
}

function marketsReadBy(desk: Desk, sent: Command): number {
  const { games } = stateOf.get(desk.book)!;
  const get = games.get.bind(games);
  const read = new Set<number>();
  games.get = (id) => {
    read.add(id);
    return get(id);
  };
  desk.apply(sent);
  games.get = get;
  return read.size;
}

const CHANGES: Record<string, (desk: Desk) => Command> = {
  "a restore": (desk) => command("nameBook", naming(desk, B, HOUR)),
  "the rule refuseGuessedPrices": () => command("setRules", { refuseGuessedPrices: true, reason }),
  "the rule payments": () => command("setRules", { payments: "cashier", reason }),
};

test.each(Object.entries(CHANGES))(
  "%s stops all bets at once, and reaches the markets in slices, also on a node that starts in between",
  async (_, change) => {
    const desk = largeDesk();
    const slip = desk.slip(MARKETS, 1, 100);
    expect(desk.answer("placeBet", slip)).toBe("accepted");
    expect(marketsReadBy(desk, change(desk))).toBeLessThanOrEqual(READ_MAX);
    expect(countOpen(desk)).toBeGreaterThan(0);
    expect(desk.refusal("placeBet", slip)).toEqual({ code: "betting_closed", gameStatus: "suspended" });
    const replica = await restoreBook(desk.book.snapshot().encode());
    while (replica.tickDue(unixMillis(desk.now))) {
      expect(marketsReadBy(desk, TICK)).toBeLessThanOrEqual(READ_MAX);
      replica.apply(TICK, { index: desk.book.index, at: desk.book.at });
    }
    expect(countOpen(desk)).toBe(0);
    expect(replica.digest()).toBe(desk.book.digest());
  },
);

test.each(Object.entries(CHANGES))("in a book of version 4, %s is still one entry", (_, change) => {
  const desk = largeDesk(4);
  desk.apply(change(desk));
  expect(countOpen(desk)).toBe(0);
});

test("a restore counts the matches of all its slices, and leaves a later match open", () => {
  const desk = largeDesk();
  name(desk, B, HOUR);
  const audited = desk.book.audit().items.find(({ action }) => action === "nameBook");
  expect(audited?.after).toEqual({ bookId: B, lacksFrom: expect.any(Number) });
  desk.accept("putFixture", match([{ type: "bothScore", pricing: { odds: [19_000, 19_000] } }]));
  expect(desk.answer("placeBet", desk.slip(MARKETS + 1, 1, 100))).toBe("accepted");
  while (desk.book.tickDue(unixMillis(desk.now))) desk.apply(TICK);
  expect(stateOf.get(desk.book)!.bookNames.present?.restore?.suspended).toBe(MATCHES);
  expect(desk.game(MARKETS + 1).status).toBe("open");
});

test("a new season reads only the markets that have bets", () => {
  const desk = largeDesk();
  const bet = desk.place(MARKETS, 1, 100);
  expect(desk.answer("startSeason", { season: 2 })).toBe("bets_open");
  desk.accept("voidBet", { betId: bet, reason });
  expect(marketsReadBy(desk, command("startSeason", { season: 2 }))).toBe(1);
  expect(desk.answer("startSeason", { season: 3 })).toBe("accepted");
});

test("no type of command reads all markets", () => {
  const [desk, random] = [largeDesk(), new Random(1)];
  for (const type of COMMAND_TYPES) {
    for (let left = 8; left > 0; left--) {
      const sent = randomCommand(random, desk.book, type);
      if (sent !== undefined) expect(marketsReadBy(desk, sent), type).toBeLessThan(MARKETS);
    }
  }
});
