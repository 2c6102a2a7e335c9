// The rules under which the lone admin and the sharp customer play.
import { minorUnits, type RulesChange } from "@quorumbook/betting-core";
import { OPERATOR_RULES, RECOMMENDED } from "@quorumbook/system";

/** What `init --kind operator` sets. */
export const PLAIN_RULES: RulesChange = {
  ...OPERATOR_RULES,
  welcome: { amount: minorUnits(OPERATOR_RULES.welcome.amount), stakeFirst: true },
};

/** What it sets with `--recommended`. */
export const RECOMMENDED_RULES: RulesChange = RECOMMENDED.filter(({ kinds }) =>
  kinds.includes("operator"),
).reduce((all, { rules }) => Object.assign(all, rules), { ...PLAIN_RULES });
