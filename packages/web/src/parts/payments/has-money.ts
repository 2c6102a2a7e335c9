import { session } from "../../client.ts";

/** Traders and support neither bet nor move money. */
export function hasMoney(): boolean {
  return !["trader", "support"].includes(session.user.value?.role ?? "");
}
