import { expect, test } from "vitest";
import { EXAMPLE_QUIZ } from "../../src/quiz/example-quiz.ts";
import { readQuestions } from "../../src/quiz/read-questions.ts";

test.each([
  "Red, or blue? [30s]\nRed\n*Blue",
  "\uFEFF\r\nRed, or blue? [30 s]\r\n- Red\r\n- Blue *\r\n \r\n",
  "Red, or blue? [30s]\nRed\nBlue\nANSWER: B",
  "Red, or blue? [30s]\nRed\nBlue (correct)",
  "Red, or blue? [30s]\nRed\n✓ Blue",
  "Red, or blue? [30s]\nRed\nBlue ✔️",
  "**Red, or blue?** [30s]\nRed\n**Blue**",
  "Red, or blue? [30s]\n- Red\n- **Blue** ✅",
  "Red, or blue? [30s] | Red | *Blue",
  "Red, or blue? [30s]\tRed\t*Blue\t\t\n\t\t\t\t",
  'Question\tA\tB\tAnswer\tSeconds\n"Red,\nor blue?"\tRed\tBlue\tblue\t30',
  'Question,Option 1,Option 2,Correct,Time,Notes\n"Red, or blue?",Red,Blue,B,30s,easy',
  "My quiz\n\tQuestion - max 120 characters\tAnswer 1\tAnswer 2\tAnswer 3\tTime limit (sec)\tCorrect answer(s)\n1\tRed, or blue?\tRed\t\tBlue\t30\t3\n2\t\t\t\t\t\t",
])("reads %j", (text) => {
  expect(readQuestions(text)).toMatchObject([
    { question: "Red, or blue?", answers: ["Red", "Blue"], correct: [1], seconds: 30 },
  ]);
});

test("marks are optional, and other stars, signs and quotes stay text", () => {
  expect(readQuestions("Which?\n-1\n80s\n\nWhich?\nA*\n*B*\n**")).toMatchObject([
    { answers: ["-1", "80s"], correct: [] },
    { answers: ["A*", "B*", "*"], correct: [1, 2] },
  ]);
  expect(readQuestions('"Help" is by?\tThe "Who"\t*Others')).toMatchObject([
    { question: '"Help" is by?', answers: ['The "Who"', "Others"] },
  ]);
  expect(readQuestions("Rain?\nYes ✅\nNo ❌\n\nWhich?\n✓\nCorrect")).toMatchObject([
    { answers: ["Yes ✅", "No ❌"], correct: [] },
    { answers: ["✓", "Correct"], correct: [] },
  ]);
  expect(readQuestions(" \n")).toEqual([]);
});

test.each([
  ["One?\nA\nB\n\nTwo?\nA", 5, "two answers"],
  ["One?\nA\nB\nTwo?\nC\nD", 4, "empty line"],
  ["One?\tA\tB\n\nTwo?\tA\tB\ta", 3, "twice"],
  ["One?\tA\tB\n\tA\tB", 2, "question is missing"],
  ['One?\tA\tB\n"Two?\tA\tB', 2, "quote"],
  ["One?\n* A\n* B", 1, "Every answer"],
  ["One? [2s]\nA\nB", 1, "countdown"],
  ["One?\nA\nB\nAnswer: C", 1, "not among"],
  ["Question;A;B;Correct\n1 + 1?;2;3;2", 2, "its position"],
  [`One?\nA\n${"B".repeat(201)}`, 1, "200 characters"],
  ["One?|A|B\n".repeat(300), 201, "200 questions"],
])("names the bad line of list %#", (text, line, cause) => {
  expect(readQuestions(text).filter((entry) => "fault" in entry)).toEqual([
    { line, fault: expect.stringContaining(cause) },
  ]);
});

test("each question of the example has one marked answer", () => {
  expect(readQuestions(EXAMPLE_QUIZ).map((entry) => "correct" in entry && entry.correct.length)).toEqual([
    1, 1, 1, 1, 1,
  ]);
});
