import type { Payment } from "@quorumbook/client";
import { commands } from "../../page/client.ts";

/**
 * Fails a payment as the screen shows it. The same route takes back a paid withdrawal, and a colleague may have paid
 * this one since it was listed.
 */
export function failPayment(
  { id, kind, state }: Payment,
  fields: { readonly reason: string; readonly despiteClaim?: boolean },
) {
  const isUnpaid = kind === "withdrawal" && state === "requested";
  const body = { ...fields, ...(isUnpaid && { onlyIfRequested: true }) };
  return commands.call("POST /api/admin/payments/:id/fail", { params: { id }, body });
}
