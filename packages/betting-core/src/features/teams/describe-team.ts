// Sets how the page shows a team. No bet or result depends on it.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, label, listOf, number, optional, word } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { amended } from "../fixtures/fixtures-table.ts";
import { isKit, isShortName, SHORT_NAME_RULE } from "./looks.ts";
import type { NameRecord } from "./names-table.ts";
import { type BasedOn, basedOn } from "../edits/based-on.ts";

/** What is left out stays. */
export interface DescribeTeam extends Envelope, BasedOn {
  readonly type: "describeTeam";
  readonly teamId: number;
  readonly shortName?: string;
  /** Up to two colours, such as `#ef0107`. */
  readonly colours?: readonly string[];
}

export const describeTeam: Declaration<DescribeTeam, Changed> = {
  type: "describeTeam",
  since: SINCE.teams,
  actor: "any",
  body: fieldsOf({ teamId: number, shortName: optional(label), colours: optional(listOf(word)), basedOn }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    const team = state.teams.mainOf(command.teamId);
    if (team === undefined) return invalid("teamId", "is not the id of a team");
    const { type, actor, shortName = team.shortName, colours = team.colours } = command;
    if (shortName !== undefined && !isShortName(shortName)) return invalid("shortName", SHORT_NAME_RULE);
    if (colours !== undefined && !isKit(colours))
      return invalid("colours", "must be up to two colours such as #ef0107");
    const next = amended(team, { shortName, colours: colours?.slice() });
    if (JSON.stringify(next) === JSON.stringify(team)) return 0;
    state.teams.put(team.id, next);
    state.note(type, { actor, before: auditOf(team), after: auditOf(next) });
    return 1;
  },

  answer: changedOrNot,
};

function auditOf({ name, shortName, colours }: NameRecord): AuditFacts {
  return { team: name, shortName: shortName ?? null, colours: colours?.join(" ") ?? null };
}
