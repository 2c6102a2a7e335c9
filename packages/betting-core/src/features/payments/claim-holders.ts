// A claim belongs to the person or key that made it. At version 9, a server also claims a withdrawal itself in place of a
// hold, under a name that says the cause.

import { trusted, type UserId } from "../../kernel/base/units.ts";
import { HOLD_CAUSES, type HoldCause } from "./holds.ts";

/** The actor of such a claim, which the audit log shows. */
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
