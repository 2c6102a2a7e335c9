// A short life that uses every part of a segment, and leaves every kind of archive row in the snapshot.

import { type Command, gameId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, match, RESULT, reason, TOTAL } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";

const QUESTION = { question: "Who wins?", category: "real", outcomes: ["Red", "Blue"], pricing: {} };

/** `commands` are those of the archive. */
export function livedWithArchive(): { readonly desk: ArchivingDesk; readonly commands: readonly Command[] } {
  const desk = new ArchivingDesk({}, 2);
  desk.policy = { rows: 4 };
  const commands: Command[] = [];
  desk.onEntry = (sent) => {
    if (["storeSegment", "recallGame", "forgetArchive"].includes(sent.type)) commands.push(sent);
  };
  const deposits = (count: number): void => {
    desk.now += DAY;
    for (let made = 0; made < count; made++)
      desk.accept("deposit", { actor: "bob", amount: 5, key: `key-${desk.book.index}` });
  };
  deposits(3);
  desk.accept("putFixture", match([RESULT, TOTAL], { startsAt: desk.now + DAY }));
  for (let game = 3; game <= 4; game++) desk.accept("createGame", QUESTION);
  desk.accept("cashOut", {
    actor: "alice",
    betId: desk.place(1, 1, 100),
    price: 1,
    accept: "any",
    key: "sale",
  });
  desk.accept("voidBet", { betId: desk.place(1, 2, 200), reason });
  desk.place(2, 1, 300);
  desk.place(3, 1, 400);
  desk.place(4, 2, 500);
  desk.now += DAY;
  desk.accept("recordFacts", { fixtureId: 1, facts: { state: "final", score: [2, 1] } });
  desk.accept("closeGame", { gameId: 3 });
  desk.accept("settleGame", { gameId: 3, winner: "opt2" });
  deposits(16);
  desk.age(400);
  desk.accept("forgetArchive", { before: START + DAY + 1, reason });
  const again = command("settleGame", { gameId: 3, winner: "opt2" });
  desk.log(again);
  for (const part of desk.book.archive.recall(gameId(3))) if (part !== undefined) desk.log(part);
  desk.log(again);
  desk.log(desk.book.archive.recall(gameId(1)).next().value!);
  return { desk, commands };
}
