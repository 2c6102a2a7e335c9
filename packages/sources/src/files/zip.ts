// Reads a zip archive within the limits of a file.
import { joined } from "@quorumbook/betting-core/internal";
import { checkCells, InputError } from "@quorumbook/server-kit/text";
import { Unzip, UnzipInflate, unzipSync } from "fflate";
import { checkSize } from "./limits.ts";

const PARTS_MAX = 2000;
/** Deflate packs at most a thousand bytes into one, so one step unpacks to 8 MB at most. */
const STEP_BYTES = 8192;

/** @throws InputError, or any Error if the archive is damaged */
export function namesInZip(bytes: Uint8Array): string[] {
  const names: string[] = [];
  unzipSync(bytes, {
    filter({ name }) {
      if (names.push(name) > PARTS_MAX) throw new InputError(`the archive has more than ${PARTS_MAX} parts`);
      return false;
    },
  });
  return names;
}

/**
 * Unpacks the XML files with these names.
 *
 * @param what names the archive in a refusal
 * @throws InputError, or any Error if the archive is damaged
 */
export function unpackXml(
  bytes: Uint8Array,
  names: readonly string[],
  what: string,
): Map<string, Uint8Array> {
  const files = new Map<string, Uint8Array>();
  const wanted = new Set(names);
  let [unpacked, elements] = [0, 0];
  const archive = new Unzip((part) => {
    if (!wanted.delete(part.name)) return;
    const pieces: Uint8Array[] = [];
    part.ondata = (error, piece, isLast) => {
      if (error) throw error;
      // The sizes that an archive states may be false, so the bytes are counted as they come.
      checkSize((unpacked += piece.length), `${what} unpacks to`);
      checkCells((elements += elementsIn(piece)), "elements of XML");
      pieces.push(piece);
      if (isLast) files.set(part.name, joined(pieces));
    };
    part.start();
  });
  archive.register(UnzipInflate);
  for (let at = 0; at < bytes.length; at += STEP_BYTES)
    archive.push(bytes.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= bytes.length);
  return files;
}

/** The time of a walk follows the number of elements, and empty ones take four bytes each. */
function elementsIn(bytes: Uint8Array): number {
  const [opening, slash] = [0x3c, 0x2f];
  let count = 0;
  for (let at = 0; at < bytes.length; at++) if (bytes[at] === opening && bytes[at + 1] !== slash) count++;
  return count;
}
