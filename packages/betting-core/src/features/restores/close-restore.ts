// Ends the wait of withdrawals after a restore.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, number, reason } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";

/** The book has been compared with the provider. Withdrawals that are in doubt stay claimed. */
export interface CloseRestore extends Envelope {
  readonly type: "closeRestore";
  /** The `index` of the last restore. So a comparison cannot close a restore that came after it. */
  readonly restore: number;
  readonly reason: string;
}

export const closeRestore: Declaration<CloseRestore, Changed> = {
  type: "closeRestore",
  since: 4,
  actor: "any",
  body: fieldsOf({ restore: number, reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, { type, actor, restore, reason }) {
    const { bookNames, at } = state;
    const last = bookNames.present;
    if (last?.restore === undefined || last.index !== restore)
      return invalid("restore", "is not the last restore of this book");
    if (!bookNames.isUncompared) return 0;
    for (const [row, name] of bookNames.entries()) {
      if (name.restore?.comparedAt === null)
        bookNames.put(row, { ...name, restore: { ...name.restore, comparedAt: at } });
    }
    state.note(type, { actor, reason });
    return 1;
  },

  answer: changedOrNot,
};
