// iCalendar. The sides stand in the free text of an event's title, and later the score does too.
import { cleanText, InputError } from "@quorumbook/server-kit/text";
import ICAL from "ical.js";
import type { Listing, Match, Start } from "../match.ts";
import { refOfId } from "../text/names.ts";
import { readScore } from "../text/results.ts";
import { StartReader, type TimeOptions } from "../text/starts.ts";
import { readZone } from "../text/zones.ts";
import { eachMatch, withoutRegularTime } from "./json.ts";

/** Tags in square brackets, flags and other pictures. */
const DECORATION = /\[[^\]]*\]|[\p{Extended_Pictographic}\p{Regional_Indicator}\u{E0020}-\u{E007F}]|\uFE0F/gu;
const EXTRA_TIME = /\((a\.?e\.?t\.?|p|pens?\.?|pso|n\.V\.|i\.E\.)\)/i;
const SCORE_BETWEEN = /^(.+) (\d{1,3} ?[-–:] ?\d{1,3}) (.+)$/;
const SCORE_BEHIND = / \((\d{1,3} ?[-–:] ?\d{1,3})\)$/;
const BETWEEN_SIDES = [/ vs?\.? /i, / @ | at /, / [-–—] /];
const TITLE_LENGTH_MAX = 500;

export function readCalendar(text: string, options: TimeOptions): Listing {
  const calendar = parse(text);
  const starts = new StartReader(options);
  const events = calendar.getAllSubcomponents("vevent");
  const named = events.filter((event) => readTitle(textOf(event, "summary")) !== undefined);
  if (named.length === 0)
    throw new InputError('no event of this calendar has a title such as "North v South"');
  const matches = eachMatch(named, (event, place): Omit<Match, "place"> => {
    if (event.hasProperty("rrule")) throw new InputError("an event that repeats cannot be a match");
    const title = textOf(event, "summary");
    const { participants = [], score } = readTitle(title) ?? {};
    const id = textOf(event, "uid");
    const match = { ref: id === "" ? undefined : refOfId(id), participants, start: startOf(event, starts) };
    if (textOf(event, "status") === "CANCELLED") return { ...match, result: { state: "abandoned" } };
    if (textOf(event, "status") === "TENTATIVE") return { ...match, isProvisional: true };
    if (EXTRA_TIME.test(title)) return { ...match, ...withoutRegularTime(place) };
    return { ...match, result: score && { state: "final", score } };
  });
  const { notes, question } = starts.findings;
  if (named.length < events.length)
    notes.push(`Events that name no two sides are left out: ${events.length - named.length}.`);
  const competition = textOf(calendar, "x-wr-calname") || undefined;
  return {
    format: "a calendar",
    origin: "published",
    source: "calendar",
    matches,
    hasHalfTime: false,
    competition,
    notes,
    question,
  };
}

function parse(text: string): ICAL.Component {
  try {
    return ICAL.Component.fromString(text.trim());
  } catch (error) {
    throw new InputError(
      `the calendar is damaged: ${error instanceof Error ? error.message.slice(0, 200) : ""}`,
    );
  }
}

function textOf(component: ICAL.Component, property: string): string {
  const value = component.getFirstPropertyValue(property);
  return typeof value === "string" ? cleanText(value) : "";
}

function readTitle(title: string) {
  const plain = cleanText(
    title.slice(0, TITLE_LENGTH_MAX).replaceAll(DECORATION, " ").replace(EXTRA_TIME, " "),
  );
  const [, home, between = "", away] = SCORE_BETWEEN.exec(plain) ?? [];
  if (home !== undefined && away !== undefined && readScore(between) !== undefined) {
    return { participants: [home, away], score: readScore(between) };
  }
  const score = readScore(SCORE_BEHIND.exec(plain)?.[1] ?? "");
  const names = plain.replace(SCORE_BEHIND, "");
  const sides = BETWEEN_SIDES.map((separator) => names.split(separator));
  const found = sides.findIndex(({ length }) => length === 2);
  const participants = sides[found];
  // "South @ North" names the visitors first, and does not say in which order its score is.
  return (
    participants && (found === 1 ? { participants: participants.toReversed() } : { participants, score })
  );
}

function startOf(event: ICAL.Component, starts: StartReader): Start {
  const property = event.getFirstProperty("dtstart");
  if (property === null) throw new InputError("the event has no start");
  const written = String((property.toJSON() as unknown[])[3]).replace(/T::$/, "");
  const zone = property.getFirstParameter("tzid") as string | undefined;
  if (zone === undefined || !/T[\d:]+$/.test(written)) return starts.read(written);
  const isDefinedHere = readZone(zone) === undefined && event.getTimeZoneByID(zone) !== null;
  if (!isDefinedHere) return starts.read(`${written} ${zone}`);
  const at = (property.getFirstValue() as ICAL.Time).toUnixTime() * 1000;
  return { at, day: written.slice(0, 10), isExact: true, isWholeDay: false };
}
