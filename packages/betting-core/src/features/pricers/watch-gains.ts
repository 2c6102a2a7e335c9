// Tells the book what only the nodes know. It is stored, because a tick or a correction can pay a cash-out too.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, flag, listOf, userId } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GainsWatch } from "./pricers-table.ts";

export const FEED_ACCOUNTS_MAX = 16;

/** Says whether gains of later cash-outs need approval under the rule `pendingMoney`, and whose prices need none. */
export interface WatchGains extends Envelope, GainsWatch {
  readonly type: "watchGains";
}

export const watchGains: Declaration<WatchGains, Changed, false> = {
  type: "watchGains",
  since: SINCE.pendingMoney,
  actor: "any",
  body: fieldsOf({ needsApproval: flag, feedAccounts: listOf(userId) }),
  keyLifetime: "hour",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide({ watch }, { needsApproval, feedAccounts }) {
    if (feedAccounts.length > FEED_ACCOUNTS_MAX)
      return invalid("feedAccounts", `must name at most ${FEED_ACCOUNTS_MAX} accounts`);
    const next = { needsApproval, feedAccounts: [...feedAccounts] };
    if (JSON.stringify(next) === JSON.stringify(watch.now)) return 0;
    watch.put(1, next);
    return 1;
  },

  answer: changedOrNot,
};
