// Dates as sheets and statements write them.

const MONTHS = "january february march april may june july august september october november december".split(
  " ",
);
const WEEKDAY = /^(mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? /i;
const YEAR_FIRST = /^(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?!\d)|^(\d{4})(\d\d)(\d\d)(?!\d)/;
const YEAR_LAST = /^(\d\d?)[-/.](\d\d?)[-/.](\d{4}|\d\d)(?!\d)/;
const DAY_AND_MONTH = /^(\d\d?)(?:st|nd|rd|th|\.)?[ -]([a-z]{3,})\.?(?:,?[ -]|,)(\d{4}|\d\d)(?![\d:])/i;
const MONTH_AND_DAY = /^([a-z]{3,})\.? (\d\d?)(?:st|nd|rd|th)?(?:,? |,)(\d{4})(?!\d)/i;

/** The numbers of a date as they are written. The calendar may have no such day. */
export interface WrittenDate {
  readonly year: number;
  readonly month: number;
  readonly day: number;
  /** The form is that of 01/02/2027, whose first number is given as the day, but may be the month. */
  readonly isOrderOpen: boolean;
  readonly text: string;
  /** What follows, such as a time. */
  readonly rest: string;
}

/** The date with which a text begins: `2027-08-14`, `20270814`, `14.08.27`, `Sat 14 Aug 2027` or `Aug 14, 2027`. */
export function findDate(text: string): WrittenDate | undefined {
  const bare = text.replace(WEEKDAY, "");
  let parts = YEAR_FIRST.exec(bare);
  if (parts !== null) return dateOf(parts, parts[1] ?? parts[4], parts[2] ?? parts[5], parts[3] ?? parts[6]);
  if ((parts = YEAR_LAST.exec(bare)) !== null)
    return { ...dateOf(parts, parts[3], parts[2], parts[1]), isOrderOpen: true };
  if ((parts = DAY_AND_MONTH.exec(bare)) !== null) return withNamedMonth(parts, parts[2], parts[1]);
  if ((parts = MONTH_AND_DAY.exec(bare)) !== null) return withNamedMonth(parts, parts[1], parts[2]);
  return undefined;
}

function withNamedMonth(found: RegExpExecArray, name = "", day = ""): WrittenDate | undefined {
  const month = MONTHS.findIndex((one) => one.startsWith(name.toLowerCase())) + 1;
  return month === 0 ? undefined : dateOf(found, found[3], month, day);
}

function dateOf(found: RegExpExecArray, ...parts: readonly (string | number | undefined)[]): WrittenDate {
  const [written = 0, month = 0, day = 0] = parts.map(Number);
  const year = written >= 100 ? written : written + (written < 90 ? 2000 : 1900);
  return { year, month, day, isOrderOpen: false, text: found[0], rest: found.input.slice(found[0].length) };
}
