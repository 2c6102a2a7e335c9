// Files as other sports keep them.
import { SPORTS } from "@quorumbook/betting-core";
import { SPORT } from "@quorumbook/betting-core/internal";
import { expect, test } from "vitest";
import { type FileOptions, readSourceFile, resultInWords, tableAsText } from "../src/index.ts";
import { readSport, sportInTitle } from "../src/sports/sport-words.ts";
import { signOf } from "../src/sports/signs.ts";
import { rowsOf, workbook } from "./workbook.ts";

/** Each match in words, or its first fault. All rows are of one day. */
async function read(header: string, rows: string, options: FileOptions = {}): Promise<string> {
  const file = `Date;${header}\n${rows.replaceAll(/^/gm, "2027-09-18;")}`;
  const { matches } = await readSourceFile(file, { zone: "UTC", ...options });
  const lines = matches.map(({ participants, result, counts, faults }) => {
    const parts = [
      participants.join(" v "),
      result && resultInWords(result, participants),
      result?.isDrawn && "drawn",
      counts,
    ];
    return faults?.[0]?.text ?? parts.filter(Boolean).join(", ");
  });
  return lines.join("\n");
}

test("each name and word of a sport means only that sport", () => {
  for (const sport of SPORTS) {
    const { names, words } = SPORT[sport];
    for (const word of [sport, ...Object.values(names), ...words])
      expect([word, readSport(word)]).toEqual([word, sport]);
  }
});

test.each([
  ["Handballkreis Nord", "handball"],
  ["nhl2027.csv", "iceHockey"],
  ["TossWinner", "cricket"],
  ["American Football League", "americanFootball"],
  ["Rugby & District Football League", "football"],
  ["Table tennis", "other"],
  ["Other matches", undefined],
  ["Triple Cup", undefined],
])("the title %s shows %s", (title, sport) => {
  expect(sportInTitle(title)).toBe(sport);
});

test.each([
  ["Rugby Sunday League", "Hill;Vale;2;6;2.6", false],
  ["Rugby Sunday League", "Hill;Vale;2;6.1;2.6", true],
  ["Rugby Sunday League", "Hill;Vale;1.5;;2.6", true],
  ["Pro League", "RFC Liège;RFC Seraing;2;3.4;3.6", false],
  ["Pro League", "Hill RFC;Vale RFC;1.5;21;2.6", true],
  ["NHL", "Hill;Vale;2;4;3", true],
  ["Rugby Sunday League", "Hill;Vale;2;3.4;3.6\nDale;Moor;1.1;9;21", false],
  ["Pro League", "Hill CC;Vale CC;2;3.4;3.6", true],
  ["Pro League", "Hill CC;Vale;2;3.4;3.6", false],
  ["Pro League", "Hill Handball;Vale Handball;2;3.4;3.6", true],
  ["Pro League", "Hill Football;Vale Football;1.5;21;2.6", false],
])("in the %s, the row %s speaks against football: %s", async (title, row, isAgainst) => {
  const { matches } = await readSourceFile(`Home;Away;1;X;2\n${row}`);
  expect(signOf(title, undefined, matches) !== undefined).toBe(isAgainst);
});

test.each([
  [{ type: "1x2", odds: [2, 3.4, 3.6] }, undefined],
  [{ type: "1x2", period: "firstHalf", odds: [2, 3.4, 3.6] }, "rugby"],
  [{ type: "1x2", odds: [1.5, 2.6] }, "rugby"],
  [{ type: "doubleChance", odds: [1.3, 1.3, 1.7] }, "rugby"],
])("only a draw of the whole match overrules the word rugby: %j leaves %s", (market, sport) => {
  const markets = [{ type: "total", odds: [1.9, 1.9] }, market];
  const match = { participants: ["Hill", "Vale"], markets };
  expect(signOf("Rugby Sunday League", undefined, [match as never])?.sport).toBe(sport);
});

test.each([
  ["Match;Result", "Hill v Vale;2-1", ", final 2-1"],
  ["Begegnung", "Hill - Vale (verlegt)", ", postponed"],
  ["Game;Matchup", "7;Vale @ Hill", ""],
  ["Match", "Hill vs Vale, 2nd Test", ""],
  ["Match", "U13: Hill v Vale\nU15: Hill v Vale", "\nHill v Vale"],
  ["Fixture", "Hill 24-7 Vale", ", final 24-7"],
  ["Opponent;H/A;Result", "Hill;A;W 3-1", ", final 1-3"],
  ["Opponent;Venue;Result", "Hill;Away;L 3-1", ", final 3-1"],
  ["Opponent;Result", "at Hill;L, 1-3 OT", ", final 3-1, overtime"],
  ["Opposition;Result", "Hill (A);Won by 5 wickets", ", final, won by Vale"],
  ["Opponent;;GF;GA", "Hill;@;5;2", ", final 2-5"],
  ["Visitor;PTS;Home;PTS", "Vale;99;Hill;101", ", final 101-99"],
  ["Heim;Gast;Ergebnis;Halbzeitergebnis", 'Hill;Vale;="43:20";="22:10"', ", final 43-20 (22-10)"],
  ["Home;Away;Score", "Hill;Vale;28:25 (14:12)", ", final 28-25 (14-12), unsaid"],
  ["Home;Away;Score", "Hill;Vale;4:3 (1:1, 2:1, 1:1)", ", final 4-3, unsaid"],
  ["Home;Away;Score", "Hill;Vale;2:0 (25:20, 25:18)", ", final 50-38, 2-0 in sets"],
  ["Player 1;Player 2;Score", "Hill;Vale;7-6(5) 0-6 6-4", ", final 13-16, 2-1 in sets"],
  ["Home;Away;Score", "Hill;Vale;13-12OT", ", final 13-12, overtime"],
  ["Home;Away;Score;Over Time?", "Hill;Vale;13-12;Y", ", final 13-12, overtime"],
  ["Home;Away;Result", "Hill;Vale;Vale won by 7 runs", ", final, won by Vale"],
  ["Home;Away;Result", "Hill;Vale;Match drawn", ", final, drawn"],
  ["Home;Away;Result;Winner", "Hill;Vale;tie;Hill", ", final, won by Hill"],
  ["Home;Away;Result;Winner", "Hill;Vale;no result;NA", ", abandoned"],
  ["Home;Away;Home score;Away score;Result", "Hill;Vale;14;17;-3", ", final 14-17"],
])("%s with %s is Hill v Vale%s", async (header, row, result) => {
  expect(await read(header, row, { team: "Vale" })).toBe(`Hill v Vale${result}`);
});

test.each([
  ["Opponent;H/A;Result", "Hill;A;3-1", "may begin with either side"],
  ["Match;Result", "Vale @ Hill;3-1", "may begin with either side"],
  ["Match;Result", "Hill 2-1 Vale;3-1", "differs from the score"],
  ["Opponent;Venue", "Hill;Hill Park", "does not say who is at home"],
  ["Opponent;H/A;W/L;For;Against", "Hill;A;W;1;3", "does not fit the score"],
  ["Home;Away;Score", "Hill;Vale;4:3 (1:1, 2:1, 0:1)", "parts that add up"],
  ["Home;Away;Score", "Hill;Vale;1-1 (4-3)", "parts that add up"],
  ["Home;Away;Score;HT", "Hill;Vale;3-1 (1-0);0-0", "differs from the rest"],
  ["Home;Away;Result;Winner", "Hill;Vale;Hill won;Vale", "differs from the rest"],
  ["Home;Away;HG;AG;Result", "Hill;Vale;2;1;A", "differs from the goals"],
  ["Home;Away;FTHG;FTAG;FTR", "Hill;Vale;2;1;D", "the letter for 2-1"],
])("%s with %s is refused: %s", async (header, row, cause) => {
  expect(await read(header, row, { team: "Vale" })).toContain(cause);
});

test("a match that both teams list is one, and a list without its team is asked for it", async () => {
  expect(await read("Team;Opponent;Site;Result", "Vale;Hill;Away;L 1-3\nHill;Vale;Home;W 3-1")).toBe(
    "Hill v Vale, final 3-1",
  );
  await expect(read("Opponent;H/A", "Hill;H")).rejects.toMatchObject({ needs: "team" });
});

test("cells correct a misleading title", async () => {
  await expect(read("Match;Hosts;Guests", "1;Hill;Vale")).rejects.toThrow("are not understood");
  expect(await read("Home;Away;Winner", "Hill;Vale;1\nPort;Mill;0")).toBe("Hill v Vale\nPort v Mill");
});

test("Week is the round, and a time in ET has its zone", async () => {
  const { matches } = await readSourceFile("Week,Date,Start (ET),Away,Home\n1,2027-09-13,8:15p,Vale,Hill");
  expect(matches).toMatchObject([{ round: "1", start: { at: Date.parse("2027-09-14T00:15Z") } }]);
});

test("a merged cell holds for each of its matches, but a statement has it once", async () => {
  const rows = rowsOf([
    ["Date", "Time", "Home", "Away"],
    ["Round 1"],
    ["2027-09-18", "15:00", "Hill", "Vale"],
    ["", "", "Port", "Mill"],
    ["", "", "Moor", "Quay"],
  ]);
  const merged = ["A2:D2", "A3:A1048576", "B3:B4"].map((ref) => `<mergeCell ref="${ref}"/>`).join("");
  const file = workbook("", {
    "xl/worksheets/sheet1.xml": `<worksheet><sheetData>${rows}</sheetData><mergeCells>${merged}</mergeCells></worksheet>`,
  });
  const { matches, notes } = await readSourceFile(file, { zone: "UTC" });
  expect(matches.map(({ start }) => start?.at)).toEqual(
    ["15", "15", "00"].map((hour) => Date.parse(`2027-09-18T${hour}:00Z`)),
  );
  expect(notes).toContain("Rows with only a heading are not read: 2.");
  expect(await tableAsText(file)).toContain("\n,,Port");
});

test("a cell that shows a fraction has fractional odds, and hidden and struck-out rows are named", async () => {
  const rows = rowsOf([
    ["Home", "Away", "1", "X", "2"],
    ["Hill", "Vale", 2.5, 3, 8 / 11],
    ["Port", "Mill", 2.5, 3, 2.9],
    ["Moor", "Quay"],
  ])
    .replaceAll(/r="[CD]2"/g, '$& s="1"')
    .replace('r="E2"', '$& s="2"')
    .replace('r="3"', '$& hidden="1"')
    .replace('r="A4"', '$& s="3"');
  const styles = `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="??/??"/></numFmts>
    <fonts><font><strike val="0"/></font><font><strike/></font></fonts>
    <cellXfs><xf fontId="0"/><xf numFmtId="12"/><xf numFmtId="164"/><xf fontId="1"/></cellXfs></styleSheet>`;
  const { matches, notes } = await readSourceFile(workbook(rows, { "xl/styles.xml": styles }));
  expect(matches.map(({ markets }) => markets?.[0]?.odds)).toEqual([
    [3.5, 4, 1 + 8 / 11],
    [2.5, 3, 2.9],
    undefined,
  ]);
  expect(notes).toEqual([
    "These rows are hidden, but are read like all others: 3.",
    "These rows have struck-out cells, but are read like all others: 4.",
  ]);
});
