import { describe, expect, it } from "vitest";
import { readFixturesCsv } from "../../src/features/fixtures/fixtures-csv.ts";

const PLAIN = `ref,competition,home,away,startsAt,inPlay,type,line,odds,margin
m1,League,Köln,Mainz,2027-08-14T14:00:00Z,true,1x2,,1.95 - 4.1,50000
m1,League,Köln,Mainz,2027-08-14T14:00:00Z,true,handicap,-0.25,1.9 1.95,
`;

describe("fixtures from CSV", () => {
  it.each([
    ["plain", PLAIN],
    ["with semicolons and decimal commas", PLAIN.replaceAll(",", ";").replaceAll(".", ",")],
    [
      "with tabs, CRLF, a mark and a title",
      `\uFEFFSaturday\n\n${PLAIN}`.replaceAll(",", "\t").replaceAll("\n", "\r\n"),
    ],
    ["with capitals and decomposed letters", PLAIN.replace("true,1x2", "TRUE,1X2").normalize("NFD")],
    ["with a local time", PLAIN.replace("T14:00:00Z", " 16:00 +02:00")],
    [
      "with a list of participants",
      PLAIN.replace("home,away", "participants").replaceAll("Köln,", "Köln | "),
    ],
  ])("are the same %s", async (_way, csv) => {
    expect((await readFixturesCsv(Buffer.from(csv))).map(({ fixture }) => fixture)).toStrictEqual([
      {
        ref: "m1",
        competition: "League",
        participants: ["Köln", "Mainz"],
        startsAt: "2027-08-14T14:00:00.000Z",
        inPlay: true,
        markets: [
          { type: "1x2", pricing: { odds: [1.95, null, 4.1], margin: 50_000 } },
          { type: "handicap", line: -0.25, pricing: { odds: [1.9, 1.95] } },
        ],
      },
    ]);
  });

  it.each([
    ["m1,", "m 1,", "row 2, column ref"],
    [":00Z", ":00", "row 2, column startsAt"],
    ["08-14", "02-30", "row 2, column startsAt"],
    ["Mainz", "Bonn", 'row 3, column away: "Mainz" differs from row 2'],
    ["handicap", "corners", "row 3, column type"],
    ["1.9 1.95", '"1,9 1,95"', "row 3, column odds"],
    ["1.9 1.95", "0.9 1.95", "row 3, column odds"],
    ["50000", "500.50", "row 2, column margin"],
  ])("are refused if %s becomes %s", async (good, bad, message) => {
    await expect(readFixturesCsv(PLAIN.replace(good, bad))).rejects.toThrow(message);
  });
});
