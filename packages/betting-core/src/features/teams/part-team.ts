// Makes two teams of one.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, label, number, optional, reason } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { teamKeyOf } from "../../markets/name-keys.ts";
import { amended } from "../fixtures/fixtures-table.ts";
import { namesOf, TABLE_FULL } from "./join-names.ts";
import { ALIASES_MAX, type NameRecord } from "./names-table.ts";

/** Makes a change that has passed its checks, and returns the team that it has parted. */
type Parting = () => NameRecord;

/** Give the alias that is another team, or the competition in which the team's names mean another. */
export interface PartTeam extends Envelope {
  readonly type: "partTeam";
  readonly teamId: number;
  readonly name?: string;
  readonly competitionId?: number;
  readonly reason: string;
}

export const partTeam: Declaration<PartTeam, { readonly partedId: number }> = {
  type: "partTeam",
  since: SINCE.teams,
  actor: "any",
  body: fieldsOf({ teamId: number, name: optional(label), competitionId: optional(number), reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  hasTrial: true,
  decide(state, { type, actor, teamId, name, competitionId, reason }, trialAt) {
    const team = state.teams.mainOf(teamId);
    if (team === undefined) return invalid("teamId", "is not the id of a team");
    if ((name === undefined) === (competitionId === undefined))
      return invalid("name", "give either a name or competitionId");
    const part = name === undefined ? partIn(state, team, competitionId) : partAlias(state, team, name);
    if ("code" in part) return part;
    if (trialAt !== undefined) return 0;
    const parted = part();
    const before = { teamId: team.id, team: team.name };
    state.note(type, { actor, reason, before, after: { teamId: parted.id, team: parted.name } });
    return parted.id;
  },

  answer: (_state, _command, { reference }) => ({ partedId: reference }),
};

function partAlias({ teams }: BookState, team: NameRecord, name: string): Parting | Rejection {
  const aliases = teams.aliasesOf(team);
  const { key } = teamKeyOf(name);
  const alias = aliases.find((one) => one.name === name) ?? aliases.find((one) => one.key === key);
  if (alias === undefined) return invalid("name", `is not an alias of ${team.name}`);
  return () => {
    teams.put(alias.id, amended(alias, { sameAs: undefined }));
    return alias;
  };
}

/** Each name of the team gets a row for that competition. The first of them is the new team. */
function partIn(state: BookState, team: NameRecord, competitionId?: number): Parting | Rejection {
  const { teams, competitions } = state;
  const competition = competitions.mainOf(competitionId);
  if (competition?.sport !== team.sport)
    return invalid("competitionId", `is not the id of a competition in the sport of ${team.name}`);
  const isThere = ({ onlyIn }: NameRecord): boolean => competitions.mainOf(onlyIn) === competition;
  const names = namesOf(teams, team);
  // A name that means another team there already stays with that team.
  const missing = names.filter(
    (one) => one.onlyIn === undefined && !teams.named(one.sport, one).some(isThere),
  );
  const joined = names.filter(isThere);
  if (isThere(team) || missing.length + joined.length === 0)
    return invalid("competitionId", `has its own ${team.name} already`);
  if (missing.some((one) => teams.named(one.sport, one).length > ALIASES_MAX))
    return invalid("competitionId", `would make more than ${ALIASES_MAX} other teams with one name`);
  if (!teams.hasRoomFor(missing.length)) return TABLE_FULL;
  return () => {
    const added = missing.flatMap(
      ({ sport, name, key, group }) => teams.add({ sport, name, key, group, onlyIn: competition.id }) ?? [],
    );
    const [main, ...aliases] = [...joined, ...added] as [NameRecord, ...NameRecord[]];
    teams.put(main.id, amended(main, { sameAs: undefined }));
    for (const alias of aliases) teams.put(alias.id, amended(alias, { sameAs: main.id }));
    return main;
  };
}
