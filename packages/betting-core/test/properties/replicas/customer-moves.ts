// Bets, sales and money.

import { AMOUNT_MAX, type GameView, type Slip } from "../../../src/index.ts";
import { type Fields, reason } from "../../contract/desk.ts";
import { DAY } from "../../fixtures.ts";
import { unlessForgotten } from "./replica-set.ts";
import type { Moves, Scene } from "./scene.ts";

export const CUSTOMER_MOVES: Moves = {
  placeBet: [
    14,
    (scene) => {
      const { dice } = scene;
      const game = scene.game("open");
      return {
        actor: scene.customer(),
        gameId: game.id,
        outcome: scene.outcome(game),
        stake: dice.between(1, 3_000),
        odds: 20_000,
        accept: dice.percent(92) ? "any" : dice.pick(["exact", "better"]),
        ...scene.since(3, 5, { keyId: dice.between(1, 3) }),
      };
    },
  ],
  placeMultiple: [20, multiple],
  cashOut: [1.5, sale],
  requestCashOut: [3, sale],
  cashOutMultiple: [
    4,
    (scene) => {
      const { multiples } = scene.book;
      const open = multiples.list({ status: "open", limit: 8 }).items;
      const priced = open.filter(
        ({ id, userId }) => "price" in multiples.cashOutPrice(id, userId, scene.now),
      );
      const { id, userId } = scene.dice.pick(priced) ?? someMultiple(scene);
      return {
        ...scene.since(4, 30, { gainMax: 500 }),
        actor: userId,
        multipleId: id,
        ...partOf(scene, id),
        price: 100,
        accept: scene.dice.percent(90) ? "any" : "exact",
      };
    },
  ],
  openAccount: [0.2, (scene) => ({ actor: `guest-${scene.book.index}` })],
  deposit: [2, (scene) => ({ actor: scene.customer(), amount: scene.dice.between(1, 100_000) })],
  withdraw: [
    1.5,
    ({ book, dice }) => {
      const actor = dice.pick([...book.userIds()]);
      const all = Math.min(AMOUNT_MAX - 1, book.account(actor)!.withdrawable);
      return { actor, amount: Math.max(1, dice.pick([all, all + 1, 500, 500, 2_000, 2_000])) };
    },
  ],
  requestPayment: [
    2,
    (scene) => ({
      actor: scene.customer(),
      kind: scene.dice.pick(["deposit", "withdrawal"]),
      amount: scene.dice.between(1, 50_000),
    }),
  ],
  cancelPayment: [
    0.7,
    (scene) => {
      const { id, userId } = payment(scene);
      return { actor: userId, paymentId: id };
    },
  ],
  failPayment: [
    0.5,
    (scene) => ({
      paymentId: payment(scene).id,
      reason,
      ...scene.since(4, 30, { onlyIfRequested: true }),
      ...scene.since(4, 30, { by: "cashier" as const }),
      ...scene.since(4, 20, { despiteClaim: true }),
    }),
  ],
  claimPayment: [
    1.5,
    (scene) => ({
      paymentId: withdrawal(scene),
      by: scene.dice.pick(["cashier", "person"]),
      ...scene.dice.sometimes(40, { providerReference: reference(scene) }),
    }),
  ],
  holdPayment: [
    0.4,
    (scene) => ({ paymentId: withdrawal(scene), cause: scene.dice.pick(["disabled", "upgrade"]) }),
  ],
  giveUpRequest: [
    0.4,
    (scene) => ({
      actor: scene.customer(),
      requestKey: scene.dice.pick(["lost", "late"]),
      sentAt: scene.dice.pick([0, 9e12]),
      ...scene.dice.sometimes(50, { lastsADay: true }),
    }),
  ],
  releasePayment: [1.5, (scene) => ({ paymentId: withdrawal(scene), reason })],
  recoverPayment: [
    1,
    (scene) => ({
      userId: scene.customer(),
      kind: scene.dice.pick(["deposit", "withdrawal"]),
      amount: scene.dice.between(1, 20_000),
      reference: reference(scene),
      ...scene.dice.sometimes(70, { lastingId: `${"0".repeat(16)}-${scene.dice.between(1, 40)}` }),
    }),
  ],
  nameBook: [
    0.8,
    ({ book, dice, now }) => ({
      bookId: String(book.name === undefined ? 0 : book.index).padStart(16, "0"),
      completeUntil: now - (dice.percent(5) ? DAY : 0),
      dropped: dice.pick([[], [{ kind: "result" as const, at: now, subject: "7", detail: "Home" }]]),
      droppedCount: 1,
    }),
  ],
  closeRestore: [1.5, ({ book }) => ({ restore: book.name?.index ?? 0, reason })],
  confirmPayment: [
    1,
    (scene) => ({
      paymentId: payment(scene).id,
      reference: reference(scene),
      ...scene.dice.sometimes(20, { amount: scene.dice.between(1, 50_000) }),
    }),
  ],
  enterPayment: [
    2,
    (scene) => ({
      userId: scene.customer(),
      kind: scene.dice.pick(["deposit", "deposit", "deposit", "withdrawal", "chargeback"]),
      amount: scene.dice.between(1, 100_000),
      reference: reference(scene),
    }),
  ],
  claimAllowance: [0.7, (scene) => ({ actor: scene.customer() })],
  proposeResult: [
    0.7,
    (scene) => ({
      actor: scene.customer(),
      fixtureId: scene.book.club.overdue(scene.book.at)[0]?.fixtureId ?? scene.fixture().id,
      facts: { state: "final", score: [1, 0] },
    }),
  ],
  setLimits: [
    0.7,
    ({ dice, now }) => {
      const window = () =>
        dice.sometimes(50, { [dice.pick(["day", "week", "month"])]: dice.between(1, 200_000) });
      const exclusion = dice.sometimes(15, { excludedUntil: now + dice.pick([4_000, DAY]) });
      return {
        actor: dice.pick(["alice", "bob"]),
        limits: { deposit: window(), stake: window(), loss: window(), ...exclusion },
      };
    },
  ],
};

/** An accumulator, a system, an each-way bet or a builder on open markets. */
function multiple(scene: Scene): Fields<"placeMultiple"> {
  const { book, dice, now } = scene;
  const open = (unlessForgotten(() => book.games({ status: "open", limit: 40 }).items) ?? []).filter(
    ({ fixtureId, pricing }) => fixtureId !== undefined && pricing.strategy === "quoted",
  );
  const isEachWay = dice.percent(20);
  const matches = [...Map.groupBy(open, ({ fixtureId }) => fixtureId).values()]
    .filter(
      (games) => (!isEachWay || (games.length > 1 && games[0]!.outcomes.length === 6)) && dice.percent(80),
    )
    .slice(0, dice.pick([1, 2, 2, 2, 3, 3, 5]));
  const pickIn = (game: GameView) => ({ gameId: game.id, outcome: scene.outcome(game) });
  const legs = (matches.length > 0 ? matches : [[scene.game()], [scene.game()]]).map((games) => {
    if (isEachWay)
      return { picks: [pickIn(games.at(-1)!)], odds: 20_000, place: { gameId: games[0]!.id, odds: 15_000 } };
    const built = matches.length === 1 || dice.percent(15) ? games.filter(fitsBuilder).slice(-3) : [];
    return { picks: (built.length > 1 ? built : [dice.pick(games)]).map(pickIn), odds: 20_000 };
  });
  const folds = legs.map((_, at) => at + 1).filter(() => dice.percent(50));
  const slip = { legs, ...dice.sometimes(folds.length > 0 ? 40 : 0, { folds }) };
  const builders = unlessForgotten(() => book.multiples.priceBuilders(slip as Slip, now)) ?? [];
  return {
    actor: scene.customer(),
    stake: dice.between(1, dice.pick([30, 600])),
    accept: dice.percent(90) ? "any" : "better",
    ...slip,
    ...(builders.length > 0 && { builders }),
  };
}

function fitsBuilder({ type = "outright", line = 0 }: GameView): boolean {
  return /^(total|handicap)$/.test(type) ? Math.abs(line % 4) === 2 : /1x2|bothScore|halfFull/.test(type);
}

function sale(scene: Scene): Fields<"cashOut"> {
  const { id, userId } = someBet(scene, "open");
  return {
    actor: userId,
    betId: id,
    price: 500,
    accept: scene.dice.percent(90) ? "any" : "exact",
    ...scene.since(3, 25, { gainMax: scene.dice.pick([0, 500, 200_000]) }),
    ...partOf(scene, id),
  };
}

/** Every third bet is sold in parts. */
function partOf({ book }: Scene, id: number): { stake?: number } {
  return book.version >= 5 && id % 3 === 0 ? { stake: 20 } : {};
}

/** Mostly one with that status. */
export function someBet(scene: Scene, status?: "open" | "cashedOut"): { id: number; userId: string } {
  const { book, dice } = scene;
  const id = scene.recent(book.totals().bets);
  const fitting = unlessForgotten(() =>
    status && dice.percent(70) ? book.bets({ status, limit: 8 }).items : [],
  );
  return dice.pick(fitting ?? []) ?? unlessForgotten(() => book.bet(id as never)) ?? { id, userId: "alice" };
}

export function someMultiple({ book, dice }: Scene, status?: "cashedOut"): { id: number; userId: string } {
  const query = { limit: dice.pick([10, 10, 100]), ...(status && dice.percent(70) && { status }) };
  return (
    dice.pick(unlessForgotten(() => book.multiples.list(query).items) ?? []) ?? { id: 1, userId: "alice" }
  );
}

function payment({ book, dice }: Scene): { id: number; userId: string } {
  const query = { limit: 6, ...dice.sometimes(70, { state: "requested" as const }) };
  return dice.pick(unlessForgotten(() => book.payments(query).items) ?? []) ?? { id: 1, userId: "alice" };
}

function withdrawal(scene: Scene): number {
  const waiting = scene.book.payments({ state: "requested", kind: "withdrawal" }).items;
  return (scene.dice.pick(waiting) ?? payment(scene)).id;
}

/** One in ten comes a second time. */
function reference({ book, dice }: Scene): string {
  return `transfer-${dice.percent(90) ? book.index : dice.below(3)}`;
}
