import { setTimeout as sleep } from "node:timers/promises";
import {
  type Answer,
  type Facts,
  type FactsPreview,
  type FactsRecorded,
  type FixtureDetail,
  type FixtureToImport,
  type Game,
  type NewGame,
  type NewLiveScore,
  newKey,
} from "@quorumbook/client";
import { SafetyViolation } from "@quorumbook/test-support";
import { decide } from "./decide.ts";
import type { Session } from "./session.ts";
import type { Tally } from "./tally.ts";

/** How long the leader may take to price a fixture, with an election or two. */
const PRICES_WAIT_MS = 60_000;
/** Of the results that are entered side by side, at least one gets through each time. */
const PREVIEWS_MAX = 30;

/** The admin's part: opens games, imports fixtures and settles them. */
export class House {
  readonly session: Session;
  readonly #tally: Tally;

  /** @param session of an admin @param tally where its writes are counted among those of others */
  constructor(session: Session, tally: Tally) {
    this.session = session;
    this.#tally = tally;
  }

  openGame(game: NewGame): Promise<Game> {
    return this.#write<Game>("/api/games", game);
  }

  /** The fixtures with their markets and prices, in the order given. */
  async importFixtures(fixtures: readonly FixtureToImport[]): Promise<FixtureDetail[]> {
    const { commands } = this.session.client;
    const { items } = await this.#ask("an import", () => commands.importFixtures(fixtures));
    this.#tally.accepted();
    return Promise.all(
      items.map((item) => {
        const id = item.result === "refused" ? undefined : item.fixtureId;
        if (id === undefined) throw new Error(`a fixture was refused: ${JSON.stringify(item)}`);
        return this.priced(id);
      }),
    );
  }

  /** The fixture, once the model has priced all its markets that the score has not decided. */
  async priced(id: number): Promise<FixtureDetail> {
    const deadline = performance.now() + PRICES_WAIT_MS;
    for (;;) {
      const fixture = await this.#ask(`fixture ${id}`, () => this.session.client.commands.fixture(id));
      const waiting = fixture.games.filter(
        ({ pricesOutOfDate, outcomes }) =>
          pricesOutOfDate === true && outcomes.some(({ decided }) => decided !== true),
      );
      if (waiting.length === 0) return fixture;
      if (performance.now() > deadline)
        throw new Error(`game ${waiting[0]?.id} has got no prices from the model`);
      await sleep(100);
    }
  }

  async setLive(id: number, body: NewLiveScore): Promise<void> {
    const { commands } = this.session.client;
    await this.#ask(`the live score of fixture ${id}`, () =>
      commands.call("PUT /api/fixtures/:id/live", { params: { id }, body }),
    );
    this.#tally.accepted();
  }

  /** Ends the match, so that the preview holds, and confirms the preview. */
  async settleFixture(
    id: number,
    facts: Facts & Pick<NewLiveScore, "score">,
  ): Promise<{ preview: FactsPreview; recorded: FactsRecorded }> {
    await this.setLive(id, { phase: "ended", score: facts.score });
    for (let tries = 1; ; tries++) {
      const preview = await this.#ask(`the preview of fixture ${id}`, () =>
        this.session.client.commands.previewFacts(id, facts),
      );
      const { previewHash } = preview;
      try {
        return { preview, recorded: await this.#write(`/api/fixtures/${id}/facts`, { facts, previewHash }) };
      } catch (error) {
        // The result of another match changes what this one pays to multiples.
        if ((error as Error).cause !== "preview_stale" || tries === PREVIEWS_MAX) throw error;
      }
    }
  }

  async #write<Value>(path: string, body: object): Promise<Value> {
    const options = { body, key: newKey(), retries: 0 };
    const value = await this.#ask(`POST ${path}`, () => this.session.client.http.post<Value>(path, options));
    this.#tally.accepted();
    return value;
  }

  async #ask<Value>(what: string, send: () => Promise<Answer<Value>>): Promise<Value> {
    const decided = await decide(what, send, this.#tally);
    if (decided.type === "refused") {
      const { code, facts } = decided.problem;
      const message = `${what} was refused: ${code} ${JSON.stringify(facts)}`;
      // The client sends the index of its import, so a node that is behind waits for the fixture.
      if (code === "fixture_not_found") throw new SafetyViolation("lost or doubled write", message);
      throw new Error(message, { cause: code });
    }
    return decided.value;
  }
}
