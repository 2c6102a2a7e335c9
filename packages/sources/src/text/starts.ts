// Dates and times as sources write them. Neither a zone nor the order of day and month is ever guessed.
import { findDate, InputError, momentOf, readZone, startOfDay, type Zone } from "@quorumbook/server-kit/text";
import type { Start } from "../match.ts";
import { OpenQuestion } from "../open-question.ts";

/** This note concerns only new matches, so a preview of results leaves it out. */
export const STARTS_WITH_ITS_DAY = "A match without a time of day starts when its day begins.";

export interface TimeOptions {
  /** The zone of times that have none, such as `Europe/London`. A format with a zone of its own keeps that. */
  readonly zone?: string | undefined;
  /** Lets `zone` replace the zone of a format too. */
  readonly overrideZone?: boolean | undefined;
  /** The order in a date such as 01/02/2027. */
  readonly dateOrder?: "dmy" | "mdy" | undefined;
}

/** Any short word before a start is taken for its weekday, in whatever language. */
const WEEKDAY = /^\p{L}{2,10}\.?,? (?=\d+[-/.]\d+[-/.]\d)/u;
const TIME =
  /^(?:T|,? (?:- )?)(\d\d?)(?:[:.h]?(\d\d)(?::?(\d\d)(\.\d+)?)?|(?= ?[ap]m))(?: ?([ap])\.?m\b\.?)? ?(.*)$/i;
/** German federations mark a moved match with letters behind its time. */
const AFTER_TIME = / (Uhr|[tvx](\/[tvx])*)$/;
const EXPECTED = "must be a date and time such as 2027-08-14 15:00 or 2027-08-14T14:00:00Z";

/** Reads the starts of one file, and collects what the file leaves open. */
export class StartReader {
  readonly #zoneName: string | undefined;
  readonly #zone: Zone | undefined;
  readonly #dateOrder: TimeOptions["dateOrder"];
  #withoutZone: string | undefined;
  #ambiguous: string | undefined;
  #lacksTime = false;

  /**
   * @param texts  all starts of the file: one such as 14/08/2027 gives the order of the others
   * @param format what the file's format says of its times
   */
  constructor(options: TimeOptions, texts: readonly string[] = [], format: TimeOptions = {}) {
    this.#zoneName = options.overrideZone ? (options.zone ?? format.zone) : (format.zone ?? options.zone);
    this.#zone = this.#zoneName === undefined ? undefined : readZone(this.#zoneName);
    if (this.#zoneName !== undefined && this.#zone === undefined) {
      throw new InputError(`"${this.#zoneName}" is not a time zone. Give one such as Europe/London or UTC`);
    }
    this.#dateOrder = options.dateOrder ?? format.dateOrder ?? orderOf(texts);
  }

  /** @throws InputError */
  read(text: string): Start {
    const date = this.#readDate(text.replace(WEEKDAY, ""));
    const time = date && (date.rest === "" ? { ms: 0, zone: "" } : readTime(date.rest));
    if (date === undefined || time === undefined) throw new InputError(`"${text.slice(0, 80)}" ${EXPECTED}`);
    const zone = time.zone === "" ? this.#zone : readZone(time.zone);
    if (time.zone === "") this.#withoutZone ??= text;
    else if (zone === undefined) throw new InputError(`"${time.zone.slice(0, 80)}" is not a known time zone`);
    this.#lacksTime ||= date.rest === "";
    const [isWholeDay, clocks] = [date.rest === "", zone ?? (() => 0)];
    const midnight = startOfDay(date.midnight, clocks);
    const at = isWholeDay ? midnight : momentOf(date.midnight + time.ms, clocks);
    if (at === undefined) throw new InputError(`"${text}" does not exist: the clocks skip that hour`);
    const day = new Date(date.midnight).toISOString().slice(0, 10);
    return { at, day, isExact: zone !== undefined && !isWholeDay, isWholeDay, midnight };
  }

  /** What the starts that were read need a person to know, or to answer. */
  get findings(): { readonly notes: string[]; readonly question: OpenQuestion | undefined } {
    const notes = [];
    let question;
    if (this.#withoutZone !== undefined && this.#zone !== undefined) {
      notes.push(`Times without a zone are read as ${this.#zoneName}.`);
    } else if (this.#withoutZone !== undefined) {
      question = new OpenQuestion("zone", `times such as "${this.#withoutZone}" have no time zone`);
    }
    if (this.#ambiguous !== undefined) {
      question = new OpenQuestion(
        "dateOrder",
        `"${this.#ambiguous}" may begin with the day or with the month`,
      );
    }
    if (this.#lacksTime) notes.push(STARTS_WITH_ITS_DAY);
    return { notes, question };
  }

  #readDate(text: string): { midnight: number; rest: string } | undefined {
    const found = findDate(text);
    if (found === undefined) return undefined;
    const order = found.isOrderOpen ? (this.#dateOrder ?? orderOf([text])) : "dmy";
    if (order === undefined && found.day !== found.month) this.#ambiguous ??= found.text;
    const [month, day] = order === "mdy" ? [found.day, found.month] : [found.month, found.day];
    const date = new Date(Date.UTC(found.year, month - 1, day));
    if (date.getUTCMonth() !== month - 1 || date.getUTCDate() !== day) return undefined;
    return { midnight: date.getTime(), rest: found.rest };
  }
}

/** A start of a service, which always names its zone. @throws InputError */
export function exactStart(text: string): Start {
  const start = new StartReader({}).read(text);
  if (start.isExact) return start;
  throw new InputError(`"${text}" lacks its time or its zone`);
}

/** Undefined if no date shows the order, or if the dates contradict each other. */
function orderOf(texts: readonly string[]): TimeOptions["dateOrder"] {
  const dates = texts
    .flatMap((text) => findDate(text.replace(WEEKDAY, "")) ?? [])
    .filter((date) => date.isOrderOpen);
  const isDayFirst = dates.some((date) => date.day > 12);
  const isMonthFirst = dates.some((date) => date.month > 12);
  if (isDayFirst === isMonthFirst) return undefined;
  return isDayFirst ? "dmy" : "mdy";
}

/** Reads what follows a date. */
export function readTime(text: string): { ms: number; zone: string } | undefined {
  const parts = TIME.exec(text.replace(AFTER_TIME, "").replace(/(?<=:\d\d[ap])$/, "m"));
  if (parts === null) return undefined;
  const [hour = 0, minute = 0, second = 0, fraction = 0] = parts.slice(1, 5).map((part) => Number(part ?? 0));
  const half = parts[5]?.toLowerCase();
  if (hour > (half === undefined ? 23 : 12) || minute > 59 || second > 59) return undefined;
  const hours = half === undefined ? hour : (hour % 12) + (half === "p" ? 12 : 0);
  const ms = ((hours * 60 + minute) * 60 + second) * 1000 + Math.floor(fraction * 1000 + 1e-6);
  return { ms, zone: parts[6] ?? "" };
}
