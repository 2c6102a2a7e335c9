// What traders do with a game while it runs: prices, new times, and voiding late bets.
import { gameId } from "@quorumbook/betting-core";
import { wirePrices } from "../../commands/pricing-terms.ts";
import { GameAnswer } from "../../contract/answers.ts";
import { VoidedBetsAnswer } from "../../contract/market-answers.ts";
import { PricesBody, RescheduleBody, VoidBetsBody } from "../../contract/market-requests.ts";
import { IdParams, NoQuery } from "../../contract/requests.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { Services } from "../../services.ts";
import type { App } from "../app.ts";
import { askerOf } from "../request-hooks.ts";
import { ADMIN_WRITE, write } from "../route-steps.ts";
import { gameNow } from "./games.ts";

export function tradingRoutes(app: App, services: Services): void {
  app.put(
    "/api/games/:id/prices",
    {
      schema: {
        summary: "Sets the odds of a quoted game",
        params: IdParams,
        body: PricesBody,
        querystring: NoQuery,
        response: { 200: GameAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const id = gameId(request.params.id);
      const odds = wirePrices(request.body.odds, "/odds");
      await write(services, reply, {
        type: "setPrices",
        ...askerOf(request),
        gameId: id,
        ...request.body,
        odds,
      });
      const warnings = [...(services.machine.book.exposure(id)?.warnings ?? [])];
      return reply.send({ ...gameNow(services, id), ...(warnings.length > 0 && { warnings }) });
    },
  );

  app.post(
    "/api/games/:id/reschedule",
    {
      schema: {
        summary: "Gives a game new times, and opens it if it is closed",
        params: IdParams,
        body: RescheduleBody,
        querystring: NoQuery,
        response: { 200: GameAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { startsAt, closesAt, reason } = request.body;
      await write(services, reply, {
        type: "rescheduleGame",
        ...askerOf(request),
        gameId: gameId(request.params.id),
        ...(startsAt !== undefined && { startsAt: wireTime(startsAt, "/startsAt") }),
        ...(closesAt !== undefined && { closesAt: wireTime(closesAt, "/closesAt") }),
        reason,
      });
      return reply.send(gameNow(services, request.params.id));
    },
  );

  app.post(
    "/api/games/:id/void-bets",
    {
      schema: {
        summary: "Voids the bets that were placed in a span of time",
        params: IdParams,
        body: VoidBetsBody,
        querystring: NoQuery,
        response: { 200: VoidedBetsAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { from, until, reason, force } = request.body;
      const { voided, refunded } = await write(services, reply, {
        type: "voidBets",
        ...askerOf(request),
        gameId: gameId(request.params.id),
        from: wireTime(from, "/from"),
        ...(until !== undefined && { until: wireTime(until, "/until") }),
        reason,
        ...(force === true && { force }),
      });
      return reply.send({ voided, refunded });
    },
  );
}
