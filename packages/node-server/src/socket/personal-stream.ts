// Sends one user's bets and balance on one connection, from the sign-in until the token ends.
import type { UserId } from "@quorumbook/betting-core";
import { messageText } from "../contract/message-text.ts";
import { betDetailAnswer, waitingAnswer } from "../features/bets/bet-answer.ts";
import { multiplesSnapshot } from "../features/multiples/messages.ts";
import type { Identity } from "../security/identity.ts";
import { jsonPieces, type LongAnswer, manyMessages, oneMessage } from "./long-answer.ts";
import { asReplay, personalText } from "./messages.ts";
import type { Outbox } from "./outbox.ts";
import type { Session, SessionContext } from "./session.ts";

/** The longest delay of `setTimeout`. */
const TIMER_MS_MAX = 2_147_483_647;

/** A snapshot has this many pages of 200 open bets, about 250 KB. Clients read further ones over REST. */
const OPEN_BETS_PAGES_MAX = 5;

export class PersonalStream {
  readonly #session: Session;
  readonly #outbox: Outbox;
  readonly #context: SessionContext;
  #identity: Identity | undefined;
  /** The token of `identity`. It proves the user to the access log. */
  token = "";
  #expiry: NodeJS.Timeout | undefined;

  constructor(session: Session, outbox: Outbox, context: SessionContext) {
    this.#session = session;
    this.#outbox = outbox;
    this.#context = context;
  }

  /** The signed-in user. */
  get identity(): Identity | undefined {
    return this.#identity;
  }

  /**
   * Starts the stream, and ends any previous one.
   *
   * @param from the last personal index that the client has seen, if it wants a replay
   */
  begin(identity: Identity, token: string, from: number | undefined): void {
    const { services, broadcaster, now } = this.#context;
    const { userId, role, scope, expiresAt } = identity;
    if (this.#identity !== undefined) broadcaster.catchUp(this.#identity.userId);
    this.stop();
    // Flush pending messages to the user's other connections. This one gets them in its replay or snapshot.
    broadcaster.catchUp(userId);
    this.#identity = identity;
    this.token = token;
    const index = services.gateway.index;
    this.#outbox.send(messageText({ type: "authenticated", userId, role, index }));
    if (from !== undefined && hasOwnStream(identity)) this.#resume(userId, from, index);
    // The client was too slow, and is disconnected.
    if (!this.#outbox.isOpen) return;
    const followsTheHouse = role === "admin" || role === "trader";
    if (hasOwnStream(identity)) broadcaster.subscriptions.identify(this.#session, userId, followsTheHouse);
    if ((role === "admin" || role === "cashier") && scope !== "bets")
      broadcaster.subscriptions.cashiers.add(this.#session);
    const left = Math.min(Math.max(0, expiresAt - now()), TIMER_MS_MAX);
    this.#expiry = setTimeout(() => this.#expire(), left);
    this.#expiry.unref();
    this.#session.followAccess();
  }

  #resume(userId: UserId, from: number, index: number): void {
    const { services, broadcaster } = this.#context;
    const missed =
      from > index ? undefined : broadcaster.feed.personalSince(userId, from, services.machine.book);
    if (missed === undefined) {
      this.#outbox.send(this.#snapshot(userId, index));
      return;
    }
    const { book } = services.machine;
    this.#outbox.send(manyMessages(missed, (item) => asReplay(personalText(item, book))));
  }

  #snapshot(userId: UserId, index: number): LongAnswer {
    const { book } = this.#context.services.machine;
    const openBets = [];
    let cursor: number | null = null;
    let pages = 0;
    do {
      const page = book.bets({ userId, status: "open", limit: 200, ...(cursor === null ? {} : { cursor }) });
      openBets.push(...page.items.map((bet) => betDetailAnswer(bet, book)));
      cursor = page.nextCursor;
    } while (cursor !== null && ++pages < OPEN_BETS_PAGES_MAX);
    const { balance = 0, openStake = 0, seq = 0 } = book.account(userId) ?? {};
    const waiting = book.waitingBets(userId).map((bet) => ({ requestId: bet.key, ...waitingAnswer(bet) }));
    const multiples = multiplesSnapshot(book, userId);
    return oneMessage(
      jsonPieces(
        { type: "personalSnapshot", index, balance, openStake, seq, waiting },
        { ...multiples, openBets },
      ),
    );
  }

  /** Sends a snapshot instead of single events. */
  startOver(): void {
    if (this.#identity === undefined || !hasOwnStream(this.#identity)) return;
    const index = this.#context.services.gateway.index;
    this.#outbox.send(this.#snapshot(this.#identity.userId, index));
  }

  revoke(): void {
    if (this.#identity !== undefined && this.#context.services.users.isRevoked(this.#identity))
      this.#expire();
  }

  #expire(): void {
    if (this.#identity !== undefined) this.#context.broadcaster.catchUp(this.#identity.userId);
    this.stop();
    this.#session.followAccess();
    this.#outbox.send('{"type":"authExpired"}');
  }

  stop(): void {
    clearTimeout(this.#expiry);
    if (this.#identity === undefined) return;
    this.#context.broadcaster.subscriptions.forget(this.#session, this.#identity.userId);
    this.#identity = undefined;
  }
}

/** A cashier's key gets payments, and nothing about the bets and the balance of the admin who owns it. */
function hasOwnStream({ scope }: Identity): boolean {
  return scope !== "cashier";
}
