// The routes in `contract.ts` that can need a second admin.
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { underEveryWord } from "../approvals/risks.ts";
import type { FREEZE_ROUTES } from "./contract.ts";
import { freezeAnswers } from "./freeze-answers.ts";

export const GUARDED_FREEZES: GuardedRoutes<typeof FREEZE_ROUTES> = {
  "POST /api/admin/freezes/:id/unfreeze": {
    risks({ params }, { book }) {
      // The inbox shows this request in place of the freeze, so it must say which one it is.
      const { text = "" } = freezeAnswers(book).find(({ id }) => id === params.id) ?? {};
      return underEveryWord(`Frozen bets and money would move again. ${text}`.trim());
    },
    waits: "aDay",
    // The book refuses no release.
    check: null,
    stops: null,
    holds: null,
    summary: ({ params }, { book }) => ({
      title: "Release a freeze",
      subject: freezeAnswers(book).find(({ id }) => id === params.id)?.text ?? `Freeze ${params.id}`,
      notes: ["The bets and payments that are frozen then go on."],
    }),
  },
};
