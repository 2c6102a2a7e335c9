// What a trader should know about a fixture or its import. For reads only: no warning changes what the book does.

import { SINCE } from "../../kernel/base/versions.ts";
import { competitionKeyOf } from "../../markets/name-keys.ts";
import { sportOf } from "../../markets/sport.ts";
import { allowsSureWin, type Offer } from "../../markets/sure-win-together.ts";
import { asksWhoQualifies } from "../../markets/tie.ts";
import { fold } from "../../markets/word-search.ts";
import { isUnsafe } from "../../kernel/pricing/sure-win.ts";
import { strategyNamed } from "../../kernel/pricing/strategies.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import { standingOf } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { exposureView } from "../../kernel/games/game-view.ts";
import { isArbitrage } from "../../kernel/pricing/arbitrage.ts";
import { placesOf } from "../../markets/market-kind.ts";
import { type FixturePlan, FixturePlanner, type PassedOver } from "./fixture-planner.ts";
import { type MarketRecord, marketsOf } from "./markets-of.ts";
import { oddsByModel } from "./model-prices.ts";
import type { PutFixture } from "./put-fixture.ts";

/** The warnings about one fixture of an import. */
export interface ImportWarnings {
  readonly warnings: readonly (PassedOver | "duplicate" | "arbitrage")[];
  /** With `duplicate`: the `ref` of a fixture with the same participants that starts within 24 hours. */
  readonly duplicateOf?: string;
}

const DAY_MS = 24 * 3_600_000;

/** The last answer for each list of markets, with the odds and the score that it was for. A desk asks again and again. */
const sureWins = new WeakMap<
  FixtureRecord["gameIds"],
  { readonly asked: string; readonly isSure: boolean }
>();
const sides = new WeakMap<readonly string[], string>();

/** Starts a dry run at that time. The function answers each command as if the earlier ones had been applied. */
export function importWarnings(state: BookState, at: number): (command: PutFixture) => ImportWarnings {
  const planner = new FixturePlanner(state, at);
  const planned = new Map<string, FixtureRecord>();
  const refsBySides = new Map<string, Set<string>>();
  const nearby = nearbyIn(state);
  return (command) => {
    const plan = planner.plan(command);
    if ("code" in plan) return { warnings: [] };
    const { fixture } = plan;
    planned.set(fixture.ref, fixture);
    const refs = refsBySides.get(sidesOf(fixture)) ?? new Set();
    refsBySides.set(sidesOf(fixture), refs.add(fixture.ref));
    const isTwin = (other: FixtureRecord): boolean =>
      other.ref !== fixture.ref &&
      Math.abs(other.startsAt - fixture.startsAt) <= DAY_MS &&
      other.facts?.state !== "abandoned" &&
      other.facts?.state !== "postponed" &&
      sidesOf(other) === sidesOf(fixture) &&
      (state.version < SINCE.teams || groupOf(other) === groupOf(fixture));
    const twin =
      nearby(fixture).find((other) => !planned.has(other.ref) && isTwin(other)) ??
      [...refs].flatMap((ref) => planned.get(ref) ?? []).find(isTwin);
    const warnings: ImportWarnings["warnings"][number][] = [...plan.passedOver];
    if (twin !== undefined) warnings.push("duplicate");
    if (hasSureWin(state, plan)) warnings.push("arbitrage");
    return twin === undefined ? { warnings } : { warnings, duplicateOf: twin.ref };
  };
}

/** Whether the markets allow a sure win, alone or together, once the plan is carried out. */
export function hasSureWin(
  state: BookState,
  { fixture, markets = [], prices = [] }: Pick<FixturePlan, "fixture"> & Partial<FixturePlan>,
): boolean {
  const stored = state.fixtures.get(fixture.id);
  const isModelNew = stored?.model !== fixture.model;
  const newOdds = (game: MarketRecord) => prices.find(({ gameId }) => gameId === game.text.id)?.odds;
  const games = (stored === undefined ? [] : marketsOf(state, stored)).filter((game) => {
    const isStale = game.trading.stale === true || (isModelNew && game.trading.byModel === true);
    return (
      (game.status === "open" || game.status === "suspended") && (!isStale || newOdds(game) !== undefined)
    );
  });
  const added = markets.filter(({ byModel }) => !byModel);
  // The model's own prices allow no sure win.
  if (added.length + prices.length === 0 && games.every(({ trading }) => trading.byModel === true))
    return false;
  const isUnsafeAlone =
    games.some((game) => {
      const odds = newOdds(game);
      return odds === undefined
        ? exposureView(game).warnings.length > 0
        : isArbitrage(odds, game.trading.places);
    }) ||
    added.some(({ pricing, labels, kind }) =>
      isUnsafe(pricing, strategyNamed(pricing.strategy).open(pricing, labels.length), placesOf(kind)),
    );
  if (isUnsafeAlone) return true;
  // Odds that move with the stakes hold for the first small bet only, so only quoted ones are compared.
  const quoted: Offer[] = [
    ...games
      .filter(({ quotes }) => quotes !== null)
      .map((game) => ({ kind: game.trading.kind, odds: newOdds(game) ?? pricesOf(game).odds })),
    ...added.flatMap(({ kind, pricing: { odds } }) => (odds === undefined ? [] : [{ kind, odds }])),
    ...plannedByModel(state, fixture, markets, isModelNew),
  ];
  const standing = standingOf(fixture);
  const sport = sportOf(fixture);
  const { tie } = fixture;
  // The score of one leg does not say who wins a tie.
  const offers = quoted.filter(({ kind }) => tie === undefined || !asksWhoQualifies(kind, tie, sport));
  const asked = JSON.stringify([offers, standing, sport]);
  const last = sureWins.get(fixture.gameIds);
  const isSure = last?.asked === asked ? last.isSure : allowsSureWin(offers, standing, sport);
  sureWins.set(fixture.gameIds, { asked, isSure });
  return isSure;
}

/** The prices that the model is about to give before the match. A price by hand may not fit them. */
function plannedByModel(
  state: BookState,
  fixture: FixtureRecord,
  markets: FixturePlan["markets"],
  isModelNew: boolean,
): Offer[] {
  const { model } = fixture;
  const stored = state.fixtures.get(fixture.id);
  const repriced =
    isModelNew && stored !== undefined ? marketsOf(state, stored).map(({ trading }) => trading) : [];
  const kinds = [...repriced, ...markets].filter(({ byModel }) => byModel === true).map(({ kind }) => kind);
  if (model === undefined || kinds.length === 0 || standingOf(fixture) !== undefined) return [];
  return oddsByModel(state, model, kinds).map((odds, place) => ({
    kind: kinds[place] as Offer["kind"],
    odds,
  }));
}

/** Finds the fixtures with the same participants on a fixture's day and the days next to it. It reads each day once. */
function nearbyIn({ fixtures }: BookState): (fixture: FixtureRecord) => FixtureRecord[] {
  const days = new Map<number, Map<string, FixtureRecord[]>>();
  const on = (day: number): Map<string, FixtureRecord[]> => {
    const bySides = days.get(day) ?? new Map<string, FixtureRecord[]>();
    let next = days.has(day) ? undefined : fixtures.firstFrom(day * DAY_MS, 0);
    for (
      ;
      next !== undefined && next.startsAt < (day + 1) * DAY_MS;
      next = fixtures.firstFrom(next.startsAt, next.id + 1)
    ) {
      const same = bySides.get(sidesOf(next)) ?? [];
      same.push(next);
      bySides.set(sidesOf(next), same);
    }
    days.set(day, bySides);
    return bySides;
  };
  return (fixture) =>
    [-1, 0, 1].flatMap(
      (more) => on(Math.floor(fixture.startsAt / DAY_MS) + more).get(sidesOf(fixture)) ?? [],
    );
}

/** The women's match of two clubs is no duplicate of the men's. */
function groupOf({ competition }: FixtureRecord): string {
  return competitionKeyOf(competition).group;
}

/** The participants without their order, case and accents. */
function sidesOf({ participants }: FixtureRecord): string {
  if (!sides.has(participants)) sides.set(participants, participants.map(fold).sort().join("\n"));
  return sides.get(participants) as string;
}
