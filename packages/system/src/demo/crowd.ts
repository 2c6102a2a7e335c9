// Simulated customers who keep betting through the entry point, and check the book against their responses.
import type { BetOrder, MultipleRequest } from "@quorumbook/client";
import type { Bettor, Bettors } from "./bettors.ts";

interface Options {
  readonly size: number;
  /** A customer's mean pause between two bets. They do not wait for the response. */
  readonly pauseMs: number;
  /** After so many bets, a customer waits for all responses and compares the book with them. */
  readonly checkEvery: number;
  readonly closed: AbortSignal;
  readonly wait: (ms: number) => Promise<void>;
  readonly onError: (error: unknown) => void;
}

/** What the crowd does from one `start` to the next. */
export interface CrowdPlan {
  register(): Promise<Bettor>;
  fund(customer: Bettor): Promise<void>;
  /** Undefined skips a turn. */
  nextBet(): Promise<BetOrder | MultipleRequest | undefined | "stop">;
}

interface Placing extends Pick<Bettors, "check"> {
  place(...bet: Parameters<Bettors["place"]>): Promise<unknown>;
}

export class Crowd {
  readonly #bettors: Placing;
  readonly #options: Options;
  /** They are registered at the first start, and serve all later ones. */
  readonly #customers: Bettor[] = [];
  /** A customer has one loop at most, so none of their bets is pending during a check. */
  readonly #betting = new Set<Bettor>();
  #starting: Promise<void> = Promise.resolve();
  #plan: CrowdPlan | undefined;

  constructor(bettors: Placing, options: Options) {
    this.#bettors = bettors;
    this.#options = options;
  }

  get isRunning(): boolean {
    return this.#plan !== undefined && !this.#options.closed.aborted;
  }

  /** Replaces any earlier plan. Rejects if the customers get no accounts or no money. */
  start(plan: CrowdPlan): Promise<void> {
    this.#plan = plan;
    const started = this.#starting.then(() => this.#arrive(plan));
    this.#starting = started.catch(() => this.#end(plan));
    return started;
  }

  /** Pending bets are still decided and checked. */
  stop(): void {
    this.#plan = undefined;
  }

  #end(plan: CrowdPlan | undefined): void {
    if (this.#plan === plan) this.stop();
  }

  async #arrive(plan: CrowdPlan): Promise<void> {
    for (let at = 0; at < this.#options.size; at++) {
      const customer = (this.#customers[at] ??= await plan.register());
      await plan.fund(customer);
      if (!this.#betting.has(customer)) void this.#keepBetting(customer);
    }
  }

  async #keepBetting(customer: Bettor): Promise<void> {
    this.#betting.add(customer);
    try {
      while (this.isRunning) await this.#betAndCheck(customer);
    } catch (error) {
      this.stop();
      if (!this.#options.closed.aborted) this.#options.onError(error);
    }
    this.#betting.delete(customer);
  }

  async #betAndCheck(customer: Bettor): Promise<void> {
    const { checkEvery, pauseMs, wait, closed } = this.#options;
    const pending: Promise<unknown>[] = [];
    for (let turn = 0; turn < checkEvery && this.isRunning; turn++) {
      const plan = this.#plan;
      const bet = await plan?.nextBet();
      if (bet === "stop") this.#end(plan);
      else if (bet !== undefined && plan === this.#plan)
        pending.push(this.#bettors.place(customer, "legs" in bet ? "multiples" : "bets", bet));
      await wait(pauseMs * (0.5 + Math.random()));
    }
    await Promise.all(pending);
    if (!closed.aborted) await this.#bettors.check(customer);
  }
}
