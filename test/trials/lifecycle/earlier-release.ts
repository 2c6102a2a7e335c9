import { builtPackage } from "@quorumbook/test-support/programs";

const FOLDER = "packages/node-server/src";

/** The folder of a mock earlier release: the same programs, but they know books only up to version 2. */
export function earlierRelease(): string {
  return builtPackage([
    {
      file: `${FOLDER}/replication/book-versions.ts`,
      pattern: /max: BOOK_VERSION\b/.source,
      replacement: "max: 2",
    },
    // A book with rules and without a version opens at 2.
    {
      file: `${FOLDER}/features/duties/leader-duties.ts`,
      pattern: /(?<= rules,\s+)version,/.source,
      replacement: "",
    },
  ]);
}
