// The drill's game, and the customers who bet on it and record every response.
import { setTimeout as sleep } from "node:timers/promises";
import { movingPricing } from "@quorumbook/betting-core/internal";
import type { BetOrder, Commands, Game } from "@quorumbook/client";
import { ask } from "@quorumbook/sources";
import { type Bettor, Bettors } from "../../demo/bettors.ts";
import { crowdBet } from "../../demo/crowd-bet.ts";
import { Crowd } from "../../demo/crowd.ts";
import { CommandError } from "../../lib/command-error.ts";
import { until } from "../../lib/until.ts";
import type { Records } from "./verdict.ts";

export const CUSTOMERS = 5;
/** Up to 100 bets a second time a pause to about 10 ms, and do not saturate a small machine. */
const PACE = { size: CUSTOMERS, pauseMs: 50, checkEvery: 30 };
/** Enough for the longest drill. */
const DEPOSIT = 10_000_000;
const RESERVE = 100_000;
/** The stakes fit a game a tenth as deep, because after a pause all waiting bets arrive at once. */
const DEPTH_SHARE = 0.1;
/** Some bets ask for odds that the book does not offer, so that refusals are tested too. */
const GREEDY_EVERY = 25;

export class DrillLoad {
  readonly game: Game;
  readonly customers: ReadonlyMap<Bettor, Records>;
  /** Why the customers have stopped by themselves, if they have. */
  failure: string | undefined;
  /** Called for each acknowledged bet, with the monotonic time of its first attempt, and the time since the bet before. */
  onAcknowledged: (sentAt: number, pauseMs: number) => void = () => undefined;
  readonly #bettors: Bettors;
  readonly #crowd: Crowd;
  readonly #closed: AbortController;
  readonly #reserve: number;
  #outcomes: Parameters<typeof crowdBet>[0]["outcomes"];
  #turns = 0;
  #acknowledgedAt: number | undefined;

  /** Opens the accounts and the game. @throws CommandError */
  static async open(url: string, admin: Commands, patienceMs: number): Promise<DrillLoad> {
    const closed = new AbortController();
    const bettors = new Bettors(url, closed.signal);
    const customers = new Map<Bettor, Records>();
    const timer = setTimeout(() => closed.abort(), CUSTOMERS * patienceMs).unref();
    try {
      const [{ pricing }, { house }] = await Promise.all([ask(() => admin.rules()), ask(() => admin.book())]);
      while (customers.size < CUSTOMERS) {
        const customer = await bettors.register();
        await bettors.deposit(customer, DEPOSIT);
        const { balance } = await ask(() => customer.client.commands.balance());
        customers.set(customer, { openingBalance: balance, acknowledged: [], refused: 0, undecided: 0 });
      }
      const reserve = Math.min(RESERVE, pricing.marginMax ?? RESERVE, Math.floor(house / 10));
      const terms = {
        question: "Failover drill: who wins?",
        outcomes: ["Home", "Draw", "Away"],
        pricing: movingPricing(reserve),
      };
      const game = await ask((key) => admin.createGame({ ...terms, category: "real" }, key));
      return new DrillLoad({ game, reserve, customers, bettors, closed });
    } catch (cause) {
      throw new CommandError(
        `the drill cannot open its accounts and its game: ${(cause as Error).message}`,
        undefined,
        { cause },
      );
    } finally {
      clearTimeout(timer);
    }
  }

  private constructor(
    parts: Pick<DrillLoad, "game" | "customers"> & {
      reserve: number;
      bettors: Bettors;
      closed: AbortController;
    },
  ) {
    this.game = parts.game;
    this.customers = parts.customers;
    this.#outcomes = parts.game.outcomes;
    this.#reserve = parts.reserve;
    this.#bettors = parts.bettors;
    this.#closed = parts.closed;
    // A customer does not bet during a check. So one is checked only at the end, or checks could look like a pause.
    const [steady] = parts.customers.keys();
    this.#crowd = new Crowd(
      {
        place: (customer, _kind, bet) => this.#place(customer, bet as BetOrder),
        check: async (customer) => (customer === steady ? undefined : this.#bettors.check(customer)),
      },
      {
        ...PACE,
        closed: parts.closed.signal,
        wait: sleep,
        onError: (error) => (this.failure = String(error)),
      },
    );
  }

  get figures(): Bettors["figures"] {
    return this.#bettors.figures;
  }

  start(): Promise<void> {
    const waiting = [...this.customers.keys()];
    return this.#crowd.start({
      register: async () => waiting.pop() as Bettor,
      fund: async () => undefined,
      nextBet: async () => this.#nextBet(),
    });
  }

  /** Places no more bets, and waits for the responses to those that are under way. The records are final afterwards. */
  async stop(patienceMs: number): Promise<void> {
    this.#crowd.stop();
    await until(() => this.figures.inFlight === 0, patienceMs);
    this.#closed.abort();
  }

  #nextBet(): BetOrder | undefined {
    const { id, stakeMin = 0 } = this.game;
    const terms = { virtualStake: this.#reserve * DEPTH_SHARE };
    const bet = crowdBet({ id, outcomes: this.#outcomes }, terms, performance.now(), Math.random);
    const isGreedy = ++this.#turns % GREEDY_EVERY === 0;
    return (
      bet && {
        ...bet,
        stake: Math.max(bet.stake, stakeMin),
        ...(isGreedy && { odds: 100, accept: "better" }),
      }
    );
  }

  async #place(customer: Bettor, order: BetOrder): Promise<void> {
    const records = this.customers.get(customer) as Records;
    const sentAt = performance.now();
    records.undecided += 1;
    const decision = await this.#bettors.place(customer, "bets", order);
    if (decision.type === "undecided" || this.#closed.signal.aborted) return;
    if (decision.type === "refused") records.refused += 1;
    else {
      const { bet, game } = decision.value;
      if (bet === undefined) return;
      records.acknowledged.push({ id: bet.id, odds: bet.odds, outcome: order.outcome, stake: order.stake });
      this.#outcomes = game?.outcomes ?? this.#outcomes;
      const now = performance.now();
      this.onAcknowledged(sentAt, Math.round(now - (this.#acknowledgedAt ?? now)));
      this.#acknowledgedAt = now;
    }
    records.undecided -= 1;
  }
}
