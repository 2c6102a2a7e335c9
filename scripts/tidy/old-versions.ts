import { type Fault, lineAt, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const VERSIONS = "packages/betting-core/src/kernel/base/versions.ts";
const SERVERS = /^packages\/(?!betting-core\/|raft-store\/|test-support\/)[^/]+\/src\//;

/** These bring an old book to the version that a server serves, or read what such a book has stored. */
const EXEMPT = [
  "packages/node-server/src/replication/book-versions.ts",
  "packages/node-server/src/features/upgrade/",
  "packages/node-server/src/features/duties/leader-duties.ts",
  "packages/node-server/src/replication/book/betting-state-machine.ts",
  "packages/node-server/src/backup/history/history-watch.ts",
  // It compares the versions of sports, to find the fixtures that an old book stored under another sport.
  "packages/sources/src/pairing/evidence.ts",
];

/** A rule's version, or a version that has a name of its own. `banned-calls.ts` refuses a bare number. */
const MENTION =
  /\bSINCE\s*\.\s*(\w+)|\bPREVIOUS_BOOK_VERSION\b|[vV]ersion\s*[<>]=?\s*(?!BOOK_VERSION|SINCE\b)[A-Z_]+\b|\brequireVersion\(\s*\d/g;

const sample = (path: string, text: string): ProjectFile[] => [
  projectFile(path, text),
  projectFile(VERSIONS, "const PREVIOUS_BOOK_VERSION = 8;\nconst SINCE = {\n  old: 8,\n  young: 9,\n};"),
];

/** Every book that a server serves has the rules of the previous release's version. Only a newer rule needs a branch. */
export const oldVersions: Rule = {
  name: "only betting-core knows the old versions of the book",
  check(files) {
    const newer = newerRules(files.find(({ path }) => path === VERSIONS)?.code ?? "");
    return files
      .filter(({ path }) => SERVERS.test(path) && !EXEMPT.some((start) => path.startsWith(start)))
      .flatMap((file) => faultsOf(file, newer));
  },
  canaries: [
    sample("packages/node-server/src/a.ts", "if (machine.version < SINCE.old) return;"),
    sample("packages/node-server/src/a.ts", "gateway.requireVersion(2);"),
    sample("packages/sources/src/a.ts", "const has = rules.version >= TEAMS_VERSION;"),
    sample("packages/web/src/a.ts", "const has = version >= PREVIOUS_BOOK_VERSION;"),
  ],
  allowed: [
    sample("packages/node-server/src/a.ts", "if (machine.version < SINCE.young) return;"),
    sample("packages/node-server/src/a.ts", "const isOlder = version < BOOK_VERSION;"),
    sample("packages/node-server/src/features/upgrade/a.ts", "if (version < SINCE.old) return;"),
    sample("packages/betting-core/src/a.ts", "if (state.version < SINCE.old) return;"),
  ],
};

function newerRules(versions: string): Set<string> {
  const previous = Number(/PREVIOUS_BOOK_VERSION = (\d+)/.exec(versions)?.[1]);
  const rules = [...versions.matchAll(/^ +([a-z]\w*): (\d+),$/gm)];
  return new Set(rules.flatMap(([, name = "", since]) => (Number(since) > previous ? [name] : [])));
}

function faultsOf({ path, text, code }: ProjectFile, newer: ReadonlySet<string>): Fault[] {
  return [...code.matchAll(MENTION)]
    .filter(([, rule = ""]) => !newer.has(rule))
    .map(({ 0: found, index }) => ({
      path,
      line: lineAt(text, index),
      message: `${found}: a server serves no book from before the previous release's version, so remove the branch`,
    }));
}
