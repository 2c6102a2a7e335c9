// What is hashed for a leaf of the history: one command that changed the book, and what came of it.
//
//   version, kind, log index, log time, then
//     kind 0, a command:  what it made (number of a game or ledger row, 1 or 0 for changed or not), the command's bytes
//     kind 1, a bet:      bet, user, game, position of the outcome, stake, odds, payout agreed
//     kind 2, a multiple: see multiple-leaf.ts
//   and in version 2, 16 bytes of salt, which may also bind names: see leaf-names.ts
//
// All numbers as in commands. Never changed: a new layout takes the next version, and old leaves keep theirs.

import { ByteReader } from "../../kernel/base/bytes/byte-reader.ts";
import { ByteWriter } from "../../kernel/base/bytes/byte-writer.ts";
import { CodecError } from "../../kernel/base/errors.ts";
import {
  AMOUNT_MAX,
  type BetId,
  type GameId,
  type LogIndex,
  type MinorUnits,
  type Odds,
  ODDS_MAX,
  outcomeKey,
  type OutcomeKey,
  OUTCOMES_MAX,
  trusted,
  type UnixMillis,
  type UserId,
} from "../../kernel/base/units.ts";

export const LEAF_VERSION = 1;
const SALTED_VERSION = 2;
export const SALT_BYTES = 16;
export const KIND = { command: 0, bet: 1, multiple: 2 } as const;
const USER_MAX = 128;

/** A bet as its leaf states it. */
export interface BetStatement {
  readonly betId: BetId;
  readonly userId: UserId;
  readonly gameId: GameId;
  readonly outcome: OutcomeKey;
  readonly stake: MinorUnits;
  readonly odds: Odds;
  /** What the bet pays if it wins, stake included. */
  readonly payout: MinorUnits;
  /** Log time of the acceptance. */
  readonly placedAt: UnixMillis;
  /** Log index of the acceptance. */
  readonly index: LogIndex;
}

const scratch = new ByteWriter();

export function encodeBetLeaf(bet: Omit<BetStatement, "outcome">, position: number): Uint8Array {
  return scratch
    .byte(LEAF_VERSION)
    .byte(KIND.bet)
    .integer(bet.index)
    .integer(bet.placedAt)
    .integer(bet.betId)
    .text(bet.userId)
    .integer(bet.gameId)
    .byte(position)
    .integer(bet.stake)
    .integer(bet.odds)
    .integer(bet.payout)
    .take();
}

/**
 * @param body the bytes of the command
 * @param made what the command made, see above
 */
export function encodeCommandLeaf(body: Uint8Array, index: number, at: number, made: number): Uint8Array {
  const head = scratch.byte(LEAF_VERSION).byte(KIND.command).integer(index).integer(at).integer(made).take();
  const leaf = new Uint8Array(head.length + body.length);
  leaf.set(head);
  leaf.set(body, head.length);
  return leaf;
}

/** Turns a leaf of version 1 into one of version 2. */
export function withSalt(leaf: Uint8Array, salt: Uint8Array): Uint8Array {
  const salted = new Uint8Array(leaf.length + SALT_BYTES);
  salted.set(leaf);
  salted.set(salt, leaf.length);
  salted[0] = SALTED_VERSION;
  return salted;
}

/**
 * What the leaf of a bet says.
 *
 * @throws CodecError for bytes that {@link encodeBetLeaf} cannot have made
 */
export function decodeBetLeaf(bytes: Uint8Array): BetStatement {
  return readLeaf(bytes, "bet", readBet);
}

/**
 * Reads what lies between a leaf's kind and its salt.
 *
 * @throws CodecError for bytes that are no leaf of this kind
 */
export function readLeaf<Content>(
  bytes: Uint8Array,
  kind: keyof typeof KIND,
  read: (from: ByteReader) => Content,
): Content {
  const from = new ByteReader(bytes);
  const version = from.byte();
  if (version !== LEAF_VERSION && version !== SALTED_VERSION) {
    throw new CodecError("CODEC_VERSION", `leaf version ${version} is not supported; update this program`);
  }
  if (from.byte() !== KIND[kind]) throw new CodecError("CODEC_MALFORMED", `the leaf is not of a ${kind}`);
  const content = read(from);
  if (version === SALTED_VERSION) for (let left = SALT_BYTES; left > 0; left--) from.byte();
  from.end();
  return content;
}

function readBet(from: ByteReader): BetStatement {
  const index = trusted<LogIndex>(from.integer());
  const placedAt = trusted<UnixMillis>(from.integer());
  const betId = trusted<BetId>(from.integer(Number.MAX_SAFE_INTEGER, 1));
  const userId = trusted<UserId>(from.text(USER_MAX, 1));
  const gameId = trusted<GameId>(from.integer(Number.MAX_SAFE_INTEGER, 1));
  const outcome = outcomeKey(from.choice(OUTCOMES_MAX));
  const stake = trusted<MinorUnits>(from.integer(AMOUNT_MAX, 1));
  const odds = trusted<Odds>(from.integer(ODDS_MAX, 1));
  const payout = trusted<MinorUnits>(from.integer());
  return { betId, userId, gameId, outcome, stake, odds, payout, placedAt, index };
}
