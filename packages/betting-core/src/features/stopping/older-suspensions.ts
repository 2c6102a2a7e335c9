// Before version 10, a market or a match had one suspension, and only its words told who had made it. A server kept the
// emergency stop in a cluster record. This file reads both as stops, and the step to version 10 stores them so.
// That step opens nothing: a suspension whose owner is in doubt becomes a stop of staff, which only a person can end.

import type { BookState } from "../../all-features/book-state.ts";
import { SYSTEM } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type GameRecord, setTrading, STOP } from "../../kernel/games/game-record.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { FEED_SILENT } from "../fixtures/holds.ts";
import { AFTER_RESTORE, newStop, type Stop } from "../stops/stop.ts";
import type { EmergencyStop } from "../stops/stops-tables.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";

const RECORD = "stop";

interface Ids {
  readonly fixtures: readonly number[];
  readonly games: readonly number[];
}

/** The record of a server. Its own lists name what staff have resumed. */
export interface OlderEmergencyStop extends Ids {
  readonly at: number;
  /** It was last pulled right after this entry. */
  readonly index: number;
  /** What it has suspended shows one of these. */
  readonly reasons: readonly string[];
  readonly by?: readonly string[];
  /** These are somebody else's, although they show one of its reasons. */
  readonly earlier?: Ids;
  readonly isEnding?: true;
}

/** A stop whose end was interrupted stands no more, and what it has not reopened is left to staff. */
export function olderEmergencyStop({ clusterRecords }: BookState): OlderEmergencyStop | undefined {
  const text = clusterRecords.get(1)?.find(({ name }) => name === RECORD)?.text;
  if (text === undefined) return undefined;
  let stop: Partial<OlderEmergencyStop> | null;
  try {
    stop = JSON.parse(text) as typeof stop;
  } catch {
    // A program on the library can have used the name for a text of its own.
    return undefined;
  }
  const lists = [
    stop?.reasons,
    stop?.fixtures,
    stop?.games,
    stop?.by ?? [],
    ...Object.values(stop?.earlier ?? {}),
  ];
  const isStop = lists.every(Array.isArray) && [stop?.at, stop?.index].every(Number.isSafeInteger);
  return isStop && stop?.isEnding !== true ? (stop as OlderEmergencyStop) : undefined;
}

export function asEmergencyStop({
  at,
  reasons,
  by = [SYSTEM],
  fixtures,
  games,
}: OlderEmergencyStop): EmergencyStop {
  return { at, reason: reasons.at(-1) ?? "", owners: by, fixtures, games };
}

export function olderStopsOfMatch(
  state: BookState,
  { id, suspension, feed, gameIds }: FixtureRecord,
  emergency: OlderEmergencyStop | undefined,
): Stop[] {
  const stop = ((): Stop | undefined => {
    if (feed?.stop !== undefined)
      return olderStop(
        state,
        feed.stop === FEED_SILENT ? "silentFeed" : "feed",
        feed.stop || undefined,
        feed.name,
      );
    if (suspension === undefined || isOfEmergency(emergency, "fixtures", id, suspension.reason))
      return undefined;
    return ofStaffOrRestore(state, suspension.reason);
  })();
  if (stop === undefined) return [];
  if (suspension === undefined) return [{ ...stop, isLifted: true }];
  // The match's suspension has left its mark on every market, unless a person has resumed that one since.
  const except = gameIds.filter((gameId) => {
    const game = state.games.isArchived(gameId) ? undefined : state.games.get(gameId);
    return game?.result === null && game.status !== "closed" && (game.trading?.stop ?? 0) < STOP.fixture;
  });
  return [except.length === 0 ? stop : { ...stop, except }];
}

export function olderStopsOfMarket(
  state: BookState,
  game: GameRecord,
  emergency: OlderEmergencyStop | undefined,
): Stop[] {
  const fixture = state.fixtures.of(game);
  // A game without a trading state has not recorded whether a waiting request or a person suspended it.
  const strength = game.trading?.stop ?? STOP.hand;
  const isOwn = strength === STOP.hand || (strength === STOP.fixture && fixture?.suspension === undefined);
  const reason = game.reason ?? undefined;
  if (game.status !== "suspended" || !isOwn) return [];
  if (fixture !== undefined) return [olderStop(state, "staff", reason)];
  return isOfEmergency(emergency, "games", game.text.id, reason) ? [] : [ofStaffOrRestore(state, reason)];
}

/** The step to version 10. It changes no market's status, and leaves that to two sweeps. */
export function convertSuspensions(state: BookState, versionBefore: number): void {
  const { games, fixtures, clusterRecords, sweeps } = state;
  if (versionBefore >= SINCE.stops || state.version < SINCE.stops) return;
  const emergency = olderEmergencyStop(state);
  const ofMatches = [...fixtures.entries()]
    .filter(([, one]) => !isOver(one) && (one.suspension ?? one.feed?.stop) !== undefined)
    .map(([, fixture]) => [fixture, olderStopsOfMatch(state, fixture, emergency)] as const);
  for (const id of games.held) {
    const stops = olderStopsOfMarket(state, games.get(id) as GameRecord, emergency);
    if (stops.length === 0) continue;
    state.marketStops.put(id, stops);
    // Otherwise its closing time would count as a closing by hand.
    games.amend(id, (game) => setTrading(game, { stop: STOP.clock }));
  }
  for (const [fixture, stops] of ofMatches) {
    const feed = fixture.feed && amended(fixture.feed, { stop: undefined });
    fixtures.put(fixture.id, amended(fixture, { suspension: undefined, feed, stops: stops[0] && stops }));
  }
  const all = { next: 1, last: games.count };
  if (state.rules?.refuseImplausibleOdds === true && games.count > 0) sweeps.put(SWEEP.sureWins, all);
  if (emergency === undefined) return;
  state.emergency.set(asEmergencyStop(emergency), emergency.index + 1);
  clusterRecords.put(
    1,
    (clusterRecords.get(1) ?? []).filter(({ name }) => name !== RECORD),
  );
  if (games.count > 0) sweeps.put(SWEEP.emergency, all);
}

function isOfEmergency(
  stop: OlderEmergencyStop | undefined,
  list: keyof Ids,
  id: number,
  reason = "",
): boolean {
  return (
    stop?.reasons.includes(reason) === true && !stop[list].includes(id) && !stop.earlier?.[list]?.includes(id)
  );
}

function ofStaffOrRestore(state: BookState, reason: string | undefined): Stop {
  return reason === AFTER_RESTORE
    ? olderStop(state, "restore", reason, SYSTEM)
    : olderStop(state, "staff", reason);
}

/** It counts as older than the emergency stop, and than any entry. */
function olderStop(
  { at }: BookState,
  cause: Stop["cause"],
  reason: string | undefined,
  owner?: string,
): Stop {
  return newStop({ index: 0, at }, cause, owner, reason);
}
