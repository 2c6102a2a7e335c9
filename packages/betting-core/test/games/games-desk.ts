// The games and questions that the tests of this folder share.

import type { AuditView, BookEvent, CommandType } from "../../src/index.ts";
import { command, type Desk, deskWith, type Fields, prices } from "../contract/desk.ts";

export const QUOTED = { odds: prices(2, 3.5, 4) };

/** A game of three outcomes that has no fixture. */
export function game(more: Partial<Fields<"createGame">> = {}): Fields<"createGame"> {
  return { question: "Which?", category: "real", outcomes: ["Red", "Green", "Blue"], pricing: {}, ...more };
}

export function deskWithGame(more: Partial<Fields<"createGame">> = {}, config: object = {}): Desk {
  const desk = deskWith(undefined, config);
  desk.accept("createGame", game(more));
  return desk;
}

export function lastAudit({ book }: Desk): AuditView | undefined {
  return book.audit({ limit: 1 }).items[0];
}

/** The first `oddsChanged` that a command causes. */
export function oddsEvent<Type extends CommandType>(
  desk: Desk,
  type: Type,
  fields: Fields<Type>,
): BookEvent | undefined {
  return desk.apply(command(type, fields)).events.find((event) => event.type === "oddsChanged");
}
