// The rules under which the lone admin and the sharp customer play.
import { minorUnits, type RulesChange } from "@quorumbook/betting-core";
import { withKindDefaults } from "@quorumbook/betting-core/internal";

/** A book with a cashier whose admins have turned every safety rule off. */
export const PLAIN_RULES: RulesChange = {
  payments: "cashier",
  welcome: { amount: minorUnits(0), stakeFirst: true },
};

/** What every new book with a cashier has. */
export const RECOMMENDED_RULES: RulesChange = withKindDefaults({ payments: "cashier" });
