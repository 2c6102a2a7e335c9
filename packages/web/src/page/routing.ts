// The page's router. It has its own module, so that `router.ts` can be imported without a browser.
import { isRoundFirst, isPointsOnly } from "./has-rounds.ts";
import { Router } from "./router.ts";

export const router = new Router(isRoundFirst, isPointsOnly);
