// The address of each list of matches. The list has no other state, so whatever it shows can be linked to.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Sport } from "@quorumbook/client";
import { ANY_TIME } from "./match-day.ts";

export interface Filter {
  /** A day, or a stage. */
  readonly when?: number | "live" | "over" | undefined;
  readonly sport?: Sport | undefined;
  readonly competition?: string | undefined;
}

const STAGE_PATHS = { live: "/live", over: "/results" } as const;

/** A competition stands in the query, because names such as "2.Liga 2026/27" make no path that every proxy passes on. */
export function listAddress({ when, sport, competition }: Filter, search: string): string {
  const own = typeof when === "string" ? STAGE_PATHS[when] : search && "/search";
  const query = new URLSearchParams({
    ...(search && { q: search }),
    ...(own && sport && { sport: slugOf(sport) }),
    ...(competition !== undefined && { competition }),
    ...(typeof when === "number" && { day: dayText(when) }),
  }).toString();
  return (own || (sport ? `/sports/${slugOf(sport)}` : "/matches")) + (query && `?${query}`);
}

/** What makes no sense in an address is left out, so a damaged link still shows matches. */
export function readListAddress(path: string, queryText: string): { filter: Filter; search: string } {
  const query = new URLSearchParams(queryText);
  const [, first, second] = path.split("/");
  const stage = (["live", "over"] as const).find((known) => STAGE_PATHS[known] === `/${first}`);
  return {
    filter: {
      when: stage ?? readDay(query.get("day")),
      sport: (Object.keys(SPORT) as Sport[]).find(
        (sport) => slugOf(sport) === (second || query.get("sport")),
      ),
      competition: query.get("competition") ?? undefined,
    },
    search: query.get("q") ?? "",
  };
}

function slugOf(sport: Sport): string {
  return sport.replace(/[A-Z]/g, "-$&").toLowerCase();
}

/** The date of the reader's midnight. */
function dayText(day: number): string {
  if (day === ANY_TIME) return "any";
  return new Date(day - new Date(day).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

function readDay(text: string | null): number | undefined {
  if (text === "any") return ANY_TIME;
  return (/^\d{4}-\d\d-\d\d$/.test(text ?? "") && Date.parse(`${text}T00:00`)) || undefined;
}
