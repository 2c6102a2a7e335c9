// The client has no schemas, so it gets the names of the unsafe writes as a generated file.
import { repeatOf, type Route, ROUTE_LIST } from "@quorumbook/node-server";

export function sentOnceSource(): string {
  const lines = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes))
    .filter(([, route]) => repeatOf(route)?.is === "unsafe")
    .map(([name]) => `  "${name}",`);
  return [
    "// `npm run docs:reference` generates this file from the routes' declarations. Do not edit it.",
    "",
    "/** The writes of a game node that must be sent once. */",
    "export const SENT_ONCE: readonly string[] = [",
    ...lines.toSorted(),
    "];",
    "",
  ].join("\n");
}
