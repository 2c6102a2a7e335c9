import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import type { EventStream, QuorumbookClient } from "@quorumbook/client";
import { demand, type Law } from "../laws.ts";
import { note, world } from "../runtime/world.ts";
import { within } from "../wait.ts";
import type { Machine } from "./machine.ts";
import type { Site } from "./site.ts";
import { ask, PASSWORD, valueOf } from "./visits.ts";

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
  readonly #site: Pick<Site, "machines" | "provider" | "noteBet">;
  #stream: EventStream | undefined;
  #lastAmount = 100;
  #token: string | null = null;

  constructor(name: string, client: QuorumbookClient, gameId: number, site: Site) {
    this.#site = site;
    this.name = name;
    this.client = client;
    this.userId = String(client.user?.id);
    this.#gameId = gameId;
  }

  /** The log index of the newest acknowledged bet. */
  get newestIndex(): number {
    return Math.max(0, ...[...this.#acknowledged.values()].map(({ index }) => index));
  }

  /**
   * Resolves once the personal stream has begun.
   *
   * @param hasFormerBook an old connection may still lead there. The client then says that the book has changed, and starts over
   */
  follow(hasFormerBook = false): Promise<unknown> {
    const { history } = this.client.http;
    let changes: number | undefined;
    return new Promise((resolve) => {
      this.#stream = this.client.follow({
        onAuthenticated: (index, isResumed) => {
          if (!isResumed) note(this.name, `(follows their stream from entry ${index})`);
          // A new stream owes no bet that was sent before it began.
          if (hasFormerBook && changes !== history.changes)
            for (let stake = this.#lastAmount; stake > 0; stake--) this.#streamed.add(stake);
          changes = history.changes;
          resolve(index);
        },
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
      this.#site.noteBet();
      void this.#readBack(client, decision.value.bet.id, index);
      return "accepted";
    }
    if (decision.type === "refused") this.#refused.add(stake);
    if (decision.problem.code === "unauthenticated") await this.#logIn();
    return decision.problem.code;
  }

  /** Sends one bet to a machine that should not take it, with the token that the customer has or with a new one from there. */
  async tryBetAt({ url }: Machine): Promise<void> {
    const post = (path: string, body: object, headers = {}) =>
      ask(`${url}/api/${path}`, {
        method: "POST",
        headers: { "content-type": "application/json", ...headers },
        body: JSON.stringify(body),
      });
    const login = await post("auth/login", { username: this.name, password: PASSWORD });
    const token =
      login.status === 200 ? (JSON.parse(login.text) as { accessToken: string }).accessToken : this.#token;
    const stake = ++this.#lastAmount;
    const order = { gameId: this.#gameId, outcome: "opt1", stake, odds: 1.01, accept: "better" };
    const { status } = await post("bets", order, {
      authorization: `Bearer ${token}`,
      "idempotency-key": randomUUID(),
    });
    if (status === 201) this.#acknowledged.set(stake, { index: 0, at: world.now, law: "one book" });
  }

  async withdraw(): Promise<string> {
    return (await this.client.withdraw(this.#site.provider.nextAmount())).type;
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
    await this.follow(true);
  }

  /** Compares the book with all answers so far. No request may be on its way. */
  async audit(): Promise<void> {
    const [{ name }, { provider }] = [this, this.#site];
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

  /** Asks any machine for a bet that has just been acknowledged. It may fail to answer, but must not deny the bet. */
  async #readBack({ session, http }: QuorumbookClient, id: number, index: number): Promise<void> {
    const { bookId = "" } = http.history;
    const machine = world.delays.pick(this.#site.machines);
    this.#token = await session.token();
    const { status, headers } = await ask(`${machine.url}/api/bets/${id}`, {
      headers: { authorization: `Bearer ${this.#token}`, "book-id": bookId, "book-min-index": String(index) },
    });
    const isDenied = status === 404 && headers.get("book-id") === bookId;
    demand(
      "read your writes",
      !isDenied,
      `${machine.name} does not know ${this.name}'s bet of entry ${index}`,
    );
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
