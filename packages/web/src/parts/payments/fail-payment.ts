import type { Payment } from "@quorumbook/client";
import { commands } from "../../page/client.ts";

/** Fails a payment as the screen shows it. The route refuses a withdrawal that a colleague has paid since it was listed. */
export function failPayment(
  { id, state }: Payment,
  fields: { readonly reason: string; readonly despiteClaim?: boolean },
) {
  const body = { ...fields, ...(state === "confirmed" && { returned: true }) };
  return commands.call("POST /api/admin/payments/:id/fail", { params: { id }, body });
}
