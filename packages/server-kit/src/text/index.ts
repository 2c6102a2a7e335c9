// The readers of text that need nothing of Node, so that a browser can use them.
export { accentedWords } from "./accented-words.ts";
export { cleanText } from "./clean-text.ts";
export { columnNames, placeAnswers, placeOfColumn, titleKey } from "./column-names.ts";
export { decodeText, EncodingError, readEncoding } from "./decode-text.ts";
export { csvText } from "./csv-text.ts";
export {
  changedMeanwhile,
  changedPaths,
  isGroup,
  isSameValue,
  type Seen,
  valueAt,
  withValue,
} from "./edits.ts";
export { filledLines } from "./filled-lines.ts";
export { findDate } from "./find-date.ts";
export { findGrid, type GridRow, likelyHeader } from "./find-grid.ts";
export {
  CELLS_MAX,
  checkCells,
  checkMatches,
  checkRows,
  COLUMNS_MAX,
  HEADER_WITHIN_ROWS,
} from "./grid-limits.ts";
export { fieldLabel, refusalInWords, textInWords } from "./in-words.ts";
export { InputError } from "./input-error.ts";
export { knownLanguage, type Language, LANGUAGE_NAMES, LANGUAGES } from "./languages.ts";
export { readDecimal, readWhole } from "./read-decimal.ts";
export { someOf } from "./some-of.ts";
export { refuseOtherStatement } from "./other-statements.ts";
export { zoneWarning } from "./zone-warning.ts";
export { DAY_MS, isAmbiguousZone, momentOf, readZone, startOfDay, type Zone, zoneNamed } from "./zones.ts";
