// The schemas of requests and answers about the archive.
import { Type } from "typebox";
import { closed, Count, Id, Text, Time } from "../../contract/scalars.ts";

export const ForgetBody = closed({ before: Time, reason: Text });

/** The archive as one node sees it. `segments` lacks the first `forgotten` ones. */
export const ArchiveAnswer = closed({
  nodeId: Type.String(),
  forgotten: Count,
  segments: Type.Array(
    closed({
      number: Id,
      hash: Type.String(),
      until: Time,
      bets: Count,
      here: Type.Boolean({ description: "Whether this node has an intact copy of it" }),
    }),
  ),
});
export type ArchiveAnswer = Type.Static<typeof ArchiveAnswer>;
