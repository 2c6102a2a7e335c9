// Takes a disabled member out of the tables, or puts an enabled one back. Their bets and their money stay as they are.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import { fieldsOf, flag, userId } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";

/** A disabled member has no rank from the present season on. Seasons that have ended keep their winners. */
export interface SetMemberDisabled extends Envelope {
  readonly type: "setMemberDisabled";
  readonly userId: UserId;
  readonly disabled: boolean;
}

export const setMemberDisabled: Declaration<SetMemberDisabled, Changed, false> = {
  type: "setMemberDisabled",
  since: SINCE.membership,
  actor: "any",
  body: fieldsOf({ userId, disabled: flag }),
  keyLifetime: "hour",
  isLeaf: false,
  // The access log of the accounts says who disabled the member.
  audited: false,
  houseCause: null,
  subjects: ({ userId }) => [{ kind: "account", userId }],

  decide(state, { userId, disabled }) {
    const account = state.accounts.find(userId);
    if (account === 0) return invalid("userId", "has no account");
    return setDisabled(state, account, disabled) ? 1 : 0;
  },

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};

/** @returns whether that has changed anything */
export function setDisabled(
  { disabledMembers, results, seasons }: BookState,
  account: number,
  disabled: boolean,
): boolean {
  if (disabled === (disabledMembers.get(account) !== undefined)) return false;
  if (disabled) disabledMembers.put(account, { fromSeason: seasons.count });
  else disabledMembers.remove(account);
  results.revision += 1;
  return true;
}
