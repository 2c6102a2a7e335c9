// Large imports, compression and waiting bets on uWebSockets.js.
import { carryBy } from "../support/carrier.ts";

carryBy("uws");
await import("../http/fixtures.test.ts");
await import("../http/trading.test.ts");
