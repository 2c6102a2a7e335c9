// Writes small workbooks, with only the parts that a reader needs.
import { strToU8, zipSync } from "fflate";

type Cell = string | number | { date: number };

export function rowsOf(rows: Cell[][]): string {
  const cell = (value: Cell, place: string) => {
    if (typeof value === "string") return `<c r="${place}" t="inlineStr"><is><t>${value}</t></is></c>`;
    return typeof value === "number"
      ? `<c r="${place}"><v>${value}</v></c>`
      : `<c r="${place}" s="1"><v>${value.date}</v></c>`;
  };
  return rows
    .map(
      (row, y) =>
        `<row r="${y + 1}">${row.map((value, x) => cell(value, `${"ABCDEFG"[x]}${y + 1}`)).join("")}</row>`,
    )
    .join("");
}

/** @param rows as cells, or as XML @param parts replace the usual ones */
export function workbook(rows: Cell[][] | string, parts: Record<string, string> = {}, properties = "") {
  const types = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
  const all = {
    "xl/workbook.xml": `<workbook xmlns:r="${types}"><workbookPr ${properties}/><sheets><sheet name="Day" r:id="a"/></sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Type="${types}/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="b" Type="${types}/styles" Target="styles.xml"/><Relationship Id="c" Target="/xl/other.xml"/></Relationships>`,
    "xl/styles.xml": '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
    "xl/worksheets/sheet1.xml": `<worksheet><sheetData>${typeof rows === "string" ? rows : rowsOf(rows)}</sheetData></worksheet>`,
    ...parts,
  };
  return zipSync(Object.fromEntries(Object.entries(all).map(([name, xml]) => [name, strToU8(xml)])), {
    level: 1,
  });
}
