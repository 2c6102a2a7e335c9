// Feeds follow random seasons whose source renames clubs and competitions, changes and reuses ids, moves matches, and
// has a second competition with the same names. A person answers only the questions that are true.
import { expect, test } from "vitest";
import { Feed, listFixtures, type Service, SERVICES } from "@quorumbook/sources";
import { budget } from "@quorumbook/test-support/budget";
import { BEGIN, bookOnAClock, DAY, MINUTE } from "./book-on-a-clock.ts";
import { CarelessSeason, LAST_DAY, type TrueMatch } from "./careless-season.ts";

const reason = "A test";
const FIRST_SEED = Number(process.env["QUORUMBOOK_SEED"] ?? 1);
const SEEDS = Array.from({ length: budget(6, 300, 4) }, (_, at) => FIRST_SEED + at);

test.each(SEEDS)(
  "every match is offered once and settled by its own result, or waits with the true reason (seed %i)",
  async (seed) => {
    await using book = await bookOnAClock();
    const { commands } = book;
    const { book: state } = book.node.node.services.machine;
    const season = new CarelessSeason(seed);
    // A feed must see a result twice. After that it starts again, so it remembers nothing.
    const feedsOf = () =>
      (seed % 5 < 2 ? [[0, 1]] : [[0], [1]]).map((competitions) => {
        const service: Service = {
          ...SERVICES[0]!,
          ask: async (_get, { now }) => season.listing(competitions, now),
        };
        const options = {
          service,
          competition: competitions.join(""),
          url: book.url,
          days: 7,
          inPlay: false,
        };
        return new Feed(commands, { ...options, once: true, say: () => undefined, now: Date.now });
      });
    const waiting = () => state.feeds().flatMap((feed) => feed.waiting);
    const offered = new Map<number, TrueMatch>();

    async function answerQuestions(): Promise<void> {
      for (const { ref, reason: question } of waiting()) {
        const [, title] = /^the book does not know (.+), and has/.exec(question) ?? [];
        const [, theirs = "", ours = ""] = /^the source has (.+), and the book (.+)$/.exec(question) ?? [];
        if (title !== undefined) {
          expect(title, "women's sides are never in doubt").not.toContain("Women");
          const same = title === "First Division" ? state.competitionOf("iceHockey", "League") : undefined;
          const body = { name: title, sport: "iceHockey" as const, ...(same && { sameAs: same.id }), reason };
          await commands.call("PUT /api/competitions", { body });
        } else if (question.endsWith("This may be a second match, or a new start")) {
          const { id, competition, participants } = state.fixture(ref)!;
          const { start, planned } = offered.get(id)!;
          expect([start === planned, season.ids], question).toEqual([
            false,
            expect.stringMatching(/changing|reused/),
          ]);
          await commands.importFixtures([
            { ref, competition, participants, startsAt: new Date(start).toISOString() },
          ]);
        } else if (theirs !== "") {
          const clubs = season
            .rebranded(Date.now())
            .filter(({ old, name }) => theirs.includes(name) && ours.includes(old));
          expect(clubs, question).not.toEqual([]);
          for (const { old, name } of clubs)
            for (const { id } of state.teams({ q: old }).items)
              await commands.call("POST /api/teams/:id/join", { params: { id }, body: { name, reason } });
        }
      }
    }

    while (Date.now() < BEGIN + LAST_DAY * DAY) {
      const feeds = feedsOf();
      for (const pauseMs of [5 * MINUTE, 1.5 * DAY - 5 * MINUTE]) {
        for (const feed of feeds) await feed.round();
        for (const { id, main, facts } of state.fixtures({ limit: 200 }).items) {
          const number = ((main?.outcomes[0]?.odds ?? 0) - 20_000) / 100;
          const match = offered.get(id) ?? season.matches[number]!;
          offered.set(id, match);
          if (main?.status === "open")
            expect(number, "a fixture never becomes another match").toBe(match.number);
          if (facts?.score) expect(facts.score, "it has its own result").toEqual([match.number + 1, 0]);
          const isOpen = main?.status === "open" && (state.fixture(id)?.startsAt ?? 0) > Date.now();
          if (Date.now() > match.start + DAY)
            expect(isOpen, `played match ${match.number} is open`).toBe(false);
        }
        await answerQuestions();
        book.advance(pauseMs);
      }
    }

    const fixtures = await listFixtures(commands, {});
    for (const match of season.matches) {
      const own = fixtures.filter(({ id }) => offered.get(id) === match);
      const reasons = waiting().flatMap(({ ref, reason }) => (ref === own[0]?.ref ? [reason] : []));
      const found = { match, states: own.map(({ state }) => state), reasons };
      // Without a lasting id or a round, nothing tells a match that was put off from the next meeting of its sides.
      const mayBeLost = !season.hasRounds && season.ids !== "stable" && match.start - match.planned > 4 * DAY;
      const isLost = mayBeLost && match.toldAt > match.planned && own[0]?.state === "scheduled";
      expect(found).toEqual(
        isLost
          ? { match, states: ["scheduled"], reasons: ["the source has lost it before its result"] }
          : { match, states: ["final"], reasons: [] },
      );
    }
  },
  120_000,
);
