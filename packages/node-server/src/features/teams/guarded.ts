// The routes in `contract.ts` that can need a second admin.
import type { GuardedRoutes, Scene } from "../approvals/guarded.ts";
import type { TEAM_ROUTES } from "./contract.ts";
import { tryCommand } from "../approvals/checks.ts";

export const GUARDED_TEAMS: GuardedRoutes<typeof TEAM_ROUTES> = {
  "POST /api/teams/:id/join": {
    risks: ({ params, body }, scene) => ({
      settle: `${body.name ?? teamName(scene, body.otherId)} would be ${teamName(scene, params.id)}, and its results would settle that team's matches.`,
    }),
    waits: "aDay",
    check: ({ params, body }, scene) => tryCommand(scene, "joinTeams", { teamId: params.id, ...body }),
    stops: null,
    holds: null,
    summary: ({ params, body }, scene) => ({
      title: "Merge two teams",
      values: [["Team", teamName(scene, params.id), body.name ?? teamName(scene, body.otherId)]],
    }),
  },
  "POST /api/teams/:id/part": {
    risks: ({ params }, scene) => ({
      bankroll: `${teamName(scene, params.id)} would be two teams, and picks on them could be combined.`,
    }),
    waits: "aDay",
    check: ({ params, body }, scene) => tryCommand(scene, "partTeam", { teamId: params.id, ...body }),
    stops: null,
    holds: null,
    summary: ({ params, body: { name, competitionId } }, scene) => ({
      title: "Split a team",
      subject: teamName(scene, params.id),
      values: [
        ["Becomes a team of its own", name],
        [
          "In the competition",
          competitionId === undefined ? undefined : competitionName(scene, competitionId),
        ],
      ],
    }),
  },
  "PUT /api/competitions": {
    // A new competition of its own needs nobody else, because any import can bring one.
    risks({ body: { sport = "football", name, sameAs } }, { book }) {
      const isJoined = book.competitionOf(sport, name)?.aliases !== undefined;
      const into = book.competition(sameAs ?? 0)?.name ?? `competition ${sameAs}`;
      return {
        settle:
          sameAs !== undefined && `${name} would be ${into}, and its results would settle those matches.`,
        bankroll: isJoined && `${name} would leave its competition, and picks in the two could be combined.`,
      };
    },
    waits: "aDay",
    check: ({ body }, scene) => tryCommand(scene, "setCompetition", { sport: "football", ...body }),
    stops: null,
    holds: null,
    summary: ({ body: { name, sameAs } }, scene) => ({
      title: sameAs === undefined ? "Split a competition" : "Merge two competitions",
      values: [
        [
          name,
          sameAs === undefined ? "a competition of its own" : `the same as ${competitionName(scene, sameAs)}`,
        ],
      ],
    }),
  },
};

function teamName({ book }: Pick<Scene, "book">, id = 0): string {
  return book.team(id)?.name ?? `Team ${id}`;
}

function competitionName({ book }: Scene, id: number): string {
  return book.competition(id)?.name ?? `competition ${id}`;
}
