// Results by hand, corrections, rules and the house's money.

import type { GameView, Verdict } from "../../../src/index.ts";
import { type Fields, reason } from "../../contract/desk.ts";
import { DAY } from "../../fixtures.ts";
import { someBet, someMultiple } from "./customer-moves.ts";
import type { Moves, Scene } from "./scene.ts";

/** These can cost the house more than its margins, so a clean life has none. */
export const CORRECTIONS: Moves = {
  resettleGame: [
    1.5,
    (scene) => {
      const game = scene.game(scene.dice.pick(["settled", "settled", "voided"]));
      return { gameId: game.id, ...verdict(scene, game), voided: game.status === "voided", reason };
    },
  ],
  voidBet: [
    1.5,
    (scene) => ({
      betId: someBet(scene).id,
      ...scene.why(),
      ...scene.dice.sometimes(40, { odds: scene.odds() }),
    }),
  ],
  creditCustomer: [1, (scene) => ({ userId: scene.customer(), amount: scene.dice.between(1, 900), reason })],
  reverseCredit: [
    2,
    (scene) => ({
      userId: scene.customer(),
      creditId: scene.dice.between(1, 2),
      amount: scene.dice.between(1, 300),
      reason,
    }),
  ],
  writeOff: [1, (scene) => ({ userId: scene.customer(), reason, ...scene.since(4, 30, { debtMax: 500 }) })],
};

export const HOUSE_MOVES: Moves = {
  settleGame: [
    1,
    (scene) => {
      const game = scene.game("closed");
      return { gameId: game.id, ...verdict(scene, game), ...scene.since(6, 50, { drawnByHouse: true }) };
    },
  ],
  voidGame: [0.4, (scene) => ({ gameId: scene.game().id, reason })],
  voidBets: [
    0.7,
    (scene) => ({
      gameId: scene.game().id,
      from: scene.now - scene.dice.pick([5_000, DAY, 90 * DAY]),
      ...scene.why(),
    }),
  ],
  voidSale: [
    1.5,
    (scene) => {
      const sold = scene.dice.pick(scene.book.bets({ status: "cashedOut", limit: 8 }).items);
      return { betId: (sold ?? someBet(scene)).id, ...scene.why() };
    },
  ],
  voidMultipleSale: [
    1,
    (scene) => {
      const sold = scene.dice.pick(scene.book.multiples.list({ status: "cashedOut", limit: 8 }).items);
      return { multipleId: (sold ?? someMultiple(scene)).id, ...scene.why() };
    },
  ],
  voidFixtureBets: [
    0.5,
    (scene) => {
      const from = scene.now - scene.dice.pick([5_000, DAY, 90 * DAY]);
      const until = from + scene.dice.pick([1, DAY, 30 * DAY]);
      return {
        fixtureId: scene.fixture(3).id,
        from,
        ...(until % 2 === 0 && { inSlices: true }),
        ...scene.dice.sometimes(50, { until }),
        ...scene.why(),
      };
    },
  ],
  voidMultiple: [0.8, (scene) => ({ multipleId: someMultiple(scene).id, ...scene.why() })],
  withdrawOutcome: [
    0.7,
    (scene) => {
      const game = scene.game("open");
      const deduction = scene.dice.pick(["rule4", 0, 5, 45]);
      return { gameId: game.id, outcome: scene.outcome(game), deduction, ...scene.why() };
    },
  ],
  fundMultiples: [
    0.7,
    ({ book, dice }) => {
      const free: number = book.multiples.totals().free;
      return { amount: dice.pick([-free, -free - 1, 5_000, 2_000_000, 2_000_000, 2_000_000]) || 1, reason };
    },
  ],
  addBankroll: [0.2, ({ dice }) => ({ amount: dice.between(1, 1e9), reason })],
  setMarginMax: [
    0.4,
    (scene) => ({ gameId: scene.game("open").id, marginMax: scene.dice.pick([5_000, 1_000_000]), reason }),
  ],
  setTerms: [
    0.4,
    (scene) => ({
      userId: scene.customer(),
      ...scene.dice.pick([{}, {}, { stakeMax: 900 }, { shareBp: 5_000 }]),
      ...scene.since(3, 70, { verified: true }),
      reason,
    }),
  ],
  askApproval: [
    0.5,
    (scene) => ({
      fingerprint: scene.dice.pick(["a", "b", "c"]),
      request: reason,
      ...scene.dice.sometimes(50, {
        watched: { fixtureIds: [scene.fixture().id], gameIds: [scene.game().id] },
      }),
      ...scene.dice.sometimes(scene.book.version < 9 ? 0 : 50, {
        protects: {
          games: [scene.game().id],
          results: [{ fixtureId: scene.fixture().id, facts: { state: "halfTime", halfTime: [1, 0] } }],
          corrections: [{ fixtureId: scene.fixture().id, facts: { state: "final", score: [0, 3] } }],
          regrades: [{ gameId: scene.game().id, grades: ["lost", "won"] }],
          debits: [{ userId: scene.customer(), amount: 5_000 }],
          ...(scene.book.version >= 10 && {
            voidedBets: [{ id: scene.recent(scene.book.bets({ limit: 1 }).items[0]?.id ?? 0) }],
            voidedMultiples: [
              { id: scene.dice.between(1, 20), onlyCashOuts: scene.dice.pick([true, false]) },
            ],
            voidedSpans: [{ fixtureId: scene.fixture().id, from: scene.time() }],
            realStarts: [{ fixtureId: scene.fixture().id, startsAt: scene.time() }],
          }),
        },
      }),
    }),
  ],
  decideApproval: [
    0.5,
    ({ book, dice }) => {
      const { id, askedIndex } = dice.pick(book.inbox.approvals(book.at)) ?? { id: 1, askedIndex: 1 };
      return { step: dice.pick(["approve", "finish", "refuse", "withdraw"]), id, askedIndex };
    },
  ],
  declineProposal: [
    0.2,
    (scene) => {
      const feed = scene.dice.pick(scene.book.feeds());
      const proposal = scene.dice.pick(feed?.proposals ?? []);
      return {
        feed: feed?.name ?? "none",
        fixtureId: proposal?.fixtureId ?? 1,
        since: proposal?.since ?? scene.now,
      };
    },
  ],
  pullEmergencyStop: [0.05, ({ dice }) => ({ reason, ...dice.sometimes(30, { owner: "key:1" }) })],
  endEmergencyStop: [
    2,
    ({ book, dice }) => ({
      seenIndex: book.index,
      ...dice.sometimes(20, { ifOnlyBy: "key:1", byKey: true }),
    }),
  ],
  setMemberDisabled: [0.2, (scene) => ({ userId: scene.customer(), disabled: scene.dice.percent(30) })],
  passLateBets: [0.2, (scene) => ({ fixtureId: scene.fixture().id, until: scene.now })],
  setGuards: [
    0.3,
    ({ dice }) => ({
      secondPerson: [dice.pick(["settle", "void", "bankroll", "payments"])],
      staffPasskeys: dice.percent(50),
      saleGainMax: dice.pick([null, 0, 5_000]),
      mayWeaken: dice.percent(50),
      reason,
    }),
  ],
  watchGains: [0.5, ({ dice }) => ({ needsApproval: dice.percent(80), feedAccounts: [] })],
  approveGains: [
    0.3,
    ({ book }) => {
      const [first] = book.gains.unapproved().customers;
      return { userIds: [first?.userId ?? "nobody"], upTo: first?.upTo ?? 1 };
    },
  ],
  approveProfit: [
    1,
    ({ book }) => {
      const [first] = book.reviews.withdrawals();
      return { reviews: [{ paymentId: first?.payment.id ?? 1, profit: first?.profit ?? 1 }] };
    },
  ],
  doubtDeposit: [
    0.5,
    ({ book, dice }) => {
      const [newest] = book.payments({ kind: "deposit", state: "confirmed", limit: 1 }).items;
      return { paymentId: newest?.id ?? 1, reference: dice.pick([newest?.reference, null]) ?? "an attempt" };
    },
  ],
  decideDeposit: [
    0.5,
    ({ book, dice }) => ({
      paymentId: book.reviews.failedDeposits()[0]?.id ?? 1,
      ...dice.sometimes(50, { reference: `failure ${book.index}` }),
      reason,
    }),
  ],
  putRecord: [
    0.2,
    ({ book, dice }) => ({
      cluster: dice.pick(["ours", "ours", "restored"]),
      name: dice.pick(["values", "turn"]),
      ifIndex: dice.pick(book.clusterRecords())?.index ?? 0,
      text: dice.pick(["", "{}", "[]"]),
    }),
  ],
  beginLeadership: [0.2, ({ dice }) => ({ id: String(dice.below(8)).repeat(16), term: dice.below(3) })],
  stopPayouts: [0.1, () => ({ reason })],
  releaseFreeze: [0.6, ({ book, dice }) => ({ index: dice.pick(book.freezes())?.index ?? 1, reason })],
  startSeason: [0.2, ({ book }) => ({ season: book.club.nextSeason().number })],
  setRules: [1.2, (scene) => ({ ...rules(scene), reason })],
};

function verdict(scene: Scene, game: GameView): Verdict {
  const { dice } = scene;
  const first = dice.below(game.outcomes.length);
  const graded = (own: string, others: string): Verdict => ({
    grades: game.outcomes.map(({ withdrawn }, at) => (withdrawn ? "void" : at === first ? own : others)),
  });
  const winners = [...new Set([scene.outcome(game), scene.outcome(game), scene.outcome(game)])];
  const winner = { winner: scene.outcome(game) };
  return dice.pick([
    winner,
    winner,
    { push: true },
    { winners },
    graded("halfWon", "halfLost"),
    graded("2/3", "lost"),
    ...(game.fixtureId === undefined && scene.book.version >= 9
      ? Array.from({ length: 3 }, () => ({ shares: game.outcomes.map(() => dice.pick([0, 1, 3, 9_999])) }))
      : []),
  ]);
}

function rules({ book, dice }: Scene): Omit<Fields<"setRules">, "reason"> {
  if (book.version < 3) return { stakeMin: dice.between(1, 5) };
  return dice.pick([
    { stakeMin: dice.between(1, 5) },
    { welcome: { amount: dice.between(1, 9_000), stakeFirst: dice.percent(50) } },
    { payments: "cashier", ...(book.version >= 6 && { reviewProfit: { personMax: 0 } }) },
    { payments: "cashier", ...(book.version >= 6 && { reviewProfit: { weekMax: 3_000 } }) },
    { payments: "self" },
    { payments: "self" },
    { payments: "none", allowance: { amount: 5_000_000, everyDays: 1 } },
    { table: dice.percent(50) },
    { verifiedOnly: dice.percent(10) },
    book.version < 4
      ? {}
      : {
          saleCutBp: dice.pick([0, 500, 5_000]),
          refuseGuessedPrices: dice.percent(30),
          refuseImplausibleOdds: dice.percent(20),
          holdSaleGains: dice.percent(70),
          payoutsByClaim: dice.percent(50),
          confirmLoosening: dice.percent(50),
        },
    book.version < 4 ? {} : { showPicks: dice.percent(70), timeZone: "Europe/Rome", overroundBp: 100 },
    book.version < 5 ? {} : { pendingMoney: dice.percent(80), inPlay: { feedLagMs: 3_000, handLagMs: 0 } },
    book.version < 5 ? {} : { risk: dice.percent(80) ? { personMax: dice.pick([5_000, 1e9]) } : null },
    book.version < 7 ? {} : { oddsLadder: dice.percent(80), finalWithdrawals: dice.percent(50) },
    { multiples: { payoutMax: dice.pick([1e6, 1e11]), loadFactor: dice.pick([1, 1_000]) } },
  ]);
}
