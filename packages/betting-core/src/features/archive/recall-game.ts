// Brings an archived game back into memory through the log, so that it can be corrected like any other. Its text comes
// first, then its bets, newest first. The book takes them only if they have the hash that it stored. A large game ends
// with empty parts, in which the book builds its tables.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import type { RecallPart } from "../../kernel/archive/archive-table.ts";
import { KEPT_WORDS, writeKept } from "../../kernel/archive/kept-bets.ts";
import { fieldsOf, flag, gameId, number, optional, text } from "../../kernel/base/bytes/layout.ts";
import { toBase64 } from "../../kernel/base/hash/base64.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { type GameId, SYSTEM } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { ArrivingGame } from "./arriving-game.ts";

/** A part has this many bets or letters. Either makes an entry of about 100 KB. */
const PART_BETS = 1_024;
const PART_LETTERS = 98_304;
/** Each bet may be in another block, so this many bets take a few milliseconds to read. */
const BETS_PER_STEP = 64;

export function* recallCommands(
  state: BookState,
  gameId: GameId,
): Generator<RecallGame | undefined, void, undefined> {
  const { bets, files, games } = state;
  if (!games.isArchived(gameId)) return;
  let part = 0;
  const command = (content: RecallPart, last = false): RecallGame => {
    return { type: "recallGame", actor: SYSTEM, gameId, part: part++, last, ...content };
  };
  const text = files.gameText(gameId);
  let bet = files.game(gameId).game.lastBet;
  for (let at = 0; at < text.length; at += PART_LETTERS)
    yield command({ text: text.slice(at, at + PART_LETTERS) });
  let emptyParts = 0;
  let all = 0;
  do {
    const rows = new Int32Array(PART_BETS * KEPT_WORDS);
    let count = 0;
    for (; bet !== 0 && count < PART_BETS; bet = bets.previousOfGame.get(bet)) {
      writeKept(rows, count * KEPT_WORDS, bet, files.bet(bet), 0);
      if (++count % BETS_PER_STEP === 0) yield undefined;
    }
    all += count;
    // Several nodes may recall a game at once, so all must make the same parts. Version 2 has no empty ones.
    if (state.version >= SINCE.recallInEqualParts) emptyParts = ArrivingGame.stepsFor(state, all);
    const content = { bets: toBase64(new Uint8Array(rows.buffer, 0, count * KEPT_WORDS * 4)) };
    yield command(content, bet === 0 && emptyParts === 0);
  } while (bet !== 0);
  while (emptyParts-- > 0) yield command({}, emptyParts === 0);
}

/** One part of a game that comes back from the archive. `Archive.recall` makes them. */
export interface RecallGame extends Envelope {
  readonly type: "recallGame";
  readonly gameId: GameId;
  /** Parts are numbered from 0. */
  readonly part: number;
  readonly last: boolean;
  readonly text?: string;
  readonly bets?: string;
}

/**
 * `changed` says whether the game is back. A part that is not the next one does nothing, so several nodes may recall
 * the same game at once.
 */
export const recallGame: Declaration<RecallGame, Changed, false> = {
  type: "recallGame",
  since: 2,
  actor: "any",
  countsAs: "housekeeping",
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
  subjects: "book",

  decide(state, command) {
    const { gameId, part, last, text = "", bets = "" } = command;
    const { recalling } = state.archive;
    const arriving = state.arrivingGames;
    const earlier = recalling.get(gameId) ?? [];
    if (!state.games.isArchived(gameId) || part !== earlier.length) return 0;
    const game = arriving.get(gameId) ?? new ArrivingGame(state, gameId);
    game.take({ text, bets });
    if (!last) {
      recalling.set(gameId, [...earlier, { text, bets }]);
      arriving.set(gameId, game);
      return 0;
    }
    recalling.delete(gameId);
    arriving.delete(gameId);
    if (!game.isIntact) return invalid("bets", "differ from those that were archived");
    game.arrive();
    return 1;
  },

  answer: changedOrNot,
};
