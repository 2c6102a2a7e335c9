// Checks the names of a receipt against its leaf, and says in words what was picked.

import { CodecError } from "../../kernel/base/errors.ts";
import { sha256 } from "../../kernel/base/hash/sha256.ts";
import { present } from "../../kernel/base/present.ts";
import { type GameId, outcomePosition } from "../../kernel/base/units.ts";
import { MARKET_TYPES, type MarketKind, PERIODS } from "../../kernel/games/market-kind.ts";
import { outcomeNames, questionOf } from "../../markets/market-names.ts";
import { SPORTS } from "../../markets/sport.ts";
import { decodeNames, type MarketNames, sealOf } from "../history/leaf-names.ts";
import { SALT_BYTES } from "../history/leaf.ts";

interface Picked {
  readonly gameId: GameId;
  readonly outcome: string;
}

/** A pick, with the names that it had when the bet was accepted. */
export interface NamedPick extends Picked {
  /** Such as `Arsenal – Chelsea: Total 2.5`. */
  readonly question: string;
  /** The name of the outcome that was picked, such as `Over 2.5`. */
  readonly label: string;
  /** The sides of the fixture, in their order. A game without a fixture has its outcomes here. */
  readonly sides: readonly string[];
  /** The market's type, line and period, if it has a type. */
  readonly market?: MarketKind;
}

export function bindsNames(leaf: Uint8Array, opened: Uint8Array): boolean {
  const seal = sealOf(opened.subarray(0, SALT_BYTES), sha256(opened.subarray(SALT_BYTES)));
  return leaf.subarray(-SALT_BYTES).every((byte, at) => byte === seal[at]);
}

/** @throws CodecError if the names are not those of these picks, or have a word that this program does not know */
export function namedPicks(picks: readonly Picked[], opened: Uint8Array): NamedPick[] {
  const markets = decodeNames(opened.subarray(SALT_BYTES));
  if (markets.length !== picks.length) throw malformed("are for another number of picks");
  return picks.map(({ gameId, outcome }, at) => {
    const names = markets[at] as MarketNames;
    const { name, sides, sport } = names;
    const market = kindOf(names);
    const [question, labels] =
      market === undefined || sport === undefined
        ? [name, sides]
        : [questionOf(market, name, known(SPORTS, sport)), outcomeNames(market, sides)];
    const label = labels[outcomePosition(outcome)];
    if (label === undefined) throw malformed(`have no outcome ${outcome}`);
    return { gameId, outcome, question, label, sides, ...present("market", market) };
  });
}

function kindOf({ type, line, period }: MarketNames): MarketKind | undefined {
  if (type === undefined) return undefined;
  return {
    type: known(MARKET_TYPES, type),
    ...present("line", line),
    ...(period !== undefined && { period: known(PERIODS, period) }),
  };
}

function known<Word extends string>(words: readonly Word[], word: string): Word {
  const found = words.find((each) => each === word);
  if (found === undefined) throw malformed(`have the unknown word ${word}`);
  return found;
}

function malformed(fault: string): CodecError {
  return new CodecError("CODEC_MALFORMED", `the names ${fault}`);
}
