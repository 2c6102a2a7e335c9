// @module-tag long
// Random lives over months. One book archives and one does not: nobody may notice. A replica has no files at all.

import { deepStrictEqual } from "node:assert/strict";
import { expect, it } from "vitest";
import {
  type Applied,
  type Book,
  betId,
  type Command,
  checkArchive,
  checkBook,
  gameId,
  type Page,
  type PageQuery,
  restoreBook,
  unixMillis,
  userId,
} from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { answerOf, command, Desk } from "../contract/desk.ts";
import { RandomLife, USERS } from "../contract/random-life.ts";
import { DAY, paced, START, spelledOut, whole } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { ArchivingDesk } from "./archiving-desk.ts";
import { MemoryFiles } from "./memory-files.ts";

const CONFIG = { openingBankroll: 2_000_000, rules: {} };

function all<Item>(page: (query: PageQuery) => Page<Item>): Item[] {
  const items: Item[] = [];
  for (let cursor: number | null | undefined; cursor !== null;) {
    const next = page({ limit: 7, ...(cursor !== undefined && { cursor }) });
    items.push(...next.items);
    cursor = next.nextCursor;
  }
  return items;
}

/** What a node must answer before it has any file. */
function present(book: Book): unknown {
  const live = all((page) => book.games({ ...page, undecided: true }));
  return {
    totals: book.totals(),
    root: book.history.root(),
    live: live.map((game) => [game, book.oddsHistory(game.id)]),
    users: USERS.map(userId).map((user) => ({
      account: book.account(user),
      limit: book.tightestBetLimit(user, book.at),
      open: all((page) => book.bets({ ...page, userId: user, status: "open" })),
      onLive: live.map(({ id }) => all((page) => book.bets({ ...page, userId: user, gameId: id }))),
    })),
  };
}

function past(book: Book, seed: number): unknown {
  const random = new Random(seed);
  const to = unixMillis(START + random.below(200) * DAY);
  const { bets, games } = book.totals();
  const someBets = Array.from({ length: Math.min(5, bets) }, () => betId(1 + random.below(bets)));
  const ids = Array.from({ length: games }, (_, at) => gameId(at + 1));
  const fixtures = all((page) => book.fixtures(page));
  return {
    games: [{}, { status: "settled" as const }, { q: "runner 1" }].map((query) =>
      all((page) => book.games({ ...page, ...query })),
    ),
    ofGames: ids.map((id) => ({
      bets: all((page) => book.bets({ ...page, gameId: id })),
      own: all((page) => book.bets({ ...page, gameId: id, userId: userId("bob") })),
      chart: book.oddsHistory(id),
      exposure: book.exposure(id),
      correction: book.previewResult("resettleGame", id, { winners: ["opt1", "opt2"] }),
    })),
    fixtures: fixtures.map((fixture) => [fixture, book.fixtureExposure(fixture.id)]),
    bets: [{}, { to }].map((query) => all((page) => book.bets({ ...page, ...query }))),
    proofs: someBets.map((id) => [
      book.bet(id),
      book.history.proveBet(id),
      book.cashOutPrice(id, userId("bob")),
    ]),
    consistency: book.history.proveConsistency(1 + random.below(book.history.size)),
    users: USERS.map(userId).flatMap((user) =>
      [{}, { to }].map((query) => [
        all((page) => book.transactions(user, { ...page, ...query })),
        all((page) => book.bets({ ...page, ...query, userId: user })),
      ]),
    ),
    audit: all((page) => book.audit(page)),
    house: all((page) => book.houseStatement(page)),
  };
}

/** An answer that comes from the archive is not remembered, so only commands that changed something count as repeats. */
function comparable(book: Book, applied: Applied): unknown {
  const { outcome, events, replayed, commandIndex } = whole(applied);
  if (outcome.status === "rejected") return outcome;
  // A debt counts once its ledger row is written. An answer from the archive writes no pending rows, and others do.
  const told = spelledOut(book, events).map((event) =>
    event.type === "bookChanged" ? Object.assign({}, event, { debts: 0 }) : event,
  );
  if ("changed" in outcome && !outcome.changed) return { outcome, told };
  return outcome.type === "expire" ? told : { outcome, told, replayed, commandIndex };
}

async function live(seed: number, seen: Set<string>): Promise<void> {
  const random = new Random(seed);
  const withPace = (book: Book) => (seed % 2 === 0 ? paced(book, seed % 4 === 0 ? 0 : 1, 2) : book);
  const desk = new ArchivingDesk(CONFIG);
  desk.policy = { rows: random.pick([3, 16, 50]) };
  const book = withPace(desk.book);
  const plain = withPace(new Desk(CONFIG).book);
  let replica = withPace(new Desk(CONFIG).book);
  desk.onEntry = (logged, applied) => {
    const copy = replica.apply(logged, { index: book.index, at: book.at });
    deepStrictEqual(whole(copy).outcome, whole(applied).outcome);
    deepStrictEqual(replica.digestParts(), book.digestParts());
    if (answerOf(applied) === "archived") seen.add(`${logged.type} archived`);
  };
  const step = (sent: Command): void => {
    const applied = desk.apply(sent);
    const expected = plain.apply(sent, { index: book.index, at: book.at });
    deepStrictEqual(comparable(book, applied), comparable(plain, expected), JSON.stringify(sent));
    if (applied.replayed && applied.commandIndex < (book.archive.segments.at(-1)?.index ?? 0))
      seen.add(`${sent.type} repeated from a file`);
  };
  const life = new RandomLife(desk, seed, { everything: true, force: true });
  const sent: Command[] = [];
  step(command("saltHistory", { secret: "ab".repeat(32) }));
  for (const next of life.commands(5)) {
    sent.push(next.type === "expire" ? next : { ...next, key: `key-${book.index}` });
    step(sent.at(-1)!);
    const { games } = book.totals();
    if (games > 0 && random.below(8) === 0) step(life.revisit(desk.game(1 + random.below(games))));
    if (random.below(5) === 0) step(random.pick(sent));
    if (random.below(25) === 0) {
      desk.now += random.below(25) * DAY;
      step(command("expire", { actor: "system" }));
    }
    const draft = book.archive.next(desk.policy);
    if (draft === undefined || random.below(3) === 0) continue;
    if (random.below(8) === 0) {
      replica = withPace(await restoreBook(replica.snapshot().encode()));
      // A node that has restarted writes the same file.
      const restarted = await restoreBook(book.snapshot().encode(), { archive: desk.files });
      deepStrictEqual(new MemoryFiles().write(restarted.archive.next(desk.policy)!), desk.files.write(draft));
    }
    desk.storeNext();
    if (stateOf.get(book)!.archive.kept.count > 0) seen.add("kept bets");
    if (random.below(10) > 0) continue;
    checkBook(replica);
    deepStrictEqual(present(replica), present(plain));
  }
  desk.now += 40 * DAY;
  step(command("expire", { actor: "system" }));
  while (desk.storeNext());
  for (const { id, userId: actor } of plain.bets({ status: "cashedOut" }).items) {
    step(command("cashOut", { actor, betId: id, price: 1, accept: "any" }));
    step(command("voidSale", { betId: id, reason: "A wrong price", force: true }));
  }
  checkBook(book);
  checkArchive(book);
  deepStrictEqual(past(book, seed), past(plain, seed));
}

it("a book that archives gives the same answers, and its replica needs no file", {
  timeout: PATIENCE_MS,
}, async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= budget(16, 1000, 16); seed++) {
    await live(seed, seen).catch((cause: unknown) => {
      throw new Error(`Seed ${seed} failed`, { cause });
    });
  }
  const wanted = [
    "kept bets",
    ...["placeBet", "cashOut", "voidBet", "voidSale", "resettleGame", "recordFacts", "putFixture"].map(
      (type) => `${type} archived`,
    ),
    ...["placeBet", "withdraw"].map((type) => `${type} repeated from a file`),
  ];
  expect(wanted.filter((each) => !seen.has(each))).toEqual([]);
});
