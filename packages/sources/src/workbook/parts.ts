// A workbook is a zip archive of XML parts (ECMA-376).
import { checkCells, InputError } from "@quorumbook/server-kit/text";
import { Unzip, UnzipInflate, unzipSync } from "fflate";
import { decode, Parser } from "saxen";
import { checkDepth, checkSize } from "../files/limits.ts";

const PARTS_MAX = 2000;
/** Deflate packs at most a thousand bytes into one, so one step unpacks to 8 MB at most. */
const STEP_BYTES = 8192;

/** The XML parts by their names, in small letters. @throws InputError, or any Error if the archive is damaged */
export function unpackParts(bytes: Uint8Array): Map<string, string> {
  const names: string[] = [];
  unzipSync(bytes, {
    filter({ name }) {
      if (names.push(name) > PARTS_MAX) throw new InputError(`the archive has more than ${PARTS_MAX} parts`);
      return false;
    },
  });
  if (names.includes("content.xml"))
    throw new InputError("this is an OpenDocument file. Save it as .xlsx or CSV");
  if (!names.includes("xl/workbook.xml"))
    throw new InputError(
      "this is a zip archive, but not an .xlsx workbook. Unpack it, and use the files in it one at a time",
    );
  const parts = new Map<string, string>();
  const wanted = new Set(names.filter((name) => /^xl\/.*\.(xml|rels)$/i.test(name)));
  let [unpacked, elements] = [0, 0];
  const archive = new Unzip((part) => {
    if (!wanted.delete(part.name)) return;
    const decoder = new TextDecoder();
    const name = part.name.toLowerCase();
    part.ondata = (error, piece, isLast) => {
      if (error) throw error;
      // The sizes that an archive states may be false, so the bytes are counted as they come.
      checkSize((unpacked += piece.length), "the workbook unpacks to");
      checkCells((elements += elementsIn(piece)), "elements of XML");
      parts.set(name, (parts.get(name) ?? "") + decoder.decode(piece, { stream: !isLast }));
    };
    part.start();
  });
  archive.register(UnzipInflate);
  for (let at = 0; at < bytes.length; at += STEP_BYTES)
    archive.push(bytes.subarray(at, at + STEP_BYTES), at + STEP_BYTES >= bytes.length);
  return parts;
}

/** The time of a walk follows the number of elements, and empty ones take four bytes each. */
function elementsIn(bytes: Uint8Array): number {
  const [opening, slash] = [0x3c, 0x2f];
  let count = 0;
  for (let at = 0; at < bytes.length; at++) if (bytes[at] === opening && bytes[at + 1] !== slash) count++;
  return count;
}

export interface XmlVisitor {
  open?(name: string, attribute: (name: string) => string | undefined, parent: string | undefined): void;
  /** @param text that of the elements `v` and `t` within it, without phonetic hints */
  close?(name: string, text: string): void;
}

/** Walks through a part without building its tree. Names lose their prefixes. A missing part is empty. */
export function walkXml(xml: string | undefined, visitor: XmlVisitor): void {
  if (xml === undefined) return;
  const parser = new Parser();
  const path: string[] = [];
  const local = (name: string): string => name.slice(name.indexOf(":") + 1);
  let text = "";
  const add = (piece: string): void => {
    if (path.at(-1) === "v" || (path.at(-1) === "t" && path.at(-2) !== "rPh")) text += piece;
  };
  parser.on("openTag", (tag, attributes) => {
    const name = local(tag);
    if (name === "c" || name === "si") text = "";
    const attribute = (wanted: string) => {
      const all = attributes();
      const value =
        wanted === "id" ? Object.entries(all).find(([key]) => key.endsWith(":id"))?.[1] : all[wanted];
      return value && decode(value);
    };
    visitor.open?.(name, attribute, path.at(-1));
    checkDepth(path.push(name));
  });
  parser.on("text", (piece) => add(decode(piece)));
  parser.on("cdata", add);
  parser.on("closeTag", () => {
    const name = path.pop() ?? "";
    visitor.close?.(name, text);
  });
  parser.parse(xml);
  if (path.length > 0) throw new Error("the part ends early");
}
