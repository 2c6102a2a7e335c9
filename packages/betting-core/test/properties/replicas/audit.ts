// What must hold at any moment of a life: replicas answer alike, accounts add up, and payouts follow the facts.

import { deepStrictEqual, equal, ok } from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import {
  type Book,
  checkArchive,
  checkBook,
  checkpointBody,
  type GameView,
  makeReceipt,
  type MultipleView,
  type Page,
  type PageQuery,
  type Score,
  signedCheckpoint,
  verifierKey,
  verifyReceipt,
} from "../../../src/index.ts";
import { naiveGrades, naivePaid } from "../../contract/naive-grades.ts";
import { DAY } from "../../fixtures.ts";
import { type NaiveLeg, type NaivePick, naiveStanding } from "../../multiples/naive-multiples.ts";
import { checkSeasons } from "./audit-seasons.ts";
import type { Dice } from "./dice.ts";
import type { ReplicaSet } from "./replica-set.ts";

const ORIGIN = "book.example";
const signer = generateKeyPairSync("ed25519");
const verifier = verifierKey(ORIGIN, Buffer.from(signer.publicKey.export({ format: "jwk" }).x!, "base64url"));

type Answers = ReturnType<typeof answersOf>;

/** What is cheap enough to compare after every restore. */
export function glanceAt(book: Book, now: number) {
  return {
    totals: book.totals(),
    multiples: book.multiples.totals(),
    accounts: Array.from(book.userIds(), (user) => ({
      account: book.account(user),
      limit: book.tightestBetLimit(user, now),
      person: [book.limits(user), book.persons.of(user, now)],
      allowance: book.allowance(user),
      waiting: [book.waitingBets(user), book.multiples.waiting(user)],
    })),
  };
}

/** @param byHand the games whose result did not come from facts */
export async function audit(replicas: ReplicaSet, byHand: ReadonlySet<number>, dice: Dice, met: Set<string>) {
  const { leader, restored, unarchived, now } = replicas;
  checkBook(leader);
  checkArchive(leader);
  const answers = answersOf(leader, now, 200);
  deepStrictEqual(answersOf(restored, now, dice.pick([3, 200])), answers);
  deepStrictEqual(restored.history.root(), leader.history.root());
  if (leader.archive.forgotten > 0) return;
  if (unarchived !== undefined) {
    const others = answersOf(unarchived, now, 200);
    // After an early archive, a limit counts the whole day on its edge. So it may be stricter, but never looser.
    if (leader.rules().archiveEarly === true)
      others.accounts.forEach((other, at) => {
        const { limit } = answers.accounts[at]!;
        if (limit && other.limit && limit.remaining < other.limit.remaining) other.limit = limit;
      });
    // A game whose multiples have all left memory needs no visit, so the queues may differ.
    deepStrictEqual(
      { ...others, multiples: { ...others.multiples, pending: answers.multiples.pending } },
      answers,
    );
  }
  checkGrades(answers, byHand, met);
  for (const customer of answers.customers) {
    checkStatement(customer);
    if (!leader.tickDue(now as never)) checkSeasons(leader, answers.audit, customer, met);
    if (answers.multiples.pending === 0) for (const each of customer.multiples) checkPayout(each, met);
    await checkReceipts(dice.pick([leader, restored]), customer, dice);
  }
}

function answersOf(book: Book, now: number, limit: number) {
  const all = <Item>(read: (query: PageQuery) => Page<Item>): Item[] => {
    const pages = [read({ limit })];
    for (let cursor; (cursor = pages.at(-1)!.nextCursor) !== null;) pages.push(read({ limit, cursor }));
    return pages.flatMap(({ items }) => items);
  };
  const today = Math.floor(now / DAY);
  return {
    ...glanceAt(book, now),
    customers: Array.from(book.userIds(), (userId) => {
      const bets = all((query) => book.bets({ userId, ...query }));
      const multiples = all((query) => book.multiples.list({ userId, ...query }));
      return {
        account: book.account(userId)!,
        statement: all((query) => book.transactions(userId, query)),
        bets,
        multiples,
        prices: [
          bets.filter(isOpen).map(({ id }) => book.cashOutPrice(id, userId, now as never)),
          multiples.filter(isOpen).map(({ id }) => book.multiples.cashOutPrice(id, userId, now)),
        ],
        payments: all((query) => book.payments({ userId, ...query })),
        refused: book.refusedBets(userId),
      };
    }),
    exposure: book.multiples.exposure(),
    table: book.results.table(),
    seasons: book.club.seasons().map(({ number }) => book.club.table(number)),
    days: book.results.ofHouse(today - 90, today + 1),
    feeds: book.feeds(),
    house: all((query) => book.houseStatement(query)),
    audit: all((query) => book.audit(query)),
    games: all((query) => book.games(query)),
    fixtures: all((query) => book.fixtures(query)),
  };
}

function scoresUpTo([home, away]: Score): Score[] {
  return Array.from({ length: (home + 1) * (away + 1) }, (_, at) => [
    at % (home + 1),
    Math.floor(at / (home + 1)),
  ]);
}

function isOpen({ status }: { readonly status: string }): boolean {
  return status === "open";
}

/** Each settled market has the grades that its fixture's facts give, and each single is paid by them. */
function checkGrades({ games, fixtures, customers }: Answers, byHand: ReadonlySet<number>, met: Set<string>) {
  const gameOf = new Map<number, GameView>(games.map((game) => [game.id, game]));
  for (const { facts, gameIds } of fixtures) {
    for (const game of gameIds.map((id) => gameOf.get(id)!)) {
      const { id, type, line, period, status, outcomes, pricing } = game;
      const isPlain =
        type !== "winner" && pricing.strategy !== "tote" && !outcomes.some((each) => each.withdrawn);
      if (facts === undefined || status !== "settled" || byHand.has(id) || !isPlain) continue;
      // Without a half-time score, a market has the grades that all possible ones give, or its stakes went back.
      const isOpenEnded =
        facts.state === "final" && facts.halfTime === undefined && facts.score !== undefined;
      const [expected, ...others] = (isOpenEnded ? scoresUpTo(facts.score) : [facts.halfTime]).map(
        (halfTime) =>
          naiveGrades(
            { type, line, period } as never,
            { ...facts, ...(halfTime && { halfTime }) },
            outcomes.length,
            // A life may be raised, so either version may have graded an abandoned match.
            game.grades!.every((grade) => grade === "void") ? 5 : 4,
          ),
      );
      const isVoid = game.grades!.every((grade) => grade === "void");
      // From version 5 on, a market on the halves waits for that score even if all possible ones grade it alike.
      const hasWaited = isVoid && isOpenEnded && (type === "halfFull" || period === "firstHalf");
      if (hasWaited || others.some((other) => String(other) !== String(expected))) {
        ok(isVoid, `game ${id} is graded by a guess`);
        met.add("a market voided for lack of facts");
        continue;
      }
      deepStrictEqual(game.grades, expected, `game ${id} by ${JSON.stringify(facts)}`);
      met.add("a market graded by its facts");
    }
  }
  for (const legs of Map.groupBy(fixtures, ({ tie }) => tie?.ref).values()) {
    const [first, second] = [1, 2].map((leg) => legs.findLast(({ tie }) => tie?.leg === leg));
    const [one, other] = [first, second].map((leg) =>
      leg?.facts?.state === "final" ? leg.facts.score : undefined,
    );
    const lead = one && other ? one[0] + other[1] - one[1] - other[0] : 0;
    if (lead === 0) continue;
    for (const { id, grades, outcomes } of [first!, second!].flatMap((leg) =>
      leg.tieMarkets!.map((game) => gameOf.get(game)!),
    )) {
      if (byHand.has(id) || outcomes.some((each) => each.withdrawn)) continue;
      equal(
        outcomes[grades!.indexOf("won")]?.label,
        first!.participants[lead > 0 ? 0 : 1],
        `tie of game ${id}`,
      );
      met.add("a market graded by its tie");
    }
  }
  for (const bet of customers.flatMap(({ bets }) => bets)) {
    const game = gameOf.get(bet.gameId)!;
    if ((bet.status !== "won" && bet.status !== "lost") || game.pricing.strategy === "tote") continue;
    equal(bet.grade, game.grades![Number(bet.outcome.slice(3)) - 1]);
    const paid = naivePaid(
      bet.grade!,
      BigInt(bet.stakeLeft ?? bet.stake),
      BigInt(bet.odds),
      BigInt(bet.deduction ?? 0),
    );
    equal(bet.payout, Number(paid) + cashedOut(bet), JSON.stringify(bet));
  }
}

function checkStatement({ account, statement, bets, multiples }: Answers["customers"][number]): void {
  const sum = <Item>(items: readonly Item[], of: (item: Item) => number) =>
    items.reduce((total, item) => total + of(item), 0);
  const rowsOf = Map.groupBy(statement, ({ betId, multipleId }) => `${betId} ${multipleId}`);
  const net = (key: string) => sum(rowsOf.get(key) ?? [], ({ amount }) => amount);
  equal(
    sum(statement, ({ amount }) => amount),
    account.balance,
  );
  const subsidies = Map.groupBy(
    statement.filter(({ subsidy }) => subsidy),
    ({ gameId }) => gameId,
  );
  equal(
    sum([...subsidies.values()], (rows) => (rows.length === 1 ? 0 - rows[0]!.amount : 0)) +
      sum(bets.filter(isOpen), ({ stake, stakeLeft }) => stakeLeft ?? stake) +
      sum(multiples.filter(isOpen), ({ stake, stakeLeft = stake, cost }) => (cost / stake) * stakeLeft),
    account.openStake,
  );
  for (const bet of bets)
    equal(net(`${bet.id} undefined`), (bet.payout ?? cashedOut(bet)) - bet.stake, `bet ${bet.id}`);
  for (const each of multiples)
    equal(net(`undefined ${each.id}`), (each.payout ?? cashedOut(each)) - each.cost, `multiple ${each.id}`);
}

/** The prices of partial cash-outs. */
function cashedOut({ cashOuts = [] }: Pick<MultipleView, "cashOuts">): number {
  return cashOuts.reduce((sum, { price }) => sum + price, 0);
}

/** A multiple pays what its lines give, with the grades that it shows. */
function checkPayout(multiple: MultipleView, met: Set<string>): void {
  const { folds, legs, status, payout, corrections } = multiple;
  const stake = multiple.stakeLeft ?? multiple.stake;
  if (status === "cashedOut" || status === "void") return;
  const facts = new Map<NaivePick, { grade: string | undefined; deduction: number }>();
  const legOf = (odds: number, picks: readonly { grade?: string; deduction?: number }[]): NaiveLeg => ({
    odds,
    picks: picks.map(({ grade, deduction = 0 }) => {
      const pick = { game: 0, position: 0 };
      facts.set(pick, { grade, deduction });
      return pick;
    }),
  });
  const parts = [legs.map(({ odds, picks }) => legOf(odds, picks))];
  if (legs[0]!.place !== undefined) parts.push(legs.map(({ place }) => legOf(place!.odds, [place!])));
  const expected = naiveStanding({ stake, folds, parts }, (pick) => facts.get(pick)!);
  deepStrictEqual(
    { status, payout: payout === null ? 0 : payout - cashedOut(multiple) },
    expected,
    JSON.stringify(multiple),
  );
  if (status === "won")
    met.add(corrections === undefined ? "a multiple won" : "a multiple won after a correction");
}

async function checkReceipts(book: Book, { bets, multiples }: Answers["customers"][number], dice: Dice) {
  const { size } = book.history;
  const body = checkpointBody({ origin: ORIGIN, size, root: book.history.root() });
  const checkpoint = signedCheckpoint(body, verifier, sign(null, Buffer.from(body), signer.privateKey));
  const [bet, multiple] = [dice.pick(bets), dice.pick(multiples)];
  if (bet !== undefined) {
    const proven = await verifyReceipt(makeReceipt(book, bet.id, size, checkpoint)!, verifier);
    ok(proven.valid && proven.bet.stake === bet.stake && proven.bet.odds === bet.odds, `bet ${bet.id}`);
  }
  if (multiple !== undefined) {
    const proven = await verifyReceipt<"multiple">(
      book.multiples.receipt(multiple.id, size, checkpoint)!,
      verifier,
    );
    ok(
      proven.valid && proven.multiple.potentialPayout === multiple.potentialPayout,
      `multiple ${multiple.id}`,
    );
  }
}
