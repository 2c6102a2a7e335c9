// The routes about teams and competitions: see docs/guides/teams.md.
import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { Type } from "typebox";
import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Id, pageOf, Sport, Text } from "../../contract/scalars.ts";
import {
  CompetitionAnswer,
  FormAnswer,
  Kit,
  NamesQuery,
  RatingsAnswer,
  RatingsBody,
  RatingsQuery,
  ShortName,
  TeamAnswer,
} from "./schemas.ts";

const read = { access: "anyone", shared: true } as const;
const write = { access: "admin", scopes: [], staff: ["trader"], key: "optional" } as const;
const ofTeam = { ...write, params: IdParams, answer: TeamAnswer } as const;

export const TEAM_ROUTES = {
  "GET /api/teams": {
    ...read,
    summary: "Teams, oldest first",
    query: NamesQuery,
    answer: pageOf(TeamAnswer),
  },
  "GET /api/competitions": {
    ...read,
    summary: "Competitions, oldest first",
    query: NamesQuery,
    answer: pageOf(CompetitionAnswer),
  },
  "GET /api/fixtures/:id/form": {
    ...read,
    summary: "The last results of a match's sides, and the tables and the bracket of its season",
    description:
      "All count only the book's own results. A table has the points of its sport, or is " +
      "sorted by wins less losses. Goal difference breaks a tie, and then the goals do. A league of " +
      "more than 64 teams has no standings.",
    params: IdParams,
    query: ReadQuery,
    answer: FormAnswer,
  },
  "GET /api/ratings": {
    ...read,
    summary: "The given ratings and the results of a sport, from which imports and feeds guess prices",
    query: RatingsQuery,
    answer: RatingsAnswer,
  },
  "PUT /api/ratings": {
    ...write,
    summary: "Gives teams ratings",
    description:
      "A new name becomes a team. Guessed prices follow with the next import, or the next round of their feed.",
    body: RatingsBody,
    answer: closed({ changed: Type.Boolean() }),
    secondPerson: null,
  },
  "PATCH /api/teams/:id": {
    ...ofTeam,
    summary: "Sets the short name or the colours of a team",
    body: closed({
      shortName: Type.Optional(ShortName),
      colours: Type.Optional(Kit),
      ifUnchanged: IfUnchanged,
    }),
    secondPerson: null,
  },
  "POST /api/teams/:id/join": {
    ...ofTeam,
    summary: "Makes another team, or a new name, an alias of this one",
    description: "Send `otherId` or `name`. Two teams that have met cannot be joined.",
    body: closed({ otherId: Type.Optional(Id), name: Type.Optional(Text), reason: Text }),
    secondPerson: "ifRisky",
  },
  "POST /api/teams/:id/part": {
    ...ofTeam,
    summary:
      "Makes an alias, or the team's matches in one competition, a team of its own, and responds with it",
    description: "Send the alias as `name`, or the `competitionId`.",
    body: closed({ name: Type.Optional(Text), competitionId: Type.Optional(Id), reason: Text }),
    secondPerson: "ifRisky",
  },
  "PUT /api/competitions": {
    ...write,
    summary: "Says that a name is a competition of its own, or an alias of another",
    description:
      "With `sameAs`, the name becomes an alias of that competition. Without it, the name is one of its own.",
    body: closed({
      name: Text,
      sport: Type.Optional(Type.With(Sport, { description: "Default: football" })),
      sameAs: Type.Optional(Id),
      reason: Text,
    }),
    answer: CompetitionAnswer,
    secondPerson: "ifRisky",
  },
} as const satisfies Routes;
