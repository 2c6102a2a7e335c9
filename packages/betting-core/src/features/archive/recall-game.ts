// Brings a game at rest back into memory through the log, so that it can be corrected like any other. Its text comes
// first, then its bets, newest first. The book takes them only if they have the hash that it kept.

import { fieldsOf, flag, gameId, number, optional, text } from "../../base/bytes/layout.ts";
import { fromBase64, toBase64 } from "../../base/hash/base64.ts";
import { invalid } from "../../base/rejected.ts";
import { type GameId, SYSTEM } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { RecallPart } from "../../state/archive/archive-table.ts";
import { KEPT_WORDS, numberIn, writeKept } from "../../state/archive/kept-bets.ts";
import { decodeRestingGame } from "../../state/archive/resting-game.ts";
import { IN_MEMORY } from "../../state/archive/resting-places.ts";
import type { BookState } from "../../state/book-state.ts";
import { type Changed, changedOrNot } from "../../state/views/answers.ts";
import { textHashOf } from "./store-segment.ts";

/** Both make an entry of about 100 KB. */
const PART_BETS = 1_024;
const PART_LETTERS = 98_304;
/** Each bet may be in another block, so this is a few milliseconds of reading. */
const BETS_PER_STEP = 64;

export function* recallCommands(
  state: BookState,
  gameId: GameId,
): Generator<RecallGame | undefined, void, undefined> {
  const { bets, files, games } = state;
  if (!games.rests(gameId)) return;
  let part = 0;
  const command = (content: RecallPart, last = false): RecallGame => {
    return { type: "recallGame", actor: SYSTEM, gameId, part: part++, last, ...content };
  };
  const text = files.gameText(gameId);
  let bet = files.game(gameId).game.lastBet;
  for (let at = 0; at < text.length; at += PART_LETTERS)
    yield command({ text: text.slice(at, at + PART_LETTERS) });
  do {
    const rows = new Int32Array(PART_BETS * KEPT_WORDS);
    let count = 0;
    for (; bet !== 0 && count < PART_BETS; bet = bets.previousOfGame.get(bet)) {
      writeKept(rows, count * KEPT_WORDS, bet, files.bet(bet), 0);
      if (++count % BETS_PER_STEP === 0) yield undefined;
    }
    yield command({ bets: toBase64(new Uint8Array(rows.buffer, 0, count * KEPT_WORDS * 4)) }, bet === 0);
  } while (bet !== 0);
}

/** One part of a game that comes back from the archive. `Archive.recall` makes them. */
export interface RecallGame extends Envelope {
  readonly type: "recallGame";
  readonly gameId: GameId;
  /** The first one has 0. */
  readonly part: number;
  readonly last: boolean;
  readonly text?: string;
  readonly bets?: string;
}

/** `changed` says whether the game is back. A part that is not the next one does nothing, so nodes may overlap. */
export const recallGame: Declaration<RecallGame, Changed, false> = {
  type: "recallGame",
  since: 2,
  actor: "any",
  body: fieldsOf({
    gameId,
    part: number,
    last: flag,
    text: optional(text(131_072)),
    bets: optional(text(131_072)),
  }),
  keyLifetime: "day",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: () => [],

  decide(state, command) {
    const { gameId, part, last, text = "", bets = "" } = command;
    const { recalling } = state.archive;
    const earlier = recalling.get(gameId) ?? [];
    if (!state.games.rests(gameId) || part !== earlier.length) return 0;
    const parts = [...earlier, { text, bets }];
    if (!last) {
      recalling.set(gameId, parts);
      return 0;
    }
    recalling.delete(gameId);
    const whole = parts.map((each) => each.text).join("");
    const rows = parts.map((each) => rowsIn(each.bets ?? ""));
    if (!isIntact(state, gameId, whole, rows)) return invalid("bets", "differ from those that were archived");
    bringBack(state, whole, rows);
    return 1;
  },

  answer: changedOrNot,
};

/** Malformed text gives no rows, and so a wrong hash. */
function rowsIn(base64: string): Int32Array {
  const { buffer } = fromBase64(base64) ?? new Uint8Array(0);
  return new Int32Array(buffer, 0, Math.floor(buffer.byteLength / 4 / KEPT_WORDS) * KEPT_WORDS);
}

function isIntact(state: BookState, gameId: number, text: string, parts: readonly Int32Array[]): boolean {
  const sum = textHashOf(state, text);
  let newer = Number.POSITIVE_INFINITY;
  for (const rows of parts) {
    for (let at = 0; at < rows.length; at += KEPT_WORDS) {
      const bet = numberIn(rows, at);
      if (bet >= newer) return false;
      newer = bet;
      sum.add(state.bets.hashOf(bet, rows, at));
    }
  }
  const { low, high } = state.archive.resting.of(gameId);
  return sum.low === low && sum.high === high;
}

function bringBack(state: BookState, text: string, parts: readonly Int32Array[]): void {
  const { archive, bets } = state;
  const { game, departures } = decodeRestingGame(text);
  const { id } = game.text;
  state.games.add(game);
  archive.resting.set(id, IN_MEMORY);
  archive.recalled.set(id, { at: state.at, lastBet: game.lastBet });
  for (const record of departures) state.departures.append(record);
  archive.kept.add((keep) => {
    for (const rows of parts.toReversed()) {
      for (let at = rows.length - KEPT_WORDS; at >= 0; at -= KEPT_WORDS) {
        keep(numberIn(rows, at), rows, at);
        bets.digest.add(bets.hashOf(numberIn(rows, at), rows, at));
      }
    }
  });
  archive.kept.each(id, (bet) => state.order.add(id, bet));
  state.large.restore([game]);
}
