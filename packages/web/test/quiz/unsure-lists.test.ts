import { expect, test } from "vitest";
import { readList, readQuestions } from "../../src/quiz/read-questions.ts";

const RIVER = "Which river runs through Vienna?";
const METAL = "Which metal is a liquid?";
const BIRD = "Which bird cannot fly?";
const ANSWERS = "Rhine\nDanube\nElbe";

test.each([
  [`${RIVER}\n${ANSWERS}\nb`, 5, "“Answer: b”"],
  [`${RIVER}\n${ANSWERS}\n(2)\n\n${METAL}\nTin\nMercury\n2`, 5, "“Answer: 2”"],
  [`${RIVER}\nYes\n*No\n\nHow many?\n1: 10\n2: 20\n2`, 8, "“Answer: 2”"],
  [`${RIVER}\n${ANSWERS}\nB) Danube`, 5, "“Answer: Danube”"],
  [`${RIVER}\n${ANSWERS}\n=> Danube`, 5, "“Answer: Danube”"],
  [`${RIVER}\n${ANSWERS}\n(Danube)`, 5, "“Answer: Danube”"],
  [`${RIVER}\n${ANSWERS}\nThe answer is Danube.`, 5, "“Answer: Danube”"],
  [`${RIVER}\n${ANSWERS}\nCorrect - Danube`, 5, "“Answer: Danube”"],
  [`Pytanie\tPierwsza\tDruga\tPoprawna\n${RIVER}\tRhine\tDanube\tB\n${BIRD}\tEmu\tSwift\tA`, 1, "header"],
  [`${RIVER}\nB\n${ANSWERS}\n\n${METAL}\nB\nTin\nMercury\n\n${BIRD}\nA\nEmu\nSwift`, 2, "“Answer: B”"],
  [`${RIVER}\n${ANSWERS}\nB\n\n${METAL}\nTin\nMercury\nB\n\n${BIRD}\nEmu\nSwift\nA`, 5, "“Answer: B”"],
  ...["|", "\t", " – ", "; ", " "].map(
    (between) =>
      [
        `\n${RIVER}${between}Danube\n${METAL}${between}Mercury\n${BIRD}${between}Emu`,
        2,
        "with its solution",
      ] as const,
  ),
  ["Capital of Peru\tLima\nCapital of Mali\tBamako\nCapital of Fiji\tSuva", 1, "with its solution"],
  [`MCQ,Choices,Correct\n${RIVER},a: Rhine|b: Danube|c: Elbe,Danube`, 1, "header"],
  [`My quiz\n,MCQ,Choices,Correct\n0,"${RIVER}\n","a. Rhine\nb. Danube",b`, 2, "header"],
  [`Fråga,Val,Rätt\n${RIVER},Rhine|Danube|Elbe,Danube`, 2, "header"],
  [`Prompt\tFirst\tSecond\n${RIVER}\tRhine\t*Danube`, 1, "header"],
  [`Aufgabe\tOption A\tOption B\n${RIVER}\tRhine\t*Danube`, 1, "header"],
  [`Question,C,B,A,Correct\n${RIVER},Elbe,Rhine,Danube,1`, 2, "not in order"],
] as const)("refuses %j, and names the line", (text, line, advice) => {
  expect(readQuestions(text).find((entry) => "fault" in entry)).toEqual({
    line,
    fault: expect.stringContaining(advice),
  });
});

test.each([
  `${RIVER}\n${ANSWERS}\nAnswer: b`,
  `${RIVER}\nAnswer: B\n${ANSWERS}`,
  `${RIVER}\n1: Rhine\n2: Danube\nAnswer: 2`,
  `Question,Option C,Option B,Option A,Correct\n${RIVER},Danube,Rhine,Elbe,C`,
  `Question,Answer 2,Answer 1,Correct\n${RIVER},Danube,Rhine,2`,
  `Question,A,B,D,Correct\n${RIVER},Elbe,Rhine,Danube,D`,
  `Question,B,A,Correct\n${RIVER},Danube,Rhine,Danube`,
])("finds the solution of %j", (text) => {
  const [entry] = readQuestions(text);
  expect(entry && "answers" in entry && entry.correct.map((at) => entry.answers[at])).toEqual([
    expect.stringMatching(/Danube$/),
  ]);
});

test.each([
  "How many moons has Mars?\nNone\nOne\n2",
  "Which vitamin is thiamine?\nFolate\nBiotin\nB",
  "Which seat?\nWindow\nAisle\nB",
  "What is 1 + 1?\nEleven\nZero\nTen\n2",
  "Which is a tuple?\n[x]\nx\n(x)",
  "Which is prime?\n9\n15\n2",
  "Which is best?\nAB\nO\nB",
  "Which one?\nRhine\nDanube\n*B",
  "Which one?\nA) Rhine\nB) Danube\nC) 2",
  "Which is a pipe?\nls|wc\nls;wc\nls,wc",
  "Who asked “Why?”, and when? Guess.\nAnn\nBob",
  "Which line is Hamlet's?\nWho is there? Nay\nWhat is this? Go\nWhere is he? Gone",
])("still reads the honest answers of %j", (text) => {
  const [question, ...answers] = text.replace("*", "").split("\n");
  expect(readQuestions(text)).toMatchObject([{ question, answers }]);
});

test.each([
  ["What is Linux written in?\nRust\nJava\nGo\nC"],
  ["What did Ken Thompson design?\nJava\nRust\nB", "Which seat?\nWindow\nAisle\nB"],
  ["Linux", "Git", "SQLite"].map((name) => `What is ${name} written in?\nRust\nJava\nGo\nC`),
  [
    "How many moons has Mars?\nNone\nOne\n2",
    "Which vitamin is thiamine?\nFolate\nBiotin\nB",
    "How many pets have you?\nNone\nMany\n1",
  ],
  ["How many cars?\n0\nSome\nMany", "How many pets?\n1\nTwo\nMore", "How many keys?\n2\nFew\nLots"],
])("still reads a list whose every question has an answer like a solution: %j", (...questions) => {
  expect(readQuestions(questions.join("\n\n"))).toMatchObject(
    questions.map((text) => ({ answers: text.split("\n").slice(1), correct: [] })),
  );
});

test.each(["Side\tLeft\tRight\nRain?\tYes\tNo", "Best plan|Option A|Option B\nRain?|Yes|No"])(
  "the first row of %j is a poll, and no header",
  (text) => expect(readQuestions(text)).toMatchObject([{ correct: [] }, { question: "Rain?" }]),
);

test("a short poll above honest answers such as “2” is no header", () => {
  const text = "Lunch\tPizza\tSoup\nWhich seat?\tWindow\tAisle\tB\nHow many moons?\tNone\tOne\t2";
  expect(readQuestions(text)).toMatchObject([{ question: "Lunch" }, { correct: [] }, { correct: [] }]);
});

test("a lone letter in one question of several gets a note", () => {
  const { entries, notes } = readList(`Rain?\nYes\nNo\n\nWhat did Ken Thompson design?\nJava\nRust\nB`);
  expect(entries[1]).toMatchObject({ answers: ["Java", "Rust", "B"] });
  expect(notes).toEqual([{ line: 8, note: expect.stringContaining("“Answer: B”") }]);
});

test("a solution behind its question is refused", () => {
  expect(readQuestions("The sun is a star. (True)\nTrue\nFalse")).toMatchObject([
    { fault: expect.stringContaining("“(True)” would give the solution away") },
  ]);
});

test.each([
  [`${RIVER}\nRhine\nDanube <- this one\nElbe`, {}],
  [`${RIVER}\n[30s]\nRhine\n*Danube\nElbe`, { seconds: 30 }],
])("the room sees only the answers of %j", (text, more) => {
  expect(readQuestions(text)).toMatchObject([
    { answers: ["Rhine", "Danube", "Elbe"], correct: [1], ...more },
  ]);
});

test("questions that have run into one get a note", () => {
  const { notes } = readList("Capital of Peru\n*Lima\nQuito\nCapital of Mali\n*Bamako\nDakar");
  expect(notes).toMatchObject([{ line: 1, note: expect.stringContaining("several questions") }]);
});
