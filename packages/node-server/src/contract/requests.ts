// The parts of requests that many routes share. A field that no schema names is refused, not ignored.
import { Type } from "typebox";
import { closed, flag, Id, Time } from "./scalars.ts";

export const Consistency = Type.Optional(
  Type.Enum(["linearizable"], { description: "A ReadIndex read instead of one from the local replica" }),
);
export const paging = {
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 200, default: 50 })),
  cursor: Type.Optional(
    Type.String({ pattern: "^[1-9][0-9]{0,14}$", description: "the nextCursor of the previous page" }),
  ),
};

export const ReadQuery = closed({ consistency: Consistency });
export const PreviewQuery = closed({
  consistency: Consistency,
  multiples: Type.Optional(
    Type.Enum(["optional"], {
      description:
        "If counting the accumulators takes over five seconds, respond with `multiplesUncounted` instead of `overloaded`",
    }),
  ),
});
export const PageQuery = closed({ ...paging, consistency: Consistency });
export const To = Type.Optional(Type.With(Time, { description: "Only what is older than this time" }));
export const NoQuery = closed({});
export const IdParams = closed({ id: Id });

/** A request may leave this body out. */
export const EmptyBody = closed({});
export const DryRunQuery = closed({ dryRun: flag("a preview that changes nothing") });
