import { expect, test } from "vitest";
import { matchesWords } from "../../src/input/search.ts";

test.each([
  ["Arsenal – Chelsea", "chelsea arsenal"],
  ["Arsenal – Chelsea", "Arsenal vs. Chelsea"],
  ["Manchester City – Fulham", "man city"],
  ["Manchester United – Tottenham Hotspur", "spurs - man utd"],
  ["Tottenham – FC Barcelona", "spurs barca"],
  ["FC Bayern München", "bayern munich"],
  ["1. FC Köln", "koln"],
  ["1. FC Köln", "koeln"],
  ["İstanbul Başakşehir – Kasımpaşa", "istanbul KASIMPASA"],
  ["Bodø/Glimt – ŁKS Łódź", "bodo lodz"],
  ["Ολυμπιακός", "ΟΛΥΜΠΙΑΚΟΣ"],
  ["Newell's Old Boys", "newell’s"],
  ["浦和レッズ", "ﾚｯｽﾞ"],
  ["Arsenal – Chelsea", " "],
])("%s is found by %j", (text, query) => {
  expect(matchesWords(text, query)).toBe(true);
});

test.each(["man city", "spurs", "v"])("Manchester United is not found by %j", (query) => {
  expect(matchesWords("Manchester United", query)).toBe(false);
});
