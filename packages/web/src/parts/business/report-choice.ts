// What the reader has chosen in Reports. It stands in the address, so every report has a link.
import { business } from "../../strings/business.ts";
import type { Period } from "./periods.ts";

export type Grouping = keyof typeof business.groupings;
const SORTS = ["age", "bets", "turnover", "settled", "result", "netDeposits"] as const;

export interface ReportChoice extends Period {
  readonly by: Grouping;
  readonly sort: (typeof SORTS)[number];
  readonly order: "asc" | "desc";
}

export function reportPath(choice: Partial<ReportChoice>): string {
  return `/admin/reports?${new URLSearchParams(choice)}`;
}

/** The server judges the dates, and says what is wrong with them. */
export function choiceIn(search: string, usual: Period): ReportChoice {
  const query = new URLSearchParams(search);
  const by =
    (Object.keys(business.groupings) as Grouping[]).find((each) => each === query.get("by")) ?? "day";
  return {
    by,
    from: query.get("from") ?? usual.from,
    to: query.get("to") ?? usual.to,
    sort: SORTS.find((each) => each === query.get("sort")) ?? (by === "day" ? "age" : "turnover"),
    order: query.get("order") === "asc" ? "asc" : "desc",
  };
}
