// The house's own money, its rules and its records.
import type { RulesChange } from "@quorumbook/betting-core";
import { withFigures } from "@quorumbook/betting-core/internal";
import { freezeAnswers } from "../../freezes/freeze-answers.ts";
import { changedValues } from "./changed-values.ts";
import type { Consequences } from "./consequence.ts";

export const OF_HOUSE = {
  "PUT /api/admin/rules": {
    stops: null,
    holds: null,
    summary({ body: { reason: _reason, ...change } }, scene) {
      const rules = scene.book.rules();
      const filled = withFigures(change as RulesChange, rules.currency);
      const named = Object.entries(filled).filter(([name]) => name in change);
      return { title: "Change the rules", values: changedValues(scene, Object.fromEntries(named), rules) };
    },
  },
  "PUT /api/admin/guards": {
    stops: null,
    holds: null,
    summary: ({ body: { reason: _reason, ...change } }, scene) => ({
      title: "Change the guards",
      values: changedValues(scene, change, scene.book.guards()),
    }),
  },
  "POST /api/admin/bankroll": {
    stops: null,
    holds: null,
    summary({ body: { amount } }, { book, money }) {
      const { house } = book.totals();
      return {
        title: "Add house funds",
        values: [["House funds", money(house + amount), money(house)]],
        notes: [`The house puts in ${money(amount)}.`],
      };
    },
  },
  "POST /api/admin/multiples/fund": {
    stops: null,
    holds: null,
    summary({ body: { amount } }, { book, money }) {
      const { house } = book.totals();
      return {
        title: "Change the accumulator fund",
        values: [["House funds", money(house - amount), money(house)]],
        notes: [
          `${money(Math.abs(amount))} of the house's own money moves ${amount < 0 ? "out of" : "into"} the fund.`,
        ],
      };
    },
  },
  // Only a book with play money has seasons, so no withdrawal can need a balance that is levelled.
  "POST /api/admin/seasons": {
    stops: null,
    holds: null,
    summary: ({ body }) => ({
      title: "Start a season",
      values: [["Season", `${body.season}`]],
      warnings: [
        "Every member's balance is set to the same starting amount.",
        body.voidOpen && "All open bets are voided first.",
      ],
    }),
  },
  "POST /api/admin/archive/forget": {
    stops: null,
    holds: null,
    summary: ({ body }, { time }) => ({
      title: "Delete old records",
      values: [["Records from before", time(body.before)]],
      warnings: ["They are deleted permanently, on all machines."],
    }),
  },
  "POST /api/admin/freezes/:id/unfreeze": {
    stops: null,
    holds: null,
    summary: ({ params }, { book }) => ({
      title: "Release a freeze",
      subject: freezeAnswers(book).find(({ id }) => id === params.id)?.text ?? `Freeze ${params.id}`,
      notes: ["The bets and payments that are frozen then go on."],
    }),
  },
} satisfies Partial<Consequences>;
