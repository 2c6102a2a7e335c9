// The invariants of a book. The cheap checks may run after every command. The full check reads every row, and is for
// tests, simulations and restores.

import { checkObject, wrong } from "./kernel/base/arguments.ts";
import { CAUSE, multipleCauseOf } from "./kernel/base/codes.ts";
import { invariant } from "./kernel/base/errors.ts";
import { atOnce } from "./kernel/base/steps.ts";
import type { GameId } from "./kernel/base/units.ts";
import type { Book } from "./book.ts";
import type { MarketRecord } from "./features/matches/markets-of.ts";
import { checkMultiples } from "./features/multiples/check-multiples.ts";
import { checkRisk } from "./features/risk/check-risk.ts";
import { openingHouseMoney } from "./queries/house-statement.ts";
import { partsHex, rehash } from "./kernel/snapshot/book-digest.ts";
import type { BookState } from "./all-features/book-state.ts";
import { type Due, dueOf } from "./features/due/due.ts";
import { factsOf } from "./features/due/facts.ts";
import { movesDue } from "./features/due/moves.ts";
import { recordOfSingle } from "./features/due/read-single.ts";
import { openCostOf } from "./features/due/unsold.ts";
import { recomputedRun } from "./features/history/tree.ts";
import { limitOf } from "./kernel/games/margin.ts";
import { pricesOf, strategyOf } from "./kernel/games/market-prices.ts";
import { isCalledOffQuestion, liabilityOf, promiseOf } from "./kernel/settlement/payout-rule.ts";
import { slackOn, worstCaseOf } from "./kernel/games/risk.ts";
import {
  cashOutGainOf,
  heldStakes,
  isWithdrawn,
  postedCashOutsOf,
  standingStakeOf,
  stands,
} from "./kernel/games/standing.ts";
import { gameAsTraded } from "./kernel/settlement/change-sums.ts";
import { type ComingRow, comingRows } from "./kernel/settlement/coming-rows.ts";
import { paidUnder } from "./kernel/settlement/game-settlement.ts";
import { ownBetsOn } from "./kernel/settlement/own-bets.ts";
import { accountNow } from "./kernel/settlement/unwritten-rows.ts";
import { stateOf } from "./all-features/state-of.ts";
import { isOver } from "./features/fixtures/fixtures-table.ts";
import { copyGame, type GameRecord, STOP } from "./kernel/games/game-record.ts";
import { RUN_LEAVES } from "./kernel/snapshot/history-table.ts";
import { isLoneLeg } from "./features/fixtures/tie-markets.ts";
import { betViewUnder, fateOf } from "./kernel/bets/bet-view.ts";

/**
 * All money is somewhere: balances + held + escrow + house = openingBankroll + deposits − chargebacks − withdrawals. O(1).
 *
 * @throws InvariantError with the numbers
 */
export function checkConservation(book: Book): void {
  checkObject(book, "book", A_BOOK, "totals");
  const {
    house,
    escrow,
    balances,
    openingBankroll,
    deposits,
    withdrawals,
    held = 0,
    chargebacks = 0,
  } = book.totals();
  invariant(
    balances + held + escrow + house === openingBankroll + deposits - chargebacks - withdrawals,
    () =>
      `balances ${balances + held} + escrow ${escrow} + house ${house} are not what came in: ${openingBankroll} + ${deposits} − ${chargebacks + withdrawals}`,
  );
  const { fund } = book.multiples.totals();
  invariant(escrow >= fund, () => `escrow is ${escrow}, of which the fund of multiples has ${fund}`);
}

/**
 * No outcome of the game can cost the house more than the margin. O(outcomes).
 *
 * @throws InvariantError with the numbers
 */
export function checkExposure(book: Book, id: GameId): void {
  const game = internals(book).games.get(id);
  invariant(game !== undefined, `there is no game ${id}`);
  checkSlack(internals(book), game);
}

/**
 * Checks sums, chains, prices and digests against the rows in memory. O(rows). `checkArchive` checks the others.
 *
 * @throws InvariantError naming what does not hold
 */
export function checkBook(book: Book): void {
  const state = internals(book);
  checkConservation(book);
  checkAccounts(state);
  checkLedger(state);
  checkDue(state);
  checkPaid(state);
  const bets = sumsOfBets(state);
  let escrow = state.multiplesFund.amount;
  let exposure = 0;
  let openGames = 0;
  let unsettledGains = 0;
  same(
    state.games.held.length + state.archive.places.count,
    state.games.count,
    "games in memory and in the archive",
  );
  for (const id of state.games.held) {
    const game = state.games.get(id);
    invariant(game !== undefined, `game ${id} is missing`);
    checkGame(state, game, bets.get(id) ?? emptySums(game));
    if (game.status === "settled" || game.status === "voided") {
      invariant(game.worstCase === 0, `game ${id} is done, but exposed`);
      continue;
    }
    escrow += heldStakes(game) + game.text.pricing.margin;
    invariant(
      cashOutGainOf(game) + game.text.pricing.margin >= 0 ||
        game.text.isQuestion === true ||
        state.departures.wasForced(id),
      () => `cash-outs of game ${id} would cost ${-cashOutGainOf(game)} if its stakes went back`,
    );
    exposure += worstCaseOf(game);
    unsettledGains += Math.max(0, 0 - cashOutGainOf(game)) + (game.trading?.multipleGains ?? 0);
    openGames++;
  }
  checkHistory(state);
  checkFixtures(state);
  checkMultiples(state);
  checkRisk(state);
  state.sides.check();
  const { counters } = state;
  if (state.archive.segments.length === 0)
    same(openingHouseMoney(state), 0, "the house's money before its first movement");
  same(counters.escrow, escrow, "escrow");
  same(counters.exposure, exposure, "exposure");
  same(counters.openGames, openGames, "open games");
  same(state.games.unsettledGains, unsettledGains, "gains of sales without a result");
  const stored = partsHex(state);
  atOnce(rehash(state));
  const found = partsHex(state);
  for (const part of Object.keys(stored) as (keyof typeof stored)[]) {
    invariant(
      stored[part] === found[part],
      () => `digest of ${part}: stored ${stored[part]}, found ${found[part]}`,
    );
  }
}

const A_BOOK = "a book from createBook or restoreBook, or the core of a bookmaker";

export function internals(book: Book): BookState {
  const state = stateOf.get(book);
  if (state === undefined) throw wrong("book", A_BOOK, book);
  return state;
}

/** Visits the bets in memory, oldest first within each game. */
function eachBet({ archive: { kept }, bets }: BookState, visit: (bet: number) => void): void {
  for (const game of kept.games()) kept.each(game, visit);
  bets.eachYoung(bets.count, visit);
}

function checkAccounts(state: BookState): void {
  const { accounts } = state;
  let balances = 0;
  let owed = 0;
  let debts = 0;
  const openStakes = new Float64Array(accounts.count + 1);
  eachBet(state, (bet) => {
    const owner = state.ownerOf(bet);
    if (fateOf(state, bet) === null)
      openStakes[owner] = (openStakes[owner] as number) + standingStakeOf(state, bet);
  });
  for (const [, multiple] of state.multiples.allHeld()) openStakes[multiple.account]! += openCostOf(multiple);
  for (const [, { account, amount, end }] of state.subsidies.entries())
    if (end === undefined) openStakes[account]! += amount;
  for (let row = 1; row <= accounts.count; row++) {
    const now = accountNow(state, row);
    balances += now.balance;
    owed += now.balance - accounts.balance.get(row);
    debts -= Math.min(0, accounts.balance.get(row));
    same(now.openStake, openStakes[row], `open stake of account ${row}`);
    same(accounts.find(accounts.nameOf(row)), row, `the account called ${accounts.nameOf(row)}`);
  }
  same(state.counters.balances, balances, "balances");
  same(accounts.debts, debts, "debts");
  same(state.counters.owed, owed, "what is owed");
}

/** A payout that a restore has lost is entered whatever the balance is. */
function isRecovered({ payments, recovered }: BookState, id: number): boolean {
  const reference = payments.inMemory(id)?.claim?.reference;
  return reference === undefined ? payments.isArchived(id) : recovered.find(reference) === id;
}

/** Ledger rows of one account, in order of their sequence, reproduce its balance; only a correction takes it below 0. */
function checkLedger(state: BookState): void {
  const { ledger, accounts, archive } = state;
  const floors = archive.accounts;
  const balances = new Map<number, number>();
  const newest = new Map<number, number>();
  for (let row = archive.floor.ledger + 1; row <= ledger.count; row++) {
    if (!ledger.has(row)) continue;
    const account = ledger.account.get(row);
    const amount = ledger.amountOf(row);
    const balance = (balances.get(account) ?? floors.balance.get(account)) + amount;
    same(ledger.balance.get(row), balance, `balance after ledger row ${row}`);
    same(
      ledger.previous.get(row),
      newest.get(account) ?? floors.row.get(account),
      `row before ledger row ${row}`,
    );
    const corrects =
      ledger.cause.get(row) === CAUSE.chargeback ||
      (ledger.cause.get(row) === CAUSE.withdrawal && isRecovered(state, ledger.reference.get(row))) ||
      ledger.cause.get(row) === CAUSE.adjustment ||
      ledger.cause.get(row) === CAUSE.saleUndone ||
      ledger.cause.get(row) === CAUSE.seasonOffset ||
      ledger.cause.get(row) === CAUSE.subsidyCorrection ||
      multipleCauseOf(ledger.cause.get(row))?.shown === "adjustment" ||
      (ledger.cause.get(row) === CAUSE.stake &&
        state.departures.replaced(ledger.reference.get(row)) !== undefined);
    const taken = amount < 0 && !corrects;
    invariant(!taken || balance >= 0, () => `ledger row ${row} takes account ${account} to ${balance}`);
    balances.set(account, balance);
    newest.set(account, row);
  }
  for (let row = 1; row <= accounts.count; row++) {
    same(
      accounts.balance.get(row),
      balances.get(row) ?? floors.balance.get(row),
      `balance of account ${row}`,
    );
    same(
      accounts.lastPosting.get(row),
      newest.get(row) ?? floors.row.get(row),
      `newest ledger row of account ${row}`,
    );
  }
}

/** Markets and fixtures name each other, and the last facts leave only closed markets that wait for more. */
function checkFixtures(state: BookState): void {
  for (let id = 1; id <= state.fixtures.count; id++) {
    const fixture = state.fixtures.get(id);
    invariant(fixture !== undefined, `fixture ${id} is missing`);
    const newest = state.fixtures.find(fixture.ref)?.id ?? 0;
    invariant(
      newest === id || (newest > id && isOver(fixture)),
      `the ref ${fixture.ref} names ${newest}, not ${id}`,
    );
    for (const game of fixture.gameIds.filter((each) => !state.games.isArchived(each))) {
      const { trading, text, status, result } = state.games.get(game) as MarketRecord;
      same(trading.fixture, id, `fixture of game ${text.id}`);
      if (result !== null) continue;
      const mayWait =
        fixture.voidsAt !== undefined || fixture.tieMarkets?.includes(game) === true || isLoneLeg(fixture);
      invariant(
        !isOver(fixture) || (mayWait && status === "closed"),
        `fixture ${id} is over, but game ${text.id} has no result`,
      );
      invariant(
        (status === "open") === (trading.stop === STOP.none),
        `game ${text.id} is ${status} with stop ${trading.stop}`,
      );
      invariant(
        status !== "open" || trading.stale !== true,
        `game ${text.id} is open with prices that are out of date`,
      );
    }
  }
}

/** The stored roots match their leaves. */
function checkHistory(state: BookState): void {
  const { archive, history } = state;
  const archived = Math.ceil((archive.floor.bets + archive.floor.leaves) / RUN_LEAVES);
  for (let run = archived + 1; run <= history.runCount; run++) {
    const found = recomputedRun(state, run);
    invariant(
      history.runs.get(run).every((word, at) => word === found[at]),
      () => `root of run ${run} of the history`,
    );
  }
}

/** Each single in memory has got what its record and the present facts say. */
function checkDue(state: BookState): void {
  const facts = factsOf(state);
  eachBet(state, (bet) => {
    const record = recordOfSingle(state, bet);
    if (facts.spansOf(record.game).some(({ isBehind }) => isBehind)) return;
    const due = dueOf(record, facts);
    const { status, payout } = postedTo(state, bet);
    invariant(status === due.status, () => `bet ${bet} is ${status}, but should be ${due.status}`);
    same(payout, due.payout, `what bet ${bet} is due`);
    same(movesDue(state, bet, facts, record).length, 0, `moves that bet ${bet} lacks`);
  });
}

function postedTo(state: BookState, bet: number): Pick<Due, "status" | "payout"> {
  const { status, payout, cashOuts = [] } = betViewUnder(state, bet, fateOf(state, bet));
  return { status, payout: payout ?? cashOuts.reduce((sum, { price }) => sum + price, 0) };
}

/** Rows, written or not, pay each bet what it shows. They close it once if it has ended. */
function checkPaid(state: BookState): void {
  const { accounts, archive, bets, departures, ledger, settlements } = state;
  // Some rows of older bets may be archived.
  const floor = archive.floor.bets;
  const paid = new Float64Array(bets.count + 1 - floor);
  const closed = new Uint8Array(paid.length);
  const take = (cause: number, id: number, amount: number): void => {
    const bet = id - floor;
    if (bet <= 0) return;
    if (
      cause !== CAUSE.payout &&
      cause !== CAUSE.refund &&
      cause !== CAUSE.settled &&
      cause !== CAUSE.saleUndone &&
      cause !== CAUSE.adjustment
    )
      return;
    paid[bet] = (paid[bet] as number) + amount;
    if (cause !== CAUSE.adjustment)
      closed[bet] = (closed[bet] as number) + (cause === CAUSE.saleUndone ? -1 : 1);
  };
  const coming = new Set<number>();
  for (let account = 1; account <= accounts.count; account++) {
    for (const settlement of settlements.list) {
      const end = settlement.credited.get(account);
      let before: ComingRow | undefined;
      let gain = 0;
      let released = 0;
      let newest = 0;
      for (const row of comingRows(state, account, settlement)) {
        const { owed, previous, balance } = row;
        invariant(
          owed.row === end || !ledger.has(owed.row),
          () => `ledger row ${owed.row} is written and owed`,
        );
        if (before !== undefined) same(before.previous, owed.row, `row before ledger row ${before.owed.row}`);
        if (owed.row === end) same(ledger.balance.get(end), balance, `balance after ledger row ${end}`);
        before = row;
        coming.add(owed.row);
        take(owed.cause, owed.bet, owed.gain);
        newest ||= owed.bet;
        gain += owed.gain;
        released += owed.released;
        if (previous <= archive.floor.ledger || ledger.has(previous))
          same(
            ledger.balanceAfter(account, previous),
            balance - owed.gain,
            `balance after ledger row ${previous}`,
          );
      }
      const totals = end === undefined ? settlement.sums?.of(state, settlement, account) : undefined;
      if (totals === undefined) continue;
      same(totals.gain, gain, `what settlement ${settlement.base} brings to account ${account}`);
      same(totals.released, released, `what it releases of account ${account}`);
      same(totals.newest, newest, `the newest bet of account ${account} that it gives a row`);
    }
  }
  for (let row = archive.floor.ledger + 1; row <= ledger.count; row++) {
    if (!ledger.has(row) || coming.has(row)) continue;
    take(ledger.cause.get(row), ledger.reference.get(row), ledger.amountOf(row));
  }
  for (let bet = floor + 1; bet <= bets.count; bet++) {
    const { status, payout } = postedTo(state, bet);
    same(paid[bet - floor], payout, `paid to bet ${bet}`);
    // Each part of a bet has a closing row of its own. `checkAccounts` tests what they leave open.
    const hasParts = departures
      .historyOf(bet)
      .some(({ posted }) => posted && posted.before * posted.after > 0);
    if (!hasParts) same(closed[bet - floor], status === "open" ? 0 : 1, `closing rows of bet ${bet}`);
  }
}

interface BetSums {
  readonly staked: number[];
  readonly liabilities: number[];
  readonly betCounts: number[];
  /** By position, then by how many outcomes share a dead heat: what it pays. */
  readonly heats: number[][];
  /** The stakes of sold bets and their hedges. */
  readonly sold: number[];
  promised: number;
}

function emptySums(game: GameRecord): BetSums {
  const zeros = (): number[] => game.staked.map(() => 0);
  return {
    staked: zeros(),
    liabilities: zeros(),
    betCounts: zeros(),
    heats: game.staked.map(zeros),
    sold: zeros(),
    promised: 0,
  };
}

function sumsOfBets(state: BookState): Map<number, BetSums> {
  const { bets } = state;
  const sums = new Map<number, BetSums>();
  const places = new Map<number, number>();
  eachBet(state, (bet) => {
    const game = state.games.get(bets.game.get(bet));
    invariant(game !== undefined, `bet ${bet} is on no game`);
    const sum = sums.get(game.text.id) ?? emptySums(game);
    sums.set(game.text.id, sum);
    const position = bets.outcome.get(bet);
    const place = (places.get(game.text.id) ?? 0) + 1;
    places.set(game.text.id, place);
    same(state.order.placeOf(game.text.id, bet), place, `place of bet ${bet} in its game`);
    same(state.order.betAt(game.text.id, place), bet, `bet in place ${place} of game ${game.text.id}`);
    for (const { price, hedge, stake } of postedCashOutsOf(state, bet)) {
      const promised = hedge.reduce((all, added) => all + added, price);
      for (const [at, added] of hedge.entries()) {
        sum.staked[at] = (sum.staked[at] as number) + added + (at === position ? stake : 0);
        sum.liabilities[at] = (sum.liabilities[at] as number) + promised;
        sum.sold[at] = (sum.sold[at] as number) + added + (at === position ? stake : 0);
      }
      sum.promised += promised;
    }
    if (!stands(state, game, bet)) return;
    const stake = standingStakeOf(state, bet);
    const promise = liabilityOf(state, game, bet, stake);
    sum.staked[position] = (sum.staked[position] as number) + stake;
    sum.liabilities[position] = (sum.liabilities[position] as number) + promise;
    sum.betCounts[position] = (sum.betCounts[position] as number) + 1;
    const heats = sum.heats[position] as number[];
    for (const [at, paid] of heats.entries()) heats[at] = paid + Math.floor(promise / (at + 1));
  });
  return sums;
}

function checkGame(state: BookState, game: GameRecord, sums: BetSums): void {
  const { id } = game.text;
  const done = game.status === "settled" || game.status === "voided";
  invariant(done === (game.result !== null), () => `game ${id} is ${game.status}, its result another`);
  invariant(
    (game.status === "voided") === (game.result?.type === "void"),
    () => `game ${id} is ${game.status}`,
  );
  let total = 0;
  for (const [position, staked] of sums.staked.entries()) {
    same(game.staked[position], staked, `stakes on outcome ${position} of game ${id}`);
    same(
      game.liabilities[position],
      sums.liabilities[position],
      `liability of outcome ${position} of game ${id}`,
    );
    same(game.betCounts[position], sums.betCounts[position], `bets on outcome ${position} of game ${id}`);
    same(game.cashedOut?.staked[position] ?? 0, sums.sold[position], `cashed out on outcome ${position}`);
    total += staked;
  }
  same(game.cashedOut?.promised ?? 0, sums.promised, `promised to cash-outs of game ${id}`);
  same(game.totalStaked, total, `stakes on game ${id}`);
  checkDeadHeats(state, game, sums);
  checkBettorSums(state, game);
  checkSlack(state, game);
  const stored = pricesOf(game);
  const fresh = pricesOf(copyGame(game, game.generation));
  for (const position of sums.staked.keys()) {
    same(stored.odds[position], fresh.odds[position], `odds of outcome ${position} of game ${id}`);
    same(stored.caps[position], fresh.caps[position], `cap of outcome ${position} of game ${id}`);
  }
}

function checkDeadHeats(state: BookState, game: GameRecord, { heats }: BetSums): void {
  if (strategyOf(game).pool) return;
  const winners: number[] = [];
  for (const position of heats.keys()) {
    if (isWithdrawn(game, position)) continue;
    winners.push(position);
    const sharers = winners.length;
    const paid = winners.reduce((sum, winner) => sum + (heats[winner]?.[sharers - 1] as number), 0);
    if (sharers === 1) continue;
    const found = paidUnder(state, game, { type: "shared", winners });
    const what = `a dead heat of ${sharers} in game ${game.text.id}`;
    if (!game.text.paysPositions) same(found, paid, what);
    else {
      // A position loses less to rounding than its tickets would. Moves after the result can add a unit each.
      const exact = winners.reduce((sum, winner) => sum + heats[winner]![0]!, 0) / sharers;
      const late = state.departures.ofGame(game.text.id).filter((record) => record.late).length;
      invariant(paid <= found && found <= exact + late, () => `${what} pays ${found} of ${exact}`);
    }
  }
}

function checkBettorSums(state: BookState, game: GameRecord): void {
  const { id } = game.text;
  const sums = state.bettorSums.of(id);
  if (sums === undefined) return;
  invariant(game.result === null, () => `game ${id} has a result, and sums`);
  const positions = [...game.staked.keys()].filter((position) => !isWithdrawn(game, position));
  for (let account = 1; account <= state.accounts.count; account++) {
    const staked = game.staked.map(() => 0);
    const agreed = game.staked.map(() => 0);
    const newest = state.accounts.lastPosting.get(account);
    for (const bet of ownBetsOn(state, account, id, state.order.firstOf(id), newest)) {
      const position = state.bets.outcome.get(bet);
      const stake = standingStakeOf(state, bet);
      staked[position] = (staked[position] as number) + stake;
      agreed[position] = (agreed[position] as number) + promiseOf(game, stake, state.bets.odds.get(bet));
    }
    for (const position of positions) {
      const what = `of account ${account} on outcome ${position} of game ${id}`;
      same(sums.stakeOn(account, position), staked[position], `stakes ${what}`);
      same(sums.agreedOn(account, position), agreed[position], `what was agreed ${what}`);
    }
  }
}

function checkSlack(state: BookState, game: GameRecord): void {
  if (state.departures.wasForced(game.text.id) || game.withdrawn.some(({ forced }) => forced)) return;
  const { margin } = game.text.pricing;
  invariant(margin <= limitOf(game), () => `the margin of game ${game.text.id} is above its marginMax`);
  // The cash-outs that a call-off has undone count again under any result.
  const sums = isCalledOffQuestion(game) ? gameAsTraded(state, game) : game;
  for (const position of game.liabilities.keys()) {
    const slack = slackOn(sums, position, margin);
    invariant(
      slack >= 0,
      () => `outcome ${position} of game ${game.text.id} would cost ${-slack} more than the margin`,
    );
  }
}

export function same(stored: number | undefined, found: number | undefined, what: string): void {
  invariant(stored === found, () => `${what}: stored ${stored}, found ${found}`);
}
