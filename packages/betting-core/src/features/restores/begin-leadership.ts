// Each new leader logs a random id. log-position.ts explains why.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, number, word } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { BOOK_ID } from "../../kernel/house/open-book.ts";

/** Names this entry and the following ones, so that they differ from those of a reverted or copied log. */
export interface BeginLeadership extends Envelope {
  readonly type: "beginLeadership";
  /** 16 random lower-case hexadecimal digits. */
  readonly id: string;
  readonly term: number;
}

export const beginLeadership: Declaration<BeginLeadership, Changed, false> = {
  type: "beginLeadership",
  since: SINCE.leaderships,
  actor: "any",
  body: fieldsOf({ id: word, term: number }),
  keyLifetime: "hour",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide(state, { id, term }) {
    if (!BOOK_ID.test(id)) return invalid("id", "must be 16 lower-case hexadecimal digits");
    if (state.leaderships.all.some((known) => known.id === id)) return 0;
    state.leaderships.begin(state, id, term);
    return 1;
  },

  answer: changedOrNot,
};
