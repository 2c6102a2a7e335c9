// What the declarations of risks have in common. docs/security/two-admins.md lists the risks, and
// docs/security/threat-model.md what stays open.
import { GUARDED_ACTIONS } from "../../contract/route.ts";
import type { Risks } from "./guarded.ts";

export const HIGH_LIMIT = "A limit is above the default.";

export const OLD_PRICES = "Old prices would return to a market whose limit is above the default.";

/** The protection of a customer or a guard takes two admins wherever anything does. */
export function underEveryWord(reason: string | undefined): Risks {
  return Object.fromEntries(GUARDED_ACTIONS.map((action) => [action, reason]));
}

export function firstOf<Item>(
  items: readonly Item[],
  riskOf: (item: Item) => string | undefined,
): string | undefined {
  for (const item of items) {
    const reason = riskOf(item);
    if (reason !== undefined) return reason;
  }
  return undefined;
}
