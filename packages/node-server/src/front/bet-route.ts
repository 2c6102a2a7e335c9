// The fast path of POST /api/bets, in front of fastify. It handles only ordinary, valid requests. All others go to
// fastify's route, so invalid requests are refused in one place.
import type { CommandOf } from "@quorumbook/betting-core";
import { ProblemError, type Refusal } from "../contract/problem-codes.ts";
import { compileGuard } from "../contract/validation.ts";
import { placedAnswer, secondsToDecision, waitingAnswer } from "../features/bets/bet-answer.ts";
import { betCommand } from "../features/bets/bet-command.ts";
import { BetBody } from "../features/bets/schemas.ts";
import { parseJsonBody } from "../http/json-body.ts";
import { FAILED_WRITE, problemBody, problemHeaders } from "../http/problem.ts";
import { rejectionProblem } from "../http/rejection-problem.ts";
import { indexOf, isKey } from "../http/request-headers.ts";
import { REQUEST_ID_HEADER, requestIdOf } from "../http/request-id.ts";
import type { RequestLog } from "../http/request-log.ts";
import { SECURITY_HEADERS } from "../http/security-headers.ts";
import { Deadline } from "../replication/log/deadline.ts";
import type { Identity } from "../security/identity.ts";
import { isCustomer } from "../security/roles.ts";
import type { Services } from "../services.ts";
import type { Exchange, RequestHead } from "./exchange.ts";

export const BETS_PATH = "/api/bets";

const BEARER = "Bearer ";
const JSON_TYPE = "application/json";

const OF_JSON = ["content-type", "application/json; charset=utf-8"];

const guard = compileGuard(BetBody);

/** The headers of a request that can take the fast path. */
interface FastPathHead {
  readonly identity: Identity;
  readonly key: string;
  readonly requestId: string;
  /** This deadline covers everything that the request waits for. */
  readonly deadline: Deadline;
}

export class BetRoute {
  readonly #services: Services;
  readonly #log: RequestLog;

  constructor(services: Services, log: RequestLog) {
    this.#services = services;
    this.#log = log;
  }

  /** @returns undefined if a header is unusual or the token is not cached */
  read(head: RequestHead): FastPathHead | undefined {
    if (head.header("content-type") !== JSON_TYPE) return undefined;
    const key = head.header("idempotency-key") ?? "";
    const authorization = head.header("authorization") ?? "";
    if (!isKey(key) || !authorization.startsWith(BEARER)) return undefined;
    const { bookId } = this.#services;
    if (bookId === undefined || (head.header("book-id") ?? bookId) !== bookId) return undefined;
    const minIndex = head.header("book-min-index");
    const seen = minIndex === undefined ? 0 : indexOf(minIndex);
    if (seen === undefined || seen > this.#services.gateway.index) return undefined;
    const identity = this.#services.tokens.known(authorization.slice(BEARER.length));
    if (identity === undefined || !isCustomer(identity.role)) return undefined;
    if (!this.#services.secondPerson.mayBet(identity)) return undefined;
    return {
      identity,
      key,
      requestId: requestIdOf(head.header(REQUEST_ID_HEADER)),
      deadline: new Deadline(),
    };
  }

  /** @returns undefined if fastify must handle the request */
  place(exchange: Exchange, head: FastPathHead, body: Buffer): Promise<void> | undefined {
    head.deadline.leaveOut(head.deadline.elapsedMs);
    const command = this.#command(head, body);
    return command === undefined ? undefined : this.#place(exchange, head, command);
  }

  #command({ identity, key }: FastPathHead, body: Buffer): CommandOf<"placeBet"> | undefined {
    const { machine } = this.#services;
    const actor = identity.userId;
    if (!machine.book.hasAccount(actor)) return undefined;
    try {
      const request = parseJsonBody(body);
      return guard.accepts(request) ? betCommand(request, { actor, key }) : undefined;
    } catch (error) {
      if (error instanceof ProblemError) return undefined;
      throw error;
    }
  }

  /** Never throws: the client always gets an answer. */
  async #place(exchange: Exchange, head: FastPathHead, command: CommandOf<"placeBet">): Promise<void> {
    const { gateway, machine, rates } = this.#services;
    let decidedBy: number | undefined;
    try {
      rates.take(head.identity.userId);
      const { outcome, commandIndex } = await gateway.submit(command, head.deadline);
      decidedBy = commandIndex;
      if (outcome.status === "rejected") {
        this.#refuse(exchange, head, rejectionProblem(outcome.rejection), decidedBy);
        return;
      }
      if (outcome.status === "waiting") {
        const headers = [
          ...OF_JSON,
          "retry-after",
          secondsToDecision(outcome.waiting, this.#services.log.now()),
        ];
        this.#answer(
          exchange,
          head,
          202,
          headers,
          JSON.stringify({ waiting: waitingAnswer(outcome.waiting) }),
          decidedBy,
        );
        return;
      }
      const text = JSON.stringify(placedAnswer(outcome, machine.book));
      this.#answer(exchange, head, 201, OF_JSON, text, decidedBy);
    } catch (error) {
      if (!(error instanceof ProblemError)) this.#log.failed(error, head.requestId, BETS_PATH);
      this.#refuse(exchange, head, error instanceof ProblemError ? error.refusal : FAILED_WRITE, decidedBy);
    }
  }

  #refuse(exchange: Exchange, head: FastPathHead, refusal: Refusal, commandIndex?: number): void {
    const body = problemBody(refusal);
    this.#answer(exchange, head, body.status, problemHeaders(refusal), JSON.stringify(body), commandIndex);
  }

  #answer(
    exchange: Exchange,
    { requestId, deadline, identity, key }: FastPathHead,
    status: number,
    headers: readonly string[],
    text: string,
    commandIndex: number | undefined,
  ): void {
    const all = [...SECURITY_HEADERS, ...headers, REQUEST_ID_HEADER, requestId];
    all.push("book-id", this.#services.bookId ?? "", "book-index", String(this.#services.gateway.index));
    if (commandIndex !== undefined) all.push("book-command-index", String(commandIndex));
    exchange.answer(status, all, text);
    this.#log.answered({
      method: "POST",
      route: BETS_PATH,
      status,
      ms: deadline.elapsedMs,
      requestId,
      user: identity.userId,
      key,
      index: commandIndex,
    });
  }
}
