// @module-tag feature
// The fields by which a command does only what a second admin has seen.

import { expect, test } from "vitest";
import { type CommandOf, type FactsPreviewView, unixMillis } from "../../src/index.ts";
import { command, type Desk, deskWith, reason } from "../contract/desk.ts";
import { finish, MARKETS, numberedMatch, payAll } from "../multiples/multiples-desk.ts";
import { Purse } from "../purses/purse-desk.ts";

const facts = { state: "final", score: [1, 0] } as const;

function matchInPlay(version: number): Desk {
  const desk = deskWith(undefined, { version });
  desk.accept("putFixture", numberedMatch(1, MARKETS, { inPlay: true, delayMs: 0 }));
  desk.kickOff();
  return desk;
}

function hashOf({ book, now }: Desk): string {
  return (book.previewFacts(1, facts, unixMillis(now)) as FactsPreviewView).previewHash;
}

test("a write-off pays a debt up to `debtMax`, to the cent", () => {
  const purse = new Purse();
  purse.bet(1, 10_000);
  purse.settle(1);
  purse.withdraw(19_000);
  purse.desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason });
  payAll(purse.desk);
  const answers = [18_999, 19_000].map((debtMax) =>
    purse.desk.answer("writeOff", { userId: "alice", reason, debtMax }),
  );
  expect([...answers, purse.account.balance]).toEqual(["invalid_request", "accepted", 0]);
});

test.each([
  [3, false],
  [4, true],
])(
  "at version %i, a half-time score that was changed and changed back outdates a preview: %s",
  (version, outdates) => {
    const desk = matchInPlay(version);
    const report = (halfTime: number[]) =>
      desk.accept("setLive", {
        fixtureId: 1,
        live: { phase: "secondHalf", minute: 50, score: [1, 0], halfTime },
      } as never);
    report([1, 0]);
    const first = hashOf(desk);
    report([0, 0]);
    report([1, 0]);
    expect(hashOf(desk) !== first).toBe(outdates);
  },
);

test("a book of version 3 gives the preview's hash that release 0.2.0 gave, so its logs replay", () => {
  expect(hashOf(matchInPlay(3))).toBe("0518fcc191ccb5e4");
});

test("facts that would be refused have no hash for their singles", () => {
  const desk = matchInPlay(4);
  const asked = command("recordFacts", { fixtureId: 9, facts, previewHash: hashOf(desk) });
  expect(desk.book.singlesHashOf(asked as CommandOf<"recordFacts">)).toBeUndefined();
});

test("the repeat of refused facts keeps its code, also when the match has a result by then", () => {
  const desk = matchInPlay(4);
  const outdated = { fixtureId: 1, facts, previewHash: "0".repeat(16), key: "outdated" };
  expect(desk.refusal("recordFacts", outdated)).toMatchObject({ code: "preview_stale" });
  finish(desk, 1, 0, 0);
  const second = { fixtureId: 1, facts, key: "second" };
  for (let count = 0; count < 2; count++)
    expect(desk.refusal("recordFacts", second)).toMatchObject({
      code: "already_settled",
      facts: { score: [0, 0] },
    });
  expect(desk.refusal("recordFacts", outdated)).toMatchObject({ code: "preview_stale" });
});
