import { expect, test } from "vitest";
import { type FileOptions, readSourceFile, withForm } from "../src/index.ts";

const event = (title: string, start = ":20270814T140000Z") =>
  `BEGIN:VEVENT\nDTSTART${start}\nSUMMARY:${title}\nEND:VEVENT`;
const calendar = (...parts: string[]) =>
  `BEGIN:VCALENDAR\nX-WR-CALNAME:Club\n${parts.join("\n")}\nEND:VCALENDAR\n`;
const read = (titles: string[], options?: FileOptions) =>
  readSourceFile(calendar(...titles.map((title) => event(title))), options);
const SIDES = ["North", "South"];
const FINAL = { result: { state: "final", score: [2, 1] }, counts: "unsaid" };
const OF_A_CUP = { ...FINAL, counts: "perhapsExtraTime" };

test.each<[string, object]>([
  ["South at North", {}],
  ["[Away] South @ North", {}],
  ["First League - North - South", { competition: "First League" }],
  ["North - South - County Cup", { competition: "County Cup" }],
  ["Under 13: North v South", { competition: "Under 13" }],
  ["Matchday 3 | North vs. South", { competition: undefined }],
  ["[Postponed] North v South", { result: { state: "postponed" } }],
  ["North v South - P-P", { result: { state: "postponed" } }],
  ["CANCELLED: North vs South", { result: { state: "abandoned" } }],
  ["North - South (abgesagt)", { result: { state: "abandoned" } }],
  ["[Away Walkover] South at North", { isUnplayed: true, result: undefined }],
  ["North 3-0 South (awarded)", { isUnplayed: true, result: undefined, faults: [{ about: "result" }] }],
  ["North v South (TBC)", { isProvisional: true }],
  ["[FA] North - South (2-1)", OF_A_CUP],
  ["County Cup: North 2-1 South", OF_A_CUP],
  ["Semi-final: North 2-1 South", OF_A_CUP],
  ["[HOME] North 2-1 South", FINAL],
  ["North v South 2-1", FINAL],
  ["North 2 - 1 South", FINAL],
  ["North 2-1 South (n.V.)", { faults: [{ code: "extra_time" }] }],
])("the title %s is North against South", async (title, fields) => {
  expect((await read([title])).matches).toMatchObject([{ participants: SIDES, ...fields }]);
});

test.each([
  "Training @ Park",
  "Quiz at the Crown",
  "Raffle - bring a prize",
  "A - B - C",
  "East v West (A)",
  "Tickets: East v West",
])("%s is left out, and named", async (title) => {
  const { matches, notes } = await read(["[U9] North v South", title]);
  expect(matches).toHaveLength(1);
  expect(notes).toEqual([
    "These words in titles are not read: [U9].",
    expect.stringContaining(`1, such as "${title}"`),
  ]);
});

test("patterns say where the sides are, and hold for the next copy of the calendar", async () => {
  const titles = ["South (H)", "East (A) (2-1)", "Dinner"];
  await expect(read(titles)).rejects.toMatchObject({ form: { examples: titles } });
  const { form, matches } = await read(titles, {
    titles: ["{away} (H){home=North}", "{home} (A){away=North}"],
  });
  expect(matches.map(({ participants, result }) => [participants, result])).toEqual([
    [SIDES, undefined],
    [["East", "North"], undefined],
  ]);
  const knownForms = withForm([], form ?? { key: "" });
  expect((await read(["[Postponed] West (H)"], { knownForms })).matches).toMatchObject([
    { participants: ["North", "West"], result: { state: "postponed" } },
  ]);
  await expect(
    readSourceFile(calendar(event("West (H)")).replace("Club", "Other"), { knownForms }),
  ).rejects.toThrow("no title");
});

test.each(["{home} v", "{home}{away}", "{home} v {away} {away}", "{home} v {away} {venue}"])(
  "the pattern %s is refused",
  async (pattern) => {
    await expect(read(["A v B"], { titles: [pattern] })).rejects.toThrow("needs {home} and {away} once each");
  },
);

test("blanks at the ends of lines, and a second calendar in the file, lose no event", async () => {
  const one = calendar(event("North v South")).replaceAll("\n", " \n");
  expect((await readSourceFile(one + one)).matches).toMatchObject([
    { participants: SIDES },
    { participants: SIDES },
  ]);
});

const period = (from: string, offset: string, rule: string) =>
  `BEGIN:STANDARD\nDTSTART:${from}\nTZOFFSETFROM:+0000\nTZOFFSETTO:${offset}\nRRULE:${rule}\nEND:STANDARD`;
const zone = (...periods: string[]) => `BEGIN:VTIMEZONE\nTZID:Own\n${periods.join("\n")}\nEND:VTIMEZONE`;

test.each([
  [
    "Europe/Berlin",
    period("16010101T030000", "+0100", "FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=10"),
    period("16010101T020000", "+0200", "FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3"),
  ],
  [
    "America/New_York",
    period("19671029T020000", "-0500", "FREQ=YEARLY;BYMONTH=10;BYDAY=-1SU;UNTIL=20061029T060000Z"),
    period("20070311T020000", "-0400", "FREQ=YEARLY;BYMONTH=3;BYDAY=2SU"),
    period("20071104T020000", "-0500", "FREQ=YEARLY;BYMONTH=11;BYDAY=SU;BYMONTHDAY=1,2,3,4,5,6,7"),
  ],
])(
  "a calendar's own rules for %s agree with the engine's on each day of a year",
  async (name, ...periods) => {
    const days = Array.from({ length: 365 }, (_, day) =>
      new Date(Date.UTC(2027, 0, day + 1)).toJSON().slice(0, 10).replaceAll("-", ""),
    );
    const startsIn = async (id: string) => {
      const events = days.map((day) => event("A v B", `;TZID=${id}:${day}T150000`));
      return (await readSourceFile(calendar(zone(...periods), ...events))).matches.map(
        ({ start }) => start?.at ?? id,
      );
    };
    expect(await startsIn("Own")).toEqual(await startsIn(name));
  },
);

test("a zone that changes every hour is refused without being worked out", async () => {
  const file = calendar(
    zone(period("16010101T000000", "+0100", "FREQ=HOURLY")),
    event("A v B", ";TZID=Own:20270814T150000"),
  );
  expect((await readSourceFile(file)).matches[0]?.faults?.[0]?.text).toContain("not yearly");
});

test.each([
  ["its name", calendar(event("North 2-1 South")).replace("Club", "DFB-Pokal")],
  ["an event's category", calendar(event("North 2-1 South\nCATEGORIES:Play-offs"))],
])("a calendar's score may count extra time if %s is that of a cup", async (_, text) => {
  expect((await readSourceFile(text)).matches).toMatchObject([OF_A_CUP]);
});
