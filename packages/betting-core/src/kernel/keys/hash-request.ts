// Hashes a request to 96 bits. 64 bits of actor and key find its record. 32 more include the body, and tell a repeat
// from a conflict. If two keys share the 64 bits (1 in 370 000 among ten million keys), the second is refused as a
// conflict.

import type { Hasher } from "../base/hash/hasher.ts";
import { TAG } from "../base/tags.ts";
import { outcomePosition } from "../base/units.ts";
import type { PlaceBet } from "../bets/numbered-bet.ts";

/** All three fields are signed integers of 32 bits. */
export interface RequestHash {
  readonly low: number;
  readonly high: number;
  readonly fingerprint: number;
}

/** @param body the hash of all that the command asks. Another body passes as a repeat with a chance of 1 in 2^32 */
export function hashRequest(hasher: Hasher, actor: string, key: string, body: number): RequestHash {
  hasher.start(TAG.requestKey).text(actor).text(key);
  const fingerprint = body ^ hasher.high ^ Math.imul(hasher.low, 0x9e3779b1);
  const { low, high } = hasher.finish();
  return { low, high, fingerprint };
}

export function hashBet(hasher: Hasher, command: PlaceBet, key: string): RequestHash {
  return hashRequest(hasher, command.actor, key, hashFields(hasher, command));
}

/** A bet is hashed from its fields: encoding it first would double the cost of the busiest command. */
function hashFields(hasher: Hasher, command: PlaceBet): number {
  const { values } = hasher;
  const position = outcomePosition(command.outcome);
  values[0] = command.gameId;
  values[1] = position;
  values[2] = command.stake;
  values[3] = command.odds;
  values[4] = command.accept === "exact" ? 0 : command.accept === "better" ? 1 : 2;
  values[5] = command.minOdds ?? 0;
  const { low } = hasher.numbers(TAG.fingerprint, 6);
  // An invalid outcome key has no position, so its text is hashed.
  return position >= 0 ? low : hasher.start(low).text(command.outcome).finish().low;
}
