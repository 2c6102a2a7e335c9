// While bets arrive, a tick pays fewer multiples.

import { expect, test } from "vitest";
import { deskWith, KICK_OFF } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { fundedDesk, MARKETS, numberedMatch, place } from "./multiples-desk.ts";

test.each([
  { version: 7, bet: "single", afterMs: 199, paid: 256 },
  { version: 7, bet: "multiple", afterMs: 199, paid: 256 },
  { version: 7, bet: "single", afterMs: 200, paid: 260 },
  { version: 7, bet: "multiple", afterMs: 200, paid: 260 },
  { version: 6, bet: "single", afterMs: 0, paid: 260 },
])("at version $version, a tick $afterMs ms after a $bet pays $paid", ({ version, bet, afterMs, paid }) => {
  const desk = fundedDesk(1, deskWith(undefined, { version }));
  const doubleWith = (game: number) =>
    place(desk, 10, [
      [game, 1],
      [4, 1],
    ]);
  for (const number of [2, 3])
    desk.accept("putFixture", numberedMatch(number, MARKETS, { startsAt: KICK_OFF + DAY }));
  for (let count = 0; count < 260; count++) doubleWith(1);
  desk.record({ state: "final", score: [0, 1] });
  if (bet === "single") desk.place(4, 1, 100);
  else doubleWith(7);
  const events = desk.tick(desk.now + afterMs);
  expect(events.filter(({ type }) => type === "multipleSettled")).toHaveLength(paid);
});
