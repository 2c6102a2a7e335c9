// A match day for the pictures: matches of a real season, prices that have moved, and a bettor with some bets.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { stepOdds } from "../../src/format/odds.ts";
import { HOUR_MS, importMatches, type Match, matchOf } from "../browser/support/matches.ts";
import type { Call } from "../browser/support/rest.ts";

/** Starts, in hours after the last full hour. */
const STARTS = [-0.5, 3, 3, 3, 3, 5.5, 8, 26, 26, 28.5, 56, 72.5, 75, 75, 75, 75, 77.5, 98];
/** The steps on the ladder that the home price of the pictured match takes. */
const STEPS = [1, 1, -1, -1, -1, -1, 1, -1, -1] as const;

/** @returns the match that has a picture of its own */
export async function fillBook(admin: Call, bettor: Call): Promise<Match> {
  const hour = Math.floor(Date.now() / HOUR_MS);
  const season = readSeason().slice(0, STARTS.length);
  await admin("POST", "/api/admin/bankroll", { amount: 5_000_000, reason: "season start" });
  const matches = await importMatches(
    admin,
    season.map(({ home, away, odds }, at) => {
      const startsAt = new Date((hour + (STARTS[at] ?? 0)) * HOUR_MS).toISOString();
      return matchOf(home, away, { startsAt, inPlay: true }, odds);
    }),
  );
  const [, pictured, , suspended] = matches;
  if (!pictured || !suspended) throw new Error("the season has too few matches");
  await bettor("POST", "/api/deposits", { amount: 20_000 });
  for (const [at, { gameIds }] of [...matches.slice(0, 8).entries()].reverse()) {
    const bet = { gameId: gameIds[at % 3 === 2 ? 2 : 0], outcome: "opt1", stake: 500 + at * 500 };
    await bettor("POST", "/api/bets", { ...bet, odds: 2, accept: "any" });
  }
  let [home = 2, draw = 3, away = 4] = season[1]?.odds ?? [];
  for (const step of STEPS) {
    [home, away] = [stepOdds(home, step), stepOdds(away, step > 0 ? -1 : 1)];
    await admin("PUT", `/api/games/${pictured.gameIds[0]}/prices`, { odds: [home, draw, away] });
  }
  await admin("POST", `/api/fixtures/${suspended.fixtureId}/suspend`, { reason: "Team news" });
  return pictured;
}

/** examples/season/README.md says where the chances come from. The prices are some 5 % shorter than fair. */
function readSeason(): { home: string; away: string; odds: number[] }[] {
  const file = resolve(import.meta.dirname, "../../../../examples/season/premier-league-2023-24-prior.csv");
  const [, ...rows] = readFileSync(file, "utf8").trim().split("\n");
  return rows.map((row) => {
    const [, home = "", away = "", ...chances] = row.replaceAll(/ FC|AFC /g, "").split(",");
    return { home, away, odds: chances.map((basisPoints) => stepOdds(9_600 / Number(basisPoints), -1)) };
  });
}
