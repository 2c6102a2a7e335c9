// A book with one match that goes through every standing. The desk corrects its score from one standing to the next, so
// a bet from any earlier standing can be priced at any later one.

import {
  BOOK_VERSION,
  fitMatch,
  type GameView,
  type LiveScore,
  type MarketKind,
  type MatchModel,
  priceMarkets,
  standardMarkets,
  unixMillis,
} from "@quorumbook/betting-core";
import {
  command,
  Desk,
  KICK_OFF as STARTS_AT,
  match,
  reason,
} from "../../../betting-core/test/contract/desk.ts";
import { payAll } from "../../../betting-core/test/multiples/multiples-desk.ts";
import type { Random } from "../../../betting-core/test/support/random.ts";
import { PLAIN_RULES, RECOMMENDED_RULES } from "../support/operator-rules.ts";
import type { Moment, Scenario, SideMatch } from "./scenarios.ts";
import { factsOf, type TrueScore } from "./true-chances.ts";

/** A fixture of the table, with its model and its markets. */
export interface Match extends SideMatch {
  readonly fixtureId: number;
  readonly model: MatchModel;
}

const DAY = 86_400_000;
const MUCH = 20_000_000_000;
const DELAY_MS = 1;
const ACCOUNTS = 8;
/** The expected goals of the seeds in turn. The first has a strong favourite, whose bets carry the least margin when it trails. */
const STRENGTHS = [
  [2.6, 0.6],
  [1.2, 1.1],
  [0.8, 1.8],
] as const;

/**
 * Odd seeds have the recommended rules of an operator, and even ones the plain rules. Limits are out of the way, because they only take moves away, and the
 * bets of all standings share them here. Pause and delay are as short as they can be, because the book's
 * clock runs on while the true match stands still.
 */
export class MatchTable {
  readonly desk: Desk;
  readonly main: Match;
  readonly sides: readonly Match[];
  readonly #scenario: Scenario;
  #turn = 0;
  #group = 0;

  /** @param marketsMax each match has its markets with a push, and so many others */
  constructor(scenario: Scenario, seed: number, random: Random, version: number, marketsMax: number) {
    const isRecommended = seed % 2 === 1 && version === BOOK_VERSION;
    const rules = {
      ...(isRecommended ? RECOMMENDED_RULES : PLAIN_RULES),
      pricing: { marginMax: MUCH },
      // This customer sees nothing early, and all bets of a moment must get its prices.
      ...(isRecommended && { inPlay: { feedLagMs: DELAY_MS } }),
      multiples: { payoutMax: MUCH, loadFactor: 1_000 },
      ...(isRecommended && { risk: { matchMax: MUCH, personMax: MUCH, dayMax: MUCH, smallStake: MUCH } }),
    };
    const desk = (this.desk = new Desk({ version, rules, openingBankroll: 5 * MUCH }));
    this.#scenario = scenario;
    desk.accept("fundMultiples", { amount: MUCH, reason });
    if (isRecommended) desk.accept("watchGains", { needsApproval: true, feedAccounts: [] });
    this.openAccounts();
    const open = (side: SideMatch, number: number): Match => {
      const [home, away] = STRENGTHS[(seed - 1 + number) % STRENGTHS.length]!;
      const source = {
        expectedGoals: [home + 0.4 * random.fraction(), away + 0.2 * random.fraction()] as const,
      };
      const model = fitMatch(source)!;
      const all = standardMarkets(model);
      const others = all.filter((kind) => !canPush(kind));
      while (others.length > marketsMax) others.splice(random.below(others.length), 1);
      const usual = [...all.filter(canPush), ...others].map((kind) => Object.assign({ pricing: {} }, kind));
      const markets = [...(side.marketsAfter?.(this.main.model) ?? usual)];
      const startsAt = STARTS_AT + 3 * number * DAY;
      const names = { ref: `match-${number}`, participants: [`Home ${number}`, `Away ${number}`] };
      const times = {
        startsAt,
        ...(number === 0 && { inPlay: true, delayMs: DELAY_MS, closesAt: startsAt + 2 * DAY }),
      };
      const fields = match(markets, { ...names, ...times, model: { ...source, pauseMs: 0 }, ...side.fields });
      return { ...side, model, fixtureId: desk.accept("putFixture", fields).fixtureId };
    };
    this.main = open({ fields: scenario.fields ?? {} }, 0);
    this.sides = (scenario.sideMatches ?? [{}, {}]).map((side, at) => open(side, at + 1));
    this.#price();
  }

  readonly user = (): string => `sharp-${this.#group}-${this.#turn++ % ACCOUNTS}`;

  /** From now on, `user` names new accounts. */
  openAccounts(): void {
    const { desk } = this;
    this.#group++;
    for (const userId of Array.from({ length: ACCOUNTS }, this.user)) {
      desk.accept("openAccount", { actor: userId });
      if (desk.book.rules().verifiedOnly === true)
        desk.accept("setTerms", { userId, verified: true, reason });
      desk.accept("enterPayment", { userId, kind: "deposit", amount: MUCH, reference: userId });
    }
  }

  gamesOf({ fixtureId }: Match): GameView[] {
    return this.desk.book.fixture(fixtureId)!.gameIds.map((id) => this.desk.game(id));
  }

  begin({ waitMs = 0 }: Moment): void {
    this.desk.tick(Math.max(this.desk.now, STARTS_AT) + waitMs);
  }

  /** Tells the book what the desk would at that standing. */
  report({ report }: Moment, standing: TrueScore): void {
    const live = report?.(standing);
    const { fixtureId } = this.main;
    if (live !== undefined) this.desk.accept("setLive", { fixtureId, live });
    this.#price(live);
  }

  finish(ending: TrueScore): void {
    this.desk.accept("recordFacts", { fixtureId: this.main.fixtureId, facts: factsOf(ending), reason });
    payAll(this.desk);
  }

  /** Lets the book decide what waits. */
  decide(): void {
    if (this.desk.now >= STARTS_AT) this.desk.tick(this.desk.now + DELAY_MS);
  }

  #price(live?: LiveScore): void {
    const { desk } = this;
    for (const prices of desk.book.modelPrices(unixMillis(desk.now))) desk.apply(prices);
    if (this.#scenario.isByHand !== true) return;
    const games = this.gamesOf(this.main).filter(({ status }) => status === "open" || status === "suspended");
    const options = live === undefined ? { overroundBp: 600 } : { overroundBp: 900, now: live };
    for (const [at, odds] of priceMarkets(this.main.model, games.map(kindOf), options).entries())
      desk.apply(command("setPrices", { gameId: games[at]!.id, odds: odds.map((each) => each ?? 0) }));
  }
}

export function kindOf({ type, line, period }: GameView): MarketKind {
  return { type: type!, ...(line !== undefined && { line }), ...(period !== undefined && { period }) };
}

function canPush({ type, line = 0 }: MarketKind): boolean {
  return type === "drawNoBet" || ((type === "handicap" || type === "total") && Math.abs(line % 4) !== 2);
}
