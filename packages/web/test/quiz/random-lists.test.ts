import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readQuestions } from "../../src/quiz/read-questions.ts";

const QUESTIONS = [
  "Which river runs through Vienna?",
  "The largest planet is:",
  "Red, green, or blue?",
  'Who sang "Help"?',
  "What is 1 + 2?",
  "Water boils at ____ degrees.",
  "Which answer is correct?",
];
const ANSWERS = [
  "Rhine",
  "Danube",
  "1",
  "2",
  "3",
  "1,000",
  "-1",
  "3.5",
  "A",
  "C",
  "C#",
  "A cat",
  "Salt and pepper",
].concat([
  "J. Austen",
  "Paris, Texas",
  "Key West",
  "Correct",
  "50%",
  "10:30",
  "São Tomé",
  "True",
  "All of the above",
]);

const quizzes = fc.uniqueArray(
  fc
    .record({
      question: fc.constantFrom(...QUESTIONS),
      answers: fc.shuffledSubarray(ANSWERS, { minLength: 2, maxLength: 4 }),
      place: fc.nat(11),
    })
    .map(({ question, answers, place }) => ({ question, answers, right: place % answers.length })),
  { minLength: 1, maxLength: 5, selector: ({ question }) => question },
);
type Quiz = typeof quizzes extends fc.Arbitrary<infer Value> ? Value : never;

/** A form such as "{n}. {q}", with each name replaced. */
const fill = (form: string, values: Record<string, string | number>) =>
  form.replaceAll(/\{(\w)\}/g, (_, name: string) => String(values[name]));
const valuesOf = ({ question, answers, right }: Quiz[number], at: number, place = right) => ({
  n: at + 1,
  q: question,
  L: "ABCD"[place]!,
  l: "abcd"[place]!,
  p: place + 1,
  a: answers[place]!,
});
const oneOf = fc.constantFrom<string[]>;

const HEADINGS = [
  "{q}",
  "{n}. {q}",
  "**{n}. {q}**",
  "### {n}. {q}",
  "Q{n}: {q}",
  "Question {n}\n{q}",
  "**Question {n}:** {q}",
];
const MARKS = ["*{x}", "{x} *", "**{x}**", "{x} ✅", "✓ {x}", "{x} (correct)", "**{x}** ✔️", "{x} ← correct"];
const RARE_MARKS = [
  "<u>{x}</u>",
  "<mark>{x}</mark>",
  "=={x}==",
  "{x} 🟢",
  "🎯 {x}",
  "{x} (key)",
  "{x} [solution]",
];
/** These are refused, unless a solution agrees with them. */
const DOUBTFUL_MARKS = ["`{x}`", "_{x}_", "{x} +", "{x} (right)", "{x} <<"];
const SOLUTIONS = ["Answer: {L}", "**Answer:** {a}", "ANSWER: {l})", "Antwort: {L}", "*Correct answer: {a}*"];
const around = {
  title: oneOf("", "# Pub quiz\n\n", "Here is your quiz:\n\n---\n\n", "Name: ______\nDate: ______\n\n"),
  end: oneOf("", "\n", "\n\nGood luck!", "\n\nWould you like a harder one?"),
  fence: oneOf("{x}", "```text\n{x}\n```"),
  newline: oneOf("\n", "\r\n", "  \n"),
};

const typed = fc.record({
  heading: oneOf(...HEADINGS),
  explanation: oneOf("", "\nExplanation: It is {a}."),
  key: oneOf("Answer key", "## ✅ Answers", "**Solutions:**"),
  keyLine: oneOf("\n{n}. {L}", " \n{n}. **{L}** – {a}", "\n\n{n}) {a}", "\n| {n} | {L} |"),
  style: fc.oneof(
    fc.record({
      answer: oneOf(
        "{L}) {a}",
        "{l}. {a}",
        "({L}) {a}",
        "- {L}) {a}",
        "* {L}. {a}",
        "   {l}) {a}",
        "**{L})** {a}",
      ),
      gap: oneOf("\n", "\n\n"),
      next: oneOf("\n", "\n\n", "\t"),
      between: oneOf("\n", "\n\n", "\n\n---\n\n"),
      mark: fc.option(
        oneOf(
          "{x} *",
          "{x} ✅",
          "{x} (correct)",
          "{x} ← correct",
          "{x} 🦌",
          ...RARE_MARKS,
          ...DOUBTFUL_MARKS,
        ),
      ),
      solution: fc.option(oneOf(...SOLUTIONS, "✅ **Answer: {L}) {a}**", "> The answer is {L}.", "key"), {
        freq: 3,
      }),
    }),
    fc.record({
      answer: oneOf("{a}", "- {a}"),
      gap: oneOf("\n"),
      next: oneOf("\n"),
      between: oneOf("\n\n", "\n\n***\n\n"),
      mark: fc.option(oneOf(...MARKS, ...RARE_MARKS, ...DOUBTFUL_MARKS), { freq: 3 }),
      solution: fc.option(oneOf(...SOLUTIONS, "key"), { freq: 2 }),
    }),
  ),
});

function writeTyped(
  quiz: Quiz,
  form: typeof typed extends fc.Arbitrary<infer Value> ? Value : never,
): string {
  const { answer, gap, next, between, mark, solution } = form.style;
  const blocks = quiz.map((asked, at) => {
    const values = valuesOf(asked, at);
    const answers = asked.answers.map((text, place) => {
      const isMarked = place === asked.right && (mark !== null || solution === null);
      const shown = isMarked ? fill(mark ?? "{x} ✅", { x: text }) : text;
      return fill(answer, { ...valuesOf(asked, at, place), a: shown });
    });
    const below =
      solution === null || solution === "key" ? "" : gap + fill(solution + form.explanation, values);
    return fill(form.heading, values) + gap + answers.join(next) + below;
  });
  const key = quiz.map((asked, at) => fill(form.keyLine, valuesOf(asked, at))).join("");
  return blocks.join(between) + (solution === "key" ? `\n\n${form.key}${key}` : "");
}

/** Each layout is its header and the form of a row. {1} to {4} are the answers, and {x} to {z} the wrong ones. */
const LAYOUTS = [
  "Question|A|B|C|D|Answer\n{q}|{1}|{2}|{3}|{4}|{L}",
  "#|Question|Option A|Option B|Option C|Option D|Correct answer|Explanation\n{n}|{q}|{1}|{2}|{3}|{4}|{a}|It is {a}.",
  "option_1|option_2|option_3|option_4|answer_key|questionText\n{1}|{2}|{3}|{4}|{p}|{q}",
  "|Question - max 120 characters|Answer 1 - max 75 characters|Answer 2|Answer 3|Answer 4|Time limit (sec)|Correct answer(s) - choose at least one\n{n}|{q}|{1}|{2}|{3}|{4}|20|{p}",
  "Question Text|Question Type|Option 1|Option 2|Option 3|Option 4|Correct Answer|Time in seconds|Image Link|Answer explanation\n{q}|Multiple Choice|{1}|{2}|{3}|{4}|{p}|30||It is {a}.",
  "Question #|Question Text|Answer 1|Answer 2|Answer 3 (Optional)|Answer 4 (Optional)|Time Limit (sec)|Correct Answer(s) (Only include Answer #)\n{n}|{q}|{a}|{x}|{y}|{z}|20.0|1",
  "Question|Correct Answer|Incorrect Answer 1|Incorrect Answer 2 (Optional)|Incorrect Answer 3 (Optional)\n{q}|{a}|{x}|{y}|{z}",
  "type|difficulty|category|question|correct_answer|incorrect_answers/0|incorrect_answers/1|incorrect_answers/2\nmultiple|easy|Art|{q}|{a}|{x}|{y}|{z}",
];
const sheets = fc.record({ layout: oneOf(...LAYOUTS), separator: oneOf(",", ";", "\t", "Markdown") });

function writeSheet(quiz: Quiz, { layout, separator }: { layout: string; separator: string }): string {
  const [header = [], form = []] = layout.split("\n").map((line) => line.split("|"));
  const rows = quiz.map((asked, at) => {
    const [x = "", y = "", z = ""] = asked.answers.toSpliced(asked.right, 1);
    const answers = Object.fromEntries([0, 1, 2, 3].map((place) => [place + 1, asked.answers[place] ?? ""]));
    return form.map((cell) => fill(cell, { ...valuesOf(asked, at), ...answers, x, y, z }));
  });
  if (separator === "Markdown")
    return [header, header.map(() => ":---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
  const quote = (cell: string) => (/[",;]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return [header, ...rows].map((cells) => cells.map(quote).join(separator)).join("\n");
}

test("a quiz in any form, with any decoration, is read to the same questions and solutions, or refused", async () => {
  const counts = { read: 0, refused: 0 };
  const property = fc.property(
    quizzes,
    fc.oneof(typed, typed, sheets),
    fc.record(around),
    (quiz, form, extra) => {
      const isLettered = "style" in form && /\{l\}/i.test(form.style.answer);
      // Under "B) A", "Answer: A" means the letter.
      fc.pre(!isLettered || quiz.every(({ answers, right }) => !/^[AC]$/.test(answers[right]!)));
      const body = "layout" in form ? writeSheet(quiz, form) : writeTyped(quiz, form);
      const text = (extra.title + fill(extra.fence, { x: body }) + extra.end).replaceAll("\n", extra.newline);
      const entries = readQuestions(text);
      const questions = entries.flatMap((entry) => ("fault" in entry ? [] : entry));
      const isRead = questions.length === entries.length;
      counts[isRead ? "read" : "refused"]++;
      if (!isRead) return;
      const seen = questions.map(({ question, answers, correct }) => {
        const texts = answers.map((answer) => (isLettered ? answer.replace(/^\(?\w[.)] /, "") : answer));
        return [
          question.replace(/^(?:Q|Question )?\d[.:] /, ""),
          texts.toSorted(),
          correct.map((at) => texts[at]),
        ];
      });
      expect(seen, text).toEqual(
        quiz.map(({ question, answers, right }) => [question, answers.toSorted(), [answers[right]]]),
      );
    },
  );
  await fc.assert(property, { seed: 1, numRuns: budget(1_000, 200_000, 150) });
  // Only a doubtful mark, or a solution such as "2" among the answers "2" and "3", is a reason to refuse.
  expect(counts.refused).toBeLessThan(counts.read / 8);
});
