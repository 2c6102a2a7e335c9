// What a row of the audit log says about the house's money.

import { present } from "../base/present.ts";
import { type MinorUnits, trusted } from "../base/units.ts";
import type { AuditRow, HouseMovementView } from "../views.ts";

export type HouseMovement = Pick<HouseMovementView, "cause" | "amount" | "fixtureId" | "gameId" | "userId">;

/** The movement in a row that has the house's money before and after. */
export function notedMovement(cause: HouseMovement["cause"], record: AuditRow): HouseMovement | undefined {
  const { before, after, fixtureId, gameId, userId } = record;
  const amount = trusted<MinorUnits>(numberOf(after, "house") - numberOf(before, "house"));
  if (amount === 0 && cause !== "result") return undefined;
  return {
    cause,
    amount,
    ...present("fixtureId", fixtureId),
    ...present("gameId", gameId),
    ...present("userId", userId),
  };
}

/** The movement in a row about one game. */
export function gameMovement(
  cause: HouseMovement["cause"],
  { gameId }: AuditRow,
  amount: number,
): HouseMovement {
  return { cause, amount: trusted(amount), ...present("gameId", gameId) };
}

/** A number among the facts of a row, or 0. */
export function numberOf(facts: AuditRow["after"], name: string): number {
  const value = facts?.[name];
  return typeof value === "number" ? value : 0;
}
