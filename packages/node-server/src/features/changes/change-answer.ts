// An item of the list of changes, as clients see it.
import type { Change, ChangedLeg } from "@quorumbook/betting-core/internal";
import { oddsToWire } from "../../contract/odds.ts";
import { timeToWire } from "../../contract/times.ts";
import { unchanged } from "../../contract/unchanged.ts";
import { cursorOf } from "./cursor.ts";
import type { ChangeAnswer } from "./schemas.ts";

/** @param presentId the book's id now */
export function changeAnswer(change: Change, presentId: string): ChangeAnswer {
  const { name, bookId = presentId, position, index, at } = change;
  const content = unchanged(change.content);
  const { bet, multiple } = content;
  return {
    id: `${bookId}-${name}`,
    cursor: cursorOf(presentId, position),
    index,
    at: timeToWire(at),
    ...content,
    ...(bet?.odds !== undefined && { bet: { ...bet, odds: oddsToWire(bet.odds) } }),
    ...(multiple?.legs && {
      multiple: {
        ...multiple,
        legs: multiple.legs.map(legAnswer),
        ...(multiple.places && { places: multiple.places.map(legAnswer) }),
      },
    }),
  };
}

function legAnswer({ picks, odds }: ChangedLeg) {
  return { picks: unchanged(picks), odds: oddsToWire(odds) };
}
