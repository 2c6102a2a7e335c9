import { expect, test } from "vitest";
import { EXAMPLE_QUIZ } from "../../src/quiz/example-quiz.ts";
import { withoutLetters } from "../../src/quiz/markup.ts";
import { readList, readQuestions } from "../../src/quiz/read-questions.ts";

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

/** Each question in one line, with «» around its correct answers. */
const shown = (text: string) =>
  readQuestions(text).map((entry) =>
    "fault" in entry
      ? entry.fault
      : [
          entry.question,
          ...entry.answers.map((each, at) => (entry.correct.includes(at) ? `«${each}»` : each)),
        ].join(" / "),
  );

test.each([
  "1. Where?\nA) Rome\nB) Oslo\n\n<details><summary>Show answer</summary>\n\n**B) Oslo**\n\n</details>",
  "1. Where?\nA) Rome\nB) Oslo\n**Answer:**\nB",
  "1. Where?\nA) Rome\nB) Oslo\n👉 B",
  "1. Where?\nA) Rome\nB) Oslo\n(Answer: B – it lies on a fjord.)\nIt was founded in 1040.",
  "1. Where? A) Rome B) Oslo Answer: B",
  "1. Where? (B)\nA) Rome\tB) Oslo",
  "Ready?\n\n## Round 1\n1. Where?\nOptions:\nA) Rome\nB) Oslo ✅ – on a fjord",
  "Instructions:\n1. No phones\n2. Have fun\n\n1. Where?\nHint: north\nA) Rome\nB) Oslo\n\nAnswers: 1-B",
  "1. Where?\nA) Rome\nB) Oslo\n\n| Question | Answer |\n|---|---|\n| 1 | B |",
  "1. Where?\n- [ ] A) Rome\n- [x] B) Oslo\n\nWould you like me to:\n- add more\n- make it harder",
  "| # | Question | Options |\n|--|--|--|\n| 1 | 1. Where? | A) Rome<br>B) Oslo |\n\nAnswer key: 1. B",
  "1. Where?\nA) Rome\nB) Oslo\n\n<details><summary>Show answer</summary>B) Oslo</details>",
  "1. Where?\nA) Rome\nB) Oslo\n<details>\n<summary>Reveal</summary>\n\nOslo\nIt lies on a fjord.\n</details>",
  "1. Where?\nA) Rome\nB) Oslo\nThe correct answer is **B: Oslo**. Rome lies much further south.",
  ...[
    "👉 **B) Oslo**",
    "+B) Oslo",
    "B) Oslo *(correct)*",
    "B) ***Oslo***",
    "B) Oslo √",
    "B) <u>Oslo</u>",
    "<u>B) Oslo</u>",
    "B) Oslo 🟢",
    "B) Oslo (key)",
    "B) `Oslo`\nAnswer: B",
    "B) Oslo 🦌\nAnswer: Oslo",
    "B) Oslo ✔\uFE0E",
  ].map((marked) => `1. Where?\nA) Rome\n${marked}`),
])("letters give the structure of %j", (text) => {
  expect(shown(text)).toEqual(["1. Where? / A) Rome / «B) Oslo»"]);
});

test.each([
  ["Who?\nJ. Austen\n*A. Christie\nB. Stoker", "Who? / J. Austen / «A. Christie» / B. Stoker"],
  ["Which?\nA) One\nB) Two\nD) Four\nAnswer: D", "Which? / A) One / B) Two / «D) Four»"],
  [
    "Which?\nA) One\nB) Two\nC) Both A) and B)\nAnswer: A and B",
    "Which? / «A) One» / «B) Two» / C) Both A) and B)",
  ],
  ["Which?\nA) *Hamlet*\nB) The Bible\nAnswer: A", "Which? / «A) Hamlet» / B) The Bible"],
  ["Which?\nA*\nBFS\nAnswer: BFS", "Which? / A* / «BFS»"],
  ["Which?\nOslo ❌\nRome ✅\nBonn ❌", "Which? / Oslo / «Rome» / Bonn"],
  ["Which?\nA*\nBFS\nAnswer: A*", "Which? / «A*» / BFS"],
  ["Which?\n2\n*1\nAnswer: 1", "Which? / 2 / «1»"],
  ["___ 1. Which?\na. W\tc. Y\nb. X\td. Z ⭐", "1. Which? / a. W / b. X / c. Y / «d. Z»"],
  ["Which?\nA) X\nB) Y\nAnswer: A\nA) is right.\nB) is wrong.", "Which? / «A) X» / B) Y"],
  ["Morse for S?\n*...\n---\n.-", "Morse for S? / «...» / --- / .-"],
  ["Question 1\nYes\nNo\nMaybe", "Question 1 / Yes / No / Maybe"],
  ["Goals?|None|1|2", "Goals? / None / 1 / 2"],
  ["True or false: bats are blind.\nAnswer: False", "True or false: bats are blind. / True / «False»"],
  ["What is it?\n```js\n1 + 1\n```\nA) 2\nB) 11\nAnswer: A", "What is it? 1 + 1 / «A) 2» / B) 11"],
  ["#Q Where?\n^ Oslo\nA Rome\nB Oslo", "Where? / A Rome / «B Oslo»"],
  [
    `question,correct_answer,incorrect_answers\nWho&#039;s it?,Ren&eacute;,"['Al', 'Bo']"`,
    /^Who's it\? (?=.*«René»)(?=.*Al)(?=.*Bo)/,
  ],
])("reads %j as it is meant", (text, expected) => {
  expect(shown(text)).toEqual([typeof expected === "string" ? expected : expect.stringMatching(expected)]);
});

test.each([
  ["Where? {\n=Oslo\n~Rome\n}", "GIFT"],
  ['[{ "question": "Where?" }]', "JSON"],
  ["Hello", "No question"],
  ["Where?\nA) Rome\nB) Oslo\nAnswer: B. Rome lies much further south.", "not among"],
  ["Where?\nA) Rome\nB) Oslo\nAnswer: Oslo. Rome is also a fair answer.", "not among"],
  ["Where?\nA) Rome\nB) Oslo\nAnswer: B) Rome", "not among"],
  ["Where?\nA) Rome ✅\nB) Oslo\nAnswer: B", "names another"],
  ["1. Where?\nA) Rome\nB) Oslo\nAnswer: B\n\nAnswer key\n1. A", "two different"],
  ["1. Where?\nA) Rome\nB) Oslo\n\nAnswer key\n1. A\n2. B", "does not fit"],
  ["Where?\nA) In\nRome\nB) Oslo", "has no letter"],
  ["Where?\nRome\nOslo\nSvar: B", "“Answer: B”"],
  ["Where?,Rome,Oslo\nWhen?,Now,Then\nWho?,I,You", "header"],
  ["Where?\tRome\tOslo\t20\t2", "header"],
  ["Fråga\tSvar 1\tSvar 2\nVar?\tRome\t*Oslo", "header"],
])("refuses %j", (text, cause) => {
  expect(shown(text).join()).toContain(cause);
});

test.each([
  "1. One?\n- *Yes\n- No\n2. Two is\n- Yes\n- **No**",
  "1. One?\nA) Yes\nB) No\n2. Two is\nA) Yes\nB) No\n\nFor the teacher\n1. Yes\n2. No",
  "Round 1\n1. One?\nYes\nNo\nAnswers: 1A\n\nRound 2\n1. Two?\nYes\nNo\n\nAnswers\n1. B",
])("finds both questions of %j", (text) => {
  expect(readQuestions(text)).toMatchObject([{ correct: [0] }, { correct: [1] }]);
});

test.each([
  "Where?\nRome\n`Oslo`",
  "Where?\nA) Rome\nB) Oslo 🦌",
  "Where?\nA) Rome ❌\nB) Oslo ✅",
  "Where?\n~~Rome~~\nOslo\n~~Bonn~~",
  "Where?\nRome 🟢\nOslo 🟢\nBonn\nBern",
  "Where?\nOslo\nOslo (key)",
  "Where?\nRome\nOslo (juste)\n\nWhen?\nNow (juste)\nThen",
  "Where?\nRome\nBERGEN\n\nWhen?\nTODAY\nThen",
])("refuses %j, because an answer stands out", (text) => {
  for (const entry of shown(text)) expect(entry).toContain("Write all answers alike, and put * before");
});

test.each([
  "Which?\nA) Red 🔴\nB) Green 🟢",
  "Which?\n*A) Rome\nB) Oslo 🟢",
  "Which?\n*__init__\nnew",
  "Which?\n`a`\n`b`\n*Neither",
  "Which?\n*C++\nJava",
  "Empty?\n*`None`\nNothing\n\nHow many?\n*One\nTwo",
  "Empty?\n*`None`\nIt raises a `TypeError`",
  "Lunch?\n*A) Pizza 🍕\nB) Soup\n\nTea?\n*A) Green 🍵\nB) No\n\nWhen?\nA) Now ⏰\n*B) Later",
  "Lunch?\nA) Pizza 🍕\nB) Soup\n\nEmpty?\nA) `None`\nB) Nothing",
  "Lunch?\nA) Pizza 🍕\nB) Soup\n\nWhen?\nA) Now\nB) Later",
  "Where?\n*Paris (Texas)\nRome\n\nWho?\n*Wham!\nQueen",
  "Coffee?\nYes ✅\nNo ❌\n\nTea?\nYes ✅\nNo ❌",
])("keeps the answers of %j as they are", (text) => {
  const written = text.split("\n").filter((line) => line !== "" && !line.endsWith("?"));
  const answers = readQuestions(text).flatMap((entry) => ("fault" in entry ? entry.fault : entry.answers));
  expect(answers).toEqual(written.map((line) => line.replace("*", "")));
});

test.each([
  "Où ?\nA. Rome\nB. Oslo (bonne réponse)",
  "Wo?\nA. Rome\nB. Oslo (richtige Antwort)",
  "Onde?\nA. Rome\nB. Oslo (resposta correta)",
  "Waar?\nA. Rome\nB. Oslo\nJuiste antwoord: B",
  "Vraag;Antwoord A;Antwoord B;Juiste antwoord\nWaar?;A. Rome;B. Oslo;B",
  "Question;Choix 1;Choix 2;Réponse correcte\nOù ?;A. Rome;B. Oslo;2",
  "Where?\nA. Rome ❌\nB. Oslo\nAnswer: B",
  "Where?\nA. ~~Rome~~\n*B. Oslo",
])("finds the solution of %j, and leaves no sign of it", (text) => {
  expect(readQuestions(text)).toMatchObject([{ answers: ["A. Rome", "B. Oslo"], correct: [1] }]);
});

test("backticks that only correct answers have are a mark from the third on, even in a long list", () => {
  const list = (marked: number) =>
    Array.from({ length: 8 }, (_, at) => `Which?\nx\n*${at < marked ? "`y`" : "y"}`).join("\n\n");
  expect(readQuestions(list(2))[0]).toMatchObject({ answers: ["x", "`y`"] });
  expect(readQuestions(list(3))[0]).toMatchObject({ answers: ["x", "y"] });
});

test("a number with a thousands separator is no list of positions", () => {
  expect(readQuestions("How many?\tFew\tMany\t1,000")).toMatchObject([{ answers: ["Few", "Many", "1,000"] }]);
});

test("each line and column that is left out has a note", () => {
  expect(readList("# Quiz\n\nWhere?\nA) Rome\nB) Oslo\nSvar: B").notes).toEqual([
    { line: 1, note: "Skipped “# Quiz”." },
    { line: 6, note: "Skipped “Svar: B”." },
  ]);
  expect(readList("Question,A,B,Answer explanation\nWhere?,Rome,Oslo,North").notes).toEqual([
    { line: 1, note: "Skipped the column “Answer explanation”." },
  ]);
});

test("a sheet with the correct answer always first is mixed, and each question keeps its order", () => {
  const rows = Array.from({ length: 40 }, (_, at) => `Number ${at}?\t*Right\tOne\tTwo\tNone of the above`);
  const questions = readQuestions(rows.join("\n")).flatMap((entry) => ("fault" in entry ? [] : entry));
  expect(new Set(questions.map(({ correct }) => correct.join()))).toEqual(new Set(["0", "1", "2"]));
  expect(new Set(questions.map(({ answers, correct }) => answers[correct[0]!]))).toEqual(new Set(["Right"]));
  expect(shown(rows.slice(30).join("\n"))).toEqual(shown(rows.join("\n")).slice(30));
});

test("a sentence below short answers gets a note, because it may explain the solution", () => {
  const list = (last: string) => readList(`Which planet is red?\n*Mars\nVenus\nJupiter\n${last}`);
  expect(list("Mars is red because of iron oxide.").notes).toMatchObject([
    { line: 5, note: expect.stringContaining("Explanation:") },
  ]);
  expect(list("Explanation: Mars is red because of iron oxide.").entries).toMatchObject([
    { answers: ["Mars", "Venus", "Jupiter"] },
  ]);
  expect(list("None of the above").notes).toEqual([]);
});

test("letters with only a blank behind them are dropped if they are in order", () => {
  expect(withoutLetters(["A Mars", "B Venus"])).toEqual(["Mars", "Venus"]);
  expect(withoutLetters(["A cat", "A dog"])).toEqual(["A cat", "A dog"]);
  expect(withoutLetters(["A minor", "B flat major", "C major"])).toEqual([
    "A minor",
    "B flat major",
    "C major",
  ]);
});
