// The client has no schemas, so it gets the names of the guarded routes as a generated file.
import { type Route, ROUTE_LIST } from "@quorumbook/node-server";

export function guardedRoutesSource(): string {
  const lines = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes)).flatMap(([name, route]) => {
    const secondPerson = "secondPerson" in route ? route.secondPerson : null;
    return secondPerson === null || secondPerson === "noStaff" ? [] : [`  "${name}",`];
  });
  return [
    "// `npm run docs:reference` generates this file from the routes' declarations. Do not edit it.",
    "",
    "/** The routes that can need a second admin. */",
    "export const GUARDED_ROUTES: readonly string[] = [",
    ...lines.toSorted(),
    "];",
    "",
  ].join("\n");
}
