// Games: records in pages; the row's number is the game's id.

import { eachOf, type Steps } from "../base/steps.ts";
import { willChange } from "../base/will-change.ts";
import type { SegmentReader } from "../archive/segment-reader.ts";
import { ObjectColumn } from "../base/columns/object-column.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { countWhile } from "../base/numbers/count-while.ts";
import { Deadlines } from "./deadlines.ts";
import {
  copyGame,
  countBet,
  type GameRecord,
  hashCashedOut,
  hashTrading,
  hashGame,
  hashGameText,
  hashOutcome,
  hashReason,
  hashRulings,
  hashWithdrawn,
  NONE,
  unsettledGainOf,
} from "./game-record.ts";

export class GamesTable {
  /** Newest row; rows are 1 … count. */
  count = 0;
  /** The ids of the games in memory, in ascending order. All other games are archived. */
  held: number[] = [];
  /** The ids of the games that have taken a single and have no result, in no fixed order. It is derived. */
  readonly withBets = new Set<number>();
  /** The sum of `unsettledGainOf` over all games. It is derived, and a game leaves memory only once it has a result. */
  unsettledGains = 0;
  /** Grows with each snapshot: a record of an older generation is copied before it is changed. */
  generation = 0;
  /** When games are to be closed. */
  readonly closing: Deadlines = new Deadlines((id) => {
    if (this.isArchived(id)) return NONE;
    const { status, text } = this.get(id) as GameRecord;
    return status === "open" || status === "suspended" ? text.closesAt : NONE;
  });
  /** When the prices of open games run out. */
  readonly expiring: Deadlines = new Deadlines((id) => {
    if (this.isArchived(id)) return NONE;
    const { status, trading } = this.get(id) as GameRecord;
    return status === "open" && trading !== null ? trading.validUntil : NONE;
  });

  /** Grows when any game is graded, and when one of `watched` changes or takes a bet. It is not replicated. */
  changes = 0;
  /** A cache depends on these games. Each has the value of `changes` after its last change. */
  readonly watched = new Map<number, number>();

  /** Called when a game gets a result, another one, or a withdrawal. */
  onGraded: (id: number, isFirstResult: boolean) => void = () => undefined;

  /** Those of `held` that belong to no fixture. */
  #standalone: number[] = [];
  readonly #records = new ObjectColumn<GameRecord>();
  readonly #hasher: Hasher;
  readonly #files: SegmentReader;
  readonly #sum = new DigestSum();
  /** Games that took bets since the digest was read. They are hashed at the next read, not after each bet. */
  readonly #unhashed = new Set<number>();

  constructor(hasher: Hasher, files: SegmentReader) {
    this.#hasher = hasher;
    this.#files = files;
    willChange<GamesTable>(this, { generation: 1, held: [] });
  }

  get digest(): DigestSum {
    for (const id of this.#unhashed) this.#rehash(id);
    return this.#sum;
  }

  /** Returns a game for reading, or undefined if there is none. For an archived game it reads a file. */
  get(id: number): GameRecord | undefined {
    return id >= 1 && id <= this.count ? (this.#records.get(id) ?? this.#files.game(id).game) : undefined;
  }

  /** Whether the game exists, and is in the archive. */
  isArchived(id: number): boolean {
    return (
      this.held.length < this.count && id >= 1 && id <= this.count && this.#records.get(id) === undefined
    );
  }

  /** The newest game in memory that is older than this one; 0 for none. @param standalone only one without a fixture */
  heldBefore(id: number, standalone = false): number {
    const ids = standalone ? this.#standalone : this.held;
    return ids[placeIn(ids, id) - 1] ?? 0;
  }

  add(game: GameRecord): void {
    this.restore(game);
    this.#sum.add(hashGameText(this.#hasher, game.text));
    this.#hashes(game, (hash) => this.#sum.add(hash));
  }

  /** Puts a game back without touching the digest. */
  restore(game: GameRecord): void {
    const { id } = game.text;
    this.count = Math.max(this.count, id);
    this.held.splice(placeIn(this.held, id), 0, id);
    if ((game.trading?.fixture ?? 0) === 0) this.#standalone.splice(placeIn(this.#standalone, id), 0, id);
    this.#records.set(id, game);
    this.unsettledGains += unsettledGainOf(game);
    this.#watch(id);
  }

  /** Takes games out of memory and of the digest. */
  drop(ids: readonly number[]): void {
    for (const id of ids) {
      this.#rehash(id);
      const game = this.#records.get(id) as GameRecord;
      this.#sum.remove(hashGameText(this.#hasher, game.text));
      this.#hashes(game, (hash) => this.#sum.remove(hash));
      this.#records.set(id, undefined);
    }
    const isHeld = (id: number): boolean => this.#records.get(id) !== undefined;
    this.held = this.held.filter(isHeld);
    this.#standalone = this.#standalone.filter(isHeld);
  }

  /** Changes a game and raises its version. O(outcomes). */
  change(id: number, change: (game: GameRecord) => void): GameRecord {
    return this.amend(id, (game) => {
      change(game);
      game.version++;
    });
  }

  /** Changes a game without raising its version, for changes that need no event. */
  amend(id: number, change: (game: GameRecord) => void): GameRecord {
    const game = this.#writable(this.#records.get(id) as GameRecord);
    const { text, result, withdrawn } = game;
    const sum = this.#sum;
    this.#rehash(id);
    this.#hashes(game, (hash) => sum.remove(hash));
    this.unsettledGains -= unsettledGainOf(game);
    change(game);
    this.unsettledGains += unsettledGainOf(game);
    game.prices = null;
    this.#hashes(game, (hash) => sum.add(hash));
    if (game.text !== text) {
      sum.remove(hashGameText(this.#hasher, text));
      sum.add(hashGameText(this.#hasher, game.text));
    }
    this.#watch(id);
    if (this.watched.has(id)) this.watched.set(id, ++this.changes);
    if (game.result === result && game.withdrawn === withdrawn) return game;
    this.changes++;
    this.onGraded(id, result === null && game.withdrawn === withdrawn);
    return game;
  }

  /** Adds a bet to the game's sums and raises its version. */
  addBet(before: GameRecord, bet: number, position: number, stake: number, promise: number): GameRecord {
    const game = this.#writable(before);
    this.#unhash(game, position);
    game.version++;
    if (game.lastBet === 0) this.withBets.add(game.text.id);
    game.lastBet = bet;
    countBet(game, position, stake, promise, 1);
    if (this.watched.size > 0 && this.watched.has(game.text.id))
      this.watched.set(game.text.id, ++this.changes);
    return game;
  }

  freeze(): (id: number) => GameRecord | undefined {
    this.generation++;
    return this.#records.freeze();
  }

  *rehash(): Steps {
    this.#sum.reset();
    this.#unhashed.clear();
    yield* eachOf(this.held, (id) => {
      const game = this.#records.get(id) as GameRecord;
      game.unhashed = 0;
      this.#sum.add(hashGameText(this.#hasher, game.text));
      this.#hashes(game, (hash) => this.#sum.add(hash));
    });
  }

  /** Removes the hashes that a bet is about to change from the digest. */
  #unhash(game: GameRecord, position: number): void {
    const positions = game.unhashed;
    const bit = 1 << position;
    if ((positions & bit) !== 0) return;
    if (positions === 0) this.#sum.remove(hashGame(this.#hasher, game));
    this.#unhashed.add(game.text.id);
    this.#sum.remove(hashOutcome(this.#hasher, game, position));
    game.unhashed = positions | bit;
  }

  /** Puts back into the sum what `#unhash` took out. */
  #rehash(id: number): void {
    if (!this.#unhashed.delete(id)) return;
    const game = this.#records.get(id) as GameRecord;
    this.#sum.add(hashGame(this.#hasher, game));
    for (let position = 0; position < game.staked.length; position++) {
      if ((game.unhashed & (1 << position)) !== 0) this.#sum.add(hashOutcome(this.#hasher, game, position));
    }
    game.unhashed = 0;
  }

  #watch(id: number): void {
    this.closing.watch(id);
    this.expiring.watch(id);
    const { result, lastBet } = this.#records.get(id) as GameRecord;
    if (result === null && lastBet !== 0) this.withBets.add(id);
    else this.withBets.delete(id);
  }

  /** Visits the hashes of all parts of a game except its text. */
  #hashes(game: GameRecord, visit: (hash: Hasher) => void): void {
    const hasher = this.#hasher;
    visit(hashGame(hasher, game));
    for (let position = 0; position < game.staked.length; position++) {
      visit(hashOutcome(hasher, game, position));
    }
    // These count only when present, so that other games keep their old digests.
    if (game.reason !== null) visit(hashReason(hasher, game));
    if (game.cashedOut !== null) visit(hashCashedOut(hasher, game));
    if (game.withdrawn.length > 0) visit(hashWithdrawn(hasher, game));
    if (game.rulings.length > 0) visit(hashRulings(hasher, game));
    if (game.trading !== null) visit(hashTrading(hasher, game, game.trading));
  }

  #writable(game: GameRecord): GameRecord {
    if (game.generation === this.generation) return game;
    const copy = copyGame(game, this.generation);
    this.#records.set(game.text.id, copy);
    return copy;
  }
}

function placeIn(ids: readonly number[], id: number): number {
  return countWhile(ids.length, (place) => (ids[place] as number) < id);
}
