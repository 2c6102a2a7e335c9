// The leaf of a multiple in the history. It has the head of all leaves with kind 2, and then `STATEMENT`.

import type { BookState } from "../../all-features/book-state.ts";
import { ByteWriter } from "../../kernel/base/bytes/byte-writer.ts";
import {
  fieldsOf,
  gameId,
  listOf,
  money,
  number,
  optional,
  time,
  userId,
  whole,
  word,
} from "../../kernel/base/bytes/layout.ts";
import type { SlipLeg } from "../../kernel/base/refusal-details.ts";
import {
  type LogIndex,
  type MinorUnits,
  type Odds,
  outcomeKey,
  trusted,
  type UnixMillis,
  type UserId,
} from "../../kernel/base/units.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import { KIND, LEAF_VERSION, readLeaf } from "./leaf.ts";
import { namedLeaf } from "./named-leaf.ts";

/** A multiple as its leaf states it. */
export interface MultipleStatement {
  /** The log index and time of the acceptance. */
  readonly index: LogIndex;
  readonly placedAt: UnixMillis;
  readonly id: number;
  readonly userId: UserId;
  /** The stake of each line. */
  readonly stake: MinorUnits;
  readonly folds: readonly number[];
  readonly potentialPayout: MinorUnits;
  /** Each leg has the odds that were agreed. */
  readonly legs: readonly SlipLeg[];
}

/** A leg in a command and in a leaf. */
export const LEG = fieldsOf<SlipLeg>({
  picks: listOf(fieldsOf({ gameId, outcome: word })),
  odds: whole<Odds>(),
  place: optional(fieldsOf({ gameId, odds: whole<Odds>() })),
});

const STATEMENT = fieldsOf<MultipleStatement>({
  index: whole<LogIndex>(),
  placedAt: time,
  id: number,
  userId,
  stake: money,
  folds: listOf(number),
  potentialPayout: money,
  legs: listOf(LEG),
});

const scratch = new ByteWriter();

/** The whole leaf of a multiple, and the games whose names it binds. The leaf is valid until the next call. */
export function multipleLeaf(
  state: BookState,
  id: number,
  multiple: MultipleRecord,
): { leaf: Uint8Array; games: number[] } {
  const games: number[] = [];
  for (const legs of multiple.parts)
    for (const { picks } of legs) for (const { game } of picks) games.push(game);
  const unsalted = encodeMultipleLeaf(id, state.accounts.nameOf(multiple.account), multiple);
  return { leaf: namedLeaf(state, multiple.leaf, unsalted, games), games };
}

/** The picks whose names the leaf binds, in the order of those names. The places of an each-way bet come last. */
export function picksIn({ legs }: MultipleStatement): SlipLeg["picks"] {
  const places = legs.flatMap(({ picks, place }) =>
    place ? [{ gameId: place.gameId, outcome: picks[0]!.outcome }] : [],
  );
  return [...legs.flatMap(({ picks }) => picks), ...places];
}

function encodeMultipleLeaf(id: number, user: UserId, multiple: MultipleRecord): Uint8Array {
  const [wins, places] = multiple.parts;
  const legs = wins!.map(({ odds, picks }, leg): SlipLeg => {
    const place = places?.[leg];
    return {
      picks: picks.map(({ game, position }) => ({ gameId: trusted(game), outcome: outcomeKey(position) })),
      odds: trusted(odds),
      ...(place && { place: { gameId: trusted(place.picks[0]!.game), odds: trusted(place.odds) } }),
    };
  });
  STATEMENT.write(scratch.byte(LEAF_VERSION).byte(KIND.multiple), {
    index: trusted(multiple.index),
    placedAt: trusted(multiple.placedAt),
    id,
    userId: user,
    stake: trusted(multiple.stake),
    folds: multiple.folds,
    potentialPayout: trusted(multiple.potentialPayout),
    legs,
  });
  return scratch.lend();
}

/** @throws CodecError for bytes that are not the leaf of a multiple */
export function decodeMultipleLeaf(bytes: Uint8Array): MultipleStatement {
  return readLeaf(bytes, "multiple", (from) => STATEMENT.read(from));
}
