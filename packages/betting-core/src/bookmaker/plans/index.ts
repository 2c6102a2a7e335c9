// Every method of `Bookmaker` that may write, under its name.

export { bet, combine, deposit, withdraw } from "./bets.ts";
export { changes } from "./changes.ts";
export { apply, upgrade } from "./commands.ts";
export { ask, callOff, closeBetting, extendBetting, offerMatch, settle } from "./markets.ts";
export { claimAllowance, credit, startSeason } from "./play-money.ts";
export { salePrice, sell } from "./sales.ts";
