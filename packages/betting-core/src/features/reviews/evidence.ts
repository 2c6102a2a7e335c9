// What staff need to judge a person's profit, match by match. No command reads it, so it may change without a new version.

import type { BookState } from "../../all-features/book-state.ts";
import type { AuditView } from "../../all-features/declared.ts";
import { present } from "../../kernel/base/present.ts";
import { SYSTEM, trusted } from "../../kernel/base/units.ts";
import { type GameRecord, NONE } from "../../kernel/games/game-record.ts";
import { SPORT, sportOf } from "../../markets/sport.ts";
import { pricersOf } from "../pricers/pricers-table.ts";
import type { Steps } from "../positions/steps.ts";
import { countBefore, Reading } from "./reading.ts";
import { refundsOn } from "./refunds.ts";
import type { MatchEvidence, ProfitEvidence, WinEvidence } from "./views.ts";
import { picksOfWin, resultsOfPerson, winsToShow } from "./wins.ts";

/** The list of wins ends at either number. */
const WINS_MAX = 200;
const MATCHES_MAX = 40;
const REFUNDS_MAX = 25;
const RESULTS_MAX = 8;
const SETTLING: ReadonlySet<string> = new Set(["recordFacts", "settleGame", "resettleGame"]);
/** The shortest match includes its break, so the first half is less than half of it. */
const FIRST_HALF_SHARE = 0.4;
const MINUTE_MS = 60_000;

interface Match {
  readonly markets: readonly GameRecord[];
  readonly wonOn: Set<number>;
  readonly wins: WinEvidence[];
}

export function* evidenceOf(state: BookState, account: number): Steps<ProfitEvidence> {
  const reading = new Reading();
  const { results, given } = yield* resultsOfPerson(state, account, reading);
  const winners = winsToShow(results);
  const won = sum(winners.map(({ profit }) => profit));
  const byFirstMarket = new Map<number, Match>();
  let unlisted = won;
  for (const winner of winners.slice(0, WINS_MAX)) {
    if (byFirstMarket.size >= MATCHES_MAX) break;
    reading.unlessForgotten(() => {
      for (const [game, win] of picksOfWin(state, winner)) addWin(state, byFirstMarket, game, win);
      unlisted -= winner.profit;
    });
    yield;
  }
  const found = [...byFirstMarket.values()];
  const refunds = yield* refundsOn(
    state,
    found.map(({ markets }) => markets),
    reading,
  );
  const matches: MatchEvidence[] = [];
  for (const [place, match] of found.entries()) {
    const own = refunds[place]!;
    matches.push({
      ...describe(state, match, reading),
      refunded: sum(own.map(({ paid }) => paid)),
      refunds: own.slice(0, REFUNDS_MAX),
    });
    yield;
  }
  const spent = won - sum(results.map(({ profit }) => profit));
  return { won, unlisted, spent, given, matches, isComplete: reading.isComplete };
}

function addWin(
  { games, fixtures }: BookState,
  matches: Map<number, Match>,
  game: number,
  win: WinEvidence,
): void {
  const ids = fixtures.of(games.get(game)!)?.gameIds ?? [game];
  const match: Match = matches.get(ids[0]!) ?? {
    markets: ids.map((id) => games.get(id)!),
    wonOn: new Set(),
    wins: [],
  };
  match.wonOn.add(game);
  match.wins.push(win);
  matches.set(ids[0]!, match);
}

function describe(
  state: BookState,
  { markets, wonOn, wins }: Match,
  reading: Reading,
): Omit<MatchEvidence, "refunded" | "refunds"> {
  const fixture = state.fixtures.of(markets[0]!);
  const pricers = markets.map(({ text }) => pricersOf(state, text.id));
  const results = markets
    .filter(({ text }) => wonOn.has(text.id))
    .flatMap((game) =>
      (reading.unlessForgotten(() => resultsIn(state, game)) ?? []).map((row) => ({ game, row })),
    );
  const settlers = new Set(results.map(({ row }) => row.actor));
  return {
    ...present("fixtureId", fixture?.id),
    name: fixture?.name ?? markets[0]!.text.question,
    wins,
    pricedBy: pricers.includes(null) ? null : [...new Set(pricers.flatMap((each) => each!))],
    settledBy: [...settlers].filter((actor) => actor !== SYSTEM),
    ...present("earlyResult", results.map(({ game, row }) => earlyResultOf(state, game, row)).find(Boolean)),
  };
}

/** The audit rows of a market's result and corrections. Each is the last row of its entry. */
function resultsIn({ audit }: BookState, { rulings }: GameRecord): AuditView[] {
  return rulings.slice(-RESULTS_MAX).flatMap(({ index }) => {
    const row = audit.get(countBefore(audit.count, (each) => audit.get(each).index <= index));
    return row.index === index && SETTLING.has(row.action) ? [row] : [];
  });
}

function earlyResultOf(
  { fixtures }: BookState,
  game: GameRecord,
  { at, action, after }: AuditView,
): MatchEvidence["earlyResult"] {
  const fixture = fixtures.of(game);
  // A trader can move the start, but not the one that the feed has given.
  const start = fixture ? Math.max(fixture.startsAt, fixture.feed?.startsAt ?? 0) : game.text.startsAt;
  if (start === NONE) return undefined;
  const minutes = fixture ? SPORT[sportOf(fixture)].shortestMinutes : 0;
  const facts = after?.["facts"];
  const isOfHalf =
    action === "recordFacts"
      ? typeof facts === "string" && facts.startsWith("halfTime")
      : game.trading?.kind?.period === "firstHalf";
  const earliestEnd = start + Math.floor(minutes * (isOfHalf ? FIRST_HALF_SHARE : 1)) * MINUTE_MS;
  return at < earliestEnd ? { at, earliestEnd: trusted(earliestEnd) } : undefined;
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}
