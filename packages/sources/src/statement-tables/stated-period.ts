// The period that a statement states: in the lines above its table, or in the request, as for a CAMT.053 file.
import { type GridRow, InputError } from "@quorumbook/server-kit";
import { DAY_MS, findDate, readZone, type Zone } from "@quorumbook/server-kit/text";
import type { GivenPeriod } from "./shapes.ts";
import { timesIn, type WrittenTime } from "./written-times.ts";

/** With the word behind it, which may be a place such as Singapore. */
const ZONE_LABEL = /(?:time ?zone|zeitzone)\W*([\w-]+)?/i;
const PERIOD =
  /p[eé]r[ií]od|zeitraum|range|statement|auszug|ums[aä]tze|transactions|relevé|extracto|estratto/i;
const FROM = "from|since|start|starting|begin|von|vom|ab|beginn|du|début|desde|del|dal|van|vanaf";
const UNTIL = "to|until|till|through|thru|end|ending|ended|bis|bis zum|ende|au|fin|hasta|al|a|tot|t/m";
/** Only a label that says nothing else counts, because a rate or a card is valid "until" a date too. */
const labelOf = (words: string): RegExp =>
  new RegExp(
    `^\\W*((statement|period|date|datum|zeitraum) )*(${words})( ?(date|datum|of period))?\\W*$`,
    "i",
  );
const [FROM_LABEL, UNTIL_LABEL] = [labelOf(FROM), labelOf(UNTIL)];
/** A period whose first date is shortened, as in `Zeitraum: 01.08. - 14.08.2027`, still states its end. */
const SHORTENED_LABEL = /(period|zeitraum)\D*\d\d?[\p{L}\d. ]{0,12}([-–—]| to| bis)\s*$/iu;
const WHOLE_MONTH = /^\W*(?:statement )?(?:period|zeitraum|month)\W+(\p{L}+ \d{4})\W*$/iu;
const CREATED = /created|generated|exported|printed|downloaded|erstell|exportiert|généré|generado|generato/i;

export interface StatedPeriod {
  readonly from: WrittenTime | undefined;
  readonly until: WrittenTime;
  /** When the file was made. It cannot know of anything later. */
  readonly createdAt: WrittenTime | undefined;
  /** The zone that the file names for times without one. */
  readonly zone: Zone | undefined;
  /** How a date such as 01/02/2027 was read. */
  readonly isMonthFirst: boolean;
}

/** @throws InputError */
export function givenPeriod(given: GivenPeriod): StatedPeriod {
  const [from, until, createdAt] = [given.from, given.until, given.createdAt].map((text) => {
    const [time] = timesIn(text ?? "");
    if (text !== undefined && time === undefined)
      throw new InputError(`"${text}" in its period is not a date such as 2027-08-14`);
    return time;
  });
  return { from, until: until!, createdAt, zone: until!.zone ?? from?.zone, isMonthFirst: false };
}

/** @returns a reading for each order of day and month in which the lines state a period */
export function periodsAbove(above: readonly GridRow[]): StatedPeriod[] {
  const lines = above.map(({ cells }, at) => withTitles(cells, above[at - 1]?.cells ?? [])).map(withDays);
  return [false, true].flatMap((isMonthFirst) => periodIn(lines, isMonthFirst) ?? []);
}

/** Some banks write the labels in one row, and the dates below them. */
function withTitles(cells: readonly string[], before: readonly string[]): string {
  const hasTitles = /^\d/.test(cells[0] ?? "") && !/\d/.test(before.join(""));
  return cells.map((cell, at) => (hasTitles ? `${before[at] ?? ""} ${cell}` : cell)).join(" ");
}

/** Writes out a line such as `Period: August 2027`. */
function withDays(line: string): string {
  const date = findDate(`1 ${WHOLE_MONTH.exec(line)?.[1]}`);
  if (date === undefined) return line;
  const { year, month } = date;
  return `Period: ${year}-${month}-1 to ${year}-${month}-${new Date(Date.UTC(year, month, 0)).getUTCDate()}`;
}

function periodIn(lines: readonly string[], isMonthFirst: boolean): StatedPeriod | undefined {
  const dated = lines.map((line) => ({
    line,
    times: timesIn(line, isMonthFirst),
    isNamed: PERIOD.test(line),
  }));
  const ranges = dated.flatMap(({ line, times, isNamed }) => {
    const at = times.findIndex(
      ({ label }, place) =>
        place > 0 &&
        (UNTIL_LABEL.test(label) ||
          /^\s*[-–—]\s*$/.test(label) ||
          (isNamed && /^\W*((and|und)\W*)?$/i.test(label))),
    );
    return at < 0 ? [] : { line, isNamed, from: times[at - 1], until: times[at] };
  });
  const labelled = (label: RegExp, since = 0) =>
    dated.flatMap(({ times }) => times).find((time) => time.wall >= since && label.test(time.label));
  const range = ranges.find(({ isNamed }) => isNamed) ?? ranges[0];
  const { from, until } = range ?? {
    from: labelled(FROM_LABEL),
    until: labelled(UNTIL_LABEL) ?? labelled(SHORTENED_LABEL),
  };
  if (until === undefined || (from?.wall ?? 0) > until.wall) return undefined;
  const named =
    lines
      .filter((line) => line === range?.line || ZONE_LABEL.test(line))
      .flatMap((line) => line.match(/\b[a-z][\w/+:-]{2,}/gi) ?? [])
      .map((word) => readZone(word, { isAmongWords: true }))
      .find(Boolean) ??
    lines
      .flatMap((line) => ZONE_LABEL.exec(line)?.[1] ?? [])
      .map((word) => readZone(word))
      .find(Boolean);
  // What was created before the period began is not this file, but the account, for example.
  return {
    from,
    until,
    createdAt: labelled(CREATED, from && from.wall - (from.wall % DAY_MS)),
    zone: until.zone ?? from?.zone ?? named,
    isMonthFirst,
  };
}
