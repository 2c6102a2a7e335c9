import {
  type Answer,
  type Facts,
  type FactsPreview,
  type FactsRecorded,
  type FixtureDetail,
  type Game,
  type NewFixture,
  type NewGame,
  newKey,
} from "@quorumbook/client";
import { decide } from "./decide.ts";
import type { Session } from "./session.ts";
import type { Tally } from "./tally.ts";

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

  /** The fixtures with their markets, in the order given. */
  async importFixtures(fixtures: readonly NewFixture[]): Promise<FixtureDetail[]> {
    const { commands } = this.session.client;
    const { items } = await this.#ask("an import", () => commands.importFixtures(fixtures));
    this.#tally.accepted();
    return Promise.all(
      items.map((item) => {
        const id = item.result === "refused" ? undefined : item.fixtureId;
        if (id === undefined) throw new Error(`a fixture was refused: ${JSON.stringify(item)}`);
        return this.#ask(`fixture ${item.ref}`, () => commands.fixture(id));
      }),
    );
  }

  /** Suspends the fixture, so that the preview holds, and confirms the preview. */
  async settleFixture(id: number, facts: Facts): Promise<{ preview: FactsPreview; recorded: FactsRecorded }> {
    await this.#write(`/api/fixtures/${id}/suspend`, { reason: "Full time" });
    const preview = await this.#ask(`the preview of fixture ${id}`, () =>
      this.session.client.commands.previewFacts(id, facts),
    );
    const { previewHash } = preview;
    return { preview, recorded: await this.#write(`/api/fixtures/${id}/facts`, { facts, previewHash }) };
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
      throw new Error(`${what} was refused: ${code} ${JSON.stringify(facts)}`);
    }
    return decided.value;
  }
}
