// The ratings that an organiser gives: as a table of teams and points, or as any file of past results.
import { isOnlyPlaceholder, RATING_POINTS_MAX, teamKeyOf } from "@quorumbook/betting-core/internal";
import { findGrid, InputError, titleKey } from "@quorumbook/server-kit/text";
import { areTotals, areUnits, withoutCodeFences } from "../files/spreadsheet-habits.ts";
import { tableAsText } from "../files/table-as-text.ts";
import type { Listing, Sport } from "../match.ts";
import { DAY_MS } from "../pairing/evidence.ts";
import { withShape } from "../shape/with-shape.ts";
import { wireTime } from "../sync/book.ts";
import { Elo } from "./elo.ts";
import { playedIn, titleOf } from "./played.ts";

/** An item of `PUT /api/ratings`. */
export interface GivenRating {
  readonly name: string;
  readonly competition?: string;
  readonly points: number;
  readonly at?: string;
}

const TITLES = {
  name: ["team", "club", "country", "player", "name", "mannschaft", "equipo", "squadra"],
  points: ["rating", "elo", "elorating"],
};
/** A side that has not played for so long before the file's last result gets no rating. */
const ACTIVE_MS = 4 * 365 * DAY_MS;

/** Undefined if the file is not a table with the columns team and rating. @throws InputError for a wrong row */
export async function readRatingsTable(
  file: Uint8Array,
  competition?: string,
  encoding?: string,
): Promise<GivenRating[] | undefined> {
  const text = withoutCodeFences(await tableAsText(file, encoding));
  if (/^\s*([[{]|BEGIN:)/i.test(text)) return undefined;
  const placeOf = (cells: readonly string[], titles: readonly string[]): number =>
    titles.map((title) => cells.map(titleKey).indexOf(title)).find((place) => place >= 0) ?? -1;
  const grid = findGrid(text, (cells) =>
    Object.values(TITLES).every((titles) => placeOf(cells, titles) >= 0),
  );
  const [header, ...rows] = grid.rows ?? [];
  if (header === undefined) return undefined;
  const places = Object.values(TITLES).map((titles) => placeOf(header.cells, titles));
  const seen = new Set<string>();
  const teams = rows.filter(
    ({ cells }) => !areTotals(cells) && !areUnits([cells[places[0] ?? 0] ?? ""], cells),
  );
  return teams.map(({ number: row, cells }) => {
    const [name = "", written = ""] = places.map((place) => cells[place]);
    // Three digits behind a sign may be thousands.
    const points =
      /^\d+([.,]\d+)?$/.test(written) && !/^\d[.,]\d{3}$/.test(written)
        ? Math.round(Number(written.replace(",", ".")))
        : Infinity;
    const key = JSON.stringify(teamKeyOf(name, competition));
    if (isOnlyPlaceholder(name)) throw new InputError(`"${name}" is not the name of a team`, { row });
    if (seen.has(key)) throw new InputError(`${name} is there a second time`, { row });
    if (points > RATING_POINTS_MAX)
      throw new InputError(
        `"${written.slice(0, 80)}" must be a rating from 0 to ${RATING_POINTS_MAX}, such as 1650`,
        { row },
      );
    seen.add(key);
    return competition === undefined ? { name, points } : { name, competition, points };
  });
}

/** Each rating counts the side's results in the file, so the book adds only later ones. */
export function ratingsFromResults(listing: Listing, sport: Sport, now: number): GivenRating[] {
  const played = playedIn(withShape(listing, now), sport).filter(({ at }) => at <= now);
  const elo = new Elo(sport, played, new Map());
  const since = (played.at(-1)?.at ?? 0) - ACTIVE_MS;
  const ratings = new Map<string, GivenRating>();
  for (const { match, sides, at } of played.filter((one) => one.at >= since)) {
    for (const [place, side] of sides.entries()) {
      ratings.set(side, {
        name: match.participants[place] ?? "",
        competition: titleOf(match, listing),
        points: Math.min(RATING_POINTS_MAX, Math.max(0, Math.round(elo.strengthOf(side).points))),
        // The book may have the same match, with its time of day and in another zone.
        at: wireTime(at + (match.start?.isExact === true ? 0 : 1.5 * DAY_MS)),
      });
    }
  }
  return [...ratings.values()];
}
