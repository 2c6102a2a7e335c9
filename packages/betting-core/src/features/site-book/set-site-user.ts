// What a site's back end says about one of its users.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { openAccountFor } from "../../kernel/accounts/open-account.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, label, oneOf, optional, userId } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { accountNow } from "../../kernel/settlement/unwritten-rows.ts";
import { setDisabled } from "../club/set-member-disabled.ts";
import { isSiteUserId, refuseBlocked, SITE_USER_ID_FORM } from "./site-users.ts";

/** It opens the user's account if there is none, so a user can be blocked before their first visit. */
export interface SetSiteUser extends Envelope {
  readonly type: "setSiteUser";
  readonly userId: UserId;
  /** `signIn` is refused while the user is blocked. `erase` blocks them, and removes their name. */
  readonly action: "signIn" | "block" | "unblock" | "erase";
  /** With `signIn`, it replaces the name that other users see. An empty one removes it. */
  readonly name?: string;
}

const since = SINCE.sites;

export const setSiteUser: Declaration<SetSiteUser, Changed, false> = {
  type: "setSiteUser",
  since,
  actor: "any",
  body: fieldsOf({
    userId,
    action: oneOf(["signIn", "block", "unblock", "erase"], {
      signIn: since,
      block: since,
      unblock: since,
      erase: since,
    }),
    name: optional(label),
  }),
  keyLifetime: "day",
  // The history and the audit log are kept for ever, and a name must be erasable.
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: ({ userId }) => [{ kind: "account", userId }],

  decide(state, { userId, action, name }) {
    if (state.rules?.site === undefined) return invalid("userId", "needs a site's book");
    if (!isSiteUserId(userId)) return invalid("userId", SITE_USER_ID_FORM);
    const known = state.accounts.find(userId);
    const refusal =
      action === "signIn" ? refuseBlocked(state, known) : action === "erase" && refuseErasing(state, known);
    if (refusal) return refusal;

    const account = known === 0 ? openAccountFor(state, userId) : known;
    if (known === 0) state.emitBalance(account, "welcome");
    const changes = [
      known === 0,
      action !== "signIn" && setDisabled(state, account, action !== "unblock"),
      action === "signIn" && name !== undefined && rename(state, account, name),
      action === "erase" && rename(state, account, ""),
    ];
    return changes.includes(true) ? 1 : 0;
  },

  answer: changedOrNot,
};

/** The stake of a bet that waits is still in the balance. */
function refuseErasing(state: BookState, account: number): Rejection | undefined {
  if (account === 0) return undefined;
  const { balance, openStake } = accountNow(state, account);
  return balance === 0 && openStake === 0 ? undefined : { code: "account_not_empty" };
}

function rename({ siteNames }: BookState, account: number, name: string): boolean {
  if ((siteNames.get(account)?.name ?? "") === name) return false;
  if (name === "") siteNames.remove(account);
  else siteNames.put(account, { name });
  return true;
}
