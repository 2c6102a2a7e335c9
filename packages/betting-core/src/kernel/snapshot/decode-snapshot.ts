// Restores a book's state from the chunks of a snapshot.

import type { LimitsRecord } from "../accounts/accounts-table.ts";
import { ByteReader } from "../base/bytes/byte-reader.ts";
import { joined } from "../base/bytes/byte-strings.ts";
import { CodecError } from "../base/errors.ts";
import { type Steps, withPauses } from "../base/steps.ts";
import { type LogIndex, trusted, type UnixMillis, type UserId } from "../base/units.ts";
import { SINCE, versionOfSnapshot } from "../base/versions.ts";
import { gameIn } from "../bets/bets-table.ts";
import type { GameRecord } from "../games/game-record.ts";
import type { KernelState } from "../state.ts";
import type { AuditRow } from "../views.ts";
import { ArchiveRestore } from "./archive-rows.ts";
import { type DigestParts, partsHex, rehash } from "./book-digest.ts";
import { loadIndexes, loadTables } from "./book-image.ts";
import { ImageDecoder, type Images } from "./image-codec.ts";
import { decodeChunks } from "./snapshot-chunk.ts";
import { SECTION, type SnapshotHeader } from "./snapshot-header.ts";
import { decodeGameRow } from "./snapshot-rows.ts";
import { type Table, tablesOf } from "./tables.ts";
import { version9Tables } from "./version-9-tables.ts";

const TEXT_MAX = 0x7fff_ffff;

/** How a snapshot is loaded. */
export interface RestoreOptions {
  /** Called every few milliseconds of work, and awaited. Use it to yield to the event loop. */
  readonly pause?: () => Promise<void> | undefined;
  /**
   * Takes the indexes and digests that the snapshot of a large book has, instead of computing them from the rows. That is
   * several times faster, and checksums still find damaged bytes. Run `verifyIndexes` afterwards.
   */
  readonly trustIndexes?: boolean;
}

interface ReadOptions extends RestoreOptions {
  /** Changes the text of the header and of each row. The digest then differs, and is not compared. */
  readonly rewrite?: (section: number, text: string) => string;
  /** The images of a live book. The state shares their pages, and lacks the index of keys, so it can only be read. */
  readonly shared?: Images;
}

/** @param state an empty book, which is filled and returned */
export async function readSnapshot<State extends KernelState>(
  source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  state: State,
  { pause, trustIndexes = false, rewrite, shared }: ReadOptions = {},
): Promise<State> {
  const decoder = new ImageDecoder();
  const archive = new ArchiveRestore(state);
  let tables: readonly Table[] = [];
  let finishTables = (): void => undefined;
  let header: SnapshotHeader | undefined;
  let parts: DigestParts | undefined;
  let batch: Uint8Array[] = [];
  let accounts = 0;
  const textOf = rewrite ?? ((_section, text) => text);
  for await (const { version, section, payload } of decodeChunks(source)) {
    if (parts !== undefined) throw new CodecError("CODEC_MALFORMED", "chunks follow the end of the snapshot");
    if ((header === undefined) !== (section === SECTION.header)) {
      throw new CodecError("CODEC_MALFORMED", "a snapshot must have exactly one header, at its start");
    }
    await pause?.();
    switch (section) {
      case SECTION.header:
        header = JSON.parse(textOf(section, new ByteReader(payload).text(TEXT_MAX))) as SnapshotHeader;
        begin(state, header, version);
        if (state.version < SINCE.archive) ({ tables, finish: finishTables } = version9Tables(state));
        else tables = tablesOf(state);
        break;
      case SECTION.page: {
        const from = new ByteReader(payload);
        const column = tables[from.byte()]?.columns[from.byte()];
        if (column === undefined)
          throw new CodecError("CODEC_MALFORMED", "a page belongs to an unknown column");
        const page = from.byte() + from.byte() * 0x100 + from.byte() * 0x1_0000 + from.byte() * 0x100_0000;
        column.restorePage(page, from.rest());
        break;
      }
      case SECTION.image:
        decoder.add(payload);
        break;
      case SECTION.oldKeys:
        archive.keys(payload);
        break;
      case SECTION.keptBets:
        archive.keptBets(payload);
        break;
      case SECTION.end:
        parts = JSON.parse(new ByteReader(payload).text(TEXT_MAX)) as DigestParts;
        break;
      default: {
        const part = payload.subarray(1);
        if (payload[0] === 1) {
          batch.push(new Uint8Array(part));
          break;
        }
        const list = state.lists.find((each) => each.section === section);
        for (const stored of new ByteReader(batch.length === 0 ? part : joined([...batch, part])).texts()) {
          const text = textOf(section, stored);
          if (list !== undefined) list.restore(text);
          else if (section === SECTION.archive) archive.row(text);
          else accounts = restoreRow(state, section, text, accounts);
        }
        batch = [];
      }
    }
  }
  if (header === undefined || parts === undefined || batch.length > 0) {
    throw new CodecError("CODEC_TRUNCATED", "the snapshot is incomplete");
  }
  finishTables();
  const images = shared ?? decoder.images;
  const loaded = images.size === 0 ? undefined : await withPauses(loadTables(state, images), pause);
  await withPauses(finish(state, header, archive.tail), pause);
  if (shared === undefined) await withPauses(state.requests.reindex(), pause);
  state.isUnverified = trustIndexes && loaded !== undefined;
  await withPauses(loadIndexes(state, trustIndexes ? images : undefined), pause);
  for (const hook of state.hooks.bookRestored) hook(state);
  await withPauses(rehash(state, state.isUnverified ? loaded : undefined), pause);
  check(state, header, rewrite === undefined ? parts : undefined, accounts);
  return state;
}

/** Restores one row of a list. @returns how many accounts have their names by now */
function restoreRow(state: KernelState, section: number, text: string, accounts: number): number {
  switch (section) {
    case SECTION.names: {
      const row = accounts + 1;
      state.accounts.names.set(row, trusted<UserId>(text));
      state.accounts.index(row, trusted<UserId>(text));
      return row;
    }
    case SECTION.games:
      state.games.restore(decodeGameRow(text));
      return accounts;
    case SECTION.limits:
      state.accounts.limits.set(...(JSON.parse(text) as [number, LimitsRecord]));
      return accounts;
    case SECTION.audit:
      state.audit.restore(JSON.parse(text) as AuditRow);
      return accounts;
    default:
      throw new CodecError("CODEC_MALFORMED", `a chunk has the unknown section ${section}`);
  }
}

/** Sets the counters that the tables need before their pages are read. */
function begin(state: KernelState, header: SnapshotHeader, version: number): void {
  state.raise(versionOfSnapshot(version));
  state.index = trusted<LogIndex>(header.index);
  state.at = trusted<UnixMillis>(header.at);
  Object.assign(state.counters, header.counters);
  state.rules = header.rules ?? null;
  state.history.salt = header.salt;
  state.accounts.count = header.rows.accounts;
  state.games.count = header.rows.games;
  state.bets.count = header.rows.bets;
  state.ledger.count = header.rows.ledger;
  const { permanent, day, hour } = state.requests;
  for (const [position, rows] of [permanent, day, hour].entries()) {
    [rows.first, rows.next] = header.requests[position] ?? [0, 0];
  }
}

function* finish(state: KernelState, header: SnapshotHeader, tail: readonly Int32Array[]): Steps {
  const { archive, bets, games, history, ledger, order } = state;
  const { floor, kept } = archive;
  if (state.version >= SINCE.archive) {
    bets.startAfter(floor.bets);
    ledger.stakes.startAfter(floor.ledger, floor.bets);
    yield* bets.reindex(ledger);
  }
  yield* history.restore(header.rows.history, header.rows.runs);
  for (const leaf of tail) history.addHashed(leaf);
  const held = games.held.map((id) => games.get(id) as GameRecord);
  const place = (bet: number, words: Int32Array, at: number): void => void order.add(gameIn(words, at), bet);
  for (const game of kept.games()) {
    yield* kept.walk(game, place);
    if (games.get(game)?.result === null || kept.isLarge(game)) yield* kept.prepareInSteps(game);
  }
  yield* bets.walk(place);
  if (
    held.reduce((sum, { text }) => sum + order.countOf(text.id), 0) !==
    kept.count + bets.count - floor.bets
  )
    throw new CodecError("CODEC_MALFORMED", "a bet belongs to an unknown game");
  yield* state.settlements.restore(state, header.settlements, header.settledUpTo ?? 0);
  yield* state.large.restore(held);
}

/** The rows themselves must add up to the digest that the snapshot claims. */
function check(
  state: KernelState,
  header: SnapshotHeader,
  claimed: DigestParts | undefined,
  accounts: number,
): void {
  const { games, audit, voids } = header.rows;
  const whole =
    state.games.held.length + state.archive.places.count === games &&
    state.audit.count === audit &&
    state.departures.count === voids;
  if (accounts !== header.rows.accounts || !whole) {
    throw new CodecError("CODEC_MALFORMED", "the row counts of the snapshot differ from its header");
  }
  if (claimed === undefined) return;
  const found = partsHex(state);
  for (const part of Object.keys(found) as (keyof DigestParts)[]) {
    if (found[part] !== claimed[part]) {
      throw new CodecError(
        "CODEC_CHECKSUM",
        `${part}: digest ${found[part]} is not the snapshot's ${claimed[part]}`,
      );
    }
  }
}
