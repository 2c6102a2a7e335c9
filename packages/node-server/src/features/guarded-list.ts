// All routes that can need a second admin, by feature. The compiler refuses this list while one is missing from it.
import type { Declared } from "../contract/index.ts";
import type { Route } from "../contract/route.ts";
import type { Guarded, GuardedRoute, GuardedRoutes } from "./approvals/guarded.ts";
import { GUARDED_ARCHIVE } from "./archive/guarded.ts";
import { GUARDED_BETS } from "./bets/guarded.ts";
import { GUARDED_CLUB } from "./club/guarded.ts";
import { GUARDED_CUSTOMERS } from "./customers/guarded.ts";
import { GUARDED_DRAWS } from "./draws/guarded.ts";
import { GUARDED_FIXTURES } from "./fixtures/guarded.ts";
import { GUARDED_FREEZES } from "./freezes/guarded.ts";
import { GUARDED_GAINS } from "./gains/guarded.ts";
import { GUARDED_GAMES } from "./games/guarded.ts";
import { GUARDED_GUARDS } from "./guards/guarded.ts";
import { GUARDED_HOUSE } from "./house/guarded.ts";
import { GUARDED_MARKET_LIMITS } from "./market-limits/guarded.ts";
import { GUARDED_MULTIPLES } from "./multiples/guarded.ts";
import { GUARDED_PAYMENTS } from "./payments/guarded.ts";
import { GUARDED_PERSONS } from "./persons/guarded.ts";
import { GUARDED_POSITIONS } from "./positions/guarded.ts";
import { GUARDED_RECONCILIATION } from "./reconciliation/guarded.ts";
import { GUARDED_REVIEWS } from "./reviews/guarded.ts";
import { GUARDED_STARTS } from "./starts/guarded.ts";
import { GUARDED_TEAMS } from "./teams/guarded.ts";
import { ROUTE_LIST } from "./route-list.ts";

const DECLARED: Readonly<Record<string, object>> = {
  ...GUARDED_ARCHIVE,
  ...GUARDED_BETS,
  ...GUARDED_CLUB,
  ...GUARDED_CUSTOMERS,
  ...GUARDED_DRAWS,
  ...GUARDED_FIXTURES,
  ...GUARDED_FREEZES,
  ...GUARDED_GAINS,
  ...GUARDED_GAMES,
  ...GUARDED_GUARDS,
  ...GUARDED_HOUSE,
  ...GUARDED_MARKET_LIMITS,
  ...GUARDED_MULTIPLES,
  ...GUARDED_PAYMENTS,
  ...GUARDED_PERSONS,
  ...GUARDED_POSITIONS,
  ...GUARDED_RECONCILIATION,
  ...GUARDED_REVIEWS,
  ...GUARDED_STARTS,
  ...GUARDED_TEAMS,
} satisfies Record<keyof GuardedRoutes<Declared>, object>;

export const GUARDED_LIST: ReadonlyMap<string, GuardedRoute> = new Map(
  ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes))
    .filter(([name]) => name in DECLARED)
    .map(([name, route]) => [name, { ...(DECLARED[name] as Guarded<object>), route }]),
);
