import { type Fault, isSource, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const COMMENT = /^\s*\/?\*.*|(?:^|\s)\/\/ .*/;
/** A source file, with as much of its path as the writer gave. A name with a pattern or a placeholder in it is none. */
const PATH =
  /(?<![\w*<>{}$./-])(?:\.\.?\/)*((?:[a-z0-9][\w.-]*\/)*[a-z0-9][\w-]*(?:\.test)?\.tsx?)(?![\w/])/g;
/** These pages show files that their readers write, or name those of earlier releases. */
const FOREIGN =
  /^(?:CHANGELOG\.md|test\/released\/\d|scripts\/tidy\/|docs\/(?:start|guides|reference(?=\/(?:commands|routes)))\/)/;

/** Comments and pages outlive the files that they name, so each name must still be the end of a path in the project. */
export const namedPaths: Rule = {
  name: "comments and pages name files that exist",
  check(files) {
    const endings = new Set(files.flatMap(({ path }) => endingsOf(path)));
    return files.filter(({ path }) => !FOREIGN.test(path)).flatMap((file) => faultsOf(file, endings));
  },
  canaries: [
    [projectFile("packages/a/src/one.ts", "// See two.ts.\n")],
    [projectFile("packages/a/src/b/one.ts", "/** See `c/one.ts`. */\n")],
    [projectFile("docs/internals/a.md", "It is in `state/gone.ts`.\n")],
  ],
  allowed: [
    [projectFile("packages/a/src/b/one.ts", "// See b/one.ts, a/b/one.ts and all *.test.ts.\n")],
    [projectFile("packages/a/src/one.ts", 'const name = "two.ts";\n')],
  ],
};

/** A writer may leave out `src`, as in "node-server/app/app.ts". */
function endingsOf(path: string): string[] {
  return [path, path.replace("/src/", "/")].flatMap((whole) =>
    whole.split("/").map((_, from, parts) => parts.slice(from).join("/")),
  );
}

function faultsOf({ path, text }: ProjectFile, endings: ReadonlySet<string>): Fault[] {
  const isPage = path.endsWith(".md");
  if (!isPage && !isSource(path)) return [];
  let isCode = false;
  return text.split("\n").flatMap((line, at) => {
    if (isPage && line.trimStart().startsWith("```")) isCode = !isCode;
    const prose = isPage ? (isCode ? "" : line) : (COMMENT.exec(line)?.[0] ?? "");
    return [...prose.matchAll(PATH)]
      .filter(([, named = ""]) => !endings.has(named))
      .map(([, named]) => ({
        path,
        line: at + 1,
        message: `names ${named}, but the project has no such file`,
      }));
  });
}
