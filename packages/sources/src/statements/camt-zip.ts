// Many banks deliver a ZIP with one CAMT.053 file for each day or page.
import { InputError } from "@quorumbook/server-kit/text";
import { checkSize } from "../files/limits.ts";
import { tableAsText } from "../files/table-as-text.ts";
import { namesInZip, unpackXml } from "../files/zip.ts";
import { isCamt } from "./camt.ts";

/** The CAMT.053 files in the order of their names, without copies. A workbook has none. @throws InputError */
export async function camtFilesIn(zip: Uint8Array, encoding?: string): Promise<string[]> {
  checkSize(zip.length);
  const files = [...xmlFilesIn(zip)].sort(([one], [other]) =>
    one.localeCompare(other, "en", { numeric: true }),
  );
  const texts = await Promise.all(files.map(([, bytes]) => tableAsText(bytes, encoding)));
  return [...new Set(texts.filter(isCamt))];
}

function xmlFilesIn(zip: Uint8Array): Map<string, Uint8Array> {
  try {
    const names = namesInZip(zip);
    if (names.includes("xl/workbook.xml")) return new Map();
    // macOS adds a hidden file of the same name for each one.
    const wanted = names.filter((name) => /(^|\/)[^./][^/]*\.(xml|c53|053)$/i.test(name));
    return unpackXml(zip, wanted, "the archive");
  } catch (error) {
    if (error instanceof InputError) throw error;
    throw new InputError("the file is damaged or cut off. Export it again");
  }
}
