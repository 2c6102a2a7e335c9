// The bytes of a bet that names its user and key in full. `bet-codec.ts` has the shorter form of a numbered bet.

import type { ByteReader } from "../base/bytes/byte-reader.ts";
import type { ByteWriter } from "../base/bytes/byte-writer.ts";
import { someAmount, someGame } from "../base/bytes/first-layouts.ts";
import { WORD_MAX } from "../base/bytes/layout.ts";
import { POLICIES } from "../base/codes.ts";
import { type Odds, ODDS_MAX, trusted } from "../base/units.ts";
import type { AcceptPolicy, Envelope } from "../base/values.ts";
import type { PlaceBet } from "./numbered-bet.ts";

/** The version that brought `keyId`. Only a bet that has one is written in its format. */
export const KEY_ID_SINCE = 3;

export function writePlainBet(to: ByteWriter, bet: PlaceBet): void {
  to.integer(bet.gameId).text(bet.outcome).integer(bet.stake).integer(bet.odds);
  to.byte(POLICIES.indexOf(bet.accept)).optional(bet.minOdds);
  if (bet.keyId !== undefined) to.integer(bet.keyId);
}

/** It sets field by field, because spreading takes five times as long and every node reads every bet. */
export function readPlainBet(from: ByteReader, { actor, key }: Envelope): PlaceBet {
  const type = "placeBet";
  const gameId = someGame.read(from);
  const outcome = from.text(WORD_MAX);
  const stake = someAmount.read(from);
  const odds = trusted<Odds>(from.integer(ODDS_MAX, 1));
  const accept = POLICIES[from.choice(POLICIES.length)] as AcceptPolicy;
  const minOdds = from.optional(ODDS_MAX, 1);
  const bet: PlaceBet =
    key === undefined
      ? { type, actor, gameId, outcome, stake, odds, accept }
      : { type, actor, key, gameId, outcome, stake, odds, accept };
  const asked = minOdds === undefined ? bet : { ...bet, minOdds: trusted<Odds>(minOdds) };
  return from.format < KEY_ID_SINCE ? asked : { ...asked, keyId: from.integer() };
}
