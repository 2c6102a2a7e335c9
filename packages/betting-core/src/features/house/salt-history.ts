// Gives all later leaves of the history a secret part.

import { fieldsOf, word } from "../../base/bytes/layout.ts";
import { invalid } from "../../base/rejected.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import { historySize } from "../../state/history/tree.ts";
import { type Changed, changedOrNot } from "../../state/views/answers.ts";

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
