// A chat's betting game. It plays a short chat, and in a terminal it then reads your own lines.
// Run it: node examples/chat-game/main.ts, or add a file or the address of a server (see ../README.md)
import { createInterface } from "node:readline";
import { openBookmaker } from "quorumbook/betting-core";
import { openBookmaker as openInFile } from "quorumbook/betting-core/file";
import { connect } from "./connect.ts";

const [place] = process.argv.slice(2);
const file = place?.includes("://") ? undefined : place;
const book = await open();

async function open() {
  const welcomeCents = 10_000;
  if (file) return await openInFile({ file, welcomeCents });
  return place ? await connect(place, ["ann", "bob", "cat"]) : openBookmaker({ welcomeCents });
}

const CHAT = [
  "ann /pool Who is late? Dan, Eve, Nobody",
  "ann /bet 10 Dan",
  "bob /bet 20 Eve",
  "cat /bet 5 Fred",
  "cat /bet 30 Dan",
  "ann /answer Dan",
  "bob /moving Will it rain? Yes, No",
  "ann /bet 20 yes",
  "bob /bet 20 yes",
  "cat /bet 10 no",
  "bob /answer Yes",
  "cat /top",
];
const CHAT_ID = "friends";
const signed = (cents: number) => `${cents > 0 ? "+" : ""}${(cents / 100).toFixed(2)}`;
const numberOf = ({ text }: { text: string }) => Number(/^#(\d+) /.exec(text)?.[1] ?? -1);

async function reply(line: string): Promise<string> {
  // A chat may deliver a message twice. Its number, as in `#17 ann /bet 10 Dan`, makes it count once.
  // Each chat may count its own messages, so the key names the chat too.
  const [, number, message = line] = /^#(\d+) (.*)/.exec(line) ?? [];
  const once = number === undefined ? {} : { key: `${CHAT_ID}-message-${number}` };
  const [customer = "", verb, ...words] = message.trim().split(/\s+/);
  // A message may come again after the next question. It still means the question that was the newest when it was written.
  const question = (await book.questions()).find((each) => numberOf(each) <= Number(number ?? Infinity));
  if (verb === "/pool" || verb === "/moving") {
    const [text = "", list = ""] = words.join(" ").split(/(?<=\?) /);
    const odds = verb === "/pool" ? "pool" : "moving";
    // The key of a question lasts only a day, so its text keeps the message's number.
    if (number === undefined || question === undefined || numberOf(question) !== Number(number))
      await book.ask({
        text: number === undefined ? text : `#${number} ${text}`,
        answers: list.split(/, ?/),
        odds,
        ...once,
      });
    return "Place your bets.";
  }
  if (verb === "/top") {
    const rows = await book.leaderboard();
    return rows.map((row) => `${row.rank}. ${row.customer} ${signed(row.profitCents)}`).join(", ");
  }
  if (question && verb === "/bet") {
    const stakeCents = Math.round(Number(words.shift()) * 100);
    const { picks } = await book.bet({ customer, question, pick: words.join(" "), stakeCents, ...once });
    const isPool = question.answers.every(({ odds }) => odds === null);
    return isPool ? `${customer} is in.` : `${customer} gets odds of ${picks[0]?.odds}.`;
  }
  if (question && verb === "/answer") {
    const { payouts } = await book.settle({ question, answer: words.join(" ") });
    return payouts.map((payout) => `${payout.customer} ${signed(payout.profitCents)}`).join(", ");
  }
  return "Write your name, and then /pool, /moving, /bet, /answer or /top.";
}

const replyOrError = (line: string) => reply(line).catch((error: Error) => error.message);
// A game in a file goes on where it has stopped.
for (const line of file ? [] : CHAT) console.log(`${line}\n  ${await replyOrError(line)}`);
if (file || process.stdin.isTTY) {
  console.log("Your turn. Ctrl-D ends the game.");
  for await (const line of createInterface(process.stdin)) console.log(`  ${await replyOrError(line)}`);
}
