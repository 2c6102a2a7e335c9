// A workbook is a zip archive of XML parts (ECMA-376).
import { InputError } from "@quorumbook/server-kit/text";
import { decode, Parser } from "saxen";
import { checkDepth } from "../files/limits.ts";
import { namesInZip, unpackXml } from "../files/zip.ts";

/** The XML parts by their names, in small letters. @throws InputError, or any Error if the archive is damaged */
export function unpackParts(bytes: Uint8Array): Map<string, string> {
  const names = namesInZip(bytes);
  if (names.includes("content.xml"))
    throw new InputError("this is an OpenDocument file. Save it as .xlsx or CSV");
  if (!names.includes("xl/workbook.xml"))
    throw new InputError(
      "this is a zip archive, but not an .xlsx workbook. Unpack it, and use the files in it one at a time",
    );
  const wanted = names.filter((name) => /^xl\/.*\.(xml|rels)$/i.test(name));
  const parts = [...unpackXml(bytes, wanted, "the workbook")];
  return new Map(parts.map(([name, part]) => [name.toLowerCase(), new TextDecoder().decode(part)]));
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
