import { globSync } from "node:fs";
import { LONG_FILES } from "./long-files.ts";

/**
 * Unit files about the details of features: each rule at its boundary, and each route with every role and bad input. They
 * would double the time of `npm test`, which keeps to Raft, the plain book and the way of a bet. The gate runs them next.
 */
export const FEATURE_PATTERNS: readonly string[] = [
  "packages/auth-server/test/http/*.test.ts",
  "packages/betting-core/test/{archive,contract,freezes,positions,purses,risk,rules,starts}/*.test.ts",
  "packages/node-server/test/{archive,reconciliation,security}/*.test.ts",
  "packages/node-server/test/http/!(bets|first-game|games).test.ts",
  "packages/system/test/operator/*.test.ts",
  "scripts/test/*.test.ts",
];

export function featureFiles(root: string): string[] {
  return globSync([...FEATURE_PATTERNS], { cwd: root })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => !LONG_FILES.includes(file));
}
