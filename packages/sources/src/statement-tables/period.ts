// The time for which a statement is evidence. A file says so itself, or else its rows show the least that it covers.
import type { GridRow } from "@quorumbook/server-kit";
import { DAY_MS, readZone, type Zone } from "@quorumbook/server-kit/text";
import type { GivenPeriod } from "./shapes.ts";
import { givenPeriod, periodsAbove, type StatedPeriod } from "./stated-period.ts";
import { daysOf, placeOfDates } from "./transfer.ts";
import { endOf, startOf, timesIn } from "./written-times.ts";

const UTC: Zone = () => 0;
const MINUTE_MS = 60_000;
const EARLIEST_ZONE: Zone = () => 14 * 60 * MINUTE_MS;

export interface Table {
  readonly titles: readonly string[];
  readonly above: readonly GridRow[];
  readonly body: readonly GridRow[];
}

export interface Period {
  readonly isStated: boolean;
  /** Whether the caller has stated it, and not the file. */
  readonly isOfCaller: boolean;
  /** It begins no later than its first row. */
  readonly from: number;
  /** Where it is said to begin. An earlier row may only be backdated. */
  readonly statedFrom: number | undefined;
  /** It certainly reaches this far. */
  readonly until: number;
  /** It may reach this far, because its last day was not over when it was exported, or its last row has no time. */
  readonly untilAtMost: number;
  /** When the last day that it states begins. */
  readonly lastDay?: number;
  /** The zone of its days. */
  readonly zone: Zone;
}

/**
 * @param bookZone for a file that names no zone
 * @returns undefined if neither a period nor a dated row shows that the file covers any time
 * @throws InputError
 */
export function periodOf(
  table: Table,
  given: GivenPeriod | undefined,
  bookZone: string | undefined,
  now: number,
): Period | undefined {
  return periodInZone(table, given, zoneOfBook(bookZone) ?? UTC, now);
}

/**
 * The period as evidence after a restore. The clock of a file without a zone may be ahead of the book's, so it is read
 * in the zone where the day begins first. If the book names a zone, the start of a stated last day is believed in that
 * zone, so that a statement that includes the following day is enough.
 *
 * @throws InputError
 */
export function certainPeriodOf(
  table: Table,
  given: GivenPeriod | undefined,
  bookZone: string | undefined,
  now: number,
): Period | undefined {
  const period = periodOf(table, given, bookZone, now);
  if (period === undefined) return undefined;
  const earliest = periodInZone(table, given, EARLIEST_ZONE, now)?.until ?? period.until;
  const { zone, lastDay } = period;
  const wall = Math.floor((period.until + zone(period.until)) / DAY_MS) * DAY_MS;
  const believed =
    zoneOfBook(bookZone) === undefined
      ? earliest
      : Math.min(lastDay ?? earliest, startOf({ wall, zone }, zone));
  const until = Math.min(period.until, Math.max(earliest, believed));
  return { ...period, from: Math.min(period.from, until), until };
}

/** Undefined if the book names no zone, or only an abbreviation that has several meanings. */
function zoneOfBook(name: string | undefined): Zone | undefined {
  return name === undefined ? undefined : readZone(name);
}

function periodInZone(
  table: Table,
  given: GivenPeriod | undefined,
  assumedZone: Zone,
  now: number,
): Period | undefined {
  const readings = given === undefined ? periodsAbove(table.above) : [givenPeriod(given)];
  const stated = likeliest(readings, table, now);
  const zone = stated?.zone ?? assumedZone;
  const rows = spanOfRows(table, zone, now);
  if (stated === undefined)
    return rows && { ...rows, isStated: false, isOfCaller: false, statedFrom: undefined, zone };
  const { createdAt } = stated;
  const end = endOf(stated.until, zone);
  const lastRow = rows !== undefined && rows.until > end ? rows.untilAtMost : end;
  const untilAtMost = Math.min(lastRow, now, createdAt ? endOf(createdAt, zone) : now);
  const statedFrom = stated.from && Math.min(startOf(stated.from, zone), untilAtMost);
  const shown = [earliestExport(stated, given !== undefined, zone, now), rows?.until ?? statedFrom].filter(
    (time) => time !== undefined,
  );
  if (shown.length === 0) return undefined;
  const otherEnds = readings
    .filter((one) => one.until.wall !== stated.until.wall && fitsRows(one, table))
    .map(({ until }) => startOf(until, zone));
  const reach = Math.min(end, ...otherEnds, Math.max(...shown));
  const from = Math.min(statedFrom ?? reach, rows?.from ?? end, untilAtMost);
  const until = Math.min(untilAtMost, Math.max(from, reach));
  const [isOfCaller, lastDay] = [given?.byCaller === true, startOfLastDay(stated, zone)];
  return { isStated: true, isOfCaller, from, statedFrom, until, untilAtMost, lastDay, zone };
}

function startOfLastDay({ until }: Pick<StatedPeriod, "until">, zone: Zone): number {
  const day = Math.floor((until.wall - Number(until.hasTime)) / DAY_MS);
  return startOf({ ...until, wall: day * DAY_MS }, zone);
}

/**
 * A bank also writes "up to 14 August", or "up to 23:59", on a file that is exported on that day's morning.
 *
 * @param isExact whether an end at midnight can be believed
 * @returns undefined if the last day has not begun, so that the period says nothing about the export
 */
function earliestExport(
  { until, createdAt }: StatedPeriod,
  isExact: boolean,
  zone: Zone,
  now: number,
): number | undefined {
  if (createdAt) return startOf(createdAt, zone);
  const end = endOf(until, zone);
  const isMidnight = (until.wall + MINUTE_MS) % DAY_MS <= MINUTE_MS;
  if (until.hasTime && (isExact || !isMidnight) && end <= now) return end;
  const start = startOfLastDay({ until }, zone);
  return start <= now ? start : undefined;
}

/** Whether the period has all rows, if their days and months are in its order. */
function fitsRows({ from, until, isMonthFirst }: StatedPeriod, { body }: Table): boolean {
  const place = placeOfDates(body);
  return [...new Set(body.map(({ cells }) => cells[place] ?? ""))].every((cell) => {
    const [time] = timesIn(cell, isMonthFirst);
    if (time === undefined) return timesIn(cell, !isMonthFirst).length === 0;
    return (from?.wall ?? 0) < time.wall + DAY_MS && time.wall < until.wall + DAY_MS;
  });
}

/** Where day and month could be swapped, the period with more of the rows wins, then the shorter one, and then the more recent one. */
function likeliest(
  readings: readonly StatedPeriod[],
  { body }: Table,
  now: number,
): StatedPeriod | undefined {
  if (readings.length < 2) return readings[0];
  const dayOf = daysOf(body, now);
  const days = body.flatMap((row) => dayOf(row).day ?? []);
  const rowsIn = ({ from, until }: StatedPeriod): number =>
    days.filter((day) => (from?.wall ?? 0) < (day + 1) * DAY_MS && day * DAY_MS <= until.wall).length;
  const length = ({ from, until }: StatedPeriod): number => until.wall - (from ?? until).wall;
  const age = ({ until }: StatedPeriod): number => Math.abs(now - until.wall);
  const lacksStart = ({ from }: StatedPeriod): number => Number(from === undefined);
  return readings.toSorted(
    (one, other) =>
      lacksStart(one) - lacksStart(other) ||
      rowsIn(other) - rowsIn(one) ||
      length(one) - length(other) ||
      age(one) - age(other),
  )[0];
}

/** A row's time of day counts only with a zone. A row that is dated in the future is planned, and shows nothing. */
function spanOfRows(
  { titles, body }: Table,
  zone: Zone,
  now: number,
): Pick<Period, "from" | "until" | "untilAtMost"> | undefined {
  const [place, dayOf] = [placeOfDates(body), daysOf(body, now)];
  const ofTitle = /(^|[^a-z])(utc|gmt)\)?$/i.test(titles[place] ?? "") ? UTC : undefined;
  const byDay = Map.groupBy(body, (row) => dayOf(row).day);
  const spansOn = (day: number) =>
    byDay.get(day)!.flatMap(({ cells }) => {
      const [time] = [false, true].flatMap((isMonthFirst) => timesIn(cells[place] ?? "", isMonthFirst));
      const own = time?.zone ?? ofTitle;
      const isExact = time?.hasTime === true && own !== undefined;
      const start = startOf({ wall: day * DAY_MS + (isExact ? time.wall % DAY_MS : 0), zone: own }, zone);
      return start > now ? [] : { start, end: isExact ? start : Math.min(start + DAY_MS, now) };
    });
  const days = [...byDay.keys()]
    .filter((day) => day !== undefined)
    .filter((day) => day <= now / DAY_MS + 1)
    .sort((one, other) => one - other);
  // Zones differ by about a day, so the newest row that is not in the future is on one of the last three.
  const spans = [...new Set([...days.slice(0, 1), ...days.slice(-3)])].flatMap(spansOn);
  if (spans.length === 0) return undefined;
  return {
    from: spans.reduce((first, { start }) => Math.min(first, start), Infinity),
    until: spans.reduce((last, { start }) => Math.max(last, start), 0),
    untilAtMost: spans.reduce((last, { end }) => Math.max(last, end), 0),
  };
}
