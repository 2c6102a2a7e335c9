// The same three years in two books. One of them archives into real files.
import { Readable } from "node:stream";
import { expect } from "vitest";
import { type Book, type Command, createBook, type Entry, minorUnits } from "@quorumbook/betting-core";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";

/** Writes each segment that is due, and reports it as the only voter. */
export async function archiveAll(
  book: () => Book,
  folder: ArchiveFolder,
  submit: (command: Command) => unknown,
): Promise<void> {
  for (let draft; (draft = book().archive.next({ ageMs: 0, rows: 8 })) !== undefined;) {
    const blocks = [...draft.blocks()].filter((block) => block !== undefined);
    const hash = await folder.write(draft.number, Readable.from(blocks));
    await submit(draft.stored({ hash, node: "a", voters: ["a"] }));
  }
}

/**
 * Each year has a game on 1 March, whose result is corrected on the 3rd. That leaves the year's first winner in debt,
 * for good. The last game is not archived.
 */
export async function twinBooks(folder: ArchiveFolder) {
  const config = {
    openingBankroll: minorUnits(1e8),
    rules: { welcome: { amount: minorUnits(1000), stakeFirst: false } },
  };
  const plain = createBook(config);
  const archived = createBook(config, { archive: folder });
  let at = 0;
  const apply = (command: Command, books = [archived]) => {
    const entry = { index: archived.index + 1, at, version: 2 } as Entry;
    for (const book of books)
      expect(book.apply(command, entry).outcome).toMatchObject({ status: "accepted" });
  };
  const on = (day: string, type: string, fields: object) => {
    at = Date.parse(`${day}T10:00Z`);
    apply({ type, actor: "admin", ...fields } as Command, [plain, archived]);
  };
  for (const [place, year] of [2030, 2031, 2032].entries()) {
    const gameId = place + 1;
    const pricing = { odds: [19_000, 19_000] };
    on(`${year}-03-01`, "createGame", {
      question: `Rain in ${year}?`,
      category: "real",
      outcomes: ["Yes", "No"],
      pricing,
    });
    await archiveAll(() => archived, folder, apply);
    const bet = { gameId, odds: 19_000, accept: "exact" };
    on(`${year}-03-01`, "placeBet", { ...bet, actor: `debtor-${year}`, outcome: "opt1", stake: 1000 });
    for (let turn = 0; turn < 12; turn += 1)
      on(`${year}-03-01`, "placeBet", {
        ...bet,
        actor: `regular-${turn % 3}`,
        outcome: `opt${1 + (turn % 2)}`,
        stake: 50 + turn,
      });
    on(`${year}-03-02`, "closeGame", { gameId });
    on(`${year}-03-02`, "settleGame", { gameId, winner: "opt1" });
    on(`${year}-03-02`, "withdraw", { actor: `debtor-${year}`, amount: 1900 });
    on(`${year}-03-03`, "resettleGame", { gameId, winner: "opt2", reason: "Wrong result" });
    for (let turn = 0; turn < 16; turn += 1)
      on(`${year}-04-01`, "deposit", { actor: "regular-0", amount: 10 });
  }
  const forget = (day: string) =>
    apply({ type: "forgetArchive", actor: "admin", before: Date.parse(day), reason: "Old" } as Command);
  return { plain, archived, forget };
}
