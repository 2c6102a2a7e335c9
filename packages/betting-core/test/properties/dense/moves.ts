// The moves of a dense life. A new command needs one line here: its weight, and what it sends.

import type { BetView, FailedWork, MultipleView } from "../../../src/index.ts";
import { type Fields, reason } from "../../contract/desk.ts";
import { pickRound } from "./picks-in-time.ts";
import { CUP, DERBY, FIRST_LEG, LISTED, MINUTE, POOL, RACE, SECOND_LEG, type Stage } from "./stage.ts";

type Move = (stage: Stage) => unknown;

const AT_ANY_PRICE = { price: 1, accept: "any" } as const;
const AT_ANY_ODDS = { odds: 20_000, accept: "any" } as const;
const FORCED = { reason, force: true };

const CUSTOMERS_MOVES: Record<string, [weight: number, Move]> = {
  single: [12, placeSingle],
  poolBet: [4, (stage) => placeSingle(stage, stage.book.game(POOL))],
  multiple: [16, placeMultiple],
  eachWay: [2, placeEachWay],
  builder: [2, placeBuilder],
  cashOut: [
    8,
    withSingle((stage, { id, userId }) => {
      stage.ask((book) => book.cashOutPrice(id, userId, stage.now));
      stage.send("cashOut", { actor: userId, betId: id, ...AT_ANY_PRICE });
    }),
  ],
  cashOutMultiple: [
    12,
    withMultiple((stage, { id, userId }) => {
      stage.ask((book) => book.multiples.cashOutPrice(id, userId, stage.now));
      stage.send("cashOutMultiple", { actor: userId, multipleId: id, ...AT_ANY_PRICE });
    }),
  ],
  partialCashOut: [
    8,
    withSingle((stage, { id, userId, stake }) =>
      stage.send("cashOut", { actor: userId, betId: id, stake: partOf(stage, stake), ...AT_ANY_PRICE }),
    ),
  ],
  partialCashOutMultiple: [
    10,
    withMultiple((stage, { id, userId, stake }) =>
      stage.send("cashOutMultiple", {
        actor: userId,
        multipleId: id,
        stake: partOf(stage, stake),
        ...AT_ANY_PRICE,
      }),
    ),
  ],
  picks: [3, pickRound],
  withdrawal: [2, withdraw],
};

const STAFFS_MOVES: Record<string, [weight: number, Move]> = {
  prices: [6, movePrices],
  suspend: [0.5, (stage) => stage.send("suspendGame", { gameId: stage.game().id })],
  describe: [
    0.7,
    (stage) =>
      stage.book.version >= 7 &&
      stage.send("describeGame", {
        gameId: POOL,
        text: `Rule ${stage.dice.below(3)}`,
        add: stage.dice.percent(70),
      }),
  ],
  credit: [0.7, (stage) => stage.send("creditCustomer", { userId: stage.customer(), amount: 250, reason })],
  reverseCredit: [
    0.7,
    (stage) => {
      const userId = stage.customer();
      stage.send("creditCustomer", { userId, amount: 250, reason });
      const creditId = stage.book.transactions(userId).items.find((row) => row.credit)?.creditId ?? 1;
      return stage.send("reverseCredit", { userId, creditId, amount: 125, reason });
    },
  ],
  resume: [3, (stage) => stage.send("resumeGame", { gameId: stage.game().id })],
  start: [9, recordStart],
  facts: [4, recordFacts],
  verdict: [1, settleByHand],
  voidGame: [0.5, (stage) => stage.send("voidGame", { gameId: stage.game().id })],
  nonRunner: [1, withdrawRunner],
  voidSpan: [3, voidSpan],
  voidBet: [1, withSingle((stage, { id }) => stage.send("voidBet", { betId: id, ...FORCED }))],
  correctOdds: [
    1,
    withSingle((stage, { id }) => stage.send("voidBet", { betId: id, odds: stage.odds(3)[0]!, ...FORCED })),
  ],
  voidSale: [2, withSingle((stage, { id }) => stage.send("voidSale", { betId: id, ...FORCED }))],
  voidMultiple: [
    0.5,
    withMultiple((stage, { id }) => stage.send("voidMultiple", { multipleId: id, ...FORCED })),
  ],
  voidMultipleSale: [
    3,
    withMultiple((stage, { id }) => stage.send("voidMultipleSale", { multipleId: id, ...FORCED })),
  ],
  approveGains: [
    0.5,
    (stage) => stage.send("approveGains", { userIds: [stage.customer()], upTo: stage.book.index }),
  ],
  exposure: [3, lookAtExposure],
  season: [0.7, startSeason],
  disable: [2, disableOrEnable],
};

const NODES_MOVES: Record<string, [weight: number, Move]> = {
  archive: [1.5, (stage) => stage.archive(0)],
  failedRequest: [0.7, failRequest],
  failedTick: [1.3, failTick],
  stopPayouts: [0.5, (stage) => stage.send("stopPayouts", { actor: "system", reason })],
  release: [
    8,
    (stage) =>
      stage.book
        .freezes()
        .slice(0, 1)
        .map(({ index }) => release(stage, index)),
  ],
};

export const MOVES = Object.values({ ...CUSTOMERS_MOVES, ...STAFFS_MOVES, ...NODES_MOVES });
const REQUESTS = Object.values({ ...CUSTOMERS_MOVES, ...STAFFS_MOVES });
/** What staff may still do weeks after the results. */
export const LATE_MOVES = [
  "start",
  "facts",
  "verdict",
  "voidSpan",
  "voidBet",
  "voidSale",
  "voidMultipleSale",
].map((name) => STAFFS_MOVES[name]!);

function failRequest(stage: Stage): void {
  if (stage.book.version < 5) return;
  stage.failure = { kind: "request" };
  stage.dice.weighted(REQUESTS)(stage);
  stage.failure = undefined;
}

function failTick(stage: Stage): void {
  if (stage.book.version < 5) return;
  const { dice } = stage;
  const multiples = stage.multiples();
  stage.failure = dice.weighted<FailedWork>([
    [3, { kind: "match", id: stage.fixtureId() }],
    [multiples.length > 0 ? 4 : 0, { kind: "multiple", id: dice.between(1, Math.max(1, multiples.length)) }],
    [1, { kind: "account", userId: stage.customer() }],
    [1, { kind: "task", task: dice.pick(["settlements", "history", "seasons"] as const) }],
  ]);
  stage.send("expire", { actor: "system" });
}

/** The release suspends the markets of a match, so a trader resumes them. */
export function release(stage: Stage, index: number): void {
  const freezes = stage.book.freezes().filter((freeze) => freeze.index === index);
  stage.send("releaseFreeze", { index, reason });
  for (const { subject } of freezes) {
    stage.met.add(`the release of a frozen ${subject.kind}`);
    if (subject.kind === "match")
      for (const gameId of stage.gameIds(subject.id)) stage.send("resumeGame", { gameId });
  }
}

function withSingle(move: (stage: Stage, bet: BetView) => unknown): Move {
  return (stage) => {
    const bets = stage.singles();
    return bets.length > 0 && move(stage, stage.dice.pick(bets));
  };
}

function withMultiple(move: (stage: Stage, multiple: MultipleView) => unknown): Move {
  return (stage) => {
    const multiples = stage.multiples();
    return multiples.length > 0 && move(stage, stage.dice.pick(multiples));
  };
}

function placeSingle(stage: Stage, game = stage.game()): void {
  const stake = stage.dice.between(50, 600);
  stage.send("placeBet", { actor: stage.customer(), ...stage.pickIn(game), stake, ...AT_ANY_ODDS });
}

function placeMultiple(stage: Stage): void {
  const { dice } = stage;
  const fixtures = [DERBY, CUP, dice.pick([FIRST_LEG, SECOND_LEG]), RACE];
  while (fixtures.length > 2 && dice.percent(70)) fixtures.splice(dice.below(fixtures.length), 1);
  const games = fixtures.map((id) => dice.pick(stage.gameIds(id).filter((each) => each !== POOL)));
  const legs = games.map((id) => ({ picks: [stage.pickIn(stage.book.game(id)!)], odds: 20_000 }));
  order(stage, { legs, ...dice.sometimes(legs.length > 2 ? 50 : 0, { folds: [2, legs.length] }) });
}

function placeEachWay(stage: Stage): void {
  const [win, place] = stage.gameIds(RACE);
  const picks = [stage.pickIn(stage.book.game(win!)!)];
  order(stage, { legs: [{ picks, odds: 20_000, place: { gameId: place!, odds: 20_000 } }] });
}

function placeBuilder(stage: Stage): void {
  const [result, , firstHalf] = stage.gameIds(DERBY);
  const picks = [result!, firstHalf!].map((id) => stage.pickIn(stage.book.game(id)!));
  const legs = [picks, [stage.pickIn(stage.game(CUP))]].map((each) => ({ picks: each, odds: 20_000 }));
  const builders = stage.ask((book) => book.multiples.priceBuilders({ legs } as never, stage.now));
  order(stage, { legs, ...(builders.length > 0 && { builders }) });
}

function order(stage: Stage, slip: Pick<Fields<"placeMultiple">, "legs" | "folds" | "builders">): void {
  const stake = stage.dice.between(20, 200);
  stage.send("placeMultiple", { actor: stage.customer(), stake, accept: "any", ...slip });
}

function withdraw(stage: Stage): void {
  const actor = stage.customer();
  const { withdrawable } = stage.ask((book) => book.account(actor, stage.now))!;
  stage.send("requestPayment", {
    actor,
    kind: "withdrawal",
    amount: Math.max(1, Math.floor(withdrawable / 3)),
  });
}

function movePrices(stage: Stage): void {
  const { id, outcomes } = stage.game();
  const odds = stage.odds(outcomes.length).map((each, at) => (outcomes[at]!.withdrawn ? 0 : each));
  stage.send("setPrices", { gameId: id, odds });
}

/** Half of the starts are too early, and the others put that right. */
function recordStart(stage: Stage): void {
  const query = { fixtureId: stage.fixtureId(), startsAt: stage.dice.pick([stage.pastTime(), LISTED]) };
  stage.ask((book) => book.previewStart(query as never, stage.now));
  stage.send("recordStart", query);
}

function recordFacts(stage: Stage): void {
  const { dice } = stage;
  const fixtureId = stage.fixtureId();
  const { halfTime, ...withoutHalfTime } = finalFacts(stage, fixtureId);
  const facts = dice.weighted<Fields<"recordFacts">["facts"]>([
    [8, { ...withoutHalfTime, ...(halfTime && dice.sometimes(50, { halfTime })) }],
    [1, { state: "postponed" }],
    [0.5, { state: "abandoned", ...(halfTime && { score: halfTime }) }],
    [halfTime ? 0.5 : 0, { state: "halfTime", halfTime: halfTime! }],
  ]);
  stage.ask((book) => book.previewFacts(fixtureId, facts as never, stage.now));
  stage.send("recordFacts", { fixtureId, facts, reason });
}

/** A result with few goals, or an order of the runners that may have dead heats. */
export function finalFacts(stage: Stage, fixtureId: number): Fields<"recordFacts">["facts"] {
  const { dice } = stage;
  if (fixtureId !== RACE) {
    const [home, away] = [dice.below(2), dice.below(2)];
    const score = [home + dice.below(2), away + dice.below(2)] as const;
    return { state: "final", halfTime: [home, away], score, partial: true };
  }
  const { outcomes } = stage.book.game(stage.gameIds(RACE)[0]!)!;
  const runners = outcomes.flatMap(({ withdrawn }, at) => (withdrawn ? [] : [at + 1]));
  const byTime = [...Map.groupBy(runners, () => dice.below(8))].toSorted(([one], [other]) => one - other);
  return { state: "final", order: byTime.map(([, group]) => group) };
}

function settleByHand(stage: Stage): void {
  const game = stage.game();
  const { gameId, outcome: winner } = stage.pickIn(game);
  if (game.status === "settled" || game.status === "voided")
    stage.send("resettleGame", { gameId, winner, reason, voided: game.status === "voided" });
  else if (stage.send("closeGame", { gameId })) stage.send("settleGame", { gameId, winner });
}

function withdrawRunner(stage: Stage): void {
  const [participant, deduction] = [stage.dice.between(1, 2), stage.dice.pick([0, 20, 55])];
  stage.send("withdrawRunner", { fixtureId: RACE, participant, deduction, ...FORCED });
}

function voidSpan(stage: Stage): void {
  const { dice } = stage;
  const from = stage.pastTime();
  const span = { from, until: from + dice.pick([1, 2, 3 * MINUTE]) };
  const why = { reason, ...dice.sometimes(75, { force: true }) };
  const target = dice.pick([{ fixtureId: stage.fixtureId() }, { gameId: stage.game().id }]);
  stage.ask((book) => book.previewVoidBets({ ...target, ...span } as never));
  if (target.gameId === undefined) stage.send("voidFixtureBets", { ...target, ...span, ...why });
  else stage.send("voidBets", { ...target, ...span, ...why });
}

function lookAtExposure(stage: Stage): void {
  const id = stage.fixtureId();
  const gameIds = stage.gameIds(id);
  stage.ask((book) => [book.fixtureExposure(id), gameIds.map((game) => book.exposure(game))]);
}

/** Does what the organiser's request does. */
function startSeason(stage: Stage): void {
  if (!stage.isClub) return;
  const { singles, multiples } = stage.ask((book) => {
    const open = book.club.openBets(100);
    // Their order is not promised, and changes with a restart.
    return { ...open, multiples: open.multiples.toSorted((one, other) => one - other) };
  });
  for (const multipleId of multiples) stage.send("voidMultiple", { multipleId, reason });
  for (const betId of singles) stage.send("voidBet", { betId, ...FORCED });
  stage.catchUp();
  stage.send("startSeason", { season: stage.book.club.nextSeason().number });
}

function disableOrEnable(stage: Stage): void {
  if (!stage.isClub) return;
  stage.send("setMemberDisabled", { userId: stage.customer(), disabled: stage.dice.percent(60) });
}

/** This has no weight among the moves, because no match is overdue before they end. */
export function proposeResults(stage: Stage): void {
  if (!stage.isClub || stage.version < 5) return;
  for (const { fixtureId } of stage.book.club.overdue(stage.now))
    stage.send("proposeResult", { actor: stage.customer(), fixtureId, facts: finalFacts(stage, fixtureId) });
}

/** A feed proposes a match's real start, which stops its markets until a person declines it. */
export function declineStart(stage: Stage, fixtureId: number): void {
  if (stage.version < 9) return;
  const { now: since } = stage;
  const proposal = { kind: "start", fixtureId, reason, since, startsAt: since } as const;
  stage.send("reportFeed", { name: "one", report: { waiting: [], proposals: [proposal] } });
  stage.send("declineProposal", { feed: "one", fixtureId, since });
}

/** Up to half of a stake, so that a bet often has several parts, and the last one may be too large. */
function partOf(stage: Stage, stake: number): number {
  return Math.ceil(stake * stage.dice.pick([0.1, 0.3, 0.5]));
}
