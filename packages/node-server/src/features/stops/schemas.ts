import { STOP_CAUSES } from "@quorumbook/betting-core/internal";
import { OPEN_LIST } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { closed, Id } from "../../contract/scalars.ts";

export const StopCause = Type.Enum(STOP_CAUSES, { description: OPEN_LIST });

export const StopAnswer = closed({
  cause: StopCause,
  owner: Type.Optional(
    Type.String({
      description:
        "A user's id, a feed's name, a file's hash, or `system`. It is absent if the book has not recorded it",
    }),
  ),
  reason: Type.Optional(Type.String({ description: "The text for people" })),
  requestId: Type.Optional(Type.With(Id, { description: "The request in the inbox that it waits for" })),
  fixtureId: Type.Optional(Id),
  gameIds: Type.Array(Id, { description: "The markets that it stops" }),
});
export type StopAnswer = Type.Static<typeof StopAnswer>;

export const RemainingStops = Type.Optional(
  Type.Array(StopAnswer, { description: "Only the response to a resume has it: the stops that remain" }),
);
