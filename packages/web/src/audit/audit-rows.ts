// An entry of the audit log as the cells of a spreadsheet.
import type { AuditItem, Game } from "@quorumbook/client";
import type { Cell } from "./csv.ts";
import { fieldText, isMoneyField } from "./field-text.ts";

type Fields = AuditItem["before"];

/** `house: 1,012,245.00; winner: Leeds`, with amounts and names as the page shows them. */
export function fieldsText(fields: Fields, game: Pick<Game, "outcomes"> | undefined): string {
  return Object.entries(fields ?? {})
    .map(([name, value]) => `${name}: ${fieldText(name, value, game)}`)
    .join("; ");
}

/** An amount of the entry by itself, so that a spreadsheet can add it up. */
export function amountCell(fields: Fields, name: string): Cell {
  const money = fields?.[name];
  return typeof money === "number" && isMoneyField(name) ? { money } : null;
}
