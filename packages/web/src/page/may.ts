// Decides what a page offers. The servers enforce the rights; this spares people a refusal.
import { computed, effect, untracked } from "@preact/signals";
import type { RouteName } from "@quorumbook/client";
import { commands, keepReading, rules, session } from "./client.ts";
import { Rights } from "../stores/rights.ts";

/** Null for guests and customers, whose pages ask the servers for no rights. */
export const rights = computed(() => {
  const user = session.user.value;
  return user && (user.role !== "bettor" || session.lacksSecondFactor.value) ? new Rights(user.role) : null;
});

/** Whether the user may call a route for staff. */
export function may(route: RouteName): boolean {
  return rights.value?.may(route) ?? false;
}

/** Whether the user may call a route for customers. A guest may, once they have signed in. */
export function mayAsCustomer(route: RouteName): boolean {
  return rights.value?.may(route) ?? true;
}

/** The admin of a club plays like any member, and has one page more. */
export function isOrganiser(): boolean {
  return may("GET /api/auth/news/club") && rules.value?.payments === "none";
}

export function followRights(): void {
  effect(() => {
    const own = rights.value;
    return own ? untracked(() => keepReading(() => own.read(commands))) : undefined;
  });
}
