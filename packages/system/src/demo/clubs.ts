// The clubs of the season in examples/season: the names that people say, and the colours of their shirts.
import type { DemoInfo } from "@quorumbook/client";

/** The name in the season's file, the short name, three letters, and two colours. */
const CLUBS = [
  ["AFC Bournemouth", "Bournemouth", "BOU", "#c8102e", "#1b1b1b"],
  ["Arsenal FC", "Arsenal", "ARS", "#d7141f", "#ffffff"],
  ["Aston Villa FC", "Aston Villa", "AVL", "#6b1236", "#96bfe6"],
  ["Brentford FC", "Brentford", "BRE", "#d20a11", "#ffffff"],
  ["Brighton & Hove Albion FC", "Brighton", "BHA", "#0b57b5", "#ffffff"],
  ["Burnley FC", "Burnley", "BUR", "#6c1d45", "#99d6ea"],
  ["Chelsea FC", "Chelsea", "CHE", "#0a4595", "#ffffff"],
  ["Crystal Palace FC", "Crystal Palace", "CRY", "#1b458f", "#c4122e"],
  ["Everton FC", "Everton", "EVE", "#14389a", "#ffffff"],
  ["Fulham FC", "Fulham", "FUL", "#1b1b1b", "#ffffff"],
  ["Liverpool FC", "Liverpool", "LIV", "#c8102e", "#f6eb61"],
  ["Luton Town FC", "Luton", "LUT", "#f47c20", "#0b2a5b"],
  ["Manchester City FC", "Manchester City", "MCI", "#6cabdd", "#1c2c5b"],
  ["Manchester United FC", "Manchester United", "MUN", "#d9231c", "#fbe122"],
  ["Newcastle United FC", "Newcastle", "NEW", "#241f20", "#ffffff"],
  ["Nottingham Forest FC", "Nottingham Forest", "NFO", "#d40f14", "#ffffff"],
  ["Sheffield United FC", "Sheffield United", "SHU", "#e0232f", "#1b1b1b"],
  ["Tottenham Hotspur FC", "Tottenham", "TOT", "#132257", "#ffffff"],
  ["West Ham United FC", "West Ham", "WHU", "#7a263a", "#1bb1e7"],
  ["Wolverhampton Wanderers FC", "Wolves", "WOL", "#fdb913", "#231f20"],
] as const;

export const CLUB_LOOKS: DemoInfo["clubs"] = Object.fromEntries(
  CLUBS.map(([, name, code, ...colours]) => [name, { code, colours }]),
);

export function shortName(club: string): string {
  return CLUBS.find(([name]) => name === club)?.[1] ?? club;
}
