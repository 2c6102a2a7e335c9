// Matches with eleven markets each, as an import would bring them.
import type { NewFixture } from "@quorumbook/client";
import type { Call } from "./rest.ts";

export const HOUR_MS = 3_600_000;

let matches = 0;

export interface Match {
  readonly fixtureId: number;
  /** Result, total 3.5, total 2.25, and so on: the order of `matchOf`. */
  readonly gameIds: readonly [number, number, number, ...number[]];
}

export function inHours(hours: number): string {
  return new Date(Date.now() + hours * HOUR_MS).toISOString();
}

/** A time zone in which it is about noon now, so that "today" means the same whenever a test runs. */
export function noonZone(): string {
  const behind = new Date().getUTCHours() - 12;
  return `Etc/GMT${behind < 0 ? "" : "+"}${behind}`;
}

export function matchOf(
  home: string,
  away: string,
  more: Partial<NewFixture> = {},
  result = [1.95, 3.6, 4.1],
): NewFixture {
  const priced = (...odds: number[]) => ({ pricing: { odds, margin: 20_000 } });
  const [h = 0, d = 0, a = 0] = result.map((odds) => 1 / odds);
  const byChance = (...chances: number[]) =>
    priced(...chances.map((chance) => Math.max(101, Math.floor(100 / chance)) / 100));
  return {
    ref: `${process.pid}-${++matches}`,
    competition: "Premier League",
    participants: [home, away],
    startsAt: inHours(3),
    markets: [
      { type: "1x2", ...priced(...result) },
      { type: "total", line: 3.5, ...priced(3, 1.36) },
      { type: "total", line: 2.25, ...priced(1.8, 2) },
      { type: "total", line: 1.5, ...priced(1.25, 3.75) },
      { type: "doubleChance", ...byChance(h + d, h + a, d + a) },
      { type: "drawNoBet", ...byChance(h / (1 - d), a / (1 - d)) },
      { type: "bothScore", ...priced(1.73, 2.05) },
      { type: "handicap", line: -0.5, ...byChance(h, d + a) },
      { type: "handicap", line: -1, ...priced(2.6, 1.5) },
      { type: "correctScore", line: 1, ...priced(12, 13, 8, 7, 1.5) },
      { type: "1x2", period: "firstHalf", ...priced(2.5, 2.2, 4.5) },
    ],
    ...more,
  };
}

export async function importMatches(
  call: Call,
  fixtures: readonly NewFixture[],
): Promise<[Match, ...Match[]]> {
  const { items } = await call<{ items: [Match, ...Match[]] }>("POST", "/api/fixtures", { fixtures });
  const refused = items.find((item) => item.gameIds === undefined);
  if (refused) throw new Error(`a fixture was refused: ${JSON.stringify(refused)}`);
  return items;
}

/** 300 matches of 600 clubs in 20 competitions. */
export async function importLongDay(call: Call): Promise<Match[]> {
  await call("POST", "/api/admin/bankroll", { amount: 100_000_000, reason: "a long day" });
  const club = (n: number) => `${(n * 2_654_435_761).toString(36)} ${["United", "Town", "Rovers"][n % 3]}`;
  const day = Array.from({ length: 300 }, (_, n) =>
    matchOf(
      club(n + 1),
      club(n + 1_000),
      { competition: `League ${n % 20}`, startsAt: inHours(1 + (n % 8)) },
      [(150 + (n % 47)) / 100, (300 + (n % 61)) / 100, (330 + (n % 71)) / 100],
    ),
  );
  const parts = [];
  for (let from = 0; from < day.length; from += 50)
    parts.push(...(await importMatches(call, day.slice(from, from + 50))));
  return parts;
}
