import {
  type Answer,
  type Balance,
  type BetOrder,
  type EventStream,
  type Game,
  type HttpClient,
  leavesOutcomeOpen,
  type MoneyMoved,
  newKey,
} from "@quorumbook/client";
import { setTimeout as sleep } from "node:timers/promises";
import type { Random } from "../crowd/random.ts";
import type { Session } from "../crowd/session.ts";
import { TOO_LONG_ODDS } from "./check-refusals.ts";
import type { Move, Operation, Outcome, Read, Write } from "./history.ts";
import { refusalOf } from "./refusal-of.ts";

/** The nodes and games that a client can use. */
export interface ClientContext {
  readonly origins: ReadonlyMap<string, string>;
  readonly games: readonly number[];
  readonly ended: readonly number[];
  /** Whether bets go over a WebSocket to the entry point, while that is connected. */
  readonly betsOverSocket: boolean;
  /** Reports a log index that this client has seen. */
  told(index: number): void;
}

/** Longest pause between two requests, in ms. */
const PAUSE_MS_MAX = 30;
/** How many keys are kept for deliberate repeats. */
const REMEMBERED = 20;
/** The most repeats of an undecided write. */
const RESOLVE_TRIES = 60;
/** This share of bets and withdrawals asks for too much, so that there are refusals to check. */
const GREEDY_PERCENT = 20;
/** This share of bets is on a game that has ended, as happens when a node holds a bet back for long. */
const LATE_PERCENT = 5;
const ABOVE_ANY_BALANCE = 1e10;

type Booked = Pick<MoneyMoved, "balance" | "seq">;

interface PlannedWrite {
  readonly key: string;
  readonly move: Move;
  readonly amount: number;
  readonly gameId?: number;
  readonly isGreedy?: boolean;
}

/** Sends random requests to random nodes and records the answers. */
export class RecordingClient {
  readonly name: string;
  readonly session: Session;
  readonly operations: Operation[] = [];
  readonly #context: ClientContext;
  readonly #random: Random;
  readonly #nodes: ReadonlyMap<string, HttpClient>;
  /** The same without a token, so that the entry point may answer from what it has kept. */
  readonly #asGuest: ReadonlyMap<string, HttpClient>;
  readonly #decided: PlannedWrite[] = [];
  readonly #open: PlannedWrite[] = [];
  /** Each amount is used once. */
  #amount = 100;
  #seen = 0;
  #stream: EventStream | undefined;

  constructor(session: Session, around: ClientContext, random: Random) {
    this.name = session.username;
    this.session = session;
    this.#context = around;
    this.#random = random;
    this.#nodes = new Map([...around.origins].map(([nodeId, origin]) => [nodeId, session.at(origin)]));
    this.#asGuest = new Map([...around.origins].map(([id, origin]) => [id, session.at(origin, "guest")]));
  }

  async run(until: () => boolean): Promise<void> {
    if (this.#context.betsOverSocket) this.#stream = this.session.client.follow({}, []);
    try {
      while (!until()) {
        await this.#act();
        await sleep(this.#random.int(0, PAUSE_MS_MAX));
      }
    } finally {
      this.#stream?.stop();
      this.#stream = undefined;
    }
  }

  /** Starts writes at a fixed rate without waiting for answers, as a crowd does. */
  async arrive(until: () => boolean, everyMs: number): Promise<void> {
    const begun: Promise<void>[] = [];
    while (!until()) {
      begun.push(this.#write({ key: newKey(), move: "deposit", amount: this.#next() }));
      await sleep(everyMs);
    }
    await Promise.all(begun);
  }

  /** Repeats half of the undecided writes. The others stay undecided. */
  async resolve(): Promise<void> {
    for (const [at, wish] of this.#open.entries()) {
      if (at % 2 === 0) await this.#retryUntilDecided(wish);
    }
  }

  async #act(): Promise<void> {
    const dice = this.#random.int(0, 99);
    if (dice < 25) await this.#write({ key: newKey(), move: "deposit", amount: this.#next() });
    else if (dice < 35) await this.#withdraw();
    else if (dice < 60) await this.#bet();
    else if (dice < 68) await this.#repeat();
    else if (dice < 90) await this.#readBalance();
    else await this.#readGame();
  }

  #next(): number {
    this.#amount += 1;
    return this.#amount;
  }

  async #withdraw(): Promise<void> {
    const amount = this.#next() + (this.#random.chance(GREEDY_PERCENT) ? ABOVE_ANY_BALANCE : 0);
    await this.#write({ key: newKey(), move: "withdrawal", amount });
  }

  async #bet(): Promise<void> {
    const games = this.#random.chance(LATE_PERCENT) ? this.#context.ended : this.#context.games;
    if (games.length === 0) return;
    const gameId = this.#random.pick(games);
    const isGreedy = this.#random.chance(GREEDY_PERCENT);
    await this.#write({ key: newKey(), move: "stake", amount: this.#next(), gameId, isGreedy });
  }

  async #repeat(): Promise<void> {
    if (this.#decided.length > 0) await this.#attempt(this.#random.pick(this.#decided));
  }

  async #write(wish: PlannedWrite): Promise<void> {
    const outcome = await this.#attempt(wish);
    switch (outcome.type) {
      case "accepted":
      case "refused":
        this.#decided.push(wish);
        if (this.#decided.length > REMEMBERED) this.#decided.shift();
        break;
      case "open":
        if (this.#random.chance(50)) await this.#retryUntilDecided(wish);
        else this.#open.push(wish);
        break;
      case "nothing":
        // A safe refusal must have no effect, whether or not the client repeats the write.
        if (this.#random.chance(30)) await this.#retryUntilDecided(wish);
        break;
      default:
        outcome satisfies never;
    }
  }

  async #retryUntilDecided(wish: PlannedWrite): Promise<void> {
    for (let tried = 0; tried < RESOLVE_TRIES; tried += 1) {
      const outcome = await this.#attempt(wish);
      if (outcome.type === "accepted" || outcome.type === "refused") return;
      await sleep(this.#random.int(50, 200));
    }
  }

  async #attempt(wish: PlannedWrite): Promise<Outcome> {
    const { key, move, amount, gameId } = wish;
    const [node, http] = this.#random.pick([...this.#nodes]);
    const invokedAt = performance.now();
    const outcome = outcomeOf(await this.#send(wish, http));
    const write: Write = {
      type: "write",
      client: this.name,
      node,
      invokedAt,
      returnedAt: performance.now(),
      key,
      move,
      amount,
      ...(gameId === undefined ? {} : { gameId }),
      outcome,
    };
    this.operations.push(write);
    if (outcome.type === "accepted") this.#see(outcome.index);
    return outcome;
  }

  #send(
    { key, move, amount, gameId = 0, isGreedy }: PlannedWrite,
    http: HttpClient,
  ): Promise<Answer<Booked>> {
    const options = { key, retries: 0, minIndex: 0 };
    if (move !== "stake") {
      return http.post(move === "deposit" ? "/api/deposits" : "/api/withdrawals", {
        ...options,
        body: { amount },
      });
    }
    const outcome = amount % 2 === 0 ? "opt1" : "opt2";
    const bet: BetOrder = {
      gameId,
      outcome,
      stake: amount,
      odds: 1.5,
      accept: "any",
      ...(isGreedy && TOO_LONG_ODDS),
    };
    if (this.#stream?.state.type === "live") return this.#stream.placeBet(bet, key);
    return http.post("/api/bets", { ...options, body: bet });
  }

  async #readBalance(): Promise<void> {
    await this.#read(this.#nodes, "/api/balance", ({ balance, seq }: Balance) => ({
      type: "balance",
      balance,
      seq,
    }));
  }

  async #readGame(): Promise<void> {
    const { games } = this.#context;
    if (games.length === 0) return;
    const gameId = this.#random.pick(games);
    await this.#read(this.#asGuest, `/api/games/${gameId}`, (game: Game) => ({
      type: "game",
      gameId,
      version: game.version,
      odds: game.outcomes.map(({ odds }) => odds),
      totalStaked: game.totalStaked,
      text: JSON.stringify(game),
    }));
  }

  /** A local, read-your-writes or linearizable read. @param saw extracts the value to record */
  async #read(
    places: ReadonlyMap<string, HttpClient>,
    path: string,
    saw: (value: never) => Read["saw"],
  ): Promise<void> {
    const [node, http] = this.#random.pick([...places]);
    const how = this.#random.int(0, 2);
    const linearizable = how === 2;
    const minIndex = how === 1 ? this.#seen : 0;
    const invokedAt = performance.now();
    const query = linearizable ? "?consistency=linearizable" : "";
    const answer = await http.get<never>(path + query, { minIndex, retries: 0 });
    if (!answer.ok) return;
    this.#see(answer.index);
    this.operations.push({
      type: "read",
      client: this.name,
      node,
      invokedAt,
      returnedAt: performance.now(),
      minIndex,
      linearizable,
      index: answer.index,
      saw: saw(answer.value),
    });
  }

  #see(index: number): void {
    this.#seen = Math.max(this.#seen, index);
    this.#context.told(index);
  }
}

function outcomeOf(answer: Answer<Booked>): Outcome {
  if (answer.ok) {
    const { index, commandIndex = 0, value } = answer;
    return { type: "accepted", index, commandIndex, balance: value.balance, seq: value.seq };
  }
  const { problem } = answer;
  if (leavesOutcomeOpen(problem)) return { type: "open", code: problem.code };
  return refusalOf(problem) ?? { type: "nothing", code: problem.code };
}
