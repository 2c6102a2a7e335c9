import { isDeepStrictEqual } from "node:util";
import { type Answer, type BetOrder, type EventStream, newKey } from "@quorumbook/client";
import { noteWrongWrite } from "./checks.ts";
import { type Decided, decide } from "./decide.ts";
import { type Acceptance, type AcceptedBet, acceptanceFaults, type Ledger, payoutOf } from "./ledger.ts";
import type { OddsBoard } from "./odds-board.ts";
import { type Random, seededRandom } from "./random.ts";
import type { Session } from "./session.ts";
import type { Tally } from "./tally.ts";

/** A bettor deposits when the free balance falls below this, in minor units. */
const LOW_BALANCE = 2_500;
const DEPOSIT = 10_000;
/** Each bet has a new key and an acknowledged game, so the book has no reason for these refusals. */
const IMPOSSIBLE_REFUSALS = new Set(["game_not_found", "idempotency_conflict"]);

/** A bet to send, and whether it must be refused. */
export interface PlannedBet {
  readonly request: BetOrder;
  /**
   * Why the book must refuse it; an acceptance is a fault. `beyond-funds` holds at the time of planning: a deposit or a
   * payout that comes in while the bet is held up by a fail-over may make it valid.
   */
  readonly hopeless: "off-tick" | "beyond-funds" | false;
}

/** All in percent. */
export interface Habits {
  /** Attempts that go over the WebSocket; the others over REST. */
  readonly overSocket: number;
  /** Accepted bets that are sent again under their key. */
  readonly replayed: number;
  /** Keys that are used for another bet. */
  readonly misused: number;
}

/** Over REST, and each bet once. */
const PLAIN: Habits = { overSocket: 0, replayed: 0, misused: 0 };

export interface BettorOptions {
  readonly habits?: Habits;
  readonly random?: Random;
  /** Receives the odds in the answers. */
  readonly board?: OddsBoard;
}

/** A customer who retries each bet until it is decided, and records every answer. */
export class Bettor implements Ledger {
  readonly username: string;
  readonly session: Session;
  readonly deposits: number[] = [];
  readonly accepted: AcceptedBet[] = [];
  readonly refused: BetOrder[] = [];
  welcome = 0;
  /** The highest log index in any answer. */
  index = 0;
  /** Stakes in flight, counted as gone until their outcome is known. */
  #atStake = 0;
  #payouts = 0;
  #depositing: Promise<void> | undefined;
  /** Opened with the first bet over the socket; it reconnects by itself. */
  #stream: EventStream | undefined;
  readonly #tally: Tally;
  readonly #habits: Habits;
  readonly #random: Random;
  readonly #board: OddsBoard | undefined;

  constructor(
    session: Session,
    tally: Tally,
    { habits = PLAIN, random = seededRandom(1), board }: BettorOptions = {},
  ) {
    this.username = session.username;
    this.session = session;
    this.#tally = tally;
    this.#habits = habits;
    this.#random = random;
    this.#board = board;
  }

  /** Opens the account by asking for the balance. */
  async open(): Promise<void> {
    const ask = () => this.session.client.commands.balance();
    const decided = await decide(`${this.username}'s account`, ask, this.#tally);
    if (decided.type === "refused") throw new Error(`${this.username}'s balance: ${decided.problem.code}`);
    this.welcome = decided.value.balance;
    const { history } = this.session.client.http;
    const { bookId } = history;
    // The client starts over by itself if a majority has fewer entries than it has seen.
    history.onChanged(() => {
      if (history.bookId === bookId)
        noteWrongWrite(this.#tally, `the book has lost entries that ${this.username} had seen`);
    });
  }

  /** An upper bound of the balance, in minor units: all recorded income plus one deposit in flight. */
  get funds(): number {
    return this.welcome + this.deposits.reduce((sum, amount) => sum + amount, 0) + DEPOSIT + this.#payouts;
  }

  /** `funds` plus the potential payouts of all bets, since a result may not be recorded here yet. */
  #balanceUpperBound(): number {
    const payouts = this.accepted.map(({ acceptance: { bet } }) => payoutOf(bet.stake, bet.odds));
    return this.funds + payouts.reduce((sum, payout) => sum + payout, 0);
  }

  /** Places a bet, and retries until its outcome is known. */
  async place({ request, hopeless }: PlannedBet): Promise<Decided<Acceptance>> {
    if (hopeless === false) await this.#topUp(request.stake);
    const key = newKey();
    this.#atStake += request.stake;
    const decided = await decide(`a bet of ${this.username}`, () => this.#send(key, request), this.#tally);
    if (decided.type === "refused") {
      this.#atStake -= request.stake;
      this.refused.push(request);
      this.#tally.refused(decided.problem.code);
      if (isByBook(decided) && IMPOSSIBLE_REFUSALS.has(decided.problem.code))
        noteWrongWrite(this.#tally, `${JSON.stringify(request)} was refused with ${decided.problem.code}`);
      return decided;
    }
    const acceptance = decided.value;
    const refusalReason =
      hopeless === "off-tick" || (hopeless === "beyond-funds" && request.stake > this.#balanceUpperBound());
    this.accepted.push({ request, acceptance });
    this.index = Math.max(this.index, acceptance.index);
    this.#tally.acknowledged += 1;
    const { id } = acceptance.bet;
    if (this.#tally.betIds.has(id)) noteWrongWrite(this.#tally, `two acknowledged bets have the id ${id}`);
    this.#tally.betIds.add(id);
    for (const fault of acceptanceFaults(request, acceptance)) noteWrongWrite(this.#tally, fault);
    if (refusalReason) {
      noteWrongWrite(this.#tally, `bet ${id} was accepted, but must not be: ${JSON.stringify(request)}`);
    }
    if (this.#random.chance(this.#habits.replayed)) await this.#replay(key, request, acceptance);
    else if (this.#random.chance(this.#habits.misused)) await this.#misuse(key, request);
    return decided;
  }

  /** Books what a settled bet paid: it can be staked again. */
  credit(payout: number): void {
    this.#payouts += payout;
  }

  async deposit(amount: number): Promise<void> {
    const key = newKey();
    const send = () => this.session.client.commands.deposit(amount, key);
    const decided = await decide(`a deposit of ${this.username}`, send, this.#tally);
    if (decided.type === "refused")
      throw new Error(`a deposit of ${this.username} was refused: ${decided.problem.code}`);
    this.deposits.push(amount);
    this.index = Math.max(this.index, decided.commandIndex ?? 0);
    this.#tally.accepted();
  }

  close(): void {
    this.#stream?.stop();
  }

  /** One attempt. On the socket or over REST: to the book it is the same request if it has the same key. */
  async #send(key: string, request: BetOrder): Promise<Answer<Acceptance>> {
    const way = this.#random.chance(this.#habits.overSocket) ? "socket" : "rest";
    const { client } = this.session;
    if (way === "socket") this.#stream ??= client.follow({}, []);
    const answer =
      way === "socket" && this.#stream !== undefined
        ? await this.#stream.placeBet(request, key)
        : await client.commands.placeBet(request, key);
    if (!answer.ok) return answer;
    const { bet, balance, seq, game } = answer.value;
    if (game !== null) this.#board?.learn(game);
    this.#tally.accepted();
    this.#tally.byWay[way] += 1;
    return { ...answer, value: { bet, balance, seq, index: answer.commandIndex ?? 0 } };
  }

  /** Sends an accepted bet's key again, by either way, and expects the first answer. */
  async #replay(key: string, request: BetOrder, first: Acceptance): Promise<void> {
    const again = await decide(`a repeat of ${this.username}`, () => this.#send(key, request), this.#tally);
    if (again.type === "accepted" && isDeepStrictEqual(again.value, first)) this.#tally.replays += 1;
    else {
      const said = again.type === "accepted" ? again.value : again.problem.code;
      this.#noteWrongRepeat(
        again,
        `the key of bet ${first.bet.id} was answered ${JSON.stringify(said)}, at first ${JSON.stringify(first)}`,
      );
    }
  }

  /** Sends an accepted bet's key with another stake, which must be refused for that. */
  async #misuse(key: string, request: BetOrder): Promise<void> {
    const other = { ...request, stake: request.stake + 1 };
    const what = `a misused key of ${this.username}`;
    const decided = await decide(what, () => this.#send(key, other), this.#tally);
    if (decided.type === "refused" && decided.problem.code === "idempotency_conflict") {
      this.#tally.conflicts += 1;
    } else {
      this.#noteWrongRepeat(
        decided,
        `a key was used for two bets: ${JSON.stringify([request, other, decided])}`,
      );
    }
  }

  /** A refusal on the way to the book does not show that the book has forgotten the key. */
  #noteWrongRepeat(decided: Decided<Acceptance>, fault: string): void {
    if (isByBook(decided)) noteWrongWrite(this.#tally, fault);
    else this.#tally.faults.push(fault);
  }

  /** Deposits if the known balance would not cover the stake and a reserve. */
  async #topUp(stake: number): Promise<void> {
    if (this.#free() - stake >= LOW_BALANCE) return;
    this.#depositing ??= this.deposit(DEPOSIT).finally(() => {
      this.#depositing = undefined;
    });
    await this.#depositing;
  }

  #free(): number {
    return (
      this.welcome + this.deposits.reduce((sum, amount) => sum + amount, 0) + this.#payouts - this.#atStake
    );
  }
}

/** Whether the book has decided, and not a server in front of it. */
function isByBook(decided: Decided<unknown>): boolean {
  if (decided.type === "accepted") return true;
  return decided.problem.commandIndex !== undefined || decided.problem.code === "idempotency_conflict";
}
