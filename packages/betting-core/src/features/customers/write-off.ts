import type { Declaration } from "../../all-features/declared.ts";
import { added, fieldsOf, number, reason, userId } from "../../kernel/base/bytes/layout.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { type MinorUnits, type Sequence, trusted, type UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { credit } from "../../kernel/settlement/write-rows.ts";

/** The house pays a customer's whole debt. */
export interface WriteOff extends Envelope {
  readonly type: "writeOff";
  readonly userId: UserId;
  readonly reason: string;
  /** A larger debt is refused; from version 4 on. */
  readonly debtMax?: number;
}

export interface WrittenOff {
  readonly written: MinorUnits;
  readonly balance: MinorUnits;
  readonly seq: Sequence;
  readonly changed: boolean;
}

export const writeOff: Declaration<WriteOff, WrittenOff> = {
  type: "writeOff",
  since: 2,
  actor: "any",
  body: fieldsOf({ userId, reason, debtMax: added(SINCE.approvedEffects, number) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "adjustment",
  subjects: ({ userId }) => [{ kind: "account", userId }],

  hasTrial: true,
  decide(state, { type, actor, userId, reason, debtMax = Number.POSITIVE_INFINITY }, trialAt) {
    const { accounts, counters } = state;
    const account = accounts.find(userId);
    if (account === 0) return invalid("userId", "has no account");
    const debt = 0 - state.balanceOf(account);
    if (debt > debtMax) return invalid("debtMax", `is ${debtMax}, but the debt has grown to ${debt}`);
    if (trialAt !== undefined) return 0;
    credit(state, account);
    const balance = accounts.balance.get(account);
    if (balance < 0) {
      const before = { balance, house: counters.house };
      state.post(account, CAUSE.adjustment, 0, -balance, 0);
      counters.house += balance;
      state.note(type, { actor, userId, reason, before, after: { balance: 0, house: counters.house } });
      state.emitBalance(account, "adjustment");
      state.emitBook();
    }
    return accounts.lastPosting.get(account);
  },

  answer({ accounts, ledger }, { userId }, { reference: row, index }) {
    const changed = ledger.isWrittenBy(row, index);
    const balance = ledger.balanceAfter(accounts.find(userId), row);
    const written = changed ? ledger.amountOf(row) : 0;
    return { written: trusted(written), balance: trusted(balance), seq: trusted(row), changed };
  },
};
