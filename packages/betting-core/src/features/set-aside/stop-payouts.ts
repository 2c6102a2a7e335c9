import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import { fieldsOf, reason } from "../../kernel/base/bytes/layout.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";

/** A node has found that the money does not add up. Payouts stop until an admin releases them. */
export interface StopPayouts extends Envelope {
  readonly type: "stopPayouts";
  /** Says which sums differ. */
  readonly reason: string;
}

export const stopPayouts: Declaration<StopPayouts, Changed> = {
  type: "stopPayouts",
  since: SINCE.settingAside,
  actor: "any",
  body: fieldsOf({ reason }),
  keyLifetime: "hour",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, { type, actor, reason }) {
    const { freezes, index, at } = state;
    const subject = { kind: "payouts" } as const;
    if (freezes.has(subject)) return 0;
    freezes.replace([...freezes.all, { index, at, subject, command: type, actor, reason }]);
    state.note(type, { actor, reason });
    return 1;
  },

  answer: (_state, _command, { reference }) => ({ changed: reference === 1 }),
};
