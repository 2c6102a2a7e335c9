// iCalendar. The sides stand in the free text of an event's title, and later the score does too.
import { checkRows, cleanText, filledLines, InputError, someOf } from "@quorumbook/server-kit/text";
import ICAL from "ical.js";
import { OwnZones } from "./own-zones.ts";
import { readTitles } from "./titles.ts";
import { type FormOptions, UnclearForm } from "../file-form.ts";
import { checkDepth } from "../files/limits.ts";
import type { Listing, Match, Start } from "../match.ts";
import { namesKnockOut } from "../text/knock-outs.ts";
import { withMark } from "../text/marks.ts";
import { refOfId } from "../text/names.ts";
import { StartReader, type TimeOptions } from "../text/starts.ts";
import { withUntimedProvisional } from "../text/untimed.ts";
import { eachAsWritten, withoutRegularTime } from "../formats/json.ts";

const LINES_MAX = 1_000_000;
/** The parser makes an object of each line, parameter and item of a list. This allows eight for each event. */
const VALUES_MAX = 400_000;
/** The line of a property that no match needs, such as a description. */
const UNREAD =
  /^(?!(?:BEGIN|END|SUMMARY|UID|STATUS|CATEGORIES|DTSTART|RRULE|RDATE|TZ[A-Z]+|X-WR-CALNAME|PRODID)[;:])[\w-]+[;:]/i;
/** A team's calendar marks the matches outside its league like this: `[FA]`, `[CL]`. */
const COMPETITION_CODE = /^\[(?!HOME|AWAY|HEIM)[A-Z]{2,4}\]$/;
const EXAMPLES = 5;

export function readCalendar(text: string, options: TimeOptions & FormOptions): Listing {
  const calendars = parse(text);
  const allOf = (name: string) => calendars.flatMap((calendar) => calendar.getAllSubcomponents(name));
  const events = allOf("vevent");
  if (events.length === 0) throw new InputError("this is a calendar, but it has no events");
  const [name = "", maker] = ["x-wr-calname", "prodid"].map(
    (field) => calendars[0] && textOf(calendars[0], field),
  );
  const key = refOfId(`calendar ${`${maker} ${name}`.slice(0, 500)}`);
  const patterns = options.titles ?? options.knownForms?.find((form) => form.key === key)?.titles ?? [];
  const summaries = events.map((event) => textOf(event, "summary"));
  const titles = readTitles(summaries, patterns);
  const leftOut = summaries.filter((_, at) => titles[at] === undefined);
  const form = {
    key,
    titles: patterns,
    examples: [...new Set([...leftOut, ...summaries])].slice(0, EXAMPLES),
  };
  const named = events.flatMap((event, at) => (titles[at] ? [{ event, ...titles[at] }] : []));
  if (named.length === 0) {
    const cause = patterns.length > 0 ? "fits the pattern" : "says plainly which side is at home";
    throw new UnclearForm(`no title of this calendar ${cause}. It has ${quoted(leftOut)}`, form);
  }
  const [starts, zones] = [new StartReader(options), new OwnZones(allOf("vtimezone"))];
  const read = eachAsWritten(
    named,
    ({ event, participants, competition, score, mark, unread: words }, place) => {
      if (event.hasProperty("rrule")) throw new InputError("an event that repeats cannot be a match");
      const [id, status] = [textOf(event, "uid"), textOf(event, "status").toUpperCase()];
      const match: Omit<Match, "place"> = {
        ref: id === "" ? undefined : refOfId(id),
        competition,
        participants,
        start: startOf(event, starts, zones),
        ...(status === "TENTATIVE" && { isProvisional: true }),
      };
      if (mark === "extraTime") return { ...match, ...withoutRegularTime(place) };
      // Calendars also cancel the event of a match that is only postponed.
      if (status === "CANCELLED")
        return withMark(match, mark === "postponed" || mark === "awarded" ? mark : "cancelled", place);
      // A calendar never says what its scores count.
      const mayBeCup =
        namesKnockOut(competition ?? name, textOf(event, "categories"), ...words) ||
        words.some((word) => COMPETITION_CODE.test(word));
      const counts = mayBeCup ? "perhapsExtraTime" : "unsaid";
      const scored = score && ({ result: { state: "final", score }, counts } as const);
      return withMark({ ...match, ...scored }, mark, place);
    },
  );
  const matches = withUntimedProvisional(read);
  const { notes, question } = starts.findings;
  const unread = [...new Set(named.flatMap((title) => title.unread))];
  if (patterns.length > 0) notes.push(`Titles are read as you said: ${quoted(patterns)}.`);
  if (unread.length > 0) notes.push(`These words in titles are not read: ${someOf(unread, 30)}.`);
  if (leftOut.length > 0)
    notes.push(
      `Events that are not understood as a match are left out: ${leftOut.length}, such as ${quoted(leftOut)}.`,
    );
  return {
    format: "a calendar",
    origin: "published",
    source: "calendar",
    matches,
    hasHalfTime: false,
    competition: name || undefined,
    notes,
    question,
    form,
  };
}

function quoted(texts: readonly string[]): string {
  const different = [...new Set(texts)].map((text) => `"${text.slice(0, 80)}"`);
  return someOf(different, EXAMPLES, 82);
}

/** A file may hold several calendars. */
function parse(text: string): ICAL.Component[] {
  const lines: string[] = [];
  let [depth, events, count, values] = [0, 0, 0, 0];
  let isRead = true;
  for (const { text: line } of filledLines(text.trim())) {
    if (++count > LINES_MAX)
      throw new InputError("the calendar has more than a million lines. Split it into smaller files");
    // A line that begins with a blank continues the one before it.
    if (!/^\s/.test(line)) isRead = !UNREAD.test(line);
    if (!isRead) continue;
    if (/^BEGIN:/i.test(line)) checkDepth(++depth);
    else if (/^END:/i.test(line)) depth--;
    if (/^BEGIN:VEVENT/i.test(line)) checkRows(++events);
    if ((values += line.split(/[,;]/, VALUES_MAX + 1).length) > VALUES_MAX)
      throw new InputError("the calendar has more than 400 000 values. Split it into smaller files");
    // Blanks at the end of a line count only in free text, which may go on in the next line.
    lines.push(/^(SUMMARY|X-WR|UID|\s)/i.test(line) ? line : line.trimEnd());
  }
  try {
    const parsed = ICAL.parse(lines.join("\n")) as unknown[];
    const all = (typeof parsed[0] === "string" ? [parsed] : parsed) as unknown[][];
    return all.map((calendar) => new ICAL.Component(calendar));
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

function startOf(event: ICAL.Component, starts: StartReader, zones: OwnZones): Start {
  const property = event.getFirstProperty("dtstart");
  if (property === null) throw new InputError("the event has no start");
  const written = String((property.toJSON() as unknown[])[3]).replace(/T::$/, "");
  const zone = property.getFirstParameter("tzid") as string | undefined;
  if (zone === undefined || !/T[\d:]+$/.test(written)) return starts.read(written);
  if (!zones.has(zone)) return starts.read(`${written} ${zone}`);
  return { at: zones.momentOf(zone, written), day: written.slice(0, 10), isExact: true, isWholeDay: false };
}
