// The routes about teams and competitions: see docs/guides/teams.md.
import { Type } from "typebox";
import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Id, pageOf, Sport, Text } from "../../contract/scalars.ts";
import { CompetitionAnswer, FormAnswer, Kit, NamesQuery, ShortName, TeamAnswer } from "./schemas.ts";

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
    summary: "The last results of a match's sides, and the standings of its competition",
    description:
      "Both count only the book's own results. Football has three points for a win, and other sports are " +
      "sorted by wins less losses. Goal difference breaks a tie, and then the goals do. A competition of " +
      "more than 64 teams has no standings.",
    params: IdParams,
    query: ReadQuery,
    answer: FormAnswer,
  },
  "PATCH /api/teams/:id": {
    ...ofTeam,
    summary: "Sets the short name or the colours of a team",
    body: closed({ shortName: Type.Optional(ShortName), colours: Type.Optional(Kit) }),
    secondPerson: null,
  },
  "POST /api/teams/:id/join": {
    ...ofTeam,
    summary: "Makes another team, or a new name, an alias of this one",
    description: "Send `otherId` or `name`. Two teams that have met cannot be joined.",
    body: closed({ otherId: Type.Optional(Id), name: Type.Optional(Text), reason: Text }),
    secondPerson: "ifRisky",
    waits: "aDay",
  },
  "POST /api/teams/:id/part": {
    ...ofTeam,
    summary:
      "Makes an alias, or the team's matches in one competition, a team of its own, and answers with it",
    description: "Send the alias as `name`, or the `competitionId`.",
    body: closed({ name: Type.Optional(Text), competitionId: Type.Optional(Id), reason: Text }),
    secondPerson: "ifRisky",
    waits: "aDay",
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
    waits: "aDay",
  },
} as const satisfies Routes;
