// The real fixtures of a season, and when the demonstration plays them.
import { readFile } from "node:fs/promises";
import { fitMatch, type ModelSource } from "@quorumbook/betting-core";
import { readTable } from "@quorumbook/server-kit";
import { productFile } from "../lib/program-files.ts";
import { shortName } from "./clubs.ts";
import { MATCH_MS } from "./play-match.ts";

export interface Pairing {
  readonly sides: readonly [string, string];
  /** Of home, draw and away, in basis points. */
  readonly chances: readonly number[];
  /** From 1. */
  readonly round: number;
  /** Since the season began. It is a whole minute, because the page shows no seconds. */
  readonly kickOffMs: number;
}

export const MATCHES_A_ROUND = 10;
/** With a kick-off this often, about eight matches are live at any moment. */
const KICK_OFF_EVERY_MS = 45_000;
export const ROUND_MS = MATCHES_A_ROUND * KICK_OFF_EVERY_MS;
const MINUTE_MS = 60_000;
const SEASON_FILE = productFile("demo-season.csv", "examples/season/premier-league-2023-24-prior.csv");

/** The matches in the order of their kick-offs. No club plays two at once. */
export async function readSeason(): Promise<Pairing[]> {
  const required = ["home", "away", "p_home_bp", "p_draw_bp", "p_away_bp"] as const;
  const { rows } = await readTable(await readFile(SEASON_FILE), { required, others: "ignore" });
  const waiting = rows.map(({ cells }) => ({
    sides: [shortName(cells.home), shortName(cells.away)] as const,
    chances: [cells.p_home_bp, cells.p_draw_bp, cells.p_away_bp].map(Number),
  }));
  const freeAt = new Map<string, number>();
  const season: Pairing[] = [];
  for (let slot = 0; waiting.length > 0; slot++) {
    const kickOffMs = Math.ceil((slot * KICK_OFF_EVERY_MS) / MINUTE_MS) * MINUTE_MS;
    const next = waiting.findIndex(({ sides }) =>
      sides.every((club) => (freeAt.get(club) ?? 0) <= kickOffMs),
    );
    for (const match of next < 0 ? [] : waiting.splice(next, 1)) {
      for (const club of match.sides) freeAt.set(club, kickOffMs + MATCH_MS);
      season.push({ ...match, kickOffMs, round: Math.floor(season.length / MATCHES_A_ROUND) + 1 });
    }
  }
  return season;
}

/** The goals that the match model expects of each side at these chances. */
export function expectedGoalsOf({ chances }: Pairing): readonly [number, number] {
  const from = [{ type: "1x2", odds: chances.map((bp) => Math.round(100_000_000 / bp)) }];
  const model = fitMatch({ from } as ModelSource);
  if (model === undefined)
    throw new Error(`the match model has no fit for the chances ${chances.join(", ")}`);
  return [Math.round(model.home * 100) / 100, Math.round(model.away * 100) / 100];
}
