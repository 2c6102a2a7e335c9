// A transfer without a bank's id is booked under a reference that is derived from its row in a statement.
import { hash } from "node:crypto";

/** The part of such a reference that stands for the payment which the transfer's text has named. */
export function derivedSubjectOf(lastingId: string): string {
  return `p${hash("sha256", lastingId).slice(0, 12)}`;
}
