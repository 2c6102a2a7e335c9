import { Choice } from "../controls/field.tsx";

/** The code of the problem if a file is no text in the encoding that was tried. */
export const NEEDS_ENCODING = "encoding";

/** What follows the reader's message. */
export const ENCODING_ADVICE = {
  name: ", or choose its encoding. Excel’s plain “CSV” is Windows-1252 in western countries",
  nameOther: ", or choose another encoding",
  dropName: ". Choose UTF-8",
  nameUtf8: ". Choose UTF-8",
};

const ENCODINGS = {
  "": "Choose…",
  "utf-8": "UTF-8",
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
