import type { ComponentChildren } from "preact";
import { session } from "../../client.ts";

/** Hides what the servers refuse to traders and support. */
export function ForAdmins({ children }: { children: ComponentChildren }) {
  return session.user.value?.role === "admin" ? <>{children}</> : null;
}
