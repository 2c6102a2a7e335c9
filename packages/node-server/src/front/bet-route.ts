// The fast path of bets, multiples and sales, in front of fastify. It handles only ordinary, valid requests. All others
// go to fastify's routes before anything is done, so invalid requests are refused in one place.
import type { CommandType } from "@quorumbook/betting-core";
import type { Refusal } from "../contract/problem-codes.ts";
import { FAILED_WRITE, problemBody, problemHeaders, refusalOf } from "../http/problem.ts";
import { indexOf, isKey } from "../http/request-headers.ts";
import { REQUEST_ID_HEADER, requestIdOf } from "../http/request-id.ts";
import type { RequestLog } from "../http/request-log.ts";
import { SECURITY_HEADERS } from "../http/security-headers.ts";
import { submit, type WriteCall } from "../http/serve.ts";
import { withClockNote } from "../replication/book/book-time.ts";
import { Deadline } from "../replication/log/deadline.ts";
import type { Identity } from "../security/identity.ts";
import { PROGRAM_KEY } from "../security/program-keys.ts";
import { isCustomer } from "../security/roles.ts";
import type { Services } from "../services.ts";
import type { Exchange, RequestHead, WholeRequest } from "./exchange.ts";
import { FastReply } from "./fast-reply.ts";
import { type FastRoute, fastRoutes } from "./fast-routes.ts";

export const BETS_PATH = "/api/bets";

const BEARER = "Bearer ";
const JSON_TYPE = "application/json";

const OF_JSON = ["content-type", "application/json; charset=utf-8"];

/** The headers of a request that can take the fast path, if its caller may. */
interface OrdinaryHead {
  readonly route: FastRoute;
  readonly path: string;
  readonly token: string;
  readonly key: string;
  readonly requestId: string;
  /** This deadline covers everything that the request waits for. */
  readonly deadline: Deadline;
}

interface FastPathHead {
  readonly ordinary: OrdinaryHead;
  readonly identity: Identity;
}

export class BetRoute {
  readonly #services: Services;
  readonly #log: RequestLog;
  readonly #routeOf: (path: string) => FastRoute | undefined;

  constructor(services: Services, log: RequestLog) {
    this.#services = services;
    this.#log = log;
    this.#routeOf = fastRoutes(services);
  }

  /** For a POST whose body is still to come. @returns undefined if a header is unusual or the token is not cached */
  read(head: RequestHead, path = BETS_PATH): FastPathHead | undefined {
    const ordinary = this.#readOrdinary(head, path);
    const identity = ordinary && this.#services.tokens.known(ordinary.token);
    return ordinary && identity && this.#mayBet(ordinary, identity) ? { ordinary, identity } : undefined;
  }

  /** Takes the body that follows `read`. @returns undefined if fastify must handle the request */
  place(exchange: Exchange, { ordinary, identity }: FastPathHead, body: Buffer): Promise<void> | undefined {
    ordinary.deadline.leaveOut(ordinary.deadline.elapsedMs);
    const handle = ordinary.route.prepare(ordinary.path, body);
    return handle && this.#run(exchange, ordinary, identity, handle);
  }

  /** Answers a POST that has come whole, or hands it back. A new token is checked here. */
  serve(request: WholeRequest): void {
    const head = this.#readOrdinary(request, request.path);
    const identity = head && this.#services.tokens.known(head.token);
    if (head === undefined) request.handBack();
    else if (identity !== undefined) this.#serveAs(identity, request, head);
    // Each check of a program's key counts as a use, so a new key is checked only once, by fastify's route.
    else if (PROGRAM_KEY.test(head.token)) request.handBack();
    else void this.#serveAfterCheck(request, head);
  }

  async #serveAfterCheck(request: WholeRequest, head: OrdinaryHead): Promise<void> {
    const { addressOf, rates, tokens } = this.#services;
    let identity: Identity;
    try {
      const takeWork = (): void => rates.takeTokenCheck(addressOf(request.peer, request.forwardedFor));
      identity = await tokens.verify(head.token, takeWork);
    } catch (error) {
      this.#refuse(request, head, new FastReply(null), error);
      return;
    }
    this.#serveAs(identity, request, head);
  }

  #serveAs(identity: Identity, request: WholeRequest, head: OrdinaryHead): void {
    const handle = this.#mayBet(head, identity) ? head.route.prepare(head.path, request.body) : undefined;
    if (handle === undefined) request.handBack();
    else void this.#run(request, head, identity, handle);
  }

  #readOrdinary(head: RequestHead, path: string): OrdinaryHead | undefined {
    const route = this.#routeOf(path);
    if (route === undefined || head.header("content-type") !== JSON_TYPE) return undefined;
    if (head.header("book-approval") !== undefined) return undefined;
    const key = head.header("idempotency-key") ?? "";
    const authorization = head.header("authorization") ?? "";
    if (!isKey(key) || !authorization.startsWith(BEARER)) return undefined;
    const token = authorization.slice(BEARER.length);
    if (token.includes(" ")) return undefined;
    const { bookId } = this.#services;
    if (bookId === undefined || (head.header("book-id") ?? bookId) !== bookId) return undefined;
    const minIndex = head.header("book-min-index");
    const seen = minIndex === undefined ? 0 : indexOf(minIndex);
    if (seen === undefined || seen > this.#services.gateway.index) return undefined;
    const requestId = requestIdOf(head.header(REQUEST_ID_HEADER));
    return { route, path, token, key, requestId, deadline: new Deadline() };
  }

  /** Fastify's route refuses all other callers, and writes that into the access log. */
  #mayBet({ route }: OrdinaryHead, identity: Identity): boolean {
    const { role, scope } = identity;
    if (scope !== undefined && !route.scopes.includes(scope)) return false;
    return isCustomer(role) && this.#services.secondPerson.mayBet(identity);
  }

  /** Takes the steps of the request hooks, in their order. Never throws: the client always gets an answer. */
  async #run(
    exchange: Exchange,
    head: OrdinaryHead,
    identity: Identity,
    handle: (call: WriteCall) => unknown,
  ): Promise<void> {
    const services = this.#services;
    const { gateway, programKeys, rates } = services;
    const { route, key, deadline } = head;
    const actor = identity.userId;
    const reply = new FastReply(identity).code(route.status ?? 200);
    const call: WriteCall = {
      actor,
      asker: { actor, key },
      deadline,
      reply,
      submit: <Type extends CommandType>(type: Type, fields: object) => submit(services, call, type, fields),
    };
    try {
      if (identity.scope !== undefined) programKeys.use(identity.keyId);
      rates.take(actor);
      const keyEndsAt = programKeys.endsSoon(identity);
      if (keyEndsAt !== undefined) reply.header("book-key-ends", keyEndsAt);
      if (route.expensive !== undefined) rates.takeExpensive(route.expensive, actor);
      gateway.requireWholeBook();
      const opening = gateway.ensureAccount(actor, deadline);
      if (opening !== undefined) await opening;
      this.#answer(exchange, head, reply, OF_JSON, JSON.stringify(await handle(call)));
    } catch (error) {
      this.#refuse(exchange, head, reply, error);
    }
  }

  #refuse(exchange: Exchange, head: OrdinaryHead, reply: FastReply, error: unknown): void {
    const known = error instanceof Error ? refusalOf(error) : undefined;
    if (known === undefined) this.#log.failed(error, head.requestId, head.path);
    const refusal: Refusal = known === undefined ? FAILED_WRITE : withClockNote(known, this.#services);
    const body = problemBody(refusal);
    this.#answer(exchange, head, reply.code(body.status), problemHeaders(refusal), JSON.stringify(body));
  }

  #answer(
    exchange: Exchange,
    { route, requestId, deadline, key }: OrdinaryHead,
    reply: FastReply,
    headers: readonly string[],
    text: string,
  ): void {
    const all = [...SECURITY_HEADERS, ...headers, ...reply.headers, REQUEST_ID_HEADER, requestId];
    all.push("book-id", this.#services.bookId ?? "", "book-index", String(this.#services.gateway.index));
    exchange.answer(reply.status, all, text);
    this.#log.answered({
      method: "POST",
      route: route.pattern,
      status: reply.status,
      ms: deadline.elapsedMs,
      requestId,
      user: reply.request.identity?.userId,
      key,
      index: reply.commandIndex,
    });
  }
}
