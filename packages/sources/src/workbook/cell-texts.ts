// The text of a workbook's cell. A date is a number whose style has the format of a date.
import { cleanText } from "@quorumbook/server-kit/text";
import { textOfValue } from "../files/grid.ts";
import { walkXml } from "./parts.ts";

const DAY_MS = 86_400_000;
/** The built-in formats of dates and times, with those of East Asia and Thailand. */
const DATE_FORMAT_IDS = /^(1[4-9]|2[0-27-9]|3[0-6]|4[5-7]|5[0-8]|7[1-9]|8[01])$/;
const LITERALS = /"[^"]*"|\[[^\]]*\]|[\\_*]./g;
const FORMAT_LENGTH_MAX = 255;

export type CellText = (
  cell: { type?: string | undefined; style?: string | undefined },
  value: string,
) => string;

/** @param from1904 whether days count from 1904, as in workbooks of old Macs */
export function cellTexts(
  strings: string | undefined,
  styles: string | undefined,
  from1904: boolean,
): CellText {
  const shared: string[] = [];
  walkXml(strings, {
    close(name, text) {
      if (name === "si") shared.push(unescaped(text));
    },
  });
  const isDate = dateStyles(styles);
  const dayZero = from1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30);
  return ({ type = "n", style = "0" }, value) => {
    // The error of a formula, such as #N/A, is no value.
    if (value === "" || type === "e") return "";
    if (type === "s") return shared[Number(value)] ?? "";
    if (type === "b") return String(value === "1" || value === "true");
    if (type === "d") return value.replace(/T00:00:00(\.0+)?Z?$/, "").replace(/^(1899-12-3\d)?T|Z$/g, "");
    if (type !== "n" || Number.isNaN(Number(value))) return unescaped(value);
    return isDate[Number(style)] ? textOfDate(dayZero + Number(value) * DAY_MS) : textOfValue(Number(value));
  };
}

function dateStyles(styles: string | undefined): boolean[] {
  const ownFormats = new Map<string, boolean>();
  const isDate: boolean[] = [];
  walkXml(styles, {
    open(name, attribute, parent) {
      if (name === "numFmt" && parent === "numFmts") {
        const code = (attribute("formatCode") ?? "").slice(0, FORMAT_LENGTH_MAX).replaceAll(LITERALS, "");
        ownFormats.set(attribute("numFmtId") ?? "", /[dmyh]|ss/i.test(code));
      } else if (name === "xf" && parent === "cellXfs") {
        const id = attribute("numFmtId") ?? "";
        isDate.push(ownFormats.get(id) ?? DATE_FORMAT_IDS.test(id));
      }
    },
  });
  return isDate;
}

/** A workbook writes a control character as `_x000D_`. */
function unescaped(text: string): string {
  return cleanText(
    text.replaceAll(/_x([\dA-F]{4})_/g, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 16))),
  );
}

/** A workbook's dates have no zone, and a time of day alone lies on its day 0. */
function textOfDate(at: number): string {
  const text = new Date(Math.round(at / 1000) * 1000).toJSON() ?? "";
  const [day, time] = [text.slice(0, 10), text.slice(11, 19)];
  if (day < "1905") return time;
  return time === "00:00:00" ? day : `${day} ${time}`;
}
