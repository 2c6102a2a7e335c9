import { Choice } from "../controls/field.tsx";

/** The code of the problem if a file is no text in the encoding that was tried. */
export const NEEDS_ENCODING = "encoding";

const ENCODINGS = {
  "": "UTF-8",
  "windows-1252": "Western European (Windows-1252)",
  "windows-1250": "Central European (Windows-1250)",
  "windows-1251": "Cyrillic (Windows-1251)",
  "windows-1253": "Greek (Windows-1253)",
  "windows-1254": "Turkish (Windows-1254)",
  "windows-1257": "Baltic (Windows-1257)",
  macintosh: "Western European (Mac)",
  shift_jis: "Japanese (Shift JIS)",
  gb18030: "Chinese (GB 18030)",
  "euc-kr": "Korean (EUC-KR)",
};

export function EncodingChoice() {
  return <Choice name="encoding" label="Encoding of the file" choices={ENCODINGS} />;
}
