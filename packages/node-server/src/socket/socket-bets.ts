// Bets over one connection: the same rules and outcomes as over REST.
import type { Applied, CommandOf } from "@quorumbook/betting-core";
import { type Leave, limitKeyOf } from "@quorumbook/server-kit";
import { ProblemError, type Refusal } from "../contract/problem-codes.ts";
import type { PlaceBetMessage } from "./socket-messages.ts";
import { betCommand, placedBy } from "../features/bets/bet-command.ts";
import { BET_ROUTES } from "../features/bets/contract.ts";
import { authorize } from "../http/authorize.ts";
import { LOG_REFUSALS } from "../replication/log/log-refusals.ts";
import { expiredToken, type Identity, unauthenticated } from "../security/identity.ts";
import { asReplay, betConfirmedText, betGame, betRejectedText, betWaitingText } from "./messages.ts";
import type { Outbox } from "./outbox.ts";
import type { PersonalStream } from "./personal-stream.ts";
import type { SessionContext } from "./session.ts";
import { withOutcomes } from "../http/with-outcomes.ts";
import { withStandingBet } from "../http/with-standing-bet.ts";
import { betProblem } from "../features/bets/bet-problem.ts";

/** At most this many bets of one connection may wait for their commit. */
const WAITING_MAX = 1_024;

const ROUTE = "POST /api/bets";
const PLACE_BET = { route: ROUTE, guard: BET_ROUTES[ROUTE], secondPerson: BET_ROUTES[ROUTE].secondPerson };

const TOO_MANY: Refusal = {
  code: "overloaded",
  detail: `A connection can have ${WAITING_MAX} unanswered bets. This one was not placed: send it again later.`,
};

/** After an internal error the bet may already be committed. */
const FAILED: Refusal = {
  code: "outcome_unknown",
  detail: "The node failed while it dealt with the bet. Retry with the same requestId to find out.",
};

export class SocketBets {
  readonly #outbox: Outbox;
  readonly #personal: PersonalStream;
  readonly #context: SessionContext;
  #waiting = 0;

  constructor(outbox: Outbox, personal: PersonalStream, context: SessionContext) {
    this.#outbox = outbox;
    this.#personal = personal;
    this.#context = context;
  }

  /** Places a bet. It never throws, so the client always gets an answer. */
  async place(message: PlaceBetMessage): Promise<void> {
    const { requestId } = message;
    const { services, now, onError, address, userAgent = "" } = this.#context;
    const { identity, token } = this.#personal;
    this.#waiting += 1;
    try {
      if (identity === undefined || services.users.isRevoked(identity)) throw unauthenticated();
      if (identity.expiresAt <= now())
        throw identity.scope === undefined ? expiredToken(identity) : unauthenticated();
      const current = identity.scope === undefined ? identity : services.programKeys.use(identity.keyId);
      authorize(services, current, PLACE_BET, () => ({ address, userAgent, token }));
      if (this.#waiting > WAITING_MAX) throw new ProblemError(TOO_MANY);
      services.rates.take(identity.userId);
      const command = betCommand(message, {
        actor: identity.userId,
        key: requestId,
        ...placedBy(identity),
      });
      this.#answer(await this.#submit(command, identity), command, requestId);
    } catch (error) {
      if (!(error instanceof ProblemError)) onError(error);
      this.reject(requestId, error instanceof ProblemError ? error.refusal : FAILED);
    } finally {
      this.#waiting -= 1;
    }
  }

  /** Submits the bet once it has a place in the window. The log gives it its time and its price only then. */
  #submit(command: CommandOf<"placeBet">, identity: Identity): Promise<Applied<"placeBet">> {
    const { services, betWindow, address, onQueueFull } = this.#context;
    const submit = async (leave: Leave): Promise<Applied<"placeBet">> => {
      let decided: Applied<"placeBet"> | undefined;
      try {
        if (services.users.isRevoked(identity)) throw unauthenticated();
        decided = await services.gateway.submit(command);
        return decided;
      } finally {
        leave(decided !== undefined);
      }
    };
    return new Promise((resolve, reject) =>
      betWindow.enter({
        address: limitKeyOf(address),
        // A valid bet is small.
        bytes: 0,
        start: (leave) => resolve(submit(leave)),
        refuse: () => {
          onQueueFull?.();
          reject(new ProblemError(LOG_REFUSALS.overloaded));
        },
      }),
    );
  }

  #answer(decided: Applied<"placeBet">, bet: CommandOf<"placeBet">, requestId: string): void {
    const { actor, gameId } = bet;
    const { outcome, replayed, commandIndex } = decided;
    if (outcome.status === "rejected") {
      const refusal = withOutcomes(
        withStandingBet(
          betProblem(this.#context.services.machine.book, bet, outcome.rejection),
          { actor, key: requestId },
          this.#context.services,
        ),
        { body: { gameId } },
        this.#context.services,
      );
      this.#context.onRefused?.(actor, requestId, refusal.code);
      const text = betRejectedText(requestId, refusal, commandIndex);
      this.#outbox.send(replayed ? asReplay(text) : text);
      return;
    }
    // The personal stream has already sent a new bet, unless it has stopped.
    if (!replayed && this.#personal.identity?.userId === actor) return;
    const { book } = this.#context.services.machine;
    const text =
      outcome.status === "waiting"
        ? betWaitingText(commandIndex, requestId, outcome.waiting)
        : betConfirmedText({
            // A new bet's outcome has getters, which a spread would drop.
            bet: outcome.bet,
            balance: outcome.balance,
            seq: outcome.seq,
            index: commandIndex,
            requestId,
            game: betGame(outcome.bet.gameId, book),
          });
    this.#outbox.send(replayed ? asReplay(text) : text);
  }

  /** Refuses a bet that did not reach the book. */
  reject(requestId: string, refusal: Refusal): void {
    const user = this.#personal.identity?.userId;
    if (user !== undefined) this.#context.onRefused?.(user, requestId, refusal.code);
    this.#outbox.send(betRejectedText(requestId, refusal));
  }
}
