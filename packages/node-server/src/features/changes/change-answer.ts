// An item of the list of changes, as clients see it.
import type { Book } from "@quorumbook/betting-core";
import {
  type Change,
  type ChangedLeg,
  changeIdOf,
  cursorOf,
  isSiteBook,
} from "@quorumbook/betting-core/internal";
import { oddsToWire } from "../../contract/odds.ts";
import { timeToWire } from "../../contract/times.ts";
import { unchanged } from "../../contract/unchanged.ts";
import type { ChangeAnswer } from "./schemas.ts";

/** @param presentId the book's id now */
export function changeAnswer(book: Book, change: Change, presentId: string): ChangeAnswer {
  const { position, index, at } = change;
  const content = unchanged(change.content);
  const { bet, money, multiple } = content;
  return {
    id: changeIdOf(book, presentId, change),
    cursor: cursorOf(book, presentId, position, content.type === "archiveDeleted" ? 0 : at),
    index,
    at: timeToWire(at),
    ...content,
    ...(money && money.balance < 0 && isSiteBook(book) && { money: { ...money, debt: 0 - money.balance } }),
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
