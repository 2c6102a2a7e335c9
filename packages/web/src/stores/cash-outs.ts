// Cash-outs: the offers, and the state of each sale.
import { type ReadonlySignal, signal } from "@preact/signals";
import { type Answer, type CashedOut, factNumber, type Problem } from "@quorumbook/client";
import { IN_NOTICE } from "../writes/write.ts";

/** `stake` is the part that the bettor has chosen. Without it, the cash-out is of all that is left. */
export type CashOutState = { readonly stake?: number | undefined } & CashOutStep;

type CashOutStep =
  | { readonly type: "asking" }
  | { readonly type: "offered"; readonly price: number }
  | { readonly type: "selling"; readonly price: number }
  | { readonly type: "moved"; readonly from: number; readonly to: number }
  | { readonly type: "refused"; readonly problem: Problem };

export interface CashOutPorts<Sold = CashedOut> {
  quote(
    betId: number,
    stake?: number,
  ): Promise<Answer<{ readonly price: number; readonly delayMs?: number }>>;
  /** Sells at no less than this price. @param waits the quote said that a sale waits */
  sell(betId: number, price: number, waits: boolean, stake?: number): Promise<Answer<Sold>>;
}

export class CashOutDesk<Sold = CashedOut> {
  readonly #ports: CashOutPorts<Sold>;
  readonly #states = signal<ReadonlyMap<number, CashOutState>>(new Map());
  /** The bets whose last quote had a delay. */
  readonly #delayed = new Set<number>();
  /** Grows when the user changes, so that late answers for the earlier user are ignored. */
  #generation = 0;
  /** Called with an accepted sale and its log index. */
  onSold: (sold: Sold, asOf: number) => void = () => undefined;

  constructor(ports: CashOutPorts<Sold>) {
    this.#ports = ports;
  }

  get states(): ReadonlySignal<ReadonlyMap<number, CashOutState>> {
    return this.#states;
  }

  /** Asks what the bet, or so much of its stake, can be sold for now. Only the newest question is answered. */
  async ask(betId: number, stake?: number): Promise<void> {
    if (isUndecided(this.#states.peek().get(betId))) return;
    const asking = { type: "asking", stake } as const;
    this.#setState(betId, asking);
    const answer = await this.#ports.quote(betId, stake);
    if (this.#states.peek().get(betId) !== asking) return;
    if (answer.ok && answer.value.delayMs) this.#delayed.add(betId);
    else this.#delayed.delete(betId);
    this.#setState(
      betId,
      answer.ok
        ? { type: "offered", price: answer.value.price, stake }
        : { type: "refused", problem: answer.problem, stake },
    );
  }

  /** Takes the offer back while the bettor chooses another part. */
  reconsider(betId: number): void {
    if (!isUndecided(this.#states.peek().get(betId))) this.#setState(betId, { type: "asking" });
  }

  /** Sells the bet at exactly the price that is shown. */
  async sell(betId: number): Promise<void> {
    const state = this.#states.peek().get(betId);
    if (state?.type !== "offered" && state?.type !== "moved") return;
    const price = state.type === "offered" ? state.price : state.to;
    const { stake } = state;
    const generation = this.#generation;
    this.#setState(betId, { type: "selling", price, stake });
    const answer = await this.#ports.sell(betId, price, this.#delayed.has(betId), stake);
    if (generation !== this.#generation) return;
    if (answer.ok || answer.problem === IN_NOTICE) this.dismiss(betId);
    else this.#setState(betId, { ...afterRefusal(price, answer.problem), stake });
    if (answer.ok) this.onSold(answer.value, answer.index);
  }

  /** The bettor keeps the bet. */
  dismiss(betId: number): void {
    const states = new Map(this.#states.peek());
    states.delete(betId);
    this.#states.value = states;
  }

  clear(): void {
    this.#generation += 1;
    this.#states.value = new Map();
  }

  #setState(betId: number, state: CashOutState): void {
    this.#states.value = new Map(this.#states.peek()).set(betId, state);
  }
}

/** Whether a sale is under way. Meanwhile no other part can be chosen. */
export function isUndecided(state: CashOutState | undefined): boolean {
  return state?.type === "selling";
}

function afterRefusal(price: number, problem: Problem): CashOutState {
  const to = problem.code === "price_changed" ? factNumber(problem, "currentPrice") : null;
  return to === null ? { type: "refused", problem } : { type: "moved", from: price, to };
}
