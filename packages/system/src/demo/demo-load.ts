import { setTimeout as sleep } from "node:timers/promises";
import { type DemoFigures, QuorumbookClient } from "@quorumbook/client";
import { type Bettor, Bettors } from "./bettors.ts";
import { CrowdChoices } from "./crowd-choices.ts";
import { Crowd } from "./crowd.ts";

/** Enough for visible load, without saturating one machine. */
const PACE = { size: 5, pauseMs: 200, checkEvery: 16 };
const DEPOSIT = 10_000_000;

/** The demonstration's crowd, and the bet that times a failover. */
export class DemoLoad {
  readonly #bettors: Bettors;
  readonly #onError: (error: unknown) => void;
  readonly #choices: CrowdChoices;
  /** Set when the system stops. Pending requests are then abandoned. */
  readonly #closed = new AbortController();
  readonly #crowd: Crowd;
  /** This bettor bets only right after a kill. */
  #witness: Bettor | undefined;

  /** @param onError called if a bettor fails unexpectedly */
  constructor(entry: string, onError: (error: unknown) => void) {
    this.#bettors = new Bettors(entry, this.#closed.signal);
    this.#onError = onError;
    this.#crowd = new Crowd(this.#bettors, { ...PACE, closed: this.#closed.signal, wait: sleep, onError });
    this.#choices = new CrowdChoices(new QuorumbookClient({ url: entry }).commands);
  }

  get figures(): DemoFigures {
    return { running: this.#crowd.isRunning, ...this.#bettors.figures };
  }

  /** Opens the account that times a kill. Rejects if it cannot be created. */
  async prepare(): Promise<void> {
    this.#witness ??= await this.#enter();
  }

  /** Starts the load unless it is running. Rejects if the accounts cannot be created. */
  async start(): Promise<void> {
    if (this.#crowd.isRunning) return;
    void this.#choices.refresh();
    await this.#crowd.start({
      register: () => this.prepare().then(() => this.#bettors.register()),
      fund: (customer) => this.#bettors.deposit(customer, DEPOSIT),
      nextBet: async () => this.#choices.next(),
    });
  }

  /** Stops the load after the pending bets are decided. */
  stop(): void {
    this.#crowd.stop();
  }

  /** Stops the load at once, because the nodes are shutting down. */
  close(): void {
    this.stop();
    this.#closed.abort();
  }

  /** Places a bet now, and gives the milliseconds until the book has decided it. Null before the first start. */
  async timeOneBet(): Promise<number | null> {
    const [witness, began] = [this.#witness, performance.now()];
    const bet = this.#choices.single(true) ?? this.#choices.single();
    if (witness === undefined || bet === undefined) return null;
    await this.#bettors.place(witness, "bets", bet);
    const ms = Math.round(performance.now() - began);
    this.#bettors.check(witness).catch((error: unknown) => this.#report(error));
    return ms;
  }

  #report(error: unknown): void {
    if (!this.#closed.signal.aborted) this.#onError(error);
  }

  async #enter(): Promise<Bettor> {
    const bettor = await this.#bettors.register();
    await this.#bettors.deposit(bettor, DEPOSIT);
    return bettor;
  }
}
