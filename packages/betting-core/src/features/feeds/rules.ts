// The rules that feeds follow.

import { added, number, oneOf } from "../../kernel/base/bytes/layout.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { rangeFault, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithFeedRules {
  /** Who must confirm a result or a real start before a feed records it. The default is `oneSource`. */
  readonly confirmResults?: "oneSource" | "twoSources" | "person";
  /** The overround that prices from feeds and files get, in basis points; from version 4 on. */
  readonly overroundBp?: number;
}

const OVERROUND_BP_MAX = 5_000;

export const confirmResults: Rule<"oneSource" | "twoSources" | "person"> = {
  layout: added(
    SINCE.confirmedStarts,
    oneOf(["oneSource", "twoSources", "person"], { oneSource: 4, twoSources: 4, person: 4 }),
  ),
};
export const overroundBp: Rule<number> = {
  layout: added(SINCE.seasons, number),
  fault: (overround) => rangeFault("overroundBp", overround, 0, OVERROUND_BP_MAX),
};
