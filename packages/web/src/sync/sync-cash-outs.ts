// The cash-outs of the signed-in user.
import type { CashedOut, MultipleBooked } from "@quorumbook/client";
import { account, commands, multiples, NO_KEY, session } from "../page/client.ts";
import { CashOutDesk } from "../stores/cash-outs.ts";
import { applyPlaced } from "./sync-own.ts";

export const multipleCashOuts = new CashOutDesk<MultipleBooked>({
  quote: (id, stake) => commands.multipleCashOutPrice(id, stake),
  sell: (id, price, _waits, stake) => commands.cashOutMultiple(id, price, "exact", NO_KEY, stake),
});

export const cashOuts = new CashOutDesk<CashedOut>({
  quote: (betId, stake) => commands.cashOutQuote(betId, stake),
  // A sale in play waits like a bet. It takes a price that has risen meanwhile, or hardly any would go through.
  sell: (betId, price, waits, stake) =>
    waits
      ? commands.requestCashOut(betId, price, "better", NO_KEY, stake)
      : commands.cashOut(betId, price, "exact", NO_KEY, stake),
});

cashOuts.onSold = applyPlaced;
multipleCashOuts.onSold = (sold, asOf) => {
  account.apply(sold);
  multiples.putAll([sold.multiple], asOf);
};
session.user.subscribe(() => [cashOuts, multipleCashOuts].forEach((desk) => desk.clear()));
