// @module-tag long
// A command that throws in `apply` stops every node, and one that reads what a snapshot lacks splits them.

import { deepStrictEqual } from "node:assert";
import { expect, test } from "vitest";
import { COMMAND_TYPES } from "../../src/all-features/declared.ts";
import { type Book, checkBook, type Command, restoreBook, userId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, FIRST_HALF, market, match, RESULT, TOTAL } from "../contract/desk.ts";
import { DAY, HOUR, paced, whole } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { randomCommand, USERS } from "../support/random-command.ts";

const STEPS = 500;
const MARKETS = [RESULT, TOTAL, FIRST_HALF, market("bothScore", [1.9, 1.9])];

test("all commands in random order with edge values: none throws, and a restored replica agrees", {
  timeout: PATIENCE_MS,
}, async () => {
  const accepted = new Set<string>();
  for (let seed = 1; seed <= budget(24, 5_000, 6); seed++) {
    let last: Command | undefined;
    await live(seed, accepted, (sent) => (last = sent)).catch((cause: unknown) => {
      throw new Error(`Seed ${seed} failed at ${JSON.stringify(last)}`, { cause });
    });
  }
  // A life in which nearly all is refused would show nothing.
  expect(
    accepted.size,
    `never accepted: ${COMMAND_TYPES.filter((type) => !accepted.has(type)).join()}`,
  ).toBeGreaterThan(COMMAND_TYPES.length * 0.6);
});

async function live(seed: number, accepted: Set<string>, onSent: (sent: Command) => void): Promise<void> {
  const random = new Random(seed);
  const desk = new ArchivingDesk();
  const { book } = desk;
  // The replica has no files, and small games count as large on both.
  const restored = async (): Promise<Book> => paced(await restoreBook(book.snapshot().encode()), 1, 3);
  paced(book, 1, 3);
  let replica = await restored();
  desk.onEntry = (sent, applied) => {
    onSent(sent);
    const copied = replica.apply(sent, { index: book.index, at: book.at });
    deepStrictEqual(whole(copied), whole(applied));
    deepStrictEqual(replica.digestParts(), book.digestParts());
    if (applied.outcome.status !== "rejected") accepted.add(sent.type);
  };
  const history: Command[] = [];
  for (let step = 0; step < STEPS; step++) {
    const sent = nextCommand(random, desk, step, history);
    if (sent === undefined) continue;
    onSent(sent);
    history.push(sent);
    desk.apply(sent);
    if (random.below(10) === 0) desk.tick(desk.now + random.pick([1, 5_000, 5_000, HOUR, -HOUR]));
    if (random.below(200) === 0) desk.age(random.pick([2, 40]));
    if (random.below(40) === 0) replica = await restored();
  }
  desk.tick(desk.now + DAY);
  checkBook(book);
  book.houseStatement();
  for (const user of USERS) book.transactions(userId(user));
}

function nextCommand(
  random: Random,
  desk: ArchivingDesk,
  step: number,
  history: Command[],
): Command | undefined {
  if (step % 40 === 0) {
    const times = {
      startsAt: desk.now + random.pick([1, HOUR]),
      inPlay: true,
      delayMs: random.pick([0, 3_000]),
    };
    return command("putFixture", match(MARKETS, { ref: `match-${step}`, ...times }));
  }
  if (random.below(12) === 0) return random.pick(history);
  return randomCommand(random, desk.book, random.below(4) === 0 ? "placeBet" : random.pick(COMMAND_TYPES));
}
