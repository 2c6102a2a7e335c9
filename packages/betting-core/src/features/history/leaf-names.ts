// The names that a leaf binds: for each pick, the sides, the market and its line.
//
// They are hashed into the leaf's last 16 bytes, where its salt was. So a leaf keeps its layout, and a verifier that knows
// no names still takes the receipt.
//
//   the end of the leaf = the first 16 bytes of SHA-256(salt ‖ SHA-256(names))
//   `names` of a receipt = salt ‖ names
//
// Never changed, like the leaves. Types, periods and sports are written as words.

import { ByteReader } from "../../kernel/base/bytes/byte-reader.ts";
import { ByteWriter } from "../../kernel/base/bytes/byte-writer.ts";
import { fieldsOf, listOf, optional, signed, text, word } from "../../kernel/base/bytes/layout.ts";
import { HASH_BYTES, truncatedSha256 } from "../../kernel/base/hash/sha256.ts";
import { SALT_BYTES } from "./leaf.ts";

/** A market, as it was named when a stake was accepted. */
export interface MarketNames {
  /** The name of the fixture. A game without one has its question here. */
  readonly name: string;
  /** The sides of the fixture. A game without one has its outcomes here. */
  readonly sides: readonly string[];
  /** Only the market of a fixture has a sport. */
  readonly sport?: string;
  readonly type?: string;
  /** In quarters. */
  readonly line?: number;
  readonly period?: string;
}

/** The name of a race may be made of all its runners. */
const name = text<string>(0xffff);

const MARKET = fieldsOf<MarketNames>({
  name,
  sides: listOf(name),
  sport: optional(word),
  type: optional(word),
  line: optional(signed),
  period: optional(word),
});
const NAMES = listOf(MARKET);

const scratch = new ByteWriter();
const input = new Uint8Array(SALT_BYTES + HASH_BYTES);

export function encodeNames(markets: readonly MarketNames[]): Uint8Array {
  NAMES.write(scratch.clear(), markets);
  return scratch.take();
}

export function encodeMarket(market: MarketNames): Uint8Array {
  MARKET.write(scratch.clear(), market);
  return scratch.take();
}

/** Works like `encodeNames` for markets that are encoded already. The result is valid until the next call. */
export function joinMarkets(markets: readonly Uint8Array[]): Uint8Array {
  scratch.clear().integer(markets.length);
  for (const market of markets) scratch.append(market);
  return scratch.lend();
}

/** @throws CodecError */
export function decodeNames(bytes: Uint8Array): readonly MarketNames[] {
  const from = new ByteReader(bytes);
  const markets = NAMES.read(from);
  from.end();
  return markets;
}

/** Returns the end of a leaf that binds the names with this hash. */
export function sealOf(salt: Uint8Array, namesHash: Uint8Array): Uint8Array {
  input.set(salt);
  input.set(namesHash, SALT_BYTES);
  return truncatedSha256(input, SALT_BYTES);
}
