// Says whether a name is a competition of its own, or another name of one.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, label, number, optional, reason } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { competitionKeyOf } from "../../markets/name-keys.ts";
import { sportLayout } from "../../markets/sport-layout.ts";
import type { Sport } from "../../markets/sport.ts";
import { amended } from "../fixtures/fixtures-table.ts";
import { joinNames, namesOf, roomFault, TABLE_FULL } from "./join-names.ts";
import type { NameRecord } from "./names-table.ts";

/** The book need not know the name yet. */
export interface SetCompetition extends Envelope {
  readonly type: "setCompetition";
  readonly sport: Sport;
  readonly name: string;
  /** The competition that the name means. Without it, the name is a competition of its own. */
  readonly sameAs?: number;
  readonly reason: string;
}

export const setCompetition: Declaration<SetCompetition, Changed> = {
  type: "setCompetition",
  since: SINCE.teams,
  actor: "any",
  body: fieldsOf({ sport: sportLayout, name: label, sameAs: optional(number), reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  hasTrial: true,
  decide(state, { type, actor, sport, name, sameAs, reason }, trialAt) {
    const { competitions } = state;
    if (name === "") return invalid("name", "must not be empty");
    const key = competitionKeyOf(name);
    const known = competitions.find(sport, key);
    const main = competitions.mainOf(sameAs);
    if (sameAs !== undefined && main?.sport !== sport)
      return invalid("sameAs", "is not the id of a competition in this sport");
    if (known !== undefined && (known === main || known.sameAs === main?.id)) return 0;
    if (main !== undefined && main.group !== key.group)
      return invalid("sameAs", "is a competition of other sides: women, men and each age have their own");
    const more = known === undefined ? 1 : namesOf(competitions, known).length;
    const crowded = main && roomFault(competitions, main, more, "sameAs");
    if (crowded !== undefined) return crowded;
    if (trialAt !== undefined) return 0;
    const row = known ?? competitions.add({ sport, name, ...key });
    if (row === undefined) return TABLE_FULL;
    const factsOf = (other: NameRecord | undefined) => ({ competition: name, sameAs: other?.name ?? null });
    state.note(type, {
      actor,
      reason,
      before: factsOf(competitions.mainOf(row.sameAs)),
      after: factsOf(main),
    });
    if (main === undefined) competitions.put(row.id, amended(row, { sameAs: undefined }));
    else joinNames(competitions, main, row);
    return 1;
  },

  answer: changedOrNot,
};
