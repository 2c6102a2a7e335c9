// @module-tag compatibility
// @module-tag long
// Two reads keep sums or pass over rows to be quick. The previous release reads everything, and must say the same.

import { deepStrictEqual } from "node:assert/strict";
import { expect, test } from "vitest";
import { releasedLibrary } from "../../../../test/released/releases.ts";
import { atOnce } from "../../src/features/positions/steps.ts";
import { PREVIOUS_BOOK_VERSION } from "../../src/kernel/base/versions.ts";
import * as Core from "../../src/index.ts";
import { CLUB } from "../club/club-desk.ts";
import { command, market, reason } from "../contract/desk.ts";
import { HOUR, START } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { budget } from "../support/budget.ts";
import { Dice } from "./replicas/dice.ts";

const RELEASED = await releasedLibrary<typeof Core>("betting-core");
const MEMBERS = ["ann", "bob", "cem", "dan", "eve"].map(Core.userId);
const MATCHES = Array.from({ length: 9 }, (_, at) => at + 1);
const SEEDS = Array.from({ length: budget(30, 500, 5) }, (_, at) => at + 1);
const roundOf = (match: number): number => Math.ceil(match / 3);

function twins(rules: object, met: Set<string>) {
  const books = [Core, RELEASED].map((library) => library.createBook());
  const time = { now: START };
  const send: typeof command = (type, fields) => {
    const sent = command(type, fields);
    for (const book of books) {
      const entry = { index: book.index + 1, at: time.now, version: PREVIOUS_BOOK_VERSION };
      if (book.apply(sent, entry as Core.Entry).outcome.status === "accepted") met.add(type);
    }
    return sent;
  };
  const money = { openingBankroll: 1e9, welcomeBalance: 1e6, refuseUnsafePricing: false };
  send("openBook", { actor: "system", ...money, rules, version: PREVIOUS_BOOK_VERSION });
  for (const actor of MEMBERS) send("openAccount", { actor });
  for (const id of MATCHES)
    send("putFixture", numberedMatch(id, [market("1x2", [1.54, 3.45, 6])], { startsAt: START + id * HOUR }));
  const same = <Answer>(read: (book: Core.Book) => Answer): Answer => {
    const [answer, released] = books.map(read);
    deepStrictEqual(answer, released);
    return answer!;
  };
  return { book: books[0]!, time, send, same };
}

test("the tables of points are the same in seasons with jokers, ties, adjustments and corrections", () => {
  const met = new Set<string>();
  for (const seed of SEEDS) {
    const dice = new Dice(seed);
    const { book, time, send, same } = twins({ ...CLUB, points: { pick: "score" } }, met);
    for (const id of MATCHES)
      send("openRound", { round: roundOf(id), offers: [book.club.points.offerOf(id)!] });
    for (let step = 0; step < 200; step++) {
      time.now += dice.pick([0, HOUR / 10]);
      const [actor, fixtureId] = [dice.pick(MEMBERS), dice.pick(MATCHES)];
      const score = [dice.below(2), dice.below(2)] as const;
      const adjustment = { members: [{ userId: actor, tenths: dice.pick([-50, 10]) }], reason };
      dice.weighted<() => unknown>([
        [12, () => send("setPick", { actor, fixtureId, score })],
        [4, () => send("setJoker", { actor, fixtureId, joker: dice.percent(90) })],
        [4, () => send("recordFacts", { fixtureId, facts: { state: "final", score }, reason })],
        [
          0.5,
          () =>
            send("recordFacts", {
              fixtureId,
              facts: { state: dice.pick(["postponed", "abandoned"]) },
              reason,
            }),
        ],
        [2, () => send("recordStart", { fixtureId, startsAt: START + dice.below(time.now - START + 1) })],
        [
          0.5,
          () => send("adjustPoints", { ...adjustment, ...dice.sometimes(50, { round: roundOf(fixtureId) }) }),
        ],
        [0.2, () => send("setMemberDisabled", { userId: actor, disabled: dice.percent(50) })],
      ])();
      const round = MATCHES.filter((id) => roundOf(id) === roundOf(fixtureId));
      for (const query of [
        {},
        { only: round },
        { without: round },
        { without: [fixtureId] },
        { only: round, asItStands: true },
      ]) {
        const [first, second] = same(({ club }) => club.points.table(1, query));
        if (first?.rank === 1 && second?.rank === 1 && first.points > 0) met.add("a tie");
      }
    }
  }
  expect([...met]).toEqual(
    expect.arrayContaining(["setJoker", "recordFacts", "recordStart", "adjustPoints", "a tie"]),
  );
});

test("a customer's betting is the same, with linked accounts and those who bet together", () => {
  const met = new Set<string>();
  for (const seed of SEEDS) {
    const dice = new Dice(seed);
    const { time, send, same } = twins({ linkAccounts: true }, met);
    send("fundMultiples", { amount: 1e8, reason });
    if (seed % 2 === 0)
      send("linkAccounts", { userId: MEMBERS[0]!, otherId: MEMBERS[1]!, by: "staff", reason });
    for (let step = 0, steps = dice.pick([40, 600]); step < steps; step++) {
      time.now += dice.pick([0, 0, 0, 1, 20_000, dice.percent(5) ? 200_000 : 0]);
      const terms = { actor: dice.pick(MEMBERS), stake: 10, accept: "any" } as const;
      const picks = [dice.between(1, 4), dice.between(5, 9)].map((gameId) => ({
        gameId,
        outcome: `opt${dice.between(1, 2)}`,
      }));
      if (dice.percent(50)) send("placeBet", { ...terms, ...dice.pick(picks), odds: 20_000 });
      else send("placeMultiple", { ...terms, legs: picks.map((pick) => ({ picks: [pick], odds: 20_000 })) });
    }
    for (const from of [0, (START + time.now) / 2])
      for (const member of MEMBERS)
        if (same(({ winners }) => atOnce(winners.customer(member, from)))!.customer.together.length > 0)
          met.add("together");
  }
  expect([...met]).toEqual(expect.arrayContaining(["placeBet", "placeMultiple", "linkAccounts", "together"]));
});
