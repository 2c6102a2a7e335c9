// Who may end the emergency stop.
import type { EmergencyStop } from "./emergency-stop.ts";
import type { Identity } from "../../security/identity.ts";

/** A key counts by itself, and not as its owner. */
export function authorOf({ userId, scope, keyId }: Identity): string {
  return scope === undefined ? userId : `key:${keyId}`;
}

export function mayEndAny({ role, scope }: Identity): boolean {
  return role === "admin" && scope === undefined;
}

export function mayEnd(stop: EmergencyStop, identity: Identity): boolean {
  return mayEndAny(identity) || stop.isOnlyBy(authorOf(identity));
}
