// @module-tag feature
// A span with more bets than one entry can void.

import { expect, test } from "vitest";
import { deskWith, match, reason, RESULT } from "../contract/desk.ts";

test.each([
  [[500, 500], [1_000]],
  [
    [500, 501],
    [500, 501],
  ],
  [
    [1, 1_001, 1],
    [1, 1_001, 1],
  ],
  [[0, 0, 0, 1_001], [1_001]],
])("%j bets a millisecond are voided in slices of %j, and their neighbours stand", (counts, slices) => {
  const desk = deskWith(match([RESULT]));
  const span = { fixtureId: 1, from: desk.now + 1, until: desk.now + 1 + counts.length, reason };
  let bets = 0;
  for (const count of [1, ...counts, 1]) {
    for (let left = count; left > 0; left--, bets++)
      desk.accept("placeBet", { ...desk.slip(1, 1 + (bets % 3), 100), actor: `fan${bets % 20}` });
    desk.now++;
  }
  if (bets > 1_002) expect(desk.refusal("voidFixtureBets", span)).toMatchObject({ path: "from" });
  const starts: (number | undefined)[] = [span.from];
  for (const count of slices) {
    const from = starts.at(-1)!;
    const { voided, nextFrom } = desk.accept("voidFixtureBets", { ...span, from, inSlices: true });
    expect([voided, desk.book.audit().items[0]?.before]).toMatchObject([
      count,
      { until: nextFrom ?? span.until },
    ]);
    starts.push(nextFrom);
  }
  expect([starts.at(-1), desk.bet(1).status, desk.bet(bets).status]).toEqual([undefined, "open", "open"]);
});
