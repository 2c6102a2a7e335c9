// A change of a game's times. Betting closes at the start, unless the game has a close of its own.
import { type Book, gameId } from "@quorumbook/betting-core";
import type { Static } from "typebox";
import { timeToWire } from "../../contract/times.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { Edit } from "../edits/edit.ts";
import type { RescheduleBody } from "./schemas.ts";

type Body = Static<typeof RescheduleBody>;
type Times = Omit<Body, "ifUnchanged">;

export function timesEdit(book: Book, id: number, { ifUnchanged: seen, ...wanted }: Body): Edit<Times> {
  const { startsAt, closesAt } = book.game(gameId(id)) ?? {};
  const current = {
    startsAt: startsAt && timeToWire(startsAt),
    closesAt: closesAt === startsAt ? null : closesAt && timeToWire(closesAt),
  };
  return { seen, wanted, current, whole: ["startsAt", "closesAt"] };
}

/** The fields of `rescheduleGame`. */
export function rescheduling(id: number, { startsAt, closesAt, reason }: Times) {
  return {
    gameId: gameId(id),
    ...(startsAt !== undefined && { startsAt: wireTime(startsAt, "/startsAt") }),
    ...(closesAt !== undefined && { closesAt: wireTime(closesAt, "/closesAt") }),
    reason,
  };
}
