// The bytes that several commands about fixtures share.

import {
  added,
  fieldsOf,
  flag,
  type Layout,
  listOf,
  number,
  oneOf,
  optional,
  signed,
  text,
} from "../../kernel/base/bytes/layout.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type MarketKind, marketTypeLayout, PERIODS } from "../../kernel/games/market-kind.ts";
import type { ModelRequest } from "../../match-model/fixture-model.ts";
import type { PricedMarket } from "../../match-model/model-source.ts";

export const scoreLayout = listOf(number) as Layout<Score>;

export const kindFields: { readonly [Name in keyof Required<MarketKind>]: Layout<MarketKind[Name]> } = {
  type: marketTypeLayout,
  line: optional(signed),
  period: optional(oneOf(PERIODS, { firstHalf: 2, withOvertime: 3, sets: 3 })),
};

export const kindsLayout: Layout<readonly MarketKind[]> = listOf(fieldsOf<MarketKind>(kindFields));

/** The language defines the shortest text of a number, so every machine writes and reads it alike. */
const digits = text(32);
const fraction: Layout<number> = {
  write: (to, value) => digits.write(to, String(value)),
  read: (from) => Number(digits.read(from)),
};

export const modelLayout: Layout<ModelRequest> = fieldsOf({
  from: optional(listOf(fieldsOf<PricedMarket>({ ...kindFields, odds: listOf(number) }))),
  expectedGoals: optional(listOf(fraction) as Layout<readonly [number, number]>),
  overroundBp: optional(number),
  inPlayOverroundBp: optional(number),
  pauseMs: optional(number),
  guessed: added(SINCE.checkedPrices, flag),
});
