import type { Game, Problem } from "@quorumbook/client";
import { expect, test } from "vitest";
import { withoutLetters } from "../../src/quiz/markup.ts";
import { Quiz, type QuizPorts } from "../../src/quiz/quiz.ts";
import { readQuestions } from "../../src/quiz/read-questions.ts";
import { IN_NOTICE } from "../../src/writes/write.ts";

const FAULTS = ["none", "refused", "lost request", "lost response", "reload"] as const;
const LIST = { text: "One?|A|*B\nToss? [9s]|A|B\nToss?|A|B", seconds: 30 };

/** A browser's storage, and a book that remembers idempotency keys. */
function newRoom() {
  const stored = new Map<string, string>();
  const opened = new Map<string, { id: number; question: string; body: string }>();
  const countdowns: number[] = [];
  const problem = {} as Problem;
  let counter = 0;
  const page = (fault: (typeof FAULTS)[number] = "none", hostId = "1") =>
    new Quiz({
      storage: {
        getItem: (key) => stored.get(key) ?? null,
        setItem: (key, value) => void stored.set(key, value),
      },
      hostId: () => hostId,
      newKey: () => `key ${++counter}`,
      pricingFor: () => ({ margin: ++counter }),
      async createGame(request, key) {
        if (fault === "lost request") return { ok: false, problem: IN_NOTICE };
        if (fault === "refused" && !opened.has(key)) return { ok: false, problem };
        const body = JSON.stringify(request);
        const game = opened.get(key) ?? { id: opened.size + 1, question: request.question, body };
        opened.set(key, game);
        expect(body).toBe(game.body);
        if (fault === "reload") return await new Promise<never>(() => undefined);
        if (fault === "lost response") return { ok: false, problem: IN_NOTICE };
        return { ok: true, value: { id: game.id, status: "open" } as Game, index: 1 };
      },
      startCountdown: async (_, seconds) => void countdowns.push(seconds),
    });
  page().save(LIST);
  return { page, countdowns, asked: () => [...opened.values()].map(({ question }) => question) };
}

test("after any three faults in a row, each question has opened once, in order, with its countdown", async () => {
  for (const faults of FAULTS.flatMap((a) => FAULTS.flatMap((b) => FAULTS.map((c) => [a, b, c])))) {
    const { page, asked, countdowns } = newRoom();
    for (const fault of [...faults, "none", "none", "none"] as const) {
      const press = page(fault).openNext();
      if (fault !== "reload") await press;
    }
    expect([faults, asked(), countdowns]).toEqual([faults, ["One?", "Toss?", "Toss?"], [30, 9, 30]]);
  }
});

test("two tabs that press at once open one question", async () => {
  const { page, asked } = newRoom();
  await Promise.all([page(), page()].map((tab) => tab.openNext()));
  expect(asked()).toEqual(["One?"]);
});

test("an edited list keeps its progress, and a fresh room starts it again", async () => {
  const { page } = newRoom();
  await page().openNext();
  page().save({ ...LIST, text: "New?|A|B\nOne?|*A|B" });
  expect(page().next?.question).toBe("New?");
  expect(page().questionOf(1)).toMatchObject({ number: 2, correct: [0] });
  expect(page("none", "2").questions.map(({ gameId }) => gameId)).toEqual([undefined, undefined]);
  page().save(LIST, true);
  expect(page().next?.question).toBe("One?");
});

test("a question stays asked when a typo in one answer is corrected", async () => {
  const { page } = newRoom();
  page().save({ ...LIST, text: "Peru?|Quito|*Lmia" });
  await page().openNext();
  page().save({ ...LIST, text: "Peru?|Quito|*Lima" });
  expect([page().next, page().questionOf(1)?.correct]).toEqual([undefined, [1]]);
});

test.each([
  [
    ["A) Quito", "B) Lima"],
    ["Quito", "Lima"],
  ],
  [
    ["J. Austen", "A. Christie"],
    ["J. Austen", "A. Christie"],
  ],
  [
    ["A) Same", "B) same"],
    ["A) Same", "B) same"],
  ],
])("the answers %j open as %j", (answers, shown) => {
  expect(withoutLetters(answers)).toEqual(shown);
});

test("an evening that began before its answers were mixed goes on, and pays by the order of its games", () => {
  const text = ["### One?", "Two?", "Three?"].map((question) => `${question}|*Right|B|C|D|E`).join("\n");
  const asked = ["### One?", "Two?"].map((question, at) => [
    `["${question}","Right","B","C","D","E"]0`,
    at + 1,
  ]);
  const json = JSON.stringify({ text, seconds: 0, hostId: "1", asked });
  const quiz = new Quiz({ storage: { getItem: () => json }, hostId: () => "1" } as unknown as QuizPorts);
  expect([1, 2].map((gameId) => quiz.questionOf(gameId)?.correct)).toEqual([[0], [0]]);
  expect(quiz.next?.question).toBe("Three?");
  expect(readQuestions(text)).not.toMatchObject([{ correct: [0] }, { correct: [0] }, {}]);
});

/** The page after an upgrade, with what the page of 0.8.0 stored. */
function upgraded(text: string, asked: [string, number][] = [], hostId = "1") {
  let json = JSON.stringify({ text, seconds: 0, hostId: "1", asked });
  const storage = { getItem: () => json, setItem: (_: string, value: string) => void (json = value) };
  return new Quiz({ storage, hostId: () => hostId } as unknown as QuizPorts);
}
const shown = ({ questions }: Quiz) =>
  questions.map(({ question, answers, correct }) => `${question} ${answers.join("|")} ${correct.join()}`);

test.each([
  ["One?\n`None`\nNil\n\nTwo?\n`0`\nZero", ["One? `None`|Nil ", "Two? `0`|Zero "]],
  ["Best round\nMusic\nSport\n\nTwo?\nA) x\n*B) y", ["Best round Music|Sport ", "Two? A) x|B) y 1"]],
  ["One? [9s]\tNone\tMany\t1\nTwo?\tFew\tAll\t2", ["One? None|Many|1 ", "Two? Few|All|2 "]],
  ["Question,A,B,Correct\nWhich is {=a ~b}?,x,y,B", ["Which is {=a ~b}? x|y 1"]],
  ["Which is {=a ~b}?\nx ✅\ny\n\nTwo?\nx\ny\nAnswer: y", ["Which is {=a ~b}? x|y 0", "Two? x|y 1"]],
])("a saved evening keeps all questions of %j, which a new list would not", (text, questions) => {
  expect(readQuestions(text).filter((entry) => "question" in entry).length).toBeLessThan(questions.length);
  for (const hostId of ["1", "2"]) expect(shown(upgraded(text, [], hostId))).toEqual(questions);
});

test("a saved evening goes on after its last question, and shows no solution as an answer", () => {
  const text = "One?\nA) x\nB) y (juste)\n\nTwo?\nA) x (juste)\nB) z\n\nThree?\nA) x\nB) y\n**Answer:** B";
  const quiz = upgraded(text, [['["One?","A) x","B) y (juste)"]0', 7]]);
  expect([quiz.questionOf(7)?.number, quiz.next?.question]).toEqual([1, "Two?"]);
  expect(shown(quiz)[2]).toBe("Three? A) x|B) y 1");
});

test("a list that is saved today has the questions of its preview, in a fresh room too", () => {
  const { page } = newRoom();
  page().save({ text: "Pub quiz\nRound one\nGood luck!\n\nOne?\n\nA) x\n*B) y", seconds: 0 });
  for (const hostId of ["1", "2"]) expect(shown(page("none", hostId))).toEqual(["One? A) x|B) y 1"]);
});
