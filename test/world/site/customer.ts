import assert from "node:assert/strict";
import type { EventStream, QuorumbookClient } from "@quorumbook/client";
import { demand, type Law } from "../laws.ts";
import { world } from "../runtime/world.ts";
import type { Provider } from "../stand-ins/provider.ts";
import { within } from "../wait.ts";
import { PASSWORD, valueOf } from "./visits.ts";

export const DEPOSIT = 1_000_000;

export interface Acknowledgement {
  readonly index: number;
  /** In the world's time. */
  readonly at: number;
}

/** A real client that remembers each answer. No two of its stakes or withdrawals are equal, so the amount names each. */
export class Customer {
  readonly name: string;
  readonly client: QuorumbookClient;
  readonly userId: string;
  /** The bets that the book must have, by stake, each with the law that says so. */
  readonly #acknowledged = new Map<number, Acknowledgement & { law: Law }>();
  readonly #refused = new Set<number>();
  readonly #streamed = new Set<number>();
  readonly #gameId: number;
  #stream: EventStream | undefined;
  #lastAmount = 100;

  constructor(name: string, client: QuorumbookClient, gameId: number) {
    this.name = name;
    this.client = client;
    this.userId = String(client.user?.id);
    this.#gameId = gameId;
  }

  /** The log index of the newest acknowledged bet. */
  get newestIndex(): number {
    return Math.max(0, ...[...this.#acknowledged.values()].map(({ index }) => index));
  }

  /** Resolves once the personal stream has begun. */
  follow(): Promise<unknown> {
    return new Promise((onAuthenticated) => {
      this.#stream = this.client.follow({
        onAuthenticated,
        onPersonal: (message) => {
          if (message.type === "betConfirmed") this.#streamed.add(message.bet.stake);
          if (message.type === "personalSnapshot")
            for (const { stake } of message.openBets) this.#streamed.add(stake);
        },
      });
    });
  }

  /** Repeats one bet until it is decided. Returns "accepted", or the code of the problem. */
  async bet(client = this.client): Promise<string> {
    const stake = ++this.#lastAmount;
    const order = { gameId: this.#gameId, outcome: `opt${1 + (stake % 2)}`, stake, odds: 1.01 };
    const decision = await client.placeBet({ ...order, accept: "better" });
    if (decision.type === "accepted") {
      const index = decision.commandIndex ?? decision.index;
      this.#acknowledged.set(stake, { index, at: world.now, law: "no lost bet" });
      return "accepted";
    }
    if (decision.type === "refused") this.#refused.add(stake);
    if (decision.problem.code === "unauthenticated") await this.#logIn();
    return decision.problem.code;
  }

  async withdraw(): Promise<string> {
    return (await this.client.withdraw(1_000 + ++this.#lastAmount)).type;
  }

  /** After a disaster, this law protects the bets so far, except those that it allows the book to lose. */
  allowLoss(law: Law, mayBeLost: (bet: Acknowledgement) => boolean): void {
    for (const [stake, bet] of this.#acknowledged) {
      if (mayBeLost(bet)) this.#acknowledged.delete(stake);
      else bet.law = law;
    }
    // In another history, a stream starts over and replays nothing.
    this.#stream?.stop();
    this.#stream = undefined;
  }

  /** Follows the new history after a disaster. */
  async comeBack(): Promise<void> {
    if (this.#stream !== undefined) return;
    await within(60, `${this.name} logs in`, () => this.#logIn());
    valueOf(await this.client.commands.balance());
    await this.follow();
    // The new stream owes no bet that was sent before it began.
    for (let stake = this.#lastAmount; stake > 0; stake--) this.#streamed.add(stake);
  }

  /** Compares the book with all answers so far. No request may be on its way. */
  async audit(provider: Provider): Promise<void> {
    const { name } = this;
    const stakes = await within(
      30,
      `${name} reads their bets`,
      () => this.#stakesInBook(),
      "back in service",
    );
    for (const [stake, { law, index }] of this.#acknowledged)
      demand(law, stakes.includes(stake), `${name}'s bet of ${stake}, in entry ${index}, is gone`);
    for (const [place, stake] of stakes.entries()) {
      demand("no doubled bet", stakes.indexOf(stake) === place, `${name}'s bet of ${stake} is there twice`);
      demand("no doubled bet", !this.#refused.has(stake), `${name}'s refused bet of ${stake} is there`);
    }
    const unheard = () => [...this.#acknowledged.keys()].filter((stake) => !this.#streamed.has(stake));
    await within(45, `${name}'s stream has all bets`, () => assert.deepEqual(unheard(), []), "no gap");
    const addUp = async (): Promise<void> => {
      const paid = provider.payouts
        .filter(({ userId }) => userId === this.userId)
        .map(({ amount }) => amount);
      const left = [...stakes, ...paid].reduce((rest, amount) => rest - amount, DEPOSIT);
      assert.equal(valueOf(await this.client.commands.balance()).balance, left);
    };
    await within(120, `${name}'s balance is right`, addUp, "money adds up");
  }

  async #logIn(): Promise<boolean> {
    const problem = await this.client.login(this.name, PASSWORD);
    if (this.#stream?.state.type === "live") await this.#stream.authenticate();
    return problem === null;
  }

  async #stakesInBook(cursor: string | null = null): Promise<number[]> {
    const answer = await this.client.commands.bets({ cursor });
    if (!answer.ok && answer.problem.code === "unauthenticated") await this.#logIn();
    const { items, nextCursor } = valueOf(answer);
    return [...items.map(({ stake }) => stake), ...(nextCursor ? await this.#stakesInBook(nextCursor) : [])];
  }
}
