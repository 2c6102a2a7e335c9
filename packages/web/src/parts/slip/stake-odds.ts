// Where the stake changes the bet's own odds, only the book knows them. These are its answers for the typed stakes.
import { signal } from "@preact/signals";
import { slip } from "../../page/client.ts";
import { entryId, type SlipEntry } from "../../stores/slip.ts";
import { parseMoney } from "../../text/money.ts";

/** By the id of the pick. Null stands for a stake that gets no odds, or a book that did not say. */
export const stakeOdds = signal<
  ReadonlyMap<string, { readonly stake: number; readonly odds: number | null }>
>(new Map());

export function stakeOf(entry: SlipEntry): number | null {
  return parseMoney(slip.stakeTextOf(entry));
}

/** @returns undefined until the book has answered about this pick and the stake that is typed now */
export function oddsOfStake(entry: SlipEntry): number | null | undefined {
  const known = stakeOdds.value.get(entryId(entry));
  return known?.stake === stakeOf(entry) ? known?.odds : undefined;
}
