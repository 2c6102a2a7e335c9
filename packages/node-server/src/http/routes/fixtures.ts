// Fixtures: lists for anyone; stops, facts and exposure for admins.
import type { Book, FixtureView, Page } from "@quorumbook/betting-core";
import { wireFacts } from "../../commands/fixture-command.ts";
import {
  ExposedFixturesPage,
  FactsAnswer,
  FactsPreviewAnswer,
  FixtureDetailAnswer,
  FixturesPage,
} from "../../contract/market-answers.ts";
import {
  ExposedFixturesQuery,
  FactsBody,
  FactsPreviewBody,
  FixturesQuery,
} from "../../contract/market-requests.ts";
import { IdParams, NoQuery, ReadQuery, ReasonBody } from "../../contract/requests.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { Services } from "../../services.ts";
import { fixtureAnswer } from "../../views/fixture-answer.ts";
import { gameAnswer } from "../../views/game-answer.ts";
import { unchanged } from "../../views/unchanged.ts";
import type { App } from "../app.ts";
import { compress } from "../compress.ts";
import { pageAnswer, pageQuery } from "../paging.ts";
import { askerOf, readAt } from "../request-hooks.ts";
import { ADMIN_READ, ADMIN_WRITE, logTime, refused, write } from "../route-steps.ts";
import { gameNow } from "./games.ts";

const STOPS = [
  ["suspend", "suspended", "Suspends all markets of a fixture"],
  ["resume", "open", "Opens the markets that the fixture's suspension stopped"],
] as const;

export function fixtureRoutes(app: App, services: Services): void {
  const { machine, gateway } = services;

  app.get(
    "/api/fixtures",
    {
      schema: {
        summary: "Fixtures, earliest start first",
        querystring: FixturesQuery,
        response: { 200: FixturesPage },
      },
      onSend: compress,
    },
    (request, reply) => {
      readAt(reply, services);
      reply.send(pageAnswer(findFixtures(machine.book, request.query), fixtureAnswer));
    },
  );

  app.get(
    "/api/fixtures/:id",
    {
      schema: {
        summary: "One fixture with all its markets",
        params: IdParams,
        querystring: ReadQuery,
        response: { 200: FixtureDetailAnswer },
      },
      onSend: compress,
    },
    (request, reply) => {
      readAt(reply, services);
      reply.send(fixtureWithGames(services, request.params.id));
    },
  );

  app.get(
    "/api/admin/fixtures",
    {
      schema: {
        summary: "Fixtures with what the house can win or lose on each",
        querystring: ExposedFixturesQuery,
        response: { 200: ExposedFixturesPage },
      },
      config: ADMIN_READ,
      onSend: compress,
    },
    (request, reply) => {
      readAt(reply, services);
      reply.send(
        pageAnswer(findFixtures(machine.book, request.query), (fixture) => ({
          ...withExposure(machine.book, fixture),
          ...(request.query.games === "true" && marketsOf(machine.book, fixture)),
        })),
      );
    },
  );

  for (const [path, to, summary] of STOPS) {
    app.post(
      `/api/fixtures/:id/${path}`,
      {
        schema: {
          summary,
          params: IdParams,
          body: ReasonBody,
          querystring: NoQuery,
          response: { 200: FixtureDetailAnswer },
        },
        config: ADMIN_WRITE,
      },
      async (request, reply) => {
        const fixtureId = request.params.id;
        await write(services, reply, {
          type: "changeFixture",
          ...askerOf(request),
          fixtureId,
          to,
          ...request.body,
        });
        return reply.send(fixtureWithGames(services, fixtureId));
      },
    );
  }

  app.post(
    "/api/fixtures/:id/facts/preview",
    {
      schema: {
        summary: "What these facts would pay; changes nothing",
        params: IdParams,
        body: FactsPreviewBody,
        querystring: ReadQuery,
        response: { 200: FactsPreviewAnswer },
      },
      config: ADMIN_READ,
    },
    async (request, reply) => {
      gateway.requireVersion(2);
      // A preview may read each bet of the markets, which would take long in files.
      await services.archiveAccess.recall({ fixtureId: request.params.id }, request.deadline);
      readAt(reply, services);
      const preview = machine.book.previewFacts(
        request.params.id,
        wireFacts(request.body.facts),
        logTime(services),
      );
      if ("code" in preview) throw refused(preview);
      return reply.send(unchanged(preview));
    },
  );

  app.post(
    "/api/fixtures/:id/facts",
    {
      schema: {
        summary: "Records what happened, and settles the markets by it",
        params: IdParams,
        body: FactsBody,
        querystring: NoQuery,
        response: { 200: FactsAnswer },
      },
      config: ADMIN_WRITE,
    },
    async (request, reply) => {
      const fixtureId = request.params.id;
      const { markets, paid, bookResult } = await write(services, reply, {
        type: "recordFacts",
        ...askerOf(request),
        fixtureId,
        ...request.body,
        facts: wireFacts(request.body.facts),
      });
      const fixture = fixtureNow(machine.book, fixtureId);
      return reply.send({ markets: unchanged(markets), paid, bookResult, fixture });
    },
  );
}

function findFixtures(
  book: Book,
  { ref, competition, state, from, to, q, ...page }: FixturesQuery,
): Page<FixtureView> {
  if (ref !== undefined) {
    const fixture = book.fixture(ref);
    return { items: fixture === undefined ? [] : [fixture], nextCursor: null };
  }
  return book.fixtures({
    ...(competition !== undefined && { competition }),
    ...(state !== undefined && { state }),
    ...(from !== undefined && { from: wireTime(from, "/from") }),
    ...(to !== undefined && { to: wireTime(to, "/to") }),
    ...(q !== undefined && { q }),
    ...pageQuery(page),
  });
}

function fixtureNow(book: Book, fixtureId: number) {
  const fixture = book.fixture(fixtureId);
  if (fixture === undefined) throw refused({ code: "fixture_not_found", fixtureId });
  return fixtureAnswer(fixture);
}

function fixtureWithGames(services: Services, fixtureId: number) {
  const fixture = fixtureNow(services.machine.book, fixtureId);
  return { ...fixture, games: fixture.gameIds.map((id) => gameNow(services, id)) };
}

function withExposure(book: Book, fixture: FixtureView) {
  const exposure = book.fixtureExposure(fixture.id);
  if (exposure === undefined) throw new Error(`fixture ${fixture.id} is listed, but is not in the book`);
  return { ...fixtureAnswer(fixture), exposure: unchanged(exposure) };
}

function marketsOf(book: Book, { gameIds }: FixtureView) {
  const games = gameIds.flatMap((id) => book.game(id) ?? []);
  return {
    games: games.map(gameAnswer),
    margin: games.reduce((sum, { pricing }) => sum + pricing.margin, 0),
  };
}
