// Bets in flight. An order is repeated with one idempotency key until it is decided, so it is placed at most once. The
// tab's storage keeps orders over a reload.
import {
  type Answer,
  BET_WAITING,
  type BetOrder,
  type BetPlaced,
  type Problem,
  untilDecided,
} from "@quorumbook/client";

/** The answer to an accepted order. `bet` is the single bet or the multiple. */
interface Accepted {
  readonly bet: unknown;
}

export interface Order<Wanted = BetOrder> {
  /** Idempotency key. */
  readonly key: string;
  readonly userId: string;
  /** When it was first sent, in local milliseconds. */
  readonly sentAt: number;
  readonly bet: Wanted;
}

export type Decision<Placed extends Accepted = BetPlaced> =
  /** `placed` is the answer to the request. It is absent if the personal stream reported the bet first. */
  | { readonly type: "placed"; readonly bet: Placed["bet"]; readonly placed?: Placed }
  | { readonly type: "refused"; readonly problem: Problem }
  /** The order is too old, or its user signed out. In the second case it stays stored until the user returns. */
  | { readonly type: "undecided" };

export interface OrderPorts<Wanted, Placed> {
  /** Who is signed in; null for a guest. */
  userId(): string | null;
  send(order: Order<Wanted>): Promise<Answer<Placed>>;
  /** Resolves after so many milliseconds, or earlier when the connection comes back. */
  wait(milliseconds: number): Promise<void>;
  readonly storage: { load(): readonly Order<Wanted>[]; save(orders: readonly Order<Wanted>[]): void };
  newKey(): string;
  now(): number;
  random(): number;
}

/**
 * Older orders are not sent again. This is far below the hour for which servers remember a refusal. So a repeat cannot
 * place a refused bet, or surprise a bettor much later.
 */
const REPEAT_WITHIN_MS = 10 * 60_000;

export class OrderDesk<Wanted = BetOrder, Placed extends Accepted = BetPlaced> {
  readonly #ports: OrderPorts<Wanted, Placed>;
  readonly #open = new Map<string, { order: Order<Wanted>; decide: (decision: Decision<Placed>) => void }>();
  #stored: readonly Order<Wanted>[];
  /** Called when an order is sent again because its answer is overdue. */
  onChecking: (key: string) => void = () => undefined;
  /** Called when a bet in play waits. `decideAt` is server time in milliseconds. */
  onWaiting: (key: string, decideAt: number) => void = () => undefined;

  constructor(ports: OrderPorts<Wanted, Placed>) {
    this.#ports = ports;
    this.#stored = ports.storage.load();
  }

  /** Makes the order and sends it until it is decided. */
  place(userId: string, bet: Wanted): { key: string; decision: Promise<Decision<Placed>> } {
    const order: Order<Wanted> = { key: this.#ports.newKey(), userId, sentAt: this.#ports.now(), bet };
    this.#save([...this.#stored, order]);
    return { key: order.key, decision: this.#track(order, false) };
  }

  /** Resumes the user's undecided orders from an earlier page load. */
  resume(userId: string): { order: Order<Wanted>; decision: Promise<Decision<Placed>> }[] {
    this.#save(this.#stored.filter((order) => this.#isRecent(order)));
    return this.#stored
      .filter((order) => order.userId === userId && !this.#open.has(order.key))
      .map((order) => ({ order, decision: this.#track(order, true) }));
  }

  /** The personal stream reported the bet before the request was answered. */
  confirmed(key: string, bet: Placed["bet"]): void {
    this.#open.get(key)?.decide({ type: "placed", bet });
  }

  /** The personal stream says that a waiting bet was refused. */
  refused(key: string, problem: Problem): void {
    this.#open.get(key)?.decide({ type: "refused", problem });
  }

  async #track(order: Order<Wanted>, mayHaveHappened: boolean): Promise<Decision<Placed>> {
    const decision = await new Promise<Decision<Placed>>((decide) => {
      this.#open.set(order.key, { order, decide });
      void this.#sendUntilDecided(order, mayHaveHappened).then(decide);
    });
    this.#open.delete(order.key);
    // Keep the order only for a user who signed out. A user who saw "unknown" may have bet again.
    const isLeft = decision.type === "undecided" && this.#ports.userId() !== order.userId;
    if (!isLeft) this.#save(this.#stored.filter((stored) => stored.key !== order.key));
    return decision;
  }

  async #sendUntilDecided(order: Order<Wanted>, mayHaveHappened: boolean): Promise<Decision<Placed>> {
    const decision = await untilDecided(() => this.#send(order), this.#ports, {
      mayHaveHappened,
      shouldRetry: ({ code }) => {
        // Another user who signed in during the pause would pay for this bet.
        const isOwn = this.#ports.userId() === order.userId;
        if (!isOwn || !this.#isRecent(order) || !this.#open.has(order.key)) return false;
        if (code !== BET_WAITING) this.onChecking(order.key);
        return true;
      },
    });
    if (decision.type === "undecided") return { type: "undecided" };
    if (decision.type === "refused") return decision;
    return { type: "placed", bet: decision.value.bet, placed: decision.value };
  }

  async #send(order: Order<Wanted>): Promise<Answer<Placed>> {
    const answer = await this.#ports.send(order);
    if (!answer.ok && answer.problem.code === BET_WAITING) {
      this.onWaiting(order.key, Date.parse(String(answer.problem.facts["decideAt"])));
    }
    return answer;
  }

  #isRecent(order: Order<Wanted>): boolean {
    return this.#ports.now() - order.sentAt <= REPEAT_WITHIN_MS;
  }

  #save(orders: readonly Order<Wanted>[]): void {
    this.#stored = orders;
    this.#ports.storage.save(orders);
  }
}
