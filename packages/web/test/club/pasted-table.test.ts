import { expect, test } from "vitest";
import { readPastedTable } from "../../src/club/pasted-table.ts";

const MEMBERS = [
  { id: "1", username: "ann7" },
  { id: "2", username: "jk", shownName: "Jürgen K." },
];

test.each([
  "Pos\tName\t1\t2\tTotal\r\n1.\tann7\t4\t8,5\t12,5\r\n2.\tJürgen K.\t0\t-3\t-3\r\n",
  '1,ann7,"12,5"\n2,jk,-3',
  "Rank\tUser\tPoints\tExact\tWeeks\n1\tann7\t12.5\t9\t17\n2\tjk\t-3\t4\t17",
  "Rank User Points Exact\n1 ann7 12.5 9\n2 jk -3 4",
  "Our table\n\nName;Punkte;Vorwoche\nann7;12,5;8\n;;\njk;-3;0",
  "Season 2026\n\nPoints,Name,Rank\n12.5,ann7,1\n-3,jk,2",
  "| Name | Pts |\n| --- | --- |\n| ann7 | 12.5 |\n| jk | -3 |",
  "ann7\t12,5\njk\t-3",
  "ann7, 12,5\njk, -3",
  "1. Ann7: 12.5 pts\n\n2. jurgen k. −3 Punkte",
])("a table is read from %j", (text) => {
  expect(readPastedTable(text, MEMBERS).rows).toMatchObject([
    { userId: "1", points: 12.5 },
    { userId: "2", points: -3 },
  ]);
});

test("no row is guessed or dropped", () => {
  const { rows } = readPastedTable("ann7 Smith 4\nann7 1,234\njk 3\nJürgen K. 5\nann7", MEMBERS);
  expect(rows.map((row) => "fault" in row && row.fault)).toEqual([
    "unknown",
    "noPoints",
    false,
    "twice",
    "noPoints",
  ]);
});

test("a name may have numbers and emoji, and one that fits two members gets no points", () => {
  const members = ["Ben", "Ben 2", "1. FC Tom & Jo", "Ann ⚽", "René", "Rene"].map((shownName, at) => ({
    id: shownName,
    username: `member${at}`,
    shownName,
  }));
  const { rows } = readPastedTable("1. Ben 2 14\n2. Ben 2\n3. 1. FC Tom & Jo 9\nAnn ⚽ 3\nRene 1", members);
  expect(rows.map((row) => ("fault" in row ? row.fault : row.userId))).toEqual([
    "Ben 2",
    "Ben",
    "1. FC Tom & Jo",
    "Ann ⚽",
    "unclear",
  ]);
});

test.each([
  ["1. ann7 87 +3\n2. jk 62 -1", 2],
  ["1,ann7,7,87\n2,jk,1,62", 3],
  ["87 ann7 1\n62 jk 2", 0],
  ["Name,Points,Total\nann7,3,87\njk,1,62", 2],
  ["Name,Wins\nann7,87\njk,62", 1],
  ["Name Exact Points won\nann7 3 87\njk 1 62", 3],
  ["Name\tExact\tPoints\n1\tann7\t3\t87\n2\tjk\t1\t62", 3],
])("%j asks for its column", (text, place) => {
  expect(readPastedTable(text, MEMBERS).rows).toMatchObject([{ fault: "noColumn" }, { fault: "noColumn" }]);
  expect(readPastedTable(text, MEMBERS, place).rows).toMatchObject([{ points: 87 }, { points: 62 }]);
});

test.each(["ann7\t1 234", "ann7\t1\u202F234", "ann7 1\u00A0234"])("%j has one number", (text) => {
  expect(readPastedTable(text, MEMBERS).rows).toMatchObject([{ points: 1_234 }]);
});

test("what the reader of sheets refuses has its cause", () => {
  expect(readPastedTable('Name,Points\nann7,"12', MEMBERS).fault).toContain("quote");
});
