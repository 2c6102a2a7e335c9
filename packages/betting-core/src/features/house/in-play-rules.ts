// The numbers of the rule `inPlay`.

import type { InPlayRules } from "../../base/values.ts";
import type { FieldFault } from "../../markets/market-kind.ts";
import { isIntegerIn } from "../../pricing/parameters.ts";
import { BET_DELAY_MS_MAX } from "../../state/tables/source-lag.ts";

/** By default, a feed asks once a minute for scores that are 30 seconds old, and a trader watches the match. */
export function filledInPlayRules(given: Partial<InPlayRules>): InPlayRules {
  const { feedLagMs = 90_000, handLagMs = 10_000 } = given;
  return { feedLagMs, handLagMs };
}

export function inPlayRulesFault(given: Partial<InPlayRules> | null | undefined): FieldFault | undefined {
  const rules = filledInPlayRules(given ?? {});
  const wrong = (["feedLagMs", "handLagMs"] as const).find(
    (name) => !isIntegerIn(rules[name], 0, BET_DELAY_MS_MAX),
  );
  return wrong && { path: `inPlay.${wrong}`, message: `must be 0 to ${BET_DELAY_MS_MAX}` };
}
