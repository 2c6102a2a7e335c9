// docs/reference/conditions.md, from the table that the servers ask.
import { ACTIONS, type Condition, MEANINGS, type Rule, RULES } from "@quorumbook/server-kit";
import { filledTemplate } from "./filled-template.ts";

const FOOTNOTES: Readonly<Record<Exclude<Rule, "allow">, string>> = {
  refuse: "",
  refuseWithCashier: "¹",
  refuseUnlessLifted: "²",
};

export function conditionsPage(): string {
  const rows = (Object.keys(RULES) as Condition[]).map((condition) => [
    `\`${condition}\``,
    MEANINGS[condition],
    RULES[condition]
      .flatMap((rule, column) => (rule === "allow" ? [] : `${ACTIONS[column]?.[0]}${FOOTNOTES[rule]}`))
      .join(", "),
  ]);
  return filledTemplate("conditions.md", {
    conditions: [["condition", "meaning", "refuses"], ...rows],
    actions: [["action", "meaning"], ...ACTIONS],
  });
}
