// A backup's folder may lie on the book's own disk. The copy then stops long before the log would run out of room.
import { isAbsolute } from "node:path";
import { freeBytesIn } from "@quorumbook/server-kit";
import { passingTo } from "./passing-to.ts";
import { type Place, PlaceError } from "./port.ts";

/** A node refuses bets with 64 MiB left, and the check warns from 1 GiB. */
const RESERVE_BYTES = 256 << 20;
/** The disk is asked again after so many bytes, or so much time. */
const STEP_BYTES = 8 << 20;
const STEP_MS = 1_000;

export function sparingDisk(place: Place, dataDir: string | undefined, freeBytes = freeBytesIn): Place {
  const { address: folder = "" } = place;
  if (dataDir === undefined || !isAbsolute(folder)) return place;
  let allowed = { bytes: 0, until: 0 };
  const allow = async (bytes: number): Promise<void> => {
    if ((allowed.bytes -= bytes) >= 0 && performance.now() < allowed.until) return;
    const isTight = ((await freeBytes(dataDir)) ?? Number.POSITIVE_INFINITY) - bytes < RESERVE_BYTES;
    if (isTight && (await place.sharesDiskWith?.(dataDir)))
      throw new PlaceError(
        `${folder} is on the book's own disk, whose last ${RESERVE_BYTES >> 20} MiB are kept for the book. Free some space, or move the backup`,
      );
    allowed = { bytes: STEP_BYTES, until: performance.now() + STEP_MS };
  };
  async function* metered(data: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of data) {
      await allow(chunk.length);
      yield chunk;
    }
  }
  // A leader must write the book's keys before it can delete old backups.
  return {
    ...passingTo(place),
    put: (name, data) => place.put(name, name.startsWith("books/") ? data : metered(data)),
  };
}
