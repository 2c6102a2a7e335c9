import { BOOK_VERSION } from "@quorumbook/betting-core";
import { builtPackage } from "@quorumbook/test-support/programs";

/**
 * The folder of a mock earlier release: the same programs, but they lack the newest version of the book. The steps before
 * the upgrade run on it, and they are meant to test today's code.
 */
export function earlierRelease(): string {
  return builtPackage([
    {
      file: "packages/betting-core/src/kernel/base/versions.ts",
      pattern: /(?<=export const BOOK_VERSION = )\d+/.source,
      replacement: String(BOOK_VERSION - 1),
    },
  ]);
}
