// Gives all later leaves of the history a secret part.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, word } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { historySize } from "./tree.ts";

/** Gives all later leaves of the history a secret part. Only the first one counts. */
export interface SaltHistory extends Envelope {
  readonly type: "saltHistory";
  /** 32 random bytes in 64 lower-case hexadecimal digits. */
  readonly secret: string;
}

export const saltHistory: Declaration<SaltHistory, Changed, false> = {
  type: "saltHistory",
  since: 2,
  actor: "any",
  body: fieldsOf({ secret: word }),
  keyLifetime: "day",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide(state, { secret }) {
    if (!/^[0-9a-f]{64}$/.test(secret)) return invalid("secret", "must be 64 lower-case hexadecimal digits");
    const changed = state.history.salt === undefined;
    state.history.salt ??= { secret, from: historySize(state) };
    return changed ? 1 : 0;
  },

  answer: changedOrNot,
};
