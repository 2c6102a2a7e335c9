// Honest customers who bet and cash out during matches, with the page's default of taking better prices only. A feed
// reports each minute, with the goals, the red cards, the added time and the interval.

import { betId, type LiveScore, unixMillis, userId } from "../../../src/index.ts";
import { match } from "../../contract/desk.ts";
import { HOUR } from "../../fixtures.ts";
import type { Dice } from "../../properties/replicas/dice.ts";
import type { House } from "./house.ts";
import { Tally } from "./tally.ts";

const EXPECTED_GOALS = [1.6, 1.15] as const;
const RED_CARDS_A_SIDE = 0.1;
const MINUTES_PLAYED = 97;
const STEP_MS = 5_000;
const STAKE = 1_000;
/** Each bets about seven times a match, so luck has every chance to recur. */
const CUSTOMERS = 47;

export class CrowdInPlay {
  readonly bets = new Tally();
  readonly cashOuts = new Tally();
  /** How many items of late bets the inbox has had. */
  listed = 0;
  readonly #house: House;
  readonly #dice: Dice;
  #opened = { fixtureId: 0, gameIds: [] as readonly number[] };
  /** The bets on this match that nobody has tried to cash out yet. */
  #held: { readonly id: number; readonly userId: string }[] = [];

  constructor(house: House, dice: Dice) {
    this.#house = house;
    this.#dice = dice;
    house.onApplied = ({ events }) => {
      for (const event of events) {
        if (event.type === "betPlaced") this.#held.push(event.bet);
        if (event.type === "betRefused")
          (event.betId === undefined ? this.bets : this.cashOuts).refuse(event.rejection.code);
      }
    };
  }

  playMatch(): void {
    const [house, dice] = [this.#house, this.#dice];
    this.#open();
    const score: [number, number] = [0, 0];
    const redCards: [number, number] = [0, 0];
    const playHalf = (from: number, added: number, half: Pick<LiveScore, "phase" | "halfTime">): void => {
      for (let minute = from; minute < from + 45 + added; minute++) {
        for (const side of [0, 1] as const) {
          if (dice.fraction() < EXPECTED_GOALS[side] / MINUTES_PLAYED) score[side]++;
          if (dice.fraction() < RED_CARDS_A_SIDE / MINUTES_PLAYED) redCards[side]++;
        }
        this.#playMinute({ ...half, minute, score, redCards, ...(minute >= from + 45 && { added }) });
      }
    };
    playHalf(0, 2, { phase: "firstHalf" });
    const halfTime = [...score] as const;
    for (let rest = 0; rest < 15; rest++)
      this.#playMinute({ phase: "halfTime", minute: 45, score, halfTime, redCards });
    playHalf(45, 5, { phase: "secondHalf", halfTime });
    house.accept("recordFacts", { fixtureId: this.#opened.fixtureId, facts: { state: "final", score } });
    house.passTo(house.now + HOUR);
    for (let late; (late = house.book.inbox.lateBets(unixMillis(house.now), 1, true)[0]); this.listed++)
      house.accept("passLateBets", { fixtureId: late.fixtureId, until: late.until });
  }

  #open(): void {
    const house = this.#house;
    const markets = [
      { type: "1x2", pricing: {} },
      { type: "total", line: 10, pricing: {} },
    ];
    const terms = { inPlay: true, delayMs: 30_000, model: { expectedGoals: EXPECTED_GOALS } };
    const startsAt = house.now + HOUR;
    this.#opened = house.accept(
      "putFixture",
      match(markets, { ref: `live-${startsAt}`, startsAt, ...terms }),
    );
    this.#held = [];
    house.passTo(house.now);
    for (let early = 0; early < 60; early++) this.#bet();
    house.passTo(startsAt);
  }

  #playMinute(live: LiveScore): void {
    const [house, dice] = [this.#house, this.#dice];
    const { fixtureId } = this.#opened;
    house.accept("setLive", { fixtureId, byKey: true, live: { ...live, validMs: 120_000 } });
    for (let passed = 0; passed < 60_000; passed += STEP_MS) {
      house.passTo(house.now + STEP_MS);
      if (dice.percent(25)) this.#bet(this.bets);
      if (dice.percent(20)) this.#cashOut();
    }
  }

  /** Each outcome on offer is backed as often as it is likely. */
  #bet(tally?: Tally): void {
    const [house, dice] = [this.#house, this.#dice];
    const { id, status, outcomes } = house.game(dice.pick(this.#opened.gameIds));
    const offered = outcomes.flatMap(({ odds }, place) =>
      odds === null ? [] : [[1 / odds, place + 1] as const],
    );
    if (status !== "open" || offered.length === 0) return;
    const actor = `customer-${house.book.index % CUSTOMERS}`;
    // Their earlier bets may still wait, and hold a part of the balance.
    house.fund(actor, 5 * STAKE);
    const answer = house.answer(
      "placeBet",
      house.slip(id, dice.weighted(offered), STAKE, { actor, accept: "better" }),
    );
    tally?.count(answer);
  }

  #cashOut(): void {
    const house = this.#house;
    const [bet] = this.#held.splice(this.#dice.below(this.#held.length), 1);
    if (bet === undefined) return;
    const offer = house.book.cashOutPrice(betId(bet.id), userId(bet.userId), unixMillis(house.now));
    if ("code" in offer) return;
    const sale = { actor: bet.userId, betId: bet.id, price: offer.price, accept: "better" };
    this.cashOuts.count(house.answer("requestCashOut", sale));
  }
}
