// A bet's picks as text for the month's export: once by their ids, and once by their names.

import type { BookState } from "../../all-features/book-state.ts";
import { ODDS_SCALE, outcomeKey } from "../../kernel/base/units.ts";
import type { ChangeContent, ChangedLeg } from "../changes/change.ts";
import { unlessDeleted } from "../changes/unless-deleted.ts";

export function picksOf(
  state: BookState,
  { bet, multiple }: ChangeContent,
): { picks: string; markets: string } {
  const legs: ChangedLeg[] =
    bet === undefined
      ? [...multiple!.legs!, ...(multiple!.places ?? [])]
      : [{ picks: [{ gameId: bet.gameId, outcome: bet.outcome! }], odds: bet.odds! }];
  return {
    picks: legs.map(({ picks, odds }) => `${picks.map(idOf).join(" & ")} @ ${odds / ODDS_SCALE}`).join(" | "),
    markets: legs.map(({ picks }) => picks.map((pick) => nameOf(state, pick)).join(" & ")).join(" | "),
  };
}

function idOf({ gameId, outcome }: ChangedLeg["picks"][number]): string {
  return `${gameId}/${outcome}`;
}

function nameOf({ games }: BookState, pick: ChangedLeg["picks"][number]): string {
  const text = unlessDeleted(() => games.get(pick.gameId))?.text;
  if (text === undefined) return idOf(pick);
  return `${text.question} / ${text.labels.find((_, place) => outcomeKey(place) === pick.outcome)}`;
}
