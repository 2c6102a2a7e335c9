// What all replicas know about the archive. Whether a replica has the files is not part of it.

import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import type { Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";
import { gameIn } from "../bets/bets-table.ts";
import { AccountFloors } from "./account-floors.ts";
import type { Segment } from "./archive.ts";
import { GamePlaces } from "./game-places.ts";
import { KeptBets } from "./kept-bets.ts";
import { OldKeys } from "./old-keys.ts";
import { NO_SEGMENT } from "./segment-layout.ts";
import { StaleKeys } from "./stale-keys.ts";

/** A game that came back into memory. */
export interface Recalled {
  readonly at: number;
  /** The game's newest bet at the time of the recall. The keys of the bets up to this one stay in the archive. */
  readonly lastBet: number;
}

/** A part of a recall, until the last one arrives. */
export interface RecallPart {
  readonly text?: string;
  readonly bets?: string;
}

/**
 * The replicated state of the archive: its segments, and what memory must still know of the rows in them.
 *
 * A segment is stored once a majority has reported the same hash for its file. Then all replicas drop its rows in the
 * same entry, whether they have the file or not.
 *
 * - Segments are only appended. The newest is the floor: ledger rows, bets and leaves up to its counts are archived.
 * - `apply` reads no file. What it needs stays here: each account's last archived balance, a short hash of each
 *   permanent key, and the kept bets.
 * - A kept bet is archived, but its game is still in memory. A game in memory has all its bets in memory.
 * - An archived game leaves its place and a hash in `places`. A recall must bring back rows with that hash.
 * - `staleKeys` only spreads work over several entries. No snapshot or digest has it.
 */
export class ArchiveTable {
  /** The stored segments, oldest first. */
  readonly segments: Segment[] = [];
  /** The newest segment. Rows up to its counts are archived. */
  floor: Segment = NO_SEGMENT;
  forgotten = 0;
  /** Maps each node that has written the next segment to the hash of its file. */
  readonly reports = new Map<string, string>();
  /** Maps each game that was recalled to when it came back. */
  readonly recalled = new Map<number, Recalled>();
  readonly recalling = new Map<number, readonly RecallPart[]>();
  readonly kept: KeptBets;
  readonly staleKeys = new StaleKeys();
  readonly keys = new OldKeys();
  readonly accounts: AccountFloors;
  readonly places: GamePlaces;

  readonly #segmentsDigest = new DigestSum();
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
    this.kept = new KeptBets(hasher);
    this.accounts = new AccountFloors(hasher);
    this.places = new GamePlaces(hasher);
  }

  /** The digest is 0 while nothing is archived or reported. Kept bets count in the digest of the bets. */
  get digest(): DigestSum {
    const sum = this.#segmentsDigest
      .plus(this.accounts.digest)
      .plus(this.places.digest)
      .plus(this.keys.digest);
    const start = (): Hasher => this.#hasher.start(TAG.archive);
    if (this.forgotten > 0) sum.add(start().word(this.forgotten).finish());
    for (const [node, hash] of this.reports) sum.add(start().text(node).text(hash).finish());
    for (const [game, { at, lastBet }] of this.recalled)
      sum.add(start().word(game).integer(at).integer(lastBet).finish());
    for (const [game, parts] of this.recalling) sum.add(start().word(game).word(parts.length).finish());
    return sum;
  }

  /** Returns a segment. @param number counted from 1; 0 gives the empty `NO_SEGMENT` */
  segment(number: number): Segment {
    return this.segments[number - 1] ?? NO_SEGMENT;
  }

  add(segment: Segment): void {
    this.segments.push(segment);
    this.floor = segment;
    this.#segmentsDigest.add(this.#hasher.start(TAG.segment).text(JSON.stringify(segment)).finish());
  }

  isGameForgotten(game: number): boolean {
    const segment = this.places.segmentOf(game);
    return segment !== 0 && segment <= this.forgotten;
  }

  /** Whether the bet's row is in files only. */
  isArchived(bet: number): boolean {
    return bet <= this.floor.bets && bet > 0 && this.kept.find(bet) === undefined;
  }

  /** Whether memory knows the key of an archived bet. The keys of a recalled game stay in the archive. */
  hasKeyOf(bet: number): boolean {
    const words = this.kept.find(bet);
    return words !== undefined && bet > (this.recalled.get(gameIn(words, 0))?.lastBet ?? 0);
  }

  *rehash(games: number): Steps {
    yield* this.accounts.rehash(this.floor.accounts);
    yield* this.places.rehash(games);
    this.keys.rehash();
  }
}
