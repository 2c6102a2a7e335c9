// A life with every command and field of version 2. It ends with a waiting bet, a debt and a postponed fixture.

import { type Book, type Command, createBook, logIndex, unixMillis } from "../../src/index.ts";
import { paced, START } from "../fixtures.ts";

const reason = "as agreed";
const bet = (gameId: number, outcome: string, stake: number, actor = "alice") => ({
  type: "placeBet",
  actor,
  gameId,
  outcome,
  stake,
  odds: 15_000,
  accept: "any",
});
const match = (ref: string, startsAt: number) => ({
  type: "putFixture",
  ref,
  competition: "Ekstraklasa",
  participants: ["Łódź", "Kraków"],
  startsAt,
  markets: [
    { type: "handicap", line: -1, pricing: { odds: [20_500, 18_000], pushBp: 900, stakeMin: 20 } },
    { type: "1x2", period: "firstHalf", pricing: { strategy: "lmsr", prior: [4_000, 3_000, 3_000] } },
  ],
});

export const VERSION_2_LIFE = [
  {
    type: "openBook",
    openingBankroll: 9_000_000,
    welcomeBalance: 0,
    refuseUnsafePricing: false,
    rules: { currency: { code: "KWD", exponent: 3 }, welcome: { amount: 9_000, stakeFirst: true } },
  },
  { type: "saltHistory", secret: "5a".repeat(32) },
  { type: "setRules", shareBp: 9_000, pricing: { margin: 90_000 }, stakeMin: 10, reason },
  match("pl-1", START + 7_500),
  bet(1, "opt1", 1_001),
  bet(2, "opt2", 333),
  bet(1, "opt1", 9_000, "bob"),
  { type: "setPrices", gameId: 1, odds: [15_000, 25_000], ifPriceVersion: 1 },
  { type: "changeFixture", fixtureId: 1, to: "suspended", reason },
  { type: "rescheduleGame", gameId: 2, startsAt: START + 60_000, closesAt: START + 70_000, reason },
  { type: "recordFacts", fixtureId: 1, facts: { state: "final", score: [2, 1], halfTime: [0, 0] } },
  { type: "withdraw", actor: "bob", amount: 18_000 },
  { type: "recordFacts", fixtureId: 1, facts: { state: "final", score: [1, 1] }, reason },
  { type: "voidBet", betId: 3, odds: 19_000, force: true, reason },
  { type: "writeOff", userId: "bob", reason },
  { type: "resettleGame", gameId: 1, winner: "opt2", voided: false, reason },
  {
    type: "createGame",
    question: "Top 2",
    category: "real",
    outcomes: ["A", "B", "C", "D"],
    marketType: "outright",
    line: 8,
    pricing: { odds: [15_000, 19_000, 20_000, 30_000] },
  },
  bet(3, "opt2", 777),
  bet(3, "opt3", 555),
  { type: "voidBets", gameId: 3, from: START + 18_000, until: START + 19_000, force: false, reason },
  { type: "withdrawOutcome", gameId: 3, outcome: "opt4", deduction: "rule4", reason },
  { type: "closeGame", gameId: 3 },
  { type: "settleGame", gameId: 3, grades: ["2/3", "2/3", "2/3", "void"] },
  { type: "setTerms", userId: "alice", stakeMax: 500, shareBp: 2_500, reason },
  match("pl-2", START + 90_000),
  { type: "recordFacts", fixtureId: 2, facts: { state: "postponed" } },
  { ...match("pl-3", START), name: "Derby", inPlay: true, delayMs: 2_500 },
  { type: "setPrices", gameId: 6, odds: [21_000, 0], validMs: 60_000 },
  bet(6, "opt1", 100),
  bet(6, "opt1", 200),
  { type: "openAccount", actor: "bob" },
  { type: "expire", actor: "system" },
].map((command, at) => Object.assign({ actor: "admin", key: `key-${at}` }, command)) as Command[];

/** The book after so many commands, one a second. Ledger rows of settlements stay unwritten. */
export function livedAtVersion2(count = VERSION_2_LIFE.length): Book {
  const book = paced(createBook(), 0);
  for (const [at, command] of VERSION_2_LIFE.slice(0, count).entries()) {
    const { outcome } = book.apply(command, { index: logIndex(at + 1), at: unixMillis(START + at * 1_000) });
    if (outcome.status === "rejected") throw new Error(`Command ${at}: ${JSON.stringify(outcome.rejection)}`);
  }
  return book;
}
