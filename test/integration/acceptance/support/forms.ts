// The exact shapes of the public API's answers and messages.
import { boolean, type Form, integer, list, number, object, oneOf, orNull, text } from "./shape.ts";

export const id = integer(1);
export const index = integer(1);
export const count = integer(0);
export const money = integer();
/** RFC 3339 in UTC. */
export const time = text(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/);
export const key = text(/^opt([1-9]|[12]\d|3[0-2])$/);

/** Decimal odds above 1 with at most four decimals. */
export const odds: Form = (value, path) =>
  typeof value === "number" && value > 1 && Math.round(value * 10_000) / 10_000 === value
    ? []
    : [`${path} should be decimal odds, but is ${JSON.stringify(value)}`];

export const page = (item: Form) => object({ items: list(item), nextCursor: orNull(text()) });

export const grade = text(/^(won|lost|void|halfWon|halfLost|\d+\/\d+)$/);
export const outcome = object(
  { key, label: text(), odds: orNull(odds), cap: count, staked: count },
  { withdrawn: oneOf(true), deduction: count, decided: oneOf(true) },
);
export const gameStatus = oneOf("open", "suspended", "closed", "settled", "voided");
export const game = object(
  {
    id,
    question: text(),
    category: oneOf("real", "virtual"),
    status: gameStatus,
    outcomes: list(outcome),
    version: count,
    totalStaked: count,
    createdAt: time,
  },
  {
    startsAt: time,
    closesAt: time,
    reason: text(),
    stopCause: text(),
    stops: list(
      object(
        { cause: text(), gameIds: list(id) },
        { owner: text(), reason: text(), requestId: id, fixtureId: id },
      ),
    ),
    winner: key,
    winners: list(key),
    push: oneOf(true),
    closedAt: time,
    settledAt: time,
    grades: list(grade),
    drawnByHouse: oneOf(true),
    strategy: text(),
    pool: object({ commissionBp: count, tick: id }),
    warnings: list(text()),
    fixtureId: id,
    type: text(),
    line: number(-100),
    period: oneOf("firstHalf", "withOvertime", "sets"),
    places: integer(2),
    priceVersion: id,
    pricesValidUntil: time,
    pricedBy: oneOf("model", "hand"),
    pricesOutOfDate: oneOf(true),
  },
);

const betFields = {
  id,
  gameId: id,
  outcome: key,
  stake: integer(1),
  odds,
  potentialPayout: count,
  status: oneOf("open", "won", "lost", "void", "cashedOut"),
  payout: orNull(count),
  placedAt: time,
  index,
};
const betExtras = {
  grade,
  deduction: count,
  replaces: id,
  replacedBy: id,
  corrections: list(object({ at: time, amount: money, reason: orNull(text()) })),
};
export const bet = object(betFields, betExtras);
export const betDetail = object(
  { ...betFields, question: text(), label: text(), gameStatus },
  { ...betExtras, potentialReturn: count, dividend: number(1) },
);
export const betGame = object({ id, version: count, outcomes: list(outcome) });
export const cashOutQuote = object({ price: count, version: count }, { inParts: boolean });
export const placed = object({ bet, balance: money, seq: count, game: betGame });

const pickFields = { gameId: id, question: text(), label: text() };
const pickExtras = { grade, deduction: count };
export const multiple = object(
  {
    id,
    stake: integer(1),
    folds: list(id),
    lines: id,
    cost: integer(1),
    potentialPayout: count,
    status: betFields.status,
    payout: orNull(count),
    placedAt: time,
    settledAt: orNull(time),
    index,
    legs: list(
      object(
        { picks: list(object({ ...pickFields, outcome: key }, pickExtras)), odds },
        { place: object({ ...pickFields, odds }, pickExtras) },
      ),
    ),
  },
  {
    userId: text(),
    potentialReturn: count,
    corrections: list(object({ at: time, amount: money, reason: orNull(text()) })),
  },
);

export const balance = object({
  userId: text(),
  balance: money,
  withdrawable: count,
  openStake: count,
  seq: count,
});
export const booked = object({ balance: money, seq: count, index });
export const payment = object(
  {
    id,
    userId: text(),
    kind: oneOf("deposit", "withdrawal", "chargeback"),
    amount: integer(1),
    state: oneOf("requested", "confirmed", "failed", "cancelled"),
    reference: orNull(text()),
    requestedAt: time,
    decidedAt: orNull(time),
    reason: orNull(text()),
  },
  {
    lastingId: text(),
    payReference: text(),
    destinationAt: time,
    claim: object({ by: oneOf("cashier", "person", "restore"), at: time, providerReference: orNull(text()) }),
  },
);

export const transaction = object(
  {
    seq: count,
    index,
    at: time,
    cause: oneOf("welcome", "deposit", "withdrawal", "stake", "payout", "refund", "adjustment"),
    amount: money,
    balance: money,
  },
  { gameId: id, multipleId: id, betId: id, paymentId: id, allowance: oneOf(true) },
);

const windows = object({}, { day: integer(1), week: integer(1), month: integer(1) });
const limitFields = { deposit: windows, stake: windows, loss: windows };
export const limits = object(limitFields, {
  excludedUntil: time,
  pending: object({ ...limitFields, at: time }, { excludedUntil: time }),
});

const settlement = { winners: count, paid: count, bookResult: money };
export const preview = object(
  { ...settlement, accounts: count, grades: list(grade), previewHash: text() },
  { takenBack: count, takenFrom: count },
);
export const settled = object({ game, ...settlement });

export const book = object({
  index,
  house: money,
  escrow: count,
  balances: money,
  openingBankroll: count,
  deposits: count,
  withdrawals: count,
  exposure: count,
  openGames: count,
  debts: count,
  customerFunds: count,
  owedToCustomers: count,
  openStakes: count,
  held: count,
  requested: count,
  chargebacks: count,
  multiples: object({
    fund: money,
    reserved: count,
    free: money,
    open: count,
    staked: count,
    paid: count,
    pending: count,
  }),
});
export const exposure = object({
  margin: count,
  worstCase: count,
  outcomes: list(object({ key, staked: count, liability: count, result: money, load: count })),
  warnings: list(text()),
});
export const anyObject: Form = (value, path) =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? [] : [`${path} should be an object`];
export const auditItem = object(
  { index, at: time, actor: text(), action: text() },
  { fixtureId: id, gameId: id, userId: text(), reason: text(), before: anyObject, after: anyObject },
);
export const fixture = object(
  {
    id,
    ref: text(),
    competition: text(),
    name: text(),
    participants: list(text()),
    startsAt: time,
    inPlay: boolean,
    delayMs: count,
    state: oneOf("scheduled", "halfTime", "final", "abandoned", "postponed"),
    gameIds: list(id),
  },
  {
    facts: anyObject,
    main: game,
    games: list(game),
    exposure: anyObject,
    sport: text(),
    teams: list(anyObject),
    competitionId: id,
    season: text(),
    numbers: list(count),
    closesAt: time,
    live: anyObject,
    goals: list(anyObject),
    allGoals: list(anyObject),
    waits: list(anyObject),
    tie: anyObject,
    tieMarkets: list(count),
    lacking: list(anyObject),
    voidsAt: time,
    provisional: oneOf(true),
    realStart: object({ at: time }, { feed: text() }),
    replacedFacts: list(object({ at: time, facts: anyObject })),
    control: oneOf("hand"),
    suspension: anyObject,
    stops: list(anyObject),
    withdrawn: list(anyObject),
    model: anyObject,
  },
);
const base64 = text(/^[A-Za-z0-9+/]+={0,2}$/);
const hex32 = text(/^[0-9a-f]{64}$/);
export const receipt = object({
  leaf: base64,
  leafIndex: count,
  path: list(base64),
  checkpoint: text(),
  names: base64,
});
export const receiptKey = object({ key: text() });
export const checkpoint = object({ size: count, root: base64, note: text() });
export const consistency = object({ from: count, to: count, path: list(base64) });
export const draw = object(
  {
    gameId: id,
    commitments: list(hex32),
    revealBy: time,
    seeds: list(orNull(hex32)),
    weights: list(count),
    closing: orNull(object({ size: count, root: hex32 })),
  },
  { winner: key },
);
export const movement = object(
  {
    index: count,
    at: time,
    cause: oneOf("bankroll", "welcome", "margin", "result", "adjustment", "multiples"),
    amount: money,
    house: money,
  },
  { fixtureId: id, gameId: id, userId: text() },
);
export const oddsHistory = object({ items: list(object({ index, at: time, odds: list(orNull(odds)) })) });

export const digest = object({ index: count, value: text(/^\S+$/) });
export const role = oneOf("leader", "follower", "candidate", "learner", "unknown");
export const clusterNode = object({
  nodeId: text(/^node\d$/),
  role,
  reachable: boolean,
  lastIndex: orNull(count),
  commitIndex: orNull(count),
  appliedIndex: orNull(count),
  lagMs: orNull(number(0)),
  digest: orNull(digest),
});
export const cluster = object({
  nodeId: text(/^node\d$/),
  leader: orNull(text(/^node\d$/)),
  term: count,
  nodes: list(clusterNode),
});

export const user = object({ id: text(), username: text(), role: oneOf("bettor", "operator", "admin") });
export const session = object({ user, accessToken: text(), expiresIn: integer(1) });

/** The extra fields of each refusal. */
export const problemFacts: Readonly<Record<string, Readonly<Record<string, Form>>>> = {
  invalid_request: { errors: list(object({ path: text(/^/), message: text() })) },
  betting_closed: { gameStatus },
  odds_changed: { currentOdds: orNull(odds), version: count },
  wrong_status: { gameStatus },
  already_settled: { winner: key },
  outcome_withdrawn: { outcome: key },
  bet_closed: { betStatus: text() },
  price_changed: { currentPrice: orNull(count) },
  stake_above_cap: { cap: count },
  insufficient_balance: { balance: money },
};
