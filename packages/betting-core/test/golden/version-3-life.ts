// A life with every command and field of version 3. Its first day goes into a segment, and it ends with requests that wait.
//
// The prices of the model and of builders are written out. They are made outside `apply`, so they are free to change.

import { type Book, type Command, type CommandType, createBook } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, type Fields, KICK_OFF, market, prices, race, RESULT, TOTAL } from "../contract/desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import { legOf, numberedMatch, orderOf } from "../multiples/multiples-desk.ts";

const reason = "as agreed";
const publicReason = "Our mistake";
const byKey = true;

/** A desk whose book is opened by a command. It sends one command a second, each with a key of its own. */
class Life extends ArchivingDesk {
  override readonly book: Book = createBook(undefined, { archive: this.files });
  readonly commands: Command[] = [];

  override log(sent: Command): ReturnType<ArchivingDesk["log"]> {
    const applied = super.log(sent);
    this.commands.push(sent);
    this.now += 1_000;
    return applied;
  }

  /** @param expected "waiting", or the code of a refusal */
  send<Type extends CommandType>(type: Type, fields: Fields<Type>, expected = "accepted"): void {
    const { outcome } = this.apply(command(type, { key: `key-${this.book.index}`, ...fields }));
    if ((outcome.status === "rejected" ? outcome.rejection.code : outcome.status) !== expected)
      throw new Error(`Entry ${this.book.index}, ${type}: ${JSON.stringify(outcome)}`);
  }

  priceVersion(game: number): number {
    return this.game(game).priceVersion as number;
  }

  expire(afterMs = 0): void {
    this.now += afterMs;
    this.send("expire", { actor: "system" });
  }
}

function openBook(life: Life): void {
  life.send("openBook", {
    openingBankroll: 90_000_000,
    welcomeBalance: 0,
    refuseUnsafePricing: false,
    version: 3,
    fund: 1_000_000,
    rules: {
      currency: { code: "EUR", exponent: 2 },
      welcome: { amount: 50_000, stakeFirst: false },
      payments: "self",
    },
  });
  life.send("saltHistory", { secret: "5a".repeat(32) });
  life.send("setRules", {
    pricing: { margin: 90_000, marginMax: 400_000 },
    multiples: { payoutMax: 500_000, loadFactor: 2, builderCutBp: 600 },
    verifiedOnly: true,
    table: true,
    payments: "cashier",
    reason,
  });
  for (const userId of ["alice", "bob"]) {
    life.send("openAccount", { actor: userId });
    life.send("setTerms", { userId, verified: true, reason });
  }
  life.send("fundMultiples", { amount: 2_000_000, reason });
  life.send("fundMultiples", { amount: -500_000, reason });
  life.send("reportFeed", {
    name: "scores",
    report: {
      credit: { text: "Open data", url: "https://scores.example" },
      lastSuccessAt: life.now,
      nextAt: life.now + HOUR,
      quotaLeft: 17,
      error: "Too many requests",
      waiting: [{ ref: "pl-9", name: "Łódź – Kraków", reason: "No result" }],
    },
    validMs: 500 * DAY,
  });
  life.send("reportFeed", { name: "odds", report: { waiting: [] } });
  life.send("reportFeed", { name: "odds" });
}

/** Payments 1 to 6. */
function pay(life: Life): void {
  life.send("requestPayment", { actor: "alice", kind: "deposit", amount: 5_000 });
  life.send("confirmPayment", { paymentId: 1, reference: "in-1", amount: 4_900 });
  life.send("requestPayment", { actor: "alice", kind: "deposit", amount: 700 });
  life.send("cancelPayment", { actor: "alice", paymentId: 2 });
  life.send("requestPayment", { actor: "bob", kind: "deposit", amount: 800 });
  life.send("failPayment", { paymentId: 3, reason: "The card was declined" });
  life.send("requestPayment", { actor: "bob", kind: "withdrawal", amount: 900 });
  life.send("confirmPayment", { paymentId: 4, reference: "out-1" });
  life.send("enterPayment", { userId: "bob", kind: "deposit", amount: 300, reference: "in-2" });
  life.send("enterPayment", { userId: "bob", kind: "chargeback", amount: 300, reference: "back-1", reason });
}

/** Fixtures 1 to 4 with the games 1 to 10. */
function openMarkets(life: Life): void {
  life.send(
    "putFixture",
    numberedMatch(1, [], {
      inPlay: true,
      delayMs: 5_000,
      sport: "football",
      colours: [["#ef0107", "#ffffff"], ["#034694"]],
      closesAt: KICK_OFF + 3 * HOUR,
      model: { expectedGoals: [1.7, 1.1], overroundBp: 500 },
      standardMarkets: [{ type: "1x2" }, { type: "total", line: 10 }],
      byKey,
    }),
  );
  life.send("setPrices", {
    actor: "system",
    gameId: 1,
    odds: prices(1.85, 3.9, 4.2),
    ifPriceVersion: life.priceVersion(1),
  });
  life.send("setPrices", { actor: "system", gameId: 2, odds: prices(1.8, 2.02) });
  const cup = [RESULT, market("winner", [1.9, 1.9]), { ...TOTAL, period: "withOvertime" }];
  life.send("putFixture", numberedMatch(2, cup));
  life.send("putFixture", numberedMatch(2, cup, { feed: { name: "scores", updatedAt: life.now } }));
  life.send("changeFixture", { fixtureId: 2, to: "suspended", reason, byFeed: true });
  life.send("changeFixture", { fixtureId: 2, to: "open" });
  life.send("putFixture", numberedMatch(2, [market("1x2", [2.1, 3.4, 3.8])], { updatePrices: true }));
  const sets = { ...market("handicap", [1.9, 1.9], -1.5), period: "sets" };
  life.send("putFixture", numberedMatch(3, [market("winner", [1.5, 2.6]), sets], { sport: "tennis" }));
  const card = race(5, [market("outright", [3, 4, 5, 6, 9]), market("outright", [1.6, 2, 2.4, 2.8, 4], 2)]);
  life.send("putFixture", { ...card, sport: "racing", numbers: [1, 2, 4, 5, 7] });
  life.send("createGame", {
    question: "Who goes through?",
    category: "real",
    outcomes: ["Red", "Blue"],
    pricing: { odds: prices(1.9, 1.9), margin: 100, marginMax: 200 },
  });
  life.send("renameFixture", {
    fixtureId: 2,
    participants: ["Łódź", "Kraków"],
    name: "Final",
    competition: "Cup",
    reason,
  });
  life.send("setMarginMax", { gameId: 10, marginMax: 5_000, reason });
  life.send("setMarginMax", { fixtureId: 2, marginMax: 300_000, reason });
}

/** Bets 1 to 4, and multiples 1 to 6. */
function betBeforeTheStart(life: Life): void {
  // The first bet makes the margin grow.
  for (const [game, outcome] of [
    [10, 1],
    [1, 1],
    [8, 5],
    [3, 1],
  ] as const)
    life.send("placeBet", life.slip(game, outcome, 1_000));
  const sale = { actor: "alice", betId: 99, price: 1, accept: "any", gainMax: 200_000 } as const;
  life.send("cashOut", sale, "bet_not_found");
  life.send(
    "placeMultiple",
    orderOf(life, 100, [
      [1, 1],
      [4, 2],
    ]),
  );
  life.send(
    "placeMultiple",
    orderOf(
      life,
      50,
      [
        [2, 1],
        [3, 1],
        [6, 1],
      ],
      { actor: "bob", folds: [2, 3], accept: "better" },
    ),
  );
  const eachWay = { ...legOf(life, [8, 2]), place: { gameId: 9, odds: 20_000 } };
  life.send("placeMultiple", orderOf(life, 70, [], { legs: [eachWay], keyId: 7 }));
  const versions = [1, 2].map((gameId) => ({ gameId, priceVersion: life.priceVersion(gameId) }));
  life.send(
    "placeMultiple",
    orderOf(life, 60, [], {
      legs: [{ ...legOf(life, [1, 1], [2, 1]), odds: 28_000 }],
      builders: [{ leg: 0, odds: 28_000, versions }],
    }),
  );
  for (const actor of ["alice", "bob"])
    life.send(
      "placeMultiple",
      orderOf(
        life,
        200,
        [
          [3, 1],
          [6, 1],
        ],
        { actor },
      ),
    );
  life.send("cashOutMultiple", { actor: "alice", multipleId: 5, price: 1, accept: "any" });
  life.send("voidMultiple", { multipleId: 6, reason, publicReason, force: true });
  life.send("withdrawRunner", {
    fixtureId: 4,
    participant: 5,
    deduction: "rule4",
    force: true,
    reason,
    publicReason,
  });
}

function playLive(life: Life): void {
  const from = [
    { type: "1x2", odds: prices(1.95, 3.6, 4.1) },
    { type: "total", line: 10, odds: prices(1.9, 1.95) },
  ];
  const reprice = (): void =>
    life.send("setPrices", { actor: "system", gameId: 1, odds: prices(1.4, 4.5, 8), validMs: 60_000 });
  life.send("setModel", {
    fixtureId: 1,
    model: { from, inPlayOverroundBp: 800, pauseMs: 0 },
    standardMarkets: [{ type: "1x2" }],
    byKey,
  });
  life.now = KICK_OFF;
  life.expire();
  life.send("setLive", {
    fixtureId: 1,
    live: { phase: "firstHalf", minute: 1, score: [0, 0], validMs: 60_000 },
    byKey,
  });
  life.send("setPrices", { gameId: 1, odds: prices(1.9, 3.8, 4), validMs: 60_000, byKey });
  life.send("releasePrices", { gameId: 1, byKey });
  reprice();
  // A goal refuses the bet that waits.
  life.send("placeBet", life.slip(1, 1, 400), "waiting");
  life.send("setLive", { fixtureId: 1, live: { phase: "firstHalf", minute: 2, score: [1, 0] } });
  life.expire(5_000);
  life.send("changeFixture", { fixtureId: 1, to: "suspended", reason, byKey });
  life.send("changeFixture", { fixtureId: 1, to: "open", byKey });
  life.send("changeFixture", { fixtureId: 1, to: "open", keepPrices: true });
  life.send("suspendGame", { gameId: 2, byKey });
  life.send("resumeGame", { gameId: 2, keepPrices: true });
  life.send("setLive", { fixtureId: 1 });
  life.send("setControl", { fixtureId: 1, by: "hand" });
  life.send("setLive", {
    fixtureId: 1,
    live: { phase: "secondHalf", minute: 70, score: [1, 0], halfTime: [1, 0] },
  });
  reprice();
  life.send("requestCashOut", { actor: "alice", betId: 2, price: 1, accept: "any" }, "waiting");
  life.expire(5_000);
  life.send("setControl", { fixtureId: 1, by: "feed" });
  life.send("setModel", { fixtureId: 1 });
}

function settle(life: Life): void {
  const record = (fixtureId: number, facts: Fields<"recordFacts">["facts"], more = {}): void => {
    life.send("recordFacts", { fixtureId, facts, ...more });
    life.expire();
  };
  record(1, { state: "final", score: [2, 1], halfTime: [1, 0] }, { byKey });
  record(2, { state: "final", score: [1, 1], scoreAfterOvertime: [2, 2], winner: 1 });
  record(
    2,
    { state: "final", score: [1, 1], scoreAfterOvertime: [2, 2], winner: 2 },
    { reason, publicReason },
  );
  record(3, { state: "final", score: [14, 18], sets: [2, 1] });
  record(4, { state: "final", order: [[1], [2]] });
  life.send("voidBet", { betId: 4, force: true, reason, publicReason });
  life.send("voidBets", { gameId: 10, from: KICK_OFF - HOUR, reason, publicReason });
  life.send("voidGame", { gameId: 10, reason, publicReason });
  life.send("resettleGame", { gameId: 10, winner: "opt1", voided: true, reason, publicReason });
}

/** Fixtures 5 and 6 with the games 11 to 14, a club's rules, and one of each request that waits. */
function goOn(life: Life): void {
  life.send(
    "putFixture",
    numberedMatch(5, [RESULT, TOTAL], { startsAt: life.now + 5_000, inPlay: true, delayMs: 30_000 }),
  );
  life.send("putFixture", numberedMatch(6, [RESULT], { startsAt: life.now + HOUR }));
  life.send("placeBet", life.slip(11, 1, 500, { keyId: 7 }));
  life.send(
    "placeMultiple",
    orderOf(
      life,
      80,
      [
        [12, 1],
        [13, 2],
      ],
      { actor: "bob" },
    ),
  );
  life.send("createGame", {
    question: "Who wins?",
    category: "real",
    outcomes: ["A", "B", "C"],
    pricing: {},
  });
  life.send("withdrawOutcome", { gameId: 14, outcome: "opt3", reason, publicReason });
  life.send("closeGame", { gameId: 14, byKey });
  life.send("setRules", { payments: "none", allowance: { amount: 60_000, everyDays: 7 }, reason });
  life.send("claimAllowance", { actor: "bob" });
  life.send("setRules", { payments: "cashier", allowance: null, reason });
  life.send("requestPayment", { actor: "alice", kind: "withdrawal", amount: 600 });
  life.expire();
  life.send("placeBet", life.slip(11, 2, 200, { keyId: 8 }), "waiting");
  life.send(
    "placeMultiple",
    orderOf(life, 90, [
      [11, 1],
      [13, 1],
    ]),
    "waiting",
  );
  life.send(
    "requestCashOut",
    { actor: "alice", betId: 5, price: 1, accept: "any", gainMax: 200_000 },
    "waiting",
  );
  life.send("recordFacts", { fixtureId: 6, facts: { state: "postponed", startsAt: life.now + DAY } });
}

export function livedAtVersion3(): Pick<Life, "book" | "commands" | "files"> {
  const life = new Life();
  life.policy = { rows: 1_024 };
  for (const chapter of [openBook, pay, openMarkets, betBeforeTheStart, playLive, settle]) chapter(life);
  life.age(400);
  goOn(life);
  return life;
}
