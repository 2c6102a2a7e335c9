// What a role may do here. It follows from the routes' declarations, and from whether actions need two admins.
import type { Route } from "./route.ts";
import type { Role } from "./user.ts";

interface Settings {
  /** False where some actions need two admins. */
  readonly adminsMayPromote: boolean;
}

/** Returns the refusal's sentence, or undefined if the role may call the route. */
export function whyForbidden(route: Route, role: Role, { adminsMayPromote }: Settings): string | undefined {
  const roles = rolesOf(route);
  if (roles?.includes(role) === false)
    return `This needs the role ${roles.join(" or ")}, with a second factor where one is required.`;
  if ("secondPerson" in route && route.secondPerson === "closed" && !adminsMayPromote)
    return route.whyClosed ?? "Some actions need two admins, so only a command on the server does this.";
  return undefined;
}

/** Returns undefined if every role may call the route. */
export function rolesOf(route: Route): readonly Role[] | undefined {
  if (route.access === "admin") return [...(route.staff ?? []), "admin"];
  return route.access === "user" ? route.roles : undefined;
}

/** These roles ask for what an admin approves, so one admin must not get into an account that has one. */
export function serverRoles({ adminsMayPromote }: Settings): Role[] {
  return adminsMayPromote ? [] : ["cashier", "trader", "admin"];
}
