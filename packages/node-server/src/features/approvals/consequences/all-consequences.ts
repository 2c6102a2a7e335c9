// The compiler refuses this list while a guarded route is missing from it.
import type { Consequences } from "./consequence.ts";
import { OF_CUSTOMERS } from "./of-customers.ts";
import { OF_HOUSE } from "./of-house.ts";
import { OF_MARKETS } from "./of-markets.ts";
import { OF_PAYMENTS } from "./of-payments.ts";
import { OF_RESULTS } from "./of-results.ts";
import { OF_VOIDS } from "./of-voids.ts";

export const CONSEQUENCES: Consequences = {
  ...OF_RESULTS,
  ...OF_VOIDS,
  ...OF_PAYMENTS,
  ...OF_CUSTOMERS,
  ...OF_MARKETS,
  ...OF_HOUSE,
};
