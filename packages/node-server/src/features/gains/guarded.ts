// The routes in `contract.ts` that can need a second admin.
import type { UserId } from "@quorumbook/betting-core";
import { invalidField } from "../../contract/invalid-field.ts";
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { counted } from "../approvals/lookups.ts";
import type { GAINS_ROUTES } from "./contract.ts";

export const GUARDED_GAINS: GuardedRoutes<typeof GAINS_ROUTES> = {
  "POST /api/admin/gains/approve": {
    risks({ body: { userIds, upTo } }, { book, actor }) {
      // Otherwise it would cover a cash-out that comes between this test and the command.
      if (upTo > book.index) throw invalidField("/upTo", "must be the log index of an earlier entry");
      if (book.gains.hasUnusual(userIds as UserId[], upTo))
        return { bankroll: "An unusual gain would be paid." };
      const isOwn = book.gains.mayHaveCaused(actor, userIds as UserId[], upTo);
      return { bankroll: isOwn && "Whoever asks may have had a hand in the prices behind these gains." };
    },
    waits: "aDay",
    // The schema and `risks` refuse all that the book would.
    check: null,
    stops: null,
    holds: null,
    summary({ body: { userIds } }, { book, money }) {
      const named = book.gains.unapproved().customers.filter(({ userId }) => userIds.includes(userId));
      const total = named.flatMap(({ gains }) => gains).reduce((sum, { gain }) => sum + gain, 0);
      return {
        title: "Approve winnings",
        gains: new Map(userIds.map((userId) => [userId as UserId, 0])),
        notes: [
          `${counted(userIds.length, "customer")} can then stake and withdraw gains of up to ${money(total)}.`,
        ],
      };
    },
  },
};
