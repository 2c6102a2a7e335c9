// The bytes of a numbered bet. All fields have a fixed length, except the key at the end.
//
//   0 version 2   1 type of `placeBet`   2 policy, and 4 where there is a key   3 position of the outcome   4 account
//   8 game   12 stake, 5 bytes   17 odds   21 least odds   25 hash of the request, 12 bytes   37 key, as in other commands

import { KEY_AT, NumberedBet } from "./numbered-bet.ts";
import { CodecError } from "../base/errors.ts";
import { PLACE_BET, POLICIES } from "../base/codes.ts";
import { AMOUNT_MAX, ODDS_MAX, OUTCOMES_MAX } from "../base/units.ts";
import { ByteReader } from "../base/bytes/byte-reader.ts";
import { ByteWriter, copyAscii } from "../base/bytes/byte-writer.ts";
import { KEY_MAX } from "../base/bytes/layout.ts";

export const NUMBERED_VERSION = 2;
const KEYED = 4;
const UPPER = 0x1_0000_0000;

/** Bets share buffers of this size: allocating one for each bet takes longer than applying the bet. */
const POOL_BYTES = 16_384;
let pool = new ArrayBuffer(POOL_BYTES);
let poolUsed = 0;

/** Whether this layout can carry the bet. If not, the bet goes into the log as a plain command. */
export function fitsInNumbers(bet: Omit<NumberedBet, "type" | "source" | "key" | "keyId">): boolean {
  const { accept, position, account, gameId, stake, odds, minOdds } = bet;
  return (
    isFrom(0, accept, POLICIES.length - 1) &&
    isFrom(0, position, OUTCOMES_MAX - 1) &&
    isFrom(1, account, UPPER - 1) &&
    isFrom(1, gameId, UPPER - 1) &&
    isFrom(1, stake, AMOUNT_MAX) &&
    isFrom(1, odds, ODDS_MAX) &&
    isFrom(0, minOdds, ODDS_MAX)
  );
}

function isFrom(least: number, value: number, most: number): boolean {
  return value >= least && value <= most;
}

/** Encodes a numbered bet. @param bet must pass {@link fitsInNumbers} */
export function encodeBet(bet: NumberedBet): Uint8Array<ArrayBuffer> {
  const { key } = bet;
  const bytes = key === undefined ? fromPool(KEY_AT) : endingWith(key);
  bytes[0] = NUMBERED_VERSION;
  bytes[1] = PLACE_BET;
  bytes[2] = bet.accept + (key === undefined ? 0 : KEYED);
  bytes[3] = bet.position;
  write(bytes, 4, bet.account);
  write(bytes, 8, bet.gameId);
  write(bytes, 12, bet.stake);
  bytes[16] = bet.stake / UPPER;
  write(bytes, 17, bet.odds);
  write(bytes, 21, bet.minOdds);
  write(bytes, 25, bet.low);
  write(bytes, 29, bet.high);
  write(bytes, 33, bet.fingerprint);
  return bytes;
}

/** Allocates the bytes of a bet, and writes the key at their end. */
function endingWith(key: string): Uint8Array<ArrayBuffer> {
  if (key.length <= 0x7f) {
    const bytes = fromPool(KEY_AT + 1 + key.length);
    bytes[KEY_AT] = key.length;
    if (copyAscii(key, bytes, KEY_AT + 1) === key.length) return bytes;
  }
  const text = new ByteWriter().text(key).take();
  const bytes = new Uint8Array(KEY_AT + text.length);
  bytes.set(text, KEY_AT);
  return bytes;
}

function fromPool(length: number): Uint8Array<ArrayBuffer> {
  if (poolUsed + length > pool.byteLength) {
    pool = new ArrayBuffer(POOL_BYTES);
    poolUsed = 0;
  }
  poolUsed += length;
  return new Uint8Array(pool, poolUsed - length, length);
}

/** @throws CodecError for bytes that {@link encodeBet} cannot have made */
export function decodeBet(bytes: Uint8Array): NumberedBet {
  if (bytes.length < KEY_AT) throw new CodecError("CODEC_TRUNCATED", `bytes end at ${bytes.length}`);
  const flags = bytes[2] as number;
  const hasKey = flags >= KEYED;
  const accept = hasKey ? flags - KEYED : flags;
  const position = bytes[3] as number;
  const account = read(bytes, 4) >>> 0;
  const game = read(bytes, 8) >>> 0;
  const stake = (read(bytes, 12) >>> 0) + (bytes[16] as number) * UPPER;
  const odds = read(bytes, 17) >>> 0;
  const minOdds = read(bytes, 21) >>> 0;
  const [low, high, fingerprint] = [read(bytes, 25), read(bytes, 29), read(bytes, 33)];
  const bet = new NumberedBet(
    account,
    game,
    position,
    stake,
    odds,
    accept,
    minOdds,
    hasKey,
    low,
    high,
    fingerprint,
    bytes,
  );
  if (bytes[1] !== PLACE_BET || !fitsInNumbers(bet)) {
    throw new CodecError("CODEC_MALFORMED", "a numbered bet has a field out of range");
  }
  if (hasKey) checkKey(bytes);
  else if (bytes.length > KEY_AT) throw new CodecError("CODEC_MALFORMED", "bytes are left over");
  return bet;
}

/** Validates the key. ASCII keys, the usual case, are not decoded for that. */
function checkKey(bytes: Uint8Array): void {
  let isShort = bytes[KEY_AT] === bytes.length - KEY_AT - 1 && bytes.length <= KEY_AT + 1 + KEY_MAX;
  for (let at = KEY_AT; isShort && at < bytes.length; at++) isShort = (bytes[at] as number) < 0x80;
  if (isShort && bytes.length > KEY_AT + 1) return;
  const from = new ByteReader(bytes.subarray(KEY_AT));
  from.text(KEY_MAX, 1);
  from.end();
}

function write(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value;
  bytes[at + 1] = value >>> 8;
  bytes[at + 2] = value >>> 16;
  bytes[at + 3] = value >>> 24;
}

function read(bytes: Uint8Array, at: number): number {
  return (
    (bytes[at] as number) |
    ((bytes[at + 1] as number) << 8) |
    ((bytes[at + 2] as number) << 16) |
    ((bytes[at + 3] as number) << 24)
  );
}
