// The route that records when a match really began: see docs/reference/betting-rules.md.
import { Type } from "typebox";
import { DryRunQuery, IdParams } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, PreviewHash, Text, Time } from "../../contract/scalars.ts";
import { FeedName } from "../fixtures/schemas.ts";

export const START_ROUTES = {
  "POST /api/fixtures/:id/start": {
    summary: "Records the real start: later bets are void, and a corrected start restores them",
    description:
      "The fixture gets this start, and shows it as `realStart`. Bets of a match that is offered in play " +
      "stand. No margin refuses the request. A file of results sends `file` as its `feed`. " +
      "docs/reference/betting-rules.md has the rules.",
    params: IdParams,
    query: DryRunQuery,
    body: closed({
      startsAt: Time,
      feed: Type.Optional(
        Type.With(FeedName, {
          description: "The feed whose source says so. It changes no start of a person",
        }),
      ),
      reason: Type.Optional(Text),
      previewHash: Type.Optional(PreviewHash),
    }),
    answer: closed({
      voided: Type.With(Count, { description: "Singles, legs and cash-outs that came after the start" }),
      restored: Type.With(Count, { description: "Singles and legs that stand again" }),
      sales: Type.Optional(
        Type.With(Count, {
          description: "Only in a dry run without hasMore: the cash-outs that it would undo",
        }),
      ),
      picks: Type.Optional(
        Type.With(Count, { description: "Only in a dry run: the members whose pick or joker it may change" }),
      ),
      hasMore: Type.Optional(
        Type.Literal(true, { description: "Only in a dry run, which counts the first 1000 singles" }),
      ),
      previewHash: Type.Optional(Type.String({ description: "Only in a dry run" })),
    }),
    access: "admin",
    scopes: ["feed"],
    staff: [],
    key: "optional",
    secondPerson: "ifRisky",
  },
} as const satisfies Routes;
