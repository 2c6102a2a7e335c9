// The stops as staff see them.

import type { BookState } from "../all-features/book-state.ts";
import { present } from "../kernel/base/present.ts";
import { type GameId, SYSTEM, trusted, type UnixMillis } from "../kernel/base/units.ts";
import { SINCE } from "../kernel/base/versions.ts";
import type { GameRecord } from "../kernel/games/game-record.ts";
import type { StopCause } from "../kernel/games/stop-cause.ts";
import { type FixtureRecord, isOver } from "../features/fixtures/fixtures-table.ts";
import { derivedStopsOn, FEED_SILENT, isSilenceDue } from "../features/fixtures/holds.ts";
import { gamesStoppedBy } from "../features/protections/stopped-markets.ts";
import { type Stop, stands } from "../features/stops/stop.ts";
import { storedStopsOfMatch, storedStopsOn } from "../features/stops/stored-stops.ts";
import {
  asEmergencyStop,
  olderEmergencyStop,
  olderStopsOfMarket,
  olderStopsOfMatch,
} from "../features/stopping/older-suspensions.ts";

/** One thing that keeps markets from taking bets. */
export interface StopView {
  readonly cause: StopCause;
  /** A user, a feed, a source, or `system` for the book itself. It is absent if an older version has not recorded it. */
  readonly owner?: string;
  /** The text for people. */
  readonly reason?: string;
  /** The request that waits, if that is the cause. */
  readonly requestId?: number;
  /** The markets that it stops, of those that were asked about. */
  readonly gameIds: readonly GameId[];
}

/** The emergency stop, while it stands. */
export interface EmergencyStopView {
  readonly since: UnixMillis;
  readonly reason: string;
  /** The users and keys that have pulled it. */
  readonly owners: readonly string[];
  /** The matches and the single markets that staff have resumed meanwhile. */
  readonly except: { readonly fixtureIds: readonly number[]; readonly gameIds: readonly GameId[] };
}

/** What stops markets. */
export interface BookStops {
  /** The stop that customers see comes first. The list is empty if the game is unknown, closed or has a result. */
  ofGame(gameId: GameId): StopView[];
  /** The stops of the match, and of each of its markets. */
  ofFixture(fixtureId: number): StopView[];
  /** The emergency stop, or undefined while none stands. */
  emergency(): EmergencyStopView | undefined;
  /** How many matches and games without a match are neither closed nor over. The emergency stop covers these. */
  onOffer(): { readonly fixtures: number; readonly gameIds: readonly GameId[] };
  /** How many of these have no other stop that somebody must end. @param byKey leaves out the matches that a person runs */
  underEmergencyAlone(byKey: boolean): { readonly fixtures: number; readonly games: number };
}

type Found = Omit<StopView, "gameIds">;

export function stopsOf(state: BookState): BookStops {
  return {
    ofGame: (gameId) => listed(state, [], [gameId]),
    ofFixture(fixtureId) {
      const fixture = state.fixtures.get(fixtureId);
      if (fixture === undefined || isOver(fixture)) return [];
      const stops =
        state.version < SINCE.stops ? olderOfMatch(state, fixture) : storedStopsOfMatch(state, fixture);
      return listed(state, stops.map(found), fixture.gameIds);
    },
    emergency() {
      const stop = emergencyOf(state);
      if (stop === undefined) return undefined;
      const { at, reason, owners, fixtures, games } = stop;
      return {
        since: trusted(at),
        reason,
        owners,
        except: { fixtureIds: fixtures, gameIds: games as GameId[] },
      };
    },
    onOffer() {
      const { scheduled, halfTime, postponed } = state.fixtures.orders.byState;
      return { fixtures: scheduled.size + halfTime.size + postponed.size, gameIds: gamesWithoutMatch(state) };
    },
    underEmergencyAlone(byKey) {
      const isAlone = (stops: readonly Stop[]): boolean =>
        stops.length === 1 && stops[0]?.cause === "emergency";
      const isAwaited = (id: number): boolean =>
        !state.games.isArchived(id) && state.decisionHooks.stops(state, state.games.get(id)!);
      let fixtures = 0;
      for (const [, fixture] of state.fixtures.entries()) {
        const isLeft = isOver(fixture) || (byKey && fixture.control === "hand");
        if (isLeft || !state.emergency.coversMatch(fixture.id)) continue;
        const { stops = [], gameIds } = fixture;
        const isAllAwaited = gameIds.length > 0 && gameIds.every(isAwaited);
        if (!isAllAwaited && !stops.some((stop) => stands(stop, state.at))) fixtures++;
      }
      const games = gamesWithoutMatch(state).filter(
        (id) => !isAwaited(id) && isAlone(storedStopsOn(state, state.games.get(id)!, undefined)),
      );
      return { fixtures, games: games.length };
    },
  };
}

function gamesWithoutMatch({ games }: BookState): GameId[] {
  const ids: GameId[] = [];
  for (let id = games.heldBefore(games.count + 1, true); id !== 0; id = games.heldBefore(id, true))
    if (isRunning(games.get(id))) ids.push(trusted(id));
  return ids.toReversed();
}

function listed(state: BookState, ofMatch: readonly Found[], gameIds: readonly GameId[]): StopView[] {
  const views = new Map(ofMatch.map((stop) => [JSON.stringify(stop), { ...stop, gameIds: [] as GameId[] }]));
  const requests = waitingDecisions(state);
  for (const id of gameIds) {
    const game = state.games.isArchived(id) ? undefined : state.games.get(id);
    if (game === undefined || !isRunning(game)) continue;
    for (const stop of stopsOn(state, game, requests)) {
      const key = JSON.stringify(stop);
      if (!views.has(key)) views.set(key, { ...stop, gameIds: [] });
      views.get(key)?.gameIds.push(id);
    }
  }
  return [...views.values()];
}

function stopsOn(state: BookState, game: GameRecord, requests: ReturnType<typeof waitingDecisions>): Found[] {
  const fixture = state.fixtures.of(game);
  const stored =
    state.version < SINCE.stops ? olderOfMarket(state, game) : storedStopsOn(state, game, fixture);
  const derived = derivedStopsOn(state, game).flatMap(({ cause = "oldPrices", reason }): Found[] => {
    if (cause !== "request") return [{ cause, owner: SYSTEM, ...present("reason", reason) }];
    const own = requests.filter(({ gameIds }) => gameIds().includes(game.text.id));
    return own.map(({ by }) => ({ cause, ...by, ...present("reason", reason) }));
  });
  return [
    ...(state.freezes.hasGame(game) ? [{ cause: "freeze", owner: SYSTEM } as const] : []),
    ...stored.map(found),
    ...(isSilenceDue(state, fixture, state.at)
      ? [found({ cause: "silentFeed", ...present("owner", fixture?.feed?.name), reason: FEED_SILENT })]
      : []),
    ...derived,
  ];
}

function waitingDecisions(state: BookState) {
  const authors = new Map([...state.approvals.entries()].map(([, { id, by }]) => [id, by]));
  return state.protections.all().map(({ by, protection }) => {
    let gameIds: number[] | undefined;
    return {
      by: "feed" in by ? { owner: by.feed } : { owner: authors.get(by.requestId) as string, ...by },
      gameIds: () => (gameIds ??= gamesStoppedBy(state, protection)),
    };
  });
}

function emergencyOf(state: BookState) {
  if (state.version >= SINCE.stops) return state.emergency.standing;
  const older = olderEmergencyStop(state);
  return older && asEmergencyStop(older);
}

function olderOfMatch(state: BookState, fixture: FixtureRecord, gameId = 0): Found[] {
  const stops = olderStopsOfMatch(state, fixture, olderEmergencyStop(state));
  return [
    ...stops.filter((stop) => stands(stop, state.at, gameId)),
    ...olderEmergency(state, fixture.id, gameId),
  ];
}

function olderOfMarket(state: BookState, game: GameRecord): Found[] {
  const [fixture, { id }] = [state.fixtures.of(game), game.text];
  const own = olderStopsOfMarket(state, game, olderEmergencyStop(state));
  return [...own, ...(fixture ? olderOfMatch(state, fixture, id) : olderEmergency(state, 0, id))];
}

function olderEmergency(state: BookState, fixtureId: number, gameId: number): Found[] {
  const stop = emergencyOf(state);
  if (stop === undefined || stop.fixtures.includes(fixtureId) || stop.games.includes(gameId)) return [];
  return [{ cause: "emergency", owner: stop.owners.join(", "), reason: stop.reason }];
}

function found({ cause, owner, reason }: Pick<Stop, "cause" | "owner" | "reason">): Found {
  return { cause, ...present("owner", owner), ...present("reason", reason) };
}

function isRunning(game: GameRecord | undefined): boolean {
  return game?.status === "open" || game?.status === "suspended";
}
