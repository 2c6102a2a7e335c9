// Says which sources get mutants, and which tests may kill them.
import { execFileSync } from "node:child_process";
import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { CommandError } from "@quorumbook/system/command";

/** What decides about money or access: the book's rules, the servers' guards, and what feeds them their facts. */
export const RULES = [
  "packages/betting-core/src/features",
  "packages/betting-core/src/markets",
  "packages/betting-core/src/kernel/accounts",
  "packages/betting-core/src/kernel/bets",
  "packages/betting-core/src/kernel/games",
  "packages/betting-core/src/kernel/house",
  "packages/betting-core/src/kernel/settlement",
  "packages/betting-core/src/disguise/hide-picks.ts",
  "packages/node-server/src/backup/succession/off-site-key.ts",
  "packages/node-server/src/backup/succession/own-mark.ts",
  "packages/node-server/src/features/approvals",
  "packages/node-server/src/features/club/rounds.ts",
  "packages/node-server/src/features/guards",
  "packages/node-server/src/features/inbox",
  "packages/node-server/src/features/payments/payout-hold.ts",
  "packages/node-server/src/features/points/open-rounds.ts",
  "packages/node-server/src/features/reconciliation",
  "packages/node-server/src/features/starts",
  "packages/node-server/src/http/authorize.ts",
  "packages/node-server/src/security/approval-limits.ts",
  "packages/node-server/src/security/roles.ts",
  "packages/node-server/src/security/scopes.ts",
  "packages/node-server/src/security/second-person.ts",
  "packages/auth-server/src/backup/end-feed-keys.ts",
  "packages/auth-server/src/guards",
  "packages/auth-server/src/http/authenticate.ts",
  "packages/auth-server/src/persons/linker.ts",
  "packages/auth-server/src/persons/marks.ts",
  "packages/auth-server/src/recovery/reset-routes.ts",
  "packages/auth-server/src/admission/confirmed-caller.ts",
  "packages/auth-server/src/routes/keys.ts",
  "packages/auth-server/src/routes/users.ts",
  "packages/sources/src/formats/openligadb-goals.ts",
  "packages/sources/src/pairing",
  "packages/sources/src/shape",
  "packages/system/src/cluster-machine/shared-values/cluster-values.ts",
  "packages/system/src/cluster-machine/shared-values/seal.ts",
  "packages/system/src/cluster-machine/join/admit.ts",
  "packages/system/src/cluster-machine/join/issued-tokens.ts",
  "packages/system/src/cluster-machine/join/shared-settings.ts",
  "packages/system/src/cluster-machine/join/token.ts",
  "packages/system/src/cluster-machine/settings/secret-parts.ts",
];

/** Returns the source files at a path of the project, or in the book's feature of that name. */
export function sourcesAt(root: string, name: string): string[] {
  const path = [join(RULES[0]!, name), join(name)].find((each) => existsSync(join(root, each)));
  if (path === undefined || !/^packages\/[^/]+\/src\b/.test(path))
    throw new CommandError(
      `"${name}" is no feature of the book, no path in a package's src, and no range such as main..`,
    );
  if (statSync(join(root, path)).isFile()) return [path];
  return globSync(join(path, "**/*.ts"), { cwd: root }).toSorted();
}

/**
 * Returns a test of whether a line has changed. The range ends at the files as they are now, since those are tested.
 *
 * @param range `A..` or `A..B`; with B, a line counts only if its file changed between A and B too
 */
export function changesIn(
  root: string,
  range: string,
): Map<string, (first: number, last: number) => boolean> {
  const git = (...words: string[]): string => {
    try {
      return execFileSync("git", words, { cwd: root, encoding: "utf8", stdio: "pipe", maxBuffer: 2 ** 28 });
    } catch (error) {
      throw new CommandError(`git does not know the range "${range}"`, undefined, { cause: error });
    }
  };
  const [from, to] = range.split(/\.{2,3}/);
  const base = git("merge-base", from || "HEAD", to || "HEAD").trim();
  const only = to && to !== "HEAD" ? git("diff", "--name-only", base, to).split("\n") : undefined;
  const changes = new Map<string, (first: number, last: number) => boolean>();
  for (const part of git("diff", "--unified=0", "--no-prefix", base)
    .split(/^\+\+\+ /m)
    .slice(1)) {
    const file = part.slice(0, part.indexOf("\n"));
    const hunks = [...part.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))?/gm)].map(([, start, lines = 1]) => ({
      start: Number(start),
      end: Number(start) + Number(lines),
    }));
    if (only?.includes(file) === false) continue;
    changes.set(file, (first, last) =>
      hunks.some(({ start, end }) => start < end && first < end && last >= start),
    );
  }
  if (only !== undefined) return changes;
  for (const file of git("ls-files", "--others", "--exclude-standard").split("\n"))
    changes.set(file, () => true);
  return changes;
}

/**
 * Sorts the unit tests of a package into three rounds, so that the costly ones run only for what is left.
 *
 * @param changed files of a range, among which tests are likely killers
 */
export function roundsOf(root: string, sources: readonly string[], changed: readonly string[]) {
  const folder = sources[0]!.split("/", 2).join("/");
  const tests = globSync(`${folder}/test/**/*.test.ts`, { cwd: root })
    .filter((file) => !/\/(integration|uws|browser)\//.test(file))
    .toSorted();
  const words = sources.flatMap((file) => [basename(dirname(file)), basename(file, ".ts")]);
  const isNear = (file: string): boolean =>
    changed.includes(file) || words.some((word) => file.slice(folder.length).includes(word));
  const isSearch = (file: string): boolean =>
    readFileSync(join(root, file), "utf8").includes("support/budget");
  const examples = tests.filter((file) => !isSearch(file));
  return {
    "tests nearby": examples.filter(isNear),
    "other examples": examples.filter((file) => !isNear(file)),
    "random searches": tests.filter(isSearch),
  };
}
