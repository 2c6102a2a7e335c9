// A dense life: bets, cash-outs, starts, voids, results and their corrections keep meeting on the same few markets.
// `main.ts` plays as many as you ask for.
// The broad lives next door try every command. These find what goes wrong only when several corrections meet one bet.

import { equal } from "node:assert/strict";
import { atOnce } from "../../../src/features/positions/steps.ts";
import type { UserId } from "../../../src/index.ts";
import { type Fields, type Market, reason } from "../../contract/desk.ts";
import { DAY, HOUR } from "../../fixtures.ts";
import { LAWS, LAWS_OF_FIXTURES } from "./laws.ts";
import { declineStart, finalFacts, LATE_MOVES, MOVES, proposeResults, release } from "./moves.ts";
import { CUSTOMERS, FIXTURES, LISTED, MINUTE, type Stage } from "./stage.ts";
import { playOwnQuestion } from "./own-question.ts";

const STEPS = 70;

const OPERATOR = {
  payments: "cashier",
  holdSaleGains: true,
  payoutsByClaim: true,
} as const;
const CLUB = {
  payments: "none",
  table: true,
  saleCutBp: 100,
  welcome: { amount: 10_000, stakeFirst: false },
} as const;
/** A few bets fill these limits. The prices are 9 hours old at the start, so only small stakes reach the whole ones. */
const RISK = { matchMax: 2_400, personMax: 1_800, dayMax: 30_000, smallStake: 900 };
const LIMITS = { deposit: {}, stake: { month: 12_000 }, loss: { week: 8_000 } };

/**
 * Plays one life under all laws.
 *
 * @throws an error that names the seed and the last command. Its cause is the broken law, or what the book threw.
 */
export async function liveDensely(stage: Stage): Promise<void> {
  const ofFixtures = LAWS_OF_FIXTURES.map((law) => law(stage));
  stage.watchers.push(...ofFixtures, ...LAWS.map((law) => law(stage)));
  try {
    open(stage);
    const [raiseAt, restartAt] = [stage.dice.between(15, 55), stage.dice.between(20, STEPS + 15)];
    for (let step = 0; step < STEPS; step++) {
      if (step === raiseAt) raise(stage);
      followRisk(stage, step);
      followGains(stage);
      followCluster(stage, step);
      followEmergency(stage, step);
      if (step === STEPS - 10 && reviewsProfit(stage))
        stage.send("setRules", { reviewProfit: { personMax: 0 }, reason });
      if (step === restartAt) await stage.restart();
      stage.wait(stage.dice.pick([0, 1, 1, MINUTE]));
      stage.dice.weighted(MOVES)(stage);
      if (stage.last?.type === "cashOut" && hasPendingMoney(stage)) notePendingMoney(stage, stage.last.actor);
      // A command can come before the tick that the one before it has made due.
      if (stage.dice.percent(70)) stage.catchUp();
    }
    for (const { index } of stage.book.freezes()) release(stage, index);
    tellTheTruth(stage);
    followGains(stage);
    if (stage.dice.percent(30) || stage.archivesEarly) correctWeeksLater(stage);
    reviewPayments(stage);
    describeOwnGame(stage);
    for (const watcher of stage.watchers.splice(0, ofFixtures.length)) await watcher.atEnd?.();
    playOwnQuestion(stage);
    if (restartAt >= STEPS) await stage.restart();
    for (const watcher of stage.watchers) await watcher.atEnd?.();
  } catch (cause) {
    const where = `The dense life ${stage.seed} of version ${stage.lastVersion} failed after ${JSON.stringify(stage.last)}`;
    throw new Error(`${where}: ${(cause as Error).message}`, { cause });
  }
}

function open(stage: Stage): void {
  const { dice, isClub, version } = stage;
  const welcome = { amount: dice.pick([0, 3_000]), stakeFirst: true };
  const rules = isClub
    ? CLUB
    : { ...OPERATOR, welcome, ...(hasPendingMoney(stage) && { pendingMoney: true }) };
  const money = { openingBankroll: 100_000_000, welcomeBalance: 10_000, refuseUnsafePricing: false };
  must(stage.send("openBook", { actor: "system", ...money, rules, version }));
  if (stage.archivesEarly) must(stage.send("setRules", { archiveEarly: true, reason }));
  if (isClub) stage.send("setRules", { points: {}, reason });
  if (isClub) stage.send("rateTeams", { sport: "football", ratings: [{ name: "City", points: 1_700 }] });
  stage.send("watchGains", { needsApproval: true, feedAccounts: [] });
  must(stage.send("fundMultiples", { amount: 20_000_000, reason }));
  for (const fixture of fixturesOf(stage)) must(stage.send("putFixture", fixture));
  for (const userId of CUSTOMERS) {
    must(stage.send("openAccount", { actor: userId }));
    if (stage.archivesEarly) must(stage.send("setLimits", { actor: userId, limits: LIMITS }));
    if (!isClub)
      must(stage.send("enterPayment", { userId, kind: "deposit", amount: 9_000, reference: userId }));
  }
}

/** All other games are markets of fixtures, which take no description. */
function describeOwnGame(stage: Stage): void {
  if (stage.book.version < 7) return;
  stage.send("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing: {} });
  const [game] = stage.book.games({ standalone: true }).items;
  if (game !== undefined) must(stage.send("describeGame", { gameId: game.id, text: "By the gauge." }));
}

function hasPendingMoney({ version, seed, isClub }: Stage): boolean {
  return version >= 5 && seed % 2 === 0 && !isClub;
}

/** A quarter of the lives turn the rule on after some bets. Their two customers are one person for a while. */
function followRisk(stage: Stage, step: number): void {
  if (stage.version < 5 || stage.seed % 4 !== 3) return;
  const [userId, otherId] = CUSTOMERS as [UserId, UserId];
  if (step >= 8 && stage.book.rules().risk === undefined)
    stage.send("setRules", { risk: RISK, linkAccounts: true, reason });
  if (step === 20) stage.send("linkAccounts", { userId, otherId, by: "staff", reason });
  if (step >= 45 && stage.book.persons.of(userId).accounts.length > 0)
    stage.send("partAccounts", { userIds: [userId], reason });
}

/** A quarter of the lives review gains, under a default limit that a few of them fill. */
function followGains(stage: Stage): void {
  if (stage.version < 5 || stage.seed % 8 > 1) return;
  if (stage.book.rules().reviewGains === undefined) {
    stage.send("setRules", { reviewGains: true, pricing: { margin: 10, marginMax: 10 }, reason });
    // A dip of the prices gives later bets moved odds.
    for (const { id: gameId, pricing } of stage.book.games({}).items) {
      const { odds } = pricing;
      if (odds === undefined) continue;
      stage.send("setPrices", { gameId, odds: odds.map(() => 10_100) });
      stage.send("setPrices", { gameId, odds });
    }
  }
  for (const { wins, waits } of stage.book.gains.unapproved().customers.flatMap(({ gains }) => gains))
    if (waits && wins > 0) stage.met.add("a win that waits");
}

function reviewsProfit({ version, seed, isClub }: Stage): boolean {
  return version >= 6 && seed % 8 > 1 && !isClub;
}

/** Everybody withdraws all, and a winner's evidence must add up. Then the first deposit fails, and staff let it stand. */
function reviewPayments(stage: Stage): void {
  if (!reviewsProfit(stage)) return;
  for (const actor of CUSTOMERS) {
    const amount = stage.ask((book) => book.account(actor, stage.now))!.withdrawable;
    if (amount > 0) stage.send("requestPayment", { actor, kind: "withdrawal", amount });
  }
  for (const review of stage.book.reviews.withdrawals()) {
    const { id: paymentId, userId } = review.payment;
    const { won, spent, given } = stage.ask((book) => atOnce(book.reviews.evidence(review)));
    const { items } = stage.book.payments({ userId });
    const paidIn = items.reduce(
      (sum, { kind, amount }) => sum + (kind === "deposit" ? amount : 0 - amount),
      0,
    );
    equal(paidIn + won - spent + given, stage.book.account(userId)!.balance, "the sums of a review");
    stage.send("approveProfit", { reviews: [{ paymentId, profit: review.profit }] });
    if (stage.book.version >= 10) stage.send("holdPayment", { paymentId, cause: "disabled" });
  }
  stage.send("doubtDeposit", { paymentId: 1, reference: "an attempt" });
  stage.send("decideDeposit", { paymentId: 1, reason });
  if (stage.book.version >= 10) stage.send("giveUpRequest", { requestKey: "lost", sentAt: stage.book.at });
}

/** Guards and records touch no bet, so they take no turn from the moves. */
function followCluster(stage: Stage, step: number): void {
  if (step % 30 !== 0) return;
  stage.send("setGuards", { saleGainMax: step, mayWeaken: stage.seed % 2 === 0, reason });
  stage.send("beginLeadership", { actor: "system", id: String(step).padStart(16, "0"), term: step });
  const ifIndex = stage.book.clusterRecords()[0]?.index ?? 0;
  stage.send("putRecord", { actor: "system", cluster: "ours", name: "values", ifIndex, text: String(step) });
}

/** A quarter of the lives make a few of their moves under the emergency stop. */
function followEmergency(stage: Stage, step: number): void {
  if (stage.book.version < 10 || stage.seed % 4 !== 2) return;
  if (step === 57) stage.send("pullEmergencyStop", { reason });
  if (step === 61) stage.send("endEmergencyStop", { seenIndex: stage.book.index });
}

function notePendingMoney(stage: Stage, userId: UserId): void {
  if (stage.book.account(userId)!.pending !== undefined) stage.met.add("pending money");
}

/** The first entry with the new version raises the book. Ticks of the old one may still be due. */
function raise(stage: Stage): void {
  if (stage.version === stage.lastVersion) return;
  stage.version = stage.lastVersion;
  stage.met.add("a raise");
  must(stage.send("watchGains", { needsApproval: true, feedAccounts: [] }));
  if (hasPendingMoney(stage)) must(stage.send("setRules", { pendingMoney: true, reason }));
}

function fixturesOf(stage: Stage): Fields<"putFixture">[] {
  const market = (type: string, outcomes: number, more = {}): Market => ({
    type,
    pricing: { odds: stage.odds(outcomes) },
    ...more,
  });
  const ofMatch = () => [
    market("1x2", 3),
    // In quarters: a push, a half win and a plain result.
    market("total", 2, { line: stage.dice.pick([8, 9, 10]) }),
    market("total", 2, { line: 6, period: "firstHalf" }),
  ];
  const ofTie = () => [market("1x2", 3), market("winner", 2)];
  const places = { type: "outright", line: 8, pricing: { odds: [20_000, 21_000, 22_000, 23_000, 24_000] } };
  return [
    {
      ref: "derby",
      participants: ["City", "United"],
      markets: [...ofMatch(), { type: "bothScore", pricing: { strategy: "tote", prior: [5_000, 5_000] } }],
    },
    { ref: "cup", participants: ["Rovers", "Albion"], inPlay: stage.dice.percent(50), markets: ofMatch() },
    { ref: "first-leg", participants: ["North", "South"], tie: { ref: "tie", leg: 1 }, markets: ofTie() },
    { ref: "second-leg", participants: ["South", "North"], tie: { ref: "tie", leg: 2 }, markets: ofTie() },
    {
      ref: "race",
      name: "The Oaks",
      participants: ["Ash", "Birch", "Cedar", "Elm", "Fir"],
      markets: [market("outright", 5, { line: 4 }), places],
    },
  ].map((fixture) => ({ competition: fixture.name ?? "League", startsAt: LISTED, ...fixture }));
}

/** Whatever came before, each fixture gets its true start and result at last. */
function tellTheTruth(stage: Stage): void {
  stage.wait(10 * HOUR);
  stage.catchUp();
  for (const fixtureId of FIXTURES) {
    declineStart(stage, fixtureId);
    stage.send("recordStart", { fixtureId, startsAt: stage.dice.percent(60) ? LISTED : stage.pastTime() });
    proposeResults(stage);
    stage.send("recordFacts", { fixtureId, facts: finalFacts(stage, fixtureId), reason });
    stage.catchUp();
  }
  stage.wait(80 * HOUR);
  stage.catchUp();
}

/** Games and multiples grow old enough for the archive, and some corrections come too late for a multiple. */
function correctWeeksLater(stage: Stage): void {
  for (let round = 0; round < 3; round++) {
    stage.wait(stage.dice.pick(stage.archivesEarly ? [3, 7, 20] : [10, 20]) * DAY);
    stage.send("expire", { actor: "system" });
    stage.catchUp();
    stage.archive((stage.archivesEarly ? 2 : 30) * DAY);
    for (let step = 0; step < 2; step++) {
      stage.dice.weighted(LATE_MOVES)(stage);
      stage.catchUp();
    }
  }
}

function must(isAccepted: boolean): void {
  if (!isAccepted) throw new Error("The book has refused a command of the opening.");
}
