// What an admin does with a game after it was opened.
import { setImmediate } from "node:timers/promises";
import { type AcceptedOutcome, type CommandOf, gameId } from "@quorumbook/betting-core";
import type { FastifyReply } from "fastify";
import { verdict } from "../../commands/verdict.ts";
import { GameAnswer, SettledAnswer, SettlePreviewAnswer } from "../../contract/answers.ts";
import {
  IdParams,
  NoQuery,
  ReadQuery,
  ReasonBody,
  ResettleBody,
  ResettlePreviewBody,
  SettleBody,
  VerdictBody,
  type VerdictRequest,
  WithdrawBody,
} from "../../contract/requests.ts";
import type { Services } from "../../services.ts";
import { unchanged } from "../../views/unchanged.ts";
import type { App } from "../app.ts";
import { askerOf, readAt } from "../request-hooks.ts";
import { ADMIN_READ, ADMIN_WRITE, refused, write } from "../route-steps.ts";
import { gameNow } from "./games.ts";

/** Bets that a preview looks at in one turn of the loop: less than a millisecond. */
const PREVIEW_BETS = 20_000;

const CHANGES = [
  ["suspend", "suspendGame", "Stops betting for a while"],
  ["resume", "resumeGame", "Takes bets again"],
  ["close", "closeGame", "Ends betting"],
  ["void", "voidGame", "Returns all stakes"],
] as const satisfies readonly (readonly [
  string,
  CommandOf<"suspendGame" | "resumeGame" | "closeGame" | "voidGame">["type"],
  string,
])[];

export function gameLifecycleRoutes(app: App, services: Services): void {
  for (const [path, type, summary] of CHANGES) {
    app.post(
      `/api/games/:id/${path}`,
      {
        schema: {
          summary,
          params: IdParams,
          body: ReasonBody,
          querystring: NoQuery,
          response: { 200: GameAnswer },
        },
        config: ADMIN_WRITE,
      },
      async (request, reply) => {
        const id = gameId(request.params.id);
        await write(services, reply, { type, ...askerOf(request), gameId: id, ...request.body });
        return reply.send(gameNow(services, id));
      },
    );
  }

  app.post(
    "/api/games/:id/withdraw",
    {
      schema: {
        summary: "Takes an outcome out of a game: bets on it are void",
        params: IdParams,
        body: WithdrawBody,
        querystring: NoQuery,
        response: { 200: GameAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const id = gameId(request.params.id);
      const { outcome, reason, force, deduction = 0 } = request.body;
      await write(services, reply, {
        type: "withdrawOutcome",
        ...askerOf(request),
        gameId: id,
        outcome,
        reason,
        ...(force === true && { force }),
        ...(deduction !== 0 && { deduction }),
      });
      return reply.send(gameNow(services, id));
    },
  );

  app.post(
    "/api/games/:id/settle/preview",
    {
      schema: {
        summary: "What settling would pay; changes nothing",
        params: IdParams,
        body: VerdictBody,
        querystring: ReadQuery,
        response: { 200: SettlePreviewAnswer },
      },
      config: ADMIN_READ,
    },
    async (request, reply) => {
      return reply.send(await preview(services, reply, "settleGame", request));
    },
  );

  app.post(
    "/api/games/:id/resettle/preview",
    {
      schema: {
        summary: "What a corrected result would pay; changes nothing",
        params: IdParams,
        body: ResettlePreviewBody,
        querystring: ReadQuery,
        response: { 200: SettlePreviewAnswer },
      },
      config: ADMIN_READ,
    },
    async (request, reply) => {
      return reply.send(await preview(services, reply, "resettleGame", request));
    },
  );

  app.post(
    "/api/games/:id/settle",
    {
      schema: {
        summary: "Settles a closed game",
        params: IdParams,
        body: SettleBody,
        querystring: NoQuery,
        response: { 200: SettledAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { previewHash } = request.body;
      const settled = await write(services, reply, {
        type: "settleGame",
        ...askerOf(request),
        gameId: gameId(request.params.id),
        ...verdict(request.body),
        ...(previewHash !== undefined && { previewHash }),
      });
      return reply.send(settledAnswer(services, settled));
    },
  );

  app.post(
    "/api/games/:id/resettle",
    {
      schema: {
        summary: "Corrects the result of a game",
        params: IdParams,
        body: ResettleBody,
        querystring: NoQuery,
        response: { 200: SettledAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const { reason, voided, previewHash } = request.body;
      const settled = await write(services, reply, {
        type: "resettleGame",
        ...askerOf(request),
        gameId: gameId(request.params.id),
        ...verdict(request.body),
        reason,
        ...(voided === true && { voided }),
        ...(previewHash !== undefined && { previewHash }),
      });
      return reply.send(settledAnswer(services, settled));
    },
  );
}

function settledAnswer(
  services: Services,
  { gameId, winners, paid, bookResult }: AcceptedOutcome<"settleGame" | "resettleGame">,
) {
  return { game: gameNow(services, gameId), winners, paid, bookResult };
}

async function preview(
  services: Services,
  reply: FastifyReply,
  type: "settleGame" | "resettleGame",
  { params, body }: { readonly params: { readonly id: number }; readonly body: VerdictRequest },
) {
  const { machine, gateway } = services;
  const [id, result] = [gameId(params.id), verdict(body)];
  if (result.grades !== undefined) gateway.requireVersion(2);
  // A preview reads each bet of the game, which would take long in files.
  await services.archiveAccess.recall({ gameId: id }, reply.request.deadline);
  // Winners are counted in slices. The answer still shows the book at one index.
  while (!machine.book.prepareSettlePreview(id, result, PREVIEW_BETS)) await setImmediate();
  readAt(reply, services);
  const view = machine.book.previewResult(type, id, result);
  if ("code" in view) throw refused(view);
  return unchanged(view);
}
