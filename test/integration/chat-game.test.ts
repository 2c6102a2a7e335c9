// One program gets the same answers from a book in memory and from a server.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { openBookmaker } from "@quorumbook/betting-core";
import {
  type ListQuery,
  type Question,
  QuorumbookClient,
  RemoteBookmaker,
  type Ticket,
} from "@quorumbook/client";
import { projectRoot } from "@quorumbook/system/command";
import { startSystem } from "@quorumbook/test-support/system";
import { expect, test } from "vitest";
import { ADMIN, WITH_ADMIN } from "./acceptance/support/system.ts";

/** Every act of the client's class, which the book in memory must have too. */
type Acts = {
  [Name in Exclude<
    keyof RemoteBookmaker,
    "addCustomer" | "questions" | "bets" | "customers" | "leaderboard"
  >]: (
    ...given: Parameters<RemoteBookmaker[Name]>
  ) => ReturnType<RemoteBookmaker[Name]> | Awaited<ReturnType<RemoteBookmaker[Name]>>;
} & {
  customers(query?: { limit?: number; after?: string | null }): string[] | Promise<string[]>;
  leaderboard(query?: { limit?: number }): unknown[] | Promise<unknown[]>;
  questions(query?: ListQuery<Question["status"]>): Question[] | Promise<Question[]>;
  bets(customer: string, query?: ListQuery<Ticket["status"]>): Ticket[] | Promise<Ticket[]>;
};

const PASSWORD = "a password for the chat";
const LATE = { text: "Who is late?", answers: ["Dan", "Eve", "Nobody"] };
const serve = async () =>
  (await startSystem({ ...WITH_ADMIN, QUORUMBOOK_NODES: "1" })).forbidWarnings().origin;

test("the example prints the same game in memory and against a server", async () => {
  const env = {
    QUORUMBOOK_USER: ADMIN.username,
    QUORUMBOOK_PASSWORD: ADMIN.password,
    CHAT_PASSWORD: PASSWORD,
  };
  const program = ["--conditions=@quorumbook/source", "examples/chat-game/main.ts"];
  const output = async (...words: string[]) =>
    (await promisify(execFile)(process.execPath, [...program, ...words], { cwd: projectRoot, env })).stdout;
  const inMemory = await output();
  expect(inMemory).toContain("cat +15.00, ann +5.00, bob -20.00");
  expect(inMemory).toContain("1. ann +");
  expect(await output(await serve())).toBe(inMemory);
});

test("every act has the same answer on a server, where a customer needs their own login", async () => {
  const url = await serve();
  const [admin, ann, bob] = [
    new QuorumbookClient({ url }),
    new QuorumbookClient({ url }),
    new QuorumbookClient({ url }),
  ];
  expect(() => new RemoteBookmaker(admin)).toThrow("has signed in");
  expect(await admin.login(ADMIN.username, ADMIN.password)).toBeNull();
  expect(await admin.commands.setRules({ table: true, reason: "The chat has a leaderboard" })).toMatchObject({
    ok: true,
  });
  const book = new RemoteBookmaker(admin);
  for (const [name, client] of Object.entries({ ann, bob })) {
    expect(await client.register(name, PASSWORD)).toBeNull();
    book.addCustomer(client);
  }
  expect(() => new RemoteBookmaker(ann)).toThrow("needs an admin");
  expect(await play(book)).toEqual(await play(openBookmaker({ welcomeCents: 10_000 })));

  const question = await book.ask(LATE);
  expect(await ann.login("bob", PASSWORD)).toBeNull();
  for (const customer of ["ann", "cat"])
    await expect(book.bet({ customer, question, pick: "Dan", stakeCents: 100 })).rejects.toMatchObject({
      code: "unauthenticated",
    });
  expect(await book.betsOn({ question })).toEqual([]);
});

/** Returns all answers, without their times and the fields that only the book in memory has. */
async function play(book: Acts): Promise<unknown> {
  const answers: unknown[] = [
    await book.account("ann"),
    await book.bets("ann"),
    await book.account("nobody"),
  ];
  answers.push(
    await book.deposit({ customer: "ann", amountCents: 5000 }),
    await book.withdraw({ customer: "ann", amountCents: 700 }),
  );
  for (const odds of ["pool", "moving", [3, 3, 3]] as const) {
    const question = await book.ask({ ...LATE, odds, closesAt: "2099-05-01T15:00Z" });
    const order = { customer: "bob", question, pick: "eve", stakeCents: 700 };
    const once = { ...order, customer: "ann", pick: "Dan", stakeCents: 3100, key: question.id };
    answers.push(question, await book.bet(once), await book.bet(once), await book.bet(order));
    await fails(() => book.bet({ ...order, pick: "Fred" }), "unknown_outcome");
    await fails(() => book.bet({ ...order, stakeCents: 20_000 }), "insufficient_balance");
    await fails(() => book.bet({ ...order, odds: 50 }), odds === "pool" ? "RangeError" : "odds_changed");
    await fails(() => book.bet({ ...order, tolerance: 0.05 }), "TypeError");
    if (typeof odds !== "string") {
      await fails(() => book.bet({ ...order, odds: 3.2, tolerance: 0.05 }), "odds_changed");
      answers.push(await book.bet({ ...order, odds: 3.1, tolerance: 0.05 }));
    }
    await fails(() => book.bet(Object.assign({ odd: 50 }, order)), "TypeError");
    await fails(() => book.settle({ question, answer: "Fred" }), "unknown_outcome");
    answers.push(await book.findQuestion(question.id), await book.settle({ question, answer: "Eve" }));
    await fails(() => book.bet(order), "betting_closed");
    await fails(() => book.settle({ question, answer: "Dan" }), "already_settled");
    await fails(() => book.callOff({ question }), "wrong_status");
    answers.push(
      await book.settle({ question, answer: ["Nobody", "Dan"], reason: "A dead heat" }),
      await book.betsOn({ question }),
    );
  }
  const question = await book.ask({ ...LATE, key: "message-1" });
  expect(await book.ask({ ...LATE, key: "message-1" })).toEqual(question);
  answers.push(
    await book.closeBetting({ question }),
    await book.callOff({ question }),
    await book.settle({ question, answer: "Dan", reason: "It took place" }),
  );
  const late = { question, answer: "Dan", reason: "It took place" };
  answers.push(await book.settle({ ...late, answer: "Eve" }));
  await fails(() => book.settle(late), "already_settled");
  answers.push(await book.settle({ ...late, undoCorrection: 2 }), await book.settle(late));
  await fails(() => book.ask({ ...LATE, odds: [3, 3, 3.01] }), "RangeError");
  await fails(() => book.ask({ ...LATE, answers: ["Dan", "dan"] }), "RangeError");
  await fails(() => book.ask({ ...LATE, closesAt: "2099-02-30T15:00Z" }), "TypeError");
  await fails(() => book.betsOn({ question: "question-99" }), "game_not_found");
  const [newest] = await book.bets("bob");
  await fails(() => book.questions({ after: "question-99" }), "RangeError");
  await fails(() => book.bets("ann", { after: newest }), "RangeError");
  await fails(() => book.customers({ after: "cat" }), "RangeError");
  await fails(() => book.customers({ status: "open" } as never), "TypeError");
  await fails(() => book.leaderboard({ after: "ann" } as never), "TypeError");
  await fails(() => Reflect.apply(book.betsOn, book, [{ question }, { limit: 1 }]), "TypeError");
  expect(await book.customers({ limit: 1, after: null })).toEqual(["ann"]);
  expect(await book.customers({ after: "ann" })).toEqual(["bob"]);
  expect(await book.leaderboard({ limit: 1 })).toHaveLength(1);
  answers.push(
    await book.leaderboard({ limit: 1 }),
    await book.questions({ status: "settled", limit: 2, after: question }),
    await book.bets("bob", { status: "lost", limit: 2, after: newest }),
    await book.bets("ann", { status: "open" }),
    await book.betsOn({ question: newest!.picks[0]!.question!, limit: 1, after: newest!.id }),
    await book.questions(),
    await book.customers(),
    await book.leaderboard(),
    await book.bets("ann"),
    await book.account("bob"),
  );
  return JSON.parse(
    JSON.stringify(answers, (name, value) =>
      ["placedAt", "salePriceCents", "match", "chance", "share"].includes(name) ? undefined : value,
    ),
  );
}

async function fails(act: () => unknown, codeOrName: string): Promise<void> {
  const outcome = await Promise.resolve()
    .then(act)
    .catch((error: Error & { code?: string }) => error.code ?? error.name);
  expect(outcome).toBe(codeOrName);
}
