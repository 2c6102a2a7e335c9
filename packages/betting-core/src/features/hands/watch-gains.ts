// Tells the book what only the nodes know. It is stored, because a tick or a correction can pay a cash-out too.

import { fieldsOf, flag, listOf, userId } from "../../base/bytes/layout.ts";
import { invalid } from "../../base/rejected.ts";
import type { Envelope } from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { GainsWatch } from "../../state/tables/hands-table.ts";
import { type Changed, changedOrNot } from "../../state/views/answers.ts";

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
