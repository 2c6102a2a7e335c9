// The numbers of the rule `inPlay`.

import { added, fieldsOf, number, optional } from "../../kernel/base/bytes/layout.ts";
import type { FieldFault } from "../../kernel/base/rejected.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, orNull, type Rule } from "../../kernel/house/rule-list.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import { BET_DELAY_MS_MAX } from "../fixtures/source-lag.ts";

export interface WithInPlayRules {
  /** Bets in play wait out the lag of their match's source, and the model needs its red cards; from version 5 on. */
  readonly inPlay?: InPlayRules;
  /** The page shows the betting rules, and says in play that broadcasts lag; from version 4 on. */
  readonly showNotices?: boolean;
}

/** The numbers of the rule `inPlay`: how long a goal or a red card can take to reach the book, in milliseconds. */
export interface InPlayRules {
  /** The lag of a match that nobody has taken over. */
  readonly feedLagMs: number;
  /** The lag of a match that a person has taken over. */
  readonly handLagMs: number;
}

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

export const inPlay: Rule<Partial<InPlayRules> | null, InPlayRules> = {
  layout: added(
    SINCE.lagAndCards,
    orNull(fieldsOf<Partial<InPlayRules>>({ feedLagMs: optional(number), handLagMs: optional(number) })),
  ),
  canEnd: true,
  filled: filledInPlayRules,
  fault: inPlayRulesFault,
};
export const showNotices: Rule<boolean> = flagRule(SINCE.persons);
