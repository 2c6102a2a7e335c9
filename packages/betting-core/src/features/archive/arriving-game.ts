// A game on its way back from the archive. Each part of the recall does a slice of the work, so that the last part
// has little left. This is derived from the parts: it is not in snapshots or the digest, and no outcome depends on it.

import type { BookState } from "../../all-features/book-state.ts";
import type { RecallPart } from "../../kernel/archive/archive-table.ts";
import { type ArchivedGame, decodeArchivedGame } from "../../kernel/archive/archived-game.ts";
import { IN_MEMORY } from "../../kernel/archive/game-places.ts";
import { KEPT_WORDS, numberIn } from "../../kernel/archive/kept-bets.ts";
import { fromBase64 } from "../../kernel/base/hash/base64.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { textHashOf } from "./store-segment.ts";

/** A large game is built in a book of its own, where no query sees it. Its tables then move over at once. */
interface Building {
  readonly archived: ArchivedGame;
  readonly book: BookState;
  readonly steps: Generator<undefined>;
}

export class ArrivingGame {
  readonly #state: BookState;
  readonly #id: number;
  #text = "";
  /** The bets of each part. Parts and bets are newest first. */
  readonly #parts: Int32Array[] = [];
  readonly #betsHash = new DigestSum();
  #bets = 0;
  #oldestBet = Number.POSITIVE_INFINITY;
  #isInOrder = true;
  #building: Building | undefined;

  constructor(state: BookState, id: number) {
    this.#state = state;
    this.#id = id;
  }

  /** How many empty parts a recall needs to build a game with this many bets. */
  static stepsFor({ archive }: BookState, bets: number): number {
    const { betsAtOnce } = archive.kept;
    return bets <= betsAtOnce ? 0 : 2 * Math.ceil(bets / betsAtOnce);
  }

  /** Takes the next part of the recall. An empty part builds one slice of a large game. */
  take({ text = "", bets = "" }: RecallPart): void {
    this.#text += text;
    if (bets !== "") this.#takeBets(rowsIn(bets));
    else if (text === "" && this.#isLarge && (this.#building !== undefined || this.isIntact))
      this.#build().steps.next();
  }

  /** Whether the parts so far have the hash that the book stored when it archived the game. */
  get isIntact(): boolean {
    const sum = textHashOf(this.#state, this.#text).plus(this.#betsHash);
    const { low, high } = this.#state.archive.places.of(this.#id);
    return this.#isInOrder && sum.low === low && sum.high === high;
  }

  /** Puts the game into the book. It must be intact. */
  arrive(): void {
    const state = this.#state;
    const { archive } = state;
    const building = this.#isLarge ? this.#build() : undefined;
    const { game, departures } = building?.archived ?? decodeArchivedGame(this.#text);
    state.games.add(game);
    archive.places.set(this.#id, IN_MEMORY);
    archive.recalled.set(this.#id, { at: state.at, lastBet: game.lastBet });
    for (const record of departures) state.departures.append(record);
    state.bets.digest.add(this.#betsHash);
    const steps = building?.steps ?? this.#addBets(state, game);
    while (steps.next().done !== true);
    if (building === undefined) return;
    archive.kept.adopt(this.#id, building.book.archive.kept);
    state.order.adopt(this.#id, building.book.order);
    state.large.adopt(this.#id, building.book.large);
  }

  get #isLarge(): boolean {
    return this.#bets > this.#state.archive.kept.betsAtOnce;
  }

  #takeBets(rows: Int32Array): void {
    for (let at = 0; at < rows.length; at += KEPT_WORDS) {
      const bet = numberIn(rows, at);
      this.#isInOrder &&= bet < this.#oldestBet;
      this.#oldestBet = bet;
      this.#betsHash.add(this.#state.bets.hashOf(bet, rows, at));
    }
    this.#parts.push(rows);
    this.#bets += rows.length / KEPT_WORDS;
  }

  #build(): Building {
    if (this.#building !== undefined) return this.#building;
    const { archive, large, version } = this.#state;
    const archived = decodeArchivedGame(this.#text);
    const book = this.#state.emptyCopy();
    book.raise(version);
    book.large.from = large.from;
    book.archive.kept.betsAtOnce = archive.kept.betsAtOnce;
    book.bets.startAfter(archive.floor.bets);
    book.games.restore(archived.game);
    for (const record of archived.departures) book.departures.restore(record);
    this.#building = { archived, book, steps: this.#addBets(book, archived.game) };
    return this.#building;
  }

  /**
   * Reads the bets twice, oldest first. One pass adds them to the kept bets, and one makes the sums of a large game.
   */
  *#addBets({ archive: { kept }, large, order }: BookState, game: GameRecord): Generator<undefined> {
    const id = this.#id;
    kept.reserve(id, this.#bets);
    for (const rows of this.#parts.toReversed()) {
      for (let at = rows.length - KEPT_WORDS; at >= 0; at -= KEPT_WORDS) {
        const bet = numberIn(rows, at);
        kept.add(bet, rows, at);
        if (order.add(id, bet) % kept.betsAtOnce !== 0) continue;
        kept.prepare(id);
        yield;
      }
    }
    const read = large.readerOf(game);
    if (read === undefined) return;
    const rows = kept.rowsOf(id);
    for (let place = 0; place < this.#bets; place++) {
      if (place % kept.betsAtOnce === 0) yield;
      read(numberIn(rows, place * KEPT_WORDS), rows, place * KEPT_WORDS);
    }
  }
}

/** Malformed text gives no rows, and so a wrong hash. */
function rowsIn(base64: string): Int32Array {
  const { buffer } = fromBase64(base64) ?? new Uint8Array(0);
  return new Int32Array(buffer, 0, Math.floor(buffer.byteLength / 4 / KEPT_WORDS) * KEPT_WORDS);
}

/** Does the work of the parts that a snapshot holds, so that the next entry need not. */
export function restoreArrivingGames(state: BookState): void {
  for (const [id, parts] of state.archive.recalling) {
    const game = new ArrivingGame(state, id);
    for (const part of parts) game.take(part);
    state.arrivingGames.set(id, game);
  }
}
