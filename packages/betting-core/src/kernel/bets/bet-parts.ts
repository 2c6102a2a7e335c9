// The digest of version 1 hashes a bet as three rows: bet, stake and request. Old and new programs compare it during an
// upgrade. A book at version 2 does not keep it.

import type { BetsTable } from "./bets-table.ts";
import { CAUSE, PLACE_BET } from "../base/codes.ts";
import { TAG } from "../base/tags.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";

export class BetParts {
  readonly bets = new DigestSum();
  readonly ledger = new DigestSum();
  readonly requests = new DigestSum();
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  add(bets: BetsTable, bet: number): void {
    const { values } = this.#hasher;
    const posting = bets.posting.get(bet);
    values[0] = bet;
    values[1] = bets.game.get(bet);
    values[2] = bets.outcome.get(bet);
    values[3] = bets.stake.get(bet);
    values[4] = bets.odds.get(bet);
    values[5] = posting;
    this.bets.add(this.#hasher.numbers(TAG.bet, 6));
    values[0] = posting;
    values[1] = bets.account.get(bet);
    values[2] = CAUSE.stake;
    values[3] = bet;
    values[4] = bets.balance.get(bet);
    values[5] = bets.at.get(bet);
    values[6] = bets.index.get(bet);
    this.ledger.add(this.#hasher.numbers(TAG.ledger, 7));
    if (!bets.isKeyed(bet)) return;
    const { low, high, fingerprint } = bets.requestOf(bet);
    values[0] = low;
    values[1] = high;
    values[2] = fingerprint;
    values[3] = PLACE_BET;
    values[4] = bet;
    this.requests.add(this.#hasher.numbers(TAG.request, 5));
  }

  reset(): void {
    for (const sum of [this.bets, this.ledger, this.requests]) sum.reset();
  }
}
