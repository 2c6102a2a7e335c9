// Customers and their bets, for admins.
import {
  type AccountView,
  type BetDetailView,
  betId,
  gameId,
  minorUnits,
  type UserId,
} from "@quorumbook/betting-core";
import type { FastifyRequest } from "fastify";
import {
  BetsPage,
  CustomerBetAnswer,
  CustomerBetsPage,
  CustomerTermsAnswer,
  TransactionsPage,
} from "../../contract/answers.ts";
import { CustomerAnswer, WriteOffAnswer } from "../../contract/market-answers.ts";
import {
  CustomerTermsBody,
  GameBetsQuery,
  UserParams,
  WriteOffBody,
} from "../../contract/market-requests.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import { BetsQuery, IdParams, NoQuery, ReadQuery, TransactionsQuery } from "../../contract/requests.ts";
import { timeToWire } from "../../contract/times.ts";
import type { Services } from "../../services.ts";
import { balanceAnswer, transactionAnswer } from "../../views/account-answer.ts";
import { betDetailAnswer } from "../../views/bet-answer.ts";
import { limitsAnswer } from "../../views/limits-answer.ts";
import type { App } from "../app.ts";
import { pageAnswer, pageQuery } from "../paging.ts";
import { askerOf, readAt } from "../request-hooks.ts";
import { ADMIN_READ, ADMIN_WRITE, refused, write } from "../route-steps.ts";
import { betsQuery } from "./bets.ts";
import { gameNotFound } from "./games.ts";

export function customerRoutes(app: App, services: Services): void {
  const { machine } = services;

  app.get(
    "/api/admin/users/:id",
    {
      schema: {
        summary: "A customer's money, limits and terms",
        params: UserParams,
        querystring: ReadQuery,
        response: { 200: CustomerAnswer },
      },
      config: ADMIN_READ,
    },
    (request, reply) => {
      readAt(reply, services);
      const { userId, openedAt } = accountOf(services, request.params.id);
      reply.send({
        ...balanceAnswer(machine.book, userId),
        openedAt: timeToWire(openedAt),
        limits: limitsAnswer(machine.book.limits(userId)),
        terms: machine.book.terms(userId),
      });
    },
  );

  app.get(
    "/api/admin/users/:id/bets",
    {
      schema: {
        summary: "A customer's bets, newest first",
        params: UserParams,
        querystring: BetsQuery,
        response: { 200: BetsPage },
      },
      config: ADMIN_READ,
    },
    (request, reply) => {
      readAt(reply, services);
      const { userId } = accountOf(services, request.params.id);
      reply.send(pageAnswer(machine.book.bets({ userId, ...betsQuery(request.query) }), betDetailAnswer));
    },
  );

  app.get(
    "/api/admin/users/:id/transactions",
    {
      schema: {
        summary: "A customer's statement, newest first",
        params: UserParams,
        querystring: TransactionsQuery,
        response: { 200: TransactionsPage },
      },
      config: ADMIN_READ,
    },
    (request, reply) => {
      readAt(reply, services);
      const { userId } = accountOf(services, request.params.id);
      reply.send(pageAnswer(machine.book.transactions(userId, pageQuery(request.query)), transactionAnswer));
    },
  );

  app.put(
    "/api/admin/users/:id/terms",
    {
      schema: {
        summary: "Replaces a customer's terms",
        params: UserParams,
        body: CustomerTermsBody,
        querystring: NoQuery,
        response: { 200: CustomerTermsAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { stakeMax, ...others } = request.body;
      const { terms } = await write(services, reply, {
        type: "setTerms",
        ...askerOf(request),
        userId: await customerToChange(services, request.params.id, request),
        ...(stakeMax !== undefined && { stakeMax: minorUnits(stakeMax) }),
        ...others,
      });
      return reply.send(terms);
    },
  );

  app.post(
    "/api/admin/users/:id/write-off",
    {
      schema: {
        summary: "The house pays a customer's debt",
        params: UserParams,
        body: WriteOffBody,
        querystring: NoQuery,
        response: { 200: WriteOffAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { written, balance, seq } = await write(services, reply, {
        type: "writeOff",
        ...askerOf(request),
        userId: await customerToChange(services, request.params.id, request),
        reason: request.body.reason,
      });
      return reply.send({ written, balance, seq });
    },
  );

  app.get(
    "/api/admin/games/:id/bets",
    {
      schema: {
        summary: "The bets on a game, newest first",
        params: IdParams,
        querystring: GameBetsQuery,
        response: { 200: CustomerBetsPage },
      },
      config: ADMIN_READ,
    },
    (request, reply) => {
      const id = gameId(request.params.id);
      readAt(reply, services);
      if (machine.book.game(id) === undefined) throw gameNotFound(id);
      reply.send(
        pageAnswer(machine.book.bets({ gameId: id, ...betsQuery(request.query) }), customerBetAnswer),
      );
    },
  );

  app.get(
    "/api/admin/bets/:id",
    {
      schema: {
        summary: "One bet of any customer",
        params: IdParams,
        querystring: ReadQuery,
        response: { 200: CustomerBetAnswer },
      },
      config: ADMIN_READ,
    },
    (request, reply) => {
      const id = betId(request.params.id);
      readAt(reply, services);
      const bet = machine.book.bet(id);
      if (bet === undefined) throw refused({ code: "bet_not_found", betId: id });
      reply.send(customerBetAnswer(bet));
    },
  );
}

function accountOf({ machine }: Services, id: string): AccountView {
  const account = machine.book.account(id as UserId);
  if (account !== undefined) return account;
  throw new ProblemError({
    code: "not_found",
    detail: `User ${id} has no account. It opens with the user's first request.`,
  });
}

/** A write must not be refused only because this node has not applied the new account yet. */
async function customerToChange(
  services: Services,
  id: string,
  { deadline }: Pick<FastifyRequest, "deadline">,
): Promise<UserId> {
  services.gateway.requireVersion(2);
  if (!services.machine.book.hasAccount(id as UserId)) await services.gateway.barrier(deadline);
  return accountOf(services, id).userId;
}

function customerBetAnswer(bet: BetDetailView) {
  return { ...betDetailAnswer(bet), userId: bet.userId };
}
