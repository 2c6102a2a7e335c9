// The fixtures that the page has read or received. Their markets are in the store of games.
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals";
import type { Fixture, Game } from "@quorumbook/client";
import { noteColours } from "../colours/crest.ts";
import type { GamesStore } from "./games.ts";

/** A goal that the page has seen fall, or seen taken back. */
export interface ScoreChange {
  /** 0 is the home side. */
  readonly side: number;
  readonly isTakenBack: boolean;
  /** The server's time in milliseconds. */
  readonly at: number;
}

export class FixturesStore {
  readonly #games: GamesStore;
  readonly #known = new Map<number, { readonly fixture: Fixture; readonly asOf: number }>();
  readonly #marketIds = new Set<number>();
  readonly #changes = signal(0);

  readonly #scoreChanges = signal<ReadonlyMap<number, ScoreChange>>(new Map());
  /** The last change of each match's score, by the id of its fixture. */
  readonly scoreChanges: ReadonlySignal<ReadonlyMap<number, ScoreChange>> = this.#scoreChanges;

  /** Earliest start first. */
  readonly all: ReadonlySignal<readonly Fixture[]> = computed(() => {
    void this.#changes.value;
    return Array.from(this.#known.values(), ({ fixture }) => fixture).sort(
      (a, b) => Date.parse(a.startsAt) - Date.parse(b.startsAt) || a.id - b.id,
    );
  });

  constructor(games: GamesStore) {
    this.#games = games;
  }

  find(id: number): Fixture | undefined {
    void this.#changes.value;
    return this.#known.get(id)?.fixture;
  }

  /** Like `find`, but the caller is not drawn again when any fixture changes. */
  peek(id: number | undefined): Fixture | undefined {
    return this.#known.get(id ?? 0)?.fixture;
  }

  isMarket(gameId: number): boolean {
    return this.#marketIds.has(gameId);
  }

  /** Stores a fixture with its markets, unless a newer state is stored. @param asOf its log index */
  put({ main, games, ...fixture }: Fixture & { readonly games?: readonly Game[] }, asOf: number): void {
    batch(() => {
      for (const game of games ?? (main ? [main] : [])) this.#games.put(game);
      if (asOf < (this.#known.get(fixture.id)?.asOf ?? 0)) return;
      for (const id of fixture.gameIds) this.#marketIds.add(id);
      this.#noteScore(fixture);
      noteColours(fixture);
      this.#known.set(fixture.id, { fixture, asOf });
      this.#changes.value = this.#changes.peek() + 1;
    });
  }

  /** Counts a market that was opened after its fixture. */
  addMarket({ id, fixtureId = 0 }: Game): void {
    const known = this.#known.get(fixtureId);
    if (!known || this.isMarket(id)) return;
    this.put({ ...known.fixture, gameIds: [...known.fixture.gameIds, id] }, known.asOf);
  }

  #noteScore({ id, live }: Fixture): void {
    const before = this.#known.get(id)?.fixture.live?.score;
    const side = live?.score.findIndex((goals, at) => goals !== before?.[at]) ?? -1;
    if (!live || !before || side < 0) return;
    const isTakenBack = (live.score[side] ?? 0) < (before[side] ?? 0);
    const change = { side, isTakenBack, at: Date.parse(live.at) };
    this.#scoreChanges.value = new Map(this.#scoreChanges.peek()).set(id, change);
  }
}
