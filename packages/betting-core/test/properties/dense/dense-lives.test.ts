import { expect, test } from "vitest";
import { BOOK_VERSION } from "../../../src/index.ts";
import { budget } from "../../support/budget.ts";
import { RELEASED_VERSION } from "./as-released.ts";
import { liveDensely } from "./dense-life.ts";
import { Stage } from "./stage.ts";

const LIVES = budget(150, 10_000, 12);
/** A change of the moves must not let these commands die out. */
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
];

test.each([...new Set([RELEASED_VERSION, BOOK_VERSION])])(
  "dense lives of version %i keep all laws",
  async (version) => {
    const accepted = new Set<string>();
    for (let seed = 1; seed <= LIVES; seed++) {
      const stage = new Stage(seed, version);
      await liveDensely(stage);
      for (const { command, applied } of stage.log)
        if (applied.outcome.status === "accepted") accepted.add(command.type);
    }
    expect(MUST_HAPPEN.filter((type) => !accepted.has(type))).toEqual([]);
  },
);
