// Markets that a final result leaves open. They wait for the facts that they lack, and become void if none come.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { type GameId, SYSTEM, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import { decisionFor } from "../../kernel/settlement/decision.ts";
import { giveResult, paidUnder } from "../../kernel/settlement/game-settlement.ts";
import { factsText } from "../../markets/facts.ts";
import { allGraded } from "../../markets/score-grades.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { followsTie, isLoneLeg, restOfTie } from "../fixtures/tie-markets.ts";
import { gradesOf, type Lack, lackOf, marketsGradedBy } from "./market-grades.ts";
import type { MarketRecord } from "./markets-of.ts";
import type { FixtureView, LackingView } from "./views.ts";

/** The desk has this long from the entry that tells it. That covers a weekend. */
const WAIT_HOURS = 72;

/** When the markets that lack these things become void. The rest of a tie may take any time. */
export function voidsAtOf(
  { voidsAt }: FixtureRecord,
  lacks: readonly Lack[],
  at: number,
): UnixMillis | undefined {
  return lacks.some(isMissingFact)
    ? (voidsAt ?? trusted<UnixMillis>(at + WAIT_HOURS * 3_600_000))
    : undefined;
}

/** Voids the markets that still lack facts. They go on following the facts, so later ones settle them. */
export function voidLacking(state: BookState, fixture: FixtureRecord): void {
  const { id: fixtureId, facts, voidsAt = 0 } = fixture;
  const { house } = state.counters;
  // The markets on a tie have the time of its latest result, and not that of a leg which lacks something else.
  const isTieDue = restOfTie(state, fixture).every((other) => (other.voidsAt ?? 0) <= voidsAt);
  const lacking = marketsGradedBy(state, fixture)
    .filter((game) => isTieDue || !followsTie(state.fixtures.of(game), game))
    .filter((game) => game.result === null && isMissingFact(gradesOf(state, game, fixture).lacks));
  const paid = returnStakes(state, lacking);
  state.fixtures.put(fixtureId, amended(fixture, { voidsAt: undefined }));
  if (lacking.length === 0) return;
  emitTieChanged(state, fixture, lacking);
  const text = facts && factsText(facts);
  state.note("recordFacts", {
    actor: SYSTEM,
    fixtureId,
    reason: `markets lacked facts for ${WAIT_HOURS} hours after the result`,
    before: { facts: text, house },
    after: { facts: text, settled: lacking.length, resettled: 0, paid, house: state.counters.house },
  });
  state.emitBook();
}

/** Voids markets that have no result. @returns the sum of their stakes */
export function returnStakes(state: BookState, games: readonly MarketRecord[]): number {
  let paid = 0;
  for (const game of games) {
    const decision = decisionFor(game, allGraded(game.staked.length, "void"));
    const stakes = paidUnder(state, game, decision);
    giveResult(state, game, decision, stakes, true);
    paid += stakes;
  }
  return paid;
}

/** Says that the fixture has changed, and each other one of its tie that has one of these markets. */
export function emitTieChanged(
  { events }: BookState,
  fixture: FixtureRecord,
  games: readonly MarketRecord[],
): void {
  for (const fixtureId of new Set([fixture.id, ...games.map(({ trading }) => trading.fixture)]))
    events.push({ type: "fixtureChanged", fixtureId });
}

/** The markets of a finished fixture that have no result. */
export function waitingMarketsOf({ games }: BookState, fixture: FixtureRecord): MarketRecord[] {
  const mayWait = (fixture.voidsAt ?? fixture.tie) !== undefined || isLoneLeg(fixture);
  if (!isOver(fixture) || !mayWait) return [];
  return fixture.gameIds
    .filter((id) => !games.isArchived(id))
    .map((id) => games.get(id) as MarketRecord)
    .filter(({ result }) => result === null);
}

export function lackingView(
  state: BookState,
  fixture: FixtureRecord,
): Pick<FixtureView, "lacking" | "voidsAt"> {
  const lacking = waitingMarketsOf(state, fixture).map(
    (game): LackingView => ({
      gameId: trusted<GameId>(game.text.id),
      lacks: "tie",
      ...lackOf(gradesOf(state, game, fixture)),
    }),
  );
  const isTimed = lacking.some(({ lacks }) => isMissingFact(lacks));
  if (!isTimed) return lacking.length === 0 ? {} : { lacking };
  // The result that leaves a tie without a winner may be that of another leg.
  const timed = [fixture, ...restOfTie(state, fixture)].find(({ voidsAt }) => voidsAt !== undefined);
  return { lacking, ...present("voidsAt", timed?.voidsAt) };
}

function isMissingFact(lack: Lack | undefined): boolean {
  return lack !== undefined && lack !== "tie";
}
