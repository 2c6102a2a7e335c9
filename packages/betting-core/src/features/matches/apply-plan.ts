// Carries out what the planner has decided for a fixture. The caller writes the audit row.

import type { UserId } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { isReported, timesOf } from "../fixtures/fixture-life.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { type GameRecord, setTrading, STOP } from "../../kernel/games/game-record.ts";
import { openGame } from "../../kernel/games/create-game.ts";
import { followFixture, storeFixture } from "../fixtures/follow-fixture.ts";
import { moveGame } from "./reschedule-game.ts";
import { applyPrices } from "../prices/set-prices.ts";
import { stopGame } from "../../kernel/games/stops.ts";
import { carryNames } from "../teams/carry-names.ts";
import { changesSport } from "./changed-sport.ts";
import { renameMarkets } from "./fixture-names.ts";
import type { FixturePlan } from "./fixture-planner.ts";
import { marketsOf } from "./markets-of.ts";
import { leaveOutNonRunners } from "./non-runners.ts";
import type { NewMarket } from "./plan-market.ts";

export function applyPlan(
  state: BookState,
  { fixture, markets, prices }: Pick<FixturePlan, "fixture" | "markets" | "prices">,
  actor: UserId,
): void {
  const old = state.fixtures.get(fixture.id);
  if (old !== undefined) {
    moveMarkets(state, old, fixture);
    renameMarkets(state, old, fixture);
    if (changesSport(state, old, fixture)) carryNames(state, old, sportOf(fixture));
  }
  const isModelNew = fixture.model !== undefined && fixture.model !== old?.model;
  const dated = state.rules?.risk !== undefined && { modelAt: state.at };
  const stored = isModelNew ? amended(fixture, { ...dated, modelConfirmedAt: undefined }) : fixture;
  const outdates = isModelNew || changesSport(state, old, fixture);
  storeFixture(state, stored, ({ trading }) => outdates && trading?.byModel === true);
  for (const market of markets) openMarket(state, fixture, market);
  for (const each of prices) applyPrices(state, { ...each, actor });
  state.events.push({ type: "fixtureChanged", fixtureId: fixture.id });
  if (markets.length > 0) state.emitBook();
}

function moveMarkets(state: BookState, old: FixtureRecord, fixture: FixtureRecord): void {
  const { version } = state;
  // Once play is reported, a new start is only a label.
  const isMoved =
    old.startsAt !== fixture.startsAt && (version < SINCE.reportBeginsPlay || !isReported(fixture));
  const endsAlike = (["inPlay", "closesAt", "provisional"] as const).every(
    (name) => old[name] === fixture[name],
  );
  if (!isMoved && endsAlike) return;
  // From version 3 on, markets open and close when the fixture is stored.
  const opens = version < SINCE.marketsFollowFixture && fixture.facts?.state !== "postponed";
  for (const game of marketsOf(state, old)) {
    if (game.result === null)
      moveGame(state, game, timesOf(fixture, version), opens ? STOP.clock : STOP.none);
  }
}

/** A new market follows all that has happened to its fixture. */
function openMarket(state: BookState, fixture: FixtureRecord, market: NewMarket): void {
  const { games } = state;
  const { id } = openGame(state, market).text;
  const game = (): GameRecord => games.get(id) as GameRecord;
  if (market.byModel)
    games.amend(id, (record) => setTrading(record, { byModel: true, awaitsModel: true, stale: true }));
  if (fixture.facts?.state === "postponed") stopGame(state, game(), "closed", STOP.clock);
  if (state.version < SINCE.marketsFollowFixture) return;
  const { suspension } = fixture;
  if (suspension !== undefined) stopGame(state, game(), "suspended", STOP.fixture, suspension.reason);
  leaveOutNonRunners(state, fixture, game());
  followFixture(state, game());
}
