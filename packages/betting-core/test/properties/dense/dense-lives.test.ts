// @module-tag compatibility
// @module-tag long
import { expect, test } from "vitest";
import { COMMAND_LIST } from "../../../src/all-features/command-list.ts";
import { BOOK_VERSION } from "../../../src/index.ts";
import { budget } from "../../support/budget.ts";
import { liveDensely } from "./dense-life.ts";
import { Stage } from "./stage.ts";

/** A few lives cannot meet every case. */
const COUNTED_FROM = 80;
const LIVES = budget(80, 10_000, 8);
/** A change of the moves must not let these commands and cases die out. */
const MUST_HAPPEN = [
  "cashOut",
  "cashOutMultiple",
  "recordStart",
  "voidBets",
  "voidFixtureBets",
  "voidSale",
  "voidMultipleSale",
  "withdrawRunner",
  "startSeason",
  "requestPayment",
  "storeSegment",
  "recallGame",
  "a restart with an archive",
  "a raise",
  "the change betReopened",
  "the change betCorrected",
  "the change multipleCorrected",
  "the change seasonOffset",
  "a late pick",
  "a member's second proposal",
  "pending money",
  "a win that waits",
  "a single above a limit of risk",
  "a single of linked accounts",
  "a single that wins after a part was sold",
  "a multiple that wins after a part was sold",
  "a single whose cash-out stops counting",
  "a multiple whose cash-out stops counting",
  "a cash-out that is priced again",
  "a bet that wins in a pool",
  "the release of a frozen match",
  "the release of a frozen multiple",
];

/** From version 5 on, each new command is wanted without being named. A site's book has tests of its own. */
function commandsUpTo(version: number): string[] {
  return COMMAND_LIST.flatMap((each) =>
    each !== "placeBet" && each.since >= 5 && each.since <= version && each.type !== "setSiteUser"
      ? [each.type]
      : [],
  );
}

/** The cases that only the lives of one version can meet. */
const MUST_HAPPEN_AT: Readonly<Record<number, readonly string[]>> = {
  5: ["a single that a start has voided before the raise"],
  6: ["limits that count an early archive"],
};

test.each([BOOK_VERSION - 1, BOOK_VERSION])("dense lives of version %i keep all laws", async (version) => {
  const met = new Set<string>();
  for (let seed = 1; seed <= LIVES; seed++) {
    const stage = new Stage(seed, version);
    await liveDensely(stage);
    for (const name of stage.met) met.add(name);
  }
  const wanted = [...MUST_HAPPEN, ...commandsUpTo(version), ...(MUST_HAPPEN_AT[version] ?? [])];
  expect(wanted.filter((name) => LIVES >= COUNTED_FROM && !met.has(name))).toEqual([]);
});
