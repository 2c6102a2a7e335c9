// What a snapshot has of the archive. A book that has archived nothing has none of it.

import type { Recalled, RecallPart } from "../archive/archive-table.ts";
import type { Segment } from "../archive/archive.ts";
import { KEPT_WORDS } from "../archive/kept-bets.ts";
import { CodecError } from "../base/errors.ts";
import type { KernelState } from "../state.ts";
import { PAYLOAD_BYTES_MAX } from "./snapshot-chunk.ts";
import { SECTION } from "./snapshot-header.ts";

type Row =
  | readonly ["segment", Segment]
  | readonly ["forgotten", number]
  | readonly ["report", string, string]
  | readonly ["recalled", number, Recalled]
  | readonly ["part", number, RecallPart]
  /** A run of old keys has its first and last segment, and its number of keys. The keys follow in their own section. */
  | readonly ["keys", number, number, number]
  /** This is the hash of a leaf in the history's last run. Its row may be archived, so it cannot be hashed again. */
  | readonly ["leaf", readonly number[]];

export interface FrozenArchive {
  readonly rows: readonly Row[];
  /** Yields the binary sections with their payloads. A snapshot has them after the rows. */
  chunks(): Generator<readonly [number, Uint8Array]>;
}

export function freezeArchive({ archive, history }: KernelState): FrozenArchive {
  const { segments, forgotten, reports, recalled, recalling, keys, kept } = archive;
  const runs = [...keys.runs];
  const bets = Array.from(kept.games(), (game) => kept.rowsOf(game));
  const rows: Row[] = [
    ...segments.map((segment): Row => ["segment", segment]),
    ...(forgotten === 0 ? [] : [["forgotten", forgotten] as const]),
    ...Array.from(reports, ([node, hash]): Row => ["report", node, hash]),
    ...Array.from(recalled, ([game, record]): Row => ["recalled", game, record]),
    ...[...recalling].flatMap(([game, parts]) => parts.map((part): Row => ["part", game, part])),
    ...runs.map((run): Row => ["keys", run.from, run.to, run.keys.length]),
    ...(segments.length === 0 ? [] : history.tail.map((hash): Row => ["leaf", [...hash]])),
  ];
  return {
    rows,
    *chunks() {
      for (const run of runs) yield* cut(SECTION.oldKeys, run.keys, 8);
      for (const ofGame of bets) yield* cut(SECTION.keptBets, ofGame, KEPT_WORDS * 4);
    },
  };
}

function* cut(
  section: number,
  values: ArrayBufferView,
  rowBytes: number,
): Generator<readonly [number, Uint8Array]> {
  const bytes = new Uint8Array(values.buffer, values.byteOffset, values.byteLength);
  const step = PAYLOAD_BYTES_MAX - (PAYLOAD_BYTES_MAX % rowBytes);
  for (let at = 0; at < bytes.length; at += step) yield [section, bytes.subarray(at, at + step)];
}

/** Puts back what {@link freezeArchive} took. */
export class ArchiveRestore {
  /** The leaf hashes of the history's last run. The caller adds them to the tree once its runs are restored. */
  readonly tail: Int32Array[] = [];
  readonly #state: KernelState;
  #run = 0;
  #filledBytes = 0;

  constructor(state: KernelState) {
    this.#state = state;
  }

  row(text: string): void {
    const { archive, audit } = this.#state;
    const row = JSON.parse(text) as Row;
    if (row[0] === "segment") {
      archive.add(row[1]);
      audit.count = audit.floor = row[1].audit;
    } else if (row[0] === "forgotten") archive.forgotten = row[1];
    else if (row[0] === "report") archive.reports.set(row[1], row[2]);
    else if (row[0] === "recalled") archive.recalled.set(row[1], row[2]);
    else if (row[0] === "part")
      archive.recalling.set(row[1], [...(archive.recalling.get(row[1]) ?? []), row[2]]);
    else if (row[0] === "keys")
      archive.keys.runs.push({ from: row[1], to: row[2], keys: new Float64Array(row[3]) });
    else this.tail.push(Int32Array.from(row[1]));
  }

  keys(payload: Uint8Array): void {
    const keys = this.#state.archive.keys.runs[this.#run]?.keys;
    if (keys === undefined || this.#filledBytes + payload.length > keys.byteLength)
      throw new CodecError("CODEC_MALFORMED", "the snapshot has more old keys than it names");
    new Uint8Array(keys.buffer).set(payload, this.#filledBytes);
    this.#filledBytes += payload.length;
    if (this.#filledBytes < keys.byteLength) return;
    this.#run++;
    this.#filledBytes = 0;
  }

  keptBets(payload: Uint8Array): void {
    if (payload.length % (KEPT_WORDS * 4) !== 0)
      throw new CodecError("CODEC_MALFORMED", "a kept bet is cut short");
    this.#state.archive.kept.addAll(new Int32Array(new Uint8Array(payload).buffer));
  }
}
