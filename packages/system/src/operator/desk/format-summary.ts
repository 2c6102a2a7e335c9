// The node's summary of a request, as the console shows it too.
import type { RouteAnswer } from "@quorumbook/client";
import type { Desk } from "./desk.ts";
import { namesOf } from "./names-of.ts";

export type Summary = RouteAnswer<"POST /api/admin/approvals/preview">;

export async function summaryLines(desk: Desk, summary: Summary): Promise<string[]> {
  const { title, subject, values, notes, customers, warnings } = summary;
  const nameOf = await namesOf(desk, customers);
  return [
    subject === undefined ? title : `${title}: ${subject}`,
    ...values.map(
      ({ name, before, after }) => `  ${name}: ${before === undefined ? "" : `from ${before} to `}${after}`,
    ),
    ...notes,
    ...customers.map(({ userId, text }) => `  ${nameOf(userId)}: ${text}`),
    ...warnings.map((warning) => `Warning: ${warning}`),
  ];
}
