// Makes two teams one, or gives a team another name.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, label, number, optional, reason } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { teamKeyOf } from "../../markets/name-keys.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { teamIdsOf } from "../fixtures/teams-of.ts";
import { joinNames, namesOf, roomFault, TABLE_FULL } from "./join-names.ts";
import type { NameRecord } from "./names-table.ts";

/** The other team becomes an alias of `teamId`. Give its id or its name. */
export interface JoinTeams extends Envelope {
  readonly type: "joinTeams";
  readonly teamId: number;
  readonly otherId?: number;
  /** The book need not know this name yet. */
  readonly name?: string;
  readonly reason: string;
}

/** So many of a name's newest matches are searched for one against the other team. */
const MATCHES_SEARCHED = 100;

export const joinTeams: Declaration<JoinTeams, Changed> = {
  type: "joinTeams",
  since: SINCE.teams,
  actor: "any",
  body: fieldsOf({ teamId: number, otherId: optional(number), name: optional(label), reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  hasTrial: true,
  decide(state, { type, actor, teamId, otherId, name = "", reason }, trialAt) {
    const { teams } = state;
    const team = teams.mainOf(teamId);
    if (team === undefined) return invalid("teamId", "is not the id of a team");
    if ((otherId === undefined) === (name === "")) return invalid("name", "give either a name or otherId");
    const path = otherId === undefined ? "name" : "otherId";
    const { sport } = team;
    const key = teamKeyOf(name, team.group);
    const other = teams.mainOf(otherId ?? teams.find(sport, key)?.id);
    if (other === team) return 0;
    if (other === undefined && otherId !== undefined) return invalid(path, "is not the id of a team");
    if (other !== undefined && other.sport !== sport) return invalid(path, "is a team of another sport");
    const meeting = other === undefined ? undefined : meetingOf(state, team, other);
    if (meeting !== undefined) return invalid(path, `is an opponent of ${team.name}, in ${meeting.ref}`);
    const crowded = roomFault(teams, team, other === undefined ? 1 : namesOf(teams, other).length, path);
    if (crowded !== undefined) return crowded;
    if (trialAt !== undefined) return 0;
    const joined = other ?? teams.add({ sport, name, ...key });
    if (joined === undefined) return TABLE_FULL;
    joinNames(teams, team, joined);
    const before = { teamId: joined.id, team: joined.name };
    state.note(type, { actor, reason, before, after: { teamId: team.id, team: team.name } });
    return 1;
  },

  answer: changedOrNot,
};

function meetingOf(state: BookState, team: NameRecord, other: NameRecord): FixtureRecord | undefined {
  const { fixtures, teams } = state;
  return [...fixtures.byName.of("team", namesOf(teams, team), MATCHES_SEARCHED)]
    .map((id) => fixtures.get(id) as FixtureRecord)
    .find((fixture) => [team.id, other.id].every((id) => teamIdsOf(state, fixture).includes(id)));
}
