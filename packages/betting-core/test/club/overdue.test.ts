// Results that a club's source lacks: members propose them, and their stakes do not block the allowance.

import { expect, test } from "vitest";
import { unixMillis, userId } from "../../src/index.ts";
import { type Desk, KICK_OFF } from "../contract/desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import { finish, MARKETS, numberedMatch, place } from "../multiples/multiples-desk.ts";
import { alice, refused, restored } from "../rules/edges.ts";
import { clubDesk, LEVEL } from "./club-desk.ts";

const DUE = KICK_OFF + 2 * HOUR;
const proposal = (actor: string, home: number, away: number, more = {}) =>
  ({ actor, fixtureId: 1, facts: { state: "final", score: [home, away], ...more } }) as const;
const proposed = ({ book }: Pick<Desk, "book">) =>
  book.club
    .overdue(book.at)
    .find(({ fixtureId }) => fixtureId === 1)
    ?.proposals.map(({ facts, userIds }) => `${facts.score?.join("-")} ${userIds.join()}`);

function withMembers(): Desk {
  const desk = clubDesk();
  for (const actor of ["alice", "bob", "cy"]) desk.accept("openAccount", { actor });
  return desk;
}

test("each member has one proposal, from two hours after the start until the result", async () => {
  const desk = withMembers();
  desk.tick(DUE - 1);
  expect(refused(desk, "proposeResult", proposal("alice", 1, 0))).toEqual({ code: "result_not_overdue" });
  desk.tick(DUE);
  const sent = [
    proposal("alice", 1, 0),
    proposal("bob", 0, 3),
    proposal("cy", 2, 0),
    proposal("alice", 2, 0),
    proposal("cy", 2, 0),
  ];
  expect(sent.map((fields) => desk.accept("proposeResult", fields).changed)).toEqual([
    true,
    true,
    true,
    true,
    false,
  ]);
  expect(proposed({ book: await restored(desk) })).toEqual(["2-0 cy,alice", "0-3 bob"]);
  expect(desk.game(1).status).toBe("closed");
  finish(desk, 1, 2, 0);
  expect([proposed(desk), desk.answer("proposeResult", proposal("bob", 0, 3))]).toEqual([
    undefined,
    "result_not_overdue",
  ]);
});

test("a proposal must be a possible result, and a match keeps the newest 20", () => {
  const desk = withMembers();
  desk.tick(DUE);
  for (const wrong of [{ halfTime: [2, 0] }, { winner: 2 }, { state: "abandoned" }, { score: undefined }])
    expect(refused(desk, "proposeResult", proposal("alice", 1, 0, wrong))).toMatchObject({
      path: expect.stringMatching(/^facts/),
    });
  expect(desk.answer("proposeResult", { ...proposal("alice", 1, 0), fixtureId: 9 })).toBe(
    "fixture_not_found",
  );
  for (let goals = 0; goals <= 20; goals++) {
    desk.accept("openAccount", { actor: `m${goals}` });
    desk.accept("proposeResult", proposal(`m${goals}`, goals, 0));
  }
  expect([proposed(desk)?.length, proposed(desk)?.[0]]).toEqual([20, "1-0 m1"]);
});

test("a postponed match is not overdue, and a match that has moved starts without proposals", () => {
  const desk = withMembers();
  desk.tick(DUE);
  desk.accept("proposeResult", proposal("alice", 1, 0));
  desk.record({ state: "postponed" }, { fixtureId: 2 });
  desk.accept("putFixture", numberedMatch(1, MARKETS, { startsAt: KICK_OFF + DAY }));
  expect(desk.book.club.overdue(desk.book.at).map(({ fixtureId }) => fixtureId)).toEqual([3]);
  desk.tick(DUE + DAY);
  expect(proposed(desk)).toEqual([]);
});

test.each([
  [5, 3_500],
  [4, 0],
])("in a book of version %i, overdue stakes of 3 500 raise the allowance by %i", (version, amount) => {
  const desk = clubDesk({ allowance: { amount: LEVEL, everyDays: 7 } }, version);
  for (const number of [4, 5])
    desk.accept("putFixture", numberedMatch(number, MARKETS, { startsAt: KICK_OFF + DAY }));
  desk.place(1, 1, 3_000);
  desk.place(1, 2, 700, "bob");
  desk.place(10, 1, 1_000);
  place(desk, 500, [
    [4, 1],
    [10, 1],
  ]);
  place(desk, 200, [
    [10, 1],
    [13, 1],
  ]);
  desk.accept("voidBet", { betId: desk.place(1, 3, 90), reason: "A test" });
  expect(desk.book.allowance(userId("alice"), unixMillis(DUE - 1))?.missing).toBe(0);
  desk.tick(DUE);
  expect(desk.accept("claimAllowance", alice).amount).toBe(amount);
});
