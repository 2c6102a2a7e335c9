// A claim belongs to the person or key that made it. A server also claims a withdrawal itself, to keep it from every payer
// until an admin releases it. That is an ordinary claim, so the previous release respects it too.

import { trusted, type UserId } from "../../kernel/base/units.ts";

/** `upgrade`: a program without claims may have sent it. The others say why a person must look at it first. */
export type HoldCause = "upgrade" | "disabled" | "playMoney" | "gift";
const HOLD_CAUSES: readonly HoldCause[] = ["upgrade", "disabled", "playMoney", "gift"];

/** The actor of a hold, which the audit log shows. */
export function holderFor(cause: HoldCause): UserId {
  return trusted<UserId>(`system:${cause}`);
}

export function causeOfHolder(holder: string | undefined): HoldCause | undefined {
  return HOLD_CAUSES.find((cause) => holderFor(cause) === holder);
}

/** Whether the claim is known to be somebody else's. */
export function isColleagues(holder: string | undefined, asker: string | undefined): boolean {
  return holder !== undefined && asker !== undefined && holder !== asker;
}

/** Whether another person may be paying the withdrawal, so that it must not go back to the balance. */
export function mayBePaidByColleague(holder: string | undefined, asker: string | undefined): boolean {
  return isColleagues(holder, asker) && (causeOfHolder(holder) ?? "upgrade") === "upgrade";
}
