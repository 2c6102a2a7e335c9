// A postponed match has had no new date for 48 hours, so its stakes go back. It is abandoned, unless it has picks.

import { present } from "../../kernel/base/present.ts";
import { SYSTEM } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { returnStakes } from "./lacking-facts.ts";
import { hasPicks, type MarketRecord } from "./markets-of.ts";
import type { MarketRequest } from "./put-fixture.ts";
import { recordFacts } from "./record-facts.ts";

const WHY = { actor: SYSTEM, reason: "postponed for 48 hours without a new start" };

export function lapse(state: BookState, fixtureId: number): void {
  if (state.version >= SINCE.picksOutlastMarkets && hasPicks(state, fixtureId))
    lapseMarkets(state, state.fixtures.get(fixtureId) as FixtureRecord);
  else recordFacts.decide(state, { type: "recordFacts", ...WHY, fixtureId, facts: { state: "abandoned" } });
}

/** Voids the markets and takes them off the fixture, which then is like one that never had any. */
function lapseMarkets(state: BookState, fixture: FixtureRecord): void {
  const { games, counters } = state;
  const { id: fixtureId, gameIds, tieMarkets, feed, guess } = fixture;
  const before = { facts: "postponed", house: counters.house };
  const unsettled = gameIds
    .flatMap((id) => (games.isArchived(id) ? [] : (games.get(id) as MarketRecord)))
    .filter(({ result }) => result === null);
  const waiting = amended(fixture, {
    awaitsDate: true,
    lapsedOffer: gameIds.length === 0 ? fixture.lapsedOffer : unsettled.map(requestOf),
    gameIds: [],
    tieMarkets: tieMarkets && [],
    feed: feed && { ...feed, markets: [] },
    guess: guess && { ...guess, markets: [] },
  });
  const paid = returnStakes(state, unsettled);
  state.fixtures.put(fixtureId, waiting);
  state.events.push({ type: "fixtureChanged", fixtureId });
  if (unsettled.length === 0) return;
  const after = { facts: "postponed", settled: unsettled.length, resettled: 0, paid, house: counters.house };
  state.note("recordFacts", { ...WHY, fixtureId, before, after });
  state.emitBook();
}

function requestOf({ trading, text }: MarketRecord): MarketRequest {
  const { strategy, prior } = text.pricing;
  const own = strategy === "quoted" ? { odds: [...text.virtual] } : { strategy, ...present("prior", prior) };
  return { ...trading.kind, pricing: trading.byModel === true ? {} : own };
}
