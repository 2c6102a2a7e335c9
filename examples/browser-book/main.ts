// A page with a book of its own, which survives a reload: npx vite examples/browser-book
import { openStoredBookmaker, type Question } from "quorumbook/betting-core";
import { indexedDbStorage } from "./indexed-db-storage.ts";

const STAKE_CENTS = 1000;
const [heading, answers, balance, problem] = ["h1", "#answers", "#balance", "#problem"].map(
  (name) => document.querySelector(name)!,
) as [Element, Element, Element, Element];

const book = await openStoredBookmaker({ storage: await indexedDbStorage("book"), welcomeCents: 10_000 });
const [first = await book.ask({ text: "Will it rain?", answers: ["Yes", "No"], odds: "moving" })] =
  await book.questions();

book.subscribe(async (event) => {
  if (event.type === "balance") showBalance(event.account.balanceCents);
  else if (event.type === "odds" && event.question !== undefined) await showQuestion(event.question);
});
await showQuestion(first);
showBalance((await book.customers()).length === 0 ? 10_000 : (await book.account("you")).balanceCents);

async function showQuestion(question: Question): Promise<void> {
  const buttons = question.answers.map(async ({ pick }) => {
    const order = { question, pick, stakeCents: STAKE_CENTS };
    const odds = (await book.quote(order)).odds!;
    const button = document.createElement("button");
    button.textContent = `10.00 on ${pick} at ${odds.toFixed(2)}`;
    button.addEventListener("click", () => {
      problem.textContent = "";
      book
        .bet({ ...order, customer: "you", odds })
        .catch((error: Error) => (problem.textContent = error.message));
    });
    return button;
  });
  heading.textContent = question.text;
  answers.replaceChildren(...(await Promise.all(buttons)));
}

function showBalance(cents: number): void {
  balance.textContent = `You have ${(cents / 100).toFixed(2)}.`;
}
