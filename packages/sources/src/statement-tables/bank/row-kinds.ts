// No list of words says what every bank means by "FPI" or "Gutschrift". So rows that look alike form a kind, and a person
// says once whether that kind is booked money coming in. A row with any other label is of a new kind, and waits.
// The words around a pay reference are a label too, because some banks mark a refund only there.
import { hash } from "node:crypto";
import { columnNames } from "@quorumbook/server-kit";
import type { RowKind } from "../shapes.ts";
import type { Header } from "../header.ts";
import { cellOf, type Chosen } from "../lines.ts";
import { isNothing } from "../money.ts";
import { BALANCE_TITLE } from "../transfer.ts";
import { HARMLESS } from "../unclear-columns.ts";
import { isDate } from "../words.ts";
import { isDecimal } from "./layout.ts";

/** These columns describe the payer, and not the transfer. A title that is missing here only causes more questions. */
const OF_THE_PAYER =
  /name|naam|party|paye[er]|auftraggeber|empf(ä|ae)nger|pflichtig|iban|^bic|swift|referen[cz]/;
/** No status or type has a different word for each of so many payers. */
const PAYERS_MIN = 8;
const KINDS_LISTED_MAX = 50;

export class RowKinds {
  readonly #header: Header;
  readonly #names: readonly string[];
  readonly #amounts: readonly number[];
  readonly #texts: ReadonlySet<number>;
  readonly #incoming: ReadonlySet<string>;
  /** The columns of free text in this file. An id lists them too, so that an answer holds for files of any size. */
  readonly #free: readonly number[];
  readonly #freeInAnswers: readonly (readonly number[])[];
  /** Samples of the columns that are free only because they differ for each payer. The question shows them. */
  readonly #varying = new Map<number, string>();
  readonly #found = new Map<string, RowKind>();

  /**
   * @param payers one row of each customer, to find the columns that differ for each. Pass none unless the file shows
   *   which way money went, because a word may then be all that marks a refund.
   */
  constructor(
    header: Header,
    chosen: Chosen,
    texts: ReadonlySet<number>,
    payers: readonly (readonly string[])[],
    incoming: readonly string[],
  ) {
    this.#header = header;
    this.#names = columnNames(header.titles);
    this.#amounts = [...chosen.amount, ...chosen.credit];
    this.#texts = texts;
    this.#incoming = new Set(incoming);
    const lists = new Set(incoming.map((id) => id.replace(/^\w*/, "")));
    this.#freeInAnswers = Array.from(lists, (list) => list.split("-").slice(1).map(Number));
    const telling = [...this.#amounts, ...chosen.type, ...chosen.status, ...chosen.direction];
    this.#free = header.keys.flatMap((key, at) => {
      if (telling.includes(at) || BALANCE_TITLE.test(key)) return [];
      if (header.ignored.has(at) || at === chosen.reference[0] || (!texts.has(at) && OF_THE_PAYER.test(key)))
        return at;
      const labels = [...new Set(payers.map((cells) => this.#labelOf(cells, at)))];
      const mayBeNames = (texts.has(at) || HARMLESS.test(key)) && !labels.includes("");
      const differs = 2 * labels.length > payers.length && labels.length >= (mayBeNames ? 2 : PAYERS_MIN);
      // Where many payers add words of their own, a question for each would never end.
      if (!differs && !(texts.has(at) && labels.length >= PAYERS_MIN)) return [];
      this.#varying.set(
        at,
        labels
          .slice(0, PAYERS_MIN)
          .map((label) => `"${label.slice(0, 30)}"`)
          .join(" "),
      );
      return at;
    });
  }

  get all(): RowKind[] {
    return [...this.#found.values()].sort((one, other) => other.rows - one.rows).slice(0, KINDS_LISTED_MAX);
  }

  /** Counts a row, and returns its kind. */
  add(row: number, cells: readonly string[]): RowKind {
    const answered = this.#freeInAnswers.find((free) => this.#incoming.has(this.#idOf(cells, free)));
    const free = answered ?? this.#free;
    const id = this.#idOf(cells, free);
    const kind = this.#found.get(id) ?? {
      id,
      row,
      rows: 0,
      example: this.#exampleOf(cells, free),
      isIncoming: answered !== undefined,
    };
    kind.rows++;
    this.#found.set(id, kind);
    return kind;
  }

  #idOf(cells: readonly string[], free: readonly number[]): string {
    const labels = this.#names.map((name, at) => [name, free.includes(at) ? null : this.#labelOf(cells, at)]);
    return [hash("sha256", JSON.stringify(labels)).slice(0, 12), ...free].join("-");
  }

  /** Of a date or a number, only its presence counts: a pending row often lacks its booking date or its balance. */
  #labelOf(cells: readonly string[], at: number): string {
    const cell = cellOf(cells, at);
    if (this.#amounts.includes(at)) return isNothing(cell) ? "" : "#";
    if (this.#texts.has(at)) return wordsOf(cell);
    const isNumber =
      isDate(cell) || isDecimal(cell) || (/\d/.test(cell) && BALANCE_TITLE.test(this.#header.keys[at]!));
    return isNumber ? "#" : cell.replaceAll(/\S+/g, (word) => (/\d{4}/.test(word) ? "#" : word));
  }

  #exampleOf(cells: readonly string[], free: readonly number[]): string {
    const shown = this.#names.flatMap((name, at) => {
      if (this.#varying.has(at) && free.includes(at))
        return `${name.slice(0, 40)}: anything, such as ${this.#varying.get(at)}`;
      const label = free.includes(at) ? "#" : this.#labelOf(cells, at);
      const isShown = this.#amounts.includes(at) ? label !== "" : label !== "#";
      const value = this.#texts.has(at)
        ? `${label.slice(0, 200)} (reference)`.trim()
        : cellOf(cells, at).slice(0, 40);
      return isShown ? `${name.slice(0, 40)}: ${value || "(empty)"}` : [];
    });
    return shown.join(", ");
  }
}

/** Leaves out the ids, dates and punctuation, which differ for each transfer. */
function wordsOf(text: string): string {
  return (text.toUpperCase().match(/[\p{L}\p{M}\d]+/gu) ?? []).filter((word) => !/\d/.test(word)).join(" ");
}
