import { globSync } from "node:fs";
import { LONG_FILES } from "./long-files.ts";

/**
 * Unit files that try the servers' routes with every role, guard and bad input. Together they would take `npm test` beyond its
 * three minutes on a slow machine, so the gate runs them in a step of their own.
 */
export const ROUTE_PATTERNS: readonly string[] = [
  "packages/auth-server/test/http/*.test.ts",
  "packages/node-server/test/{archive,reconciliation,security}/*.test.ts",
  "packages/node-server/test/http/{bulletin,club,inbox,interface,list,points}.test.ts",
];

export function routeFiles(root: string): string[] {
  return globSync([...ROUTE_PATTERNS], { cwd: root }).filter((file) => !LONG_FILES.includes(file));
}
