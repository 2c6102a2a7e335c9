import { type Fault, isSource, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

const DIARY_WORDS = /\b(?:at first|no longer(?! than)|tried and dropped|as before)\b/i;
const COMMENT = /^\s*\/?\*.*|(?:^|\s)\/\/ .*/;

/** Pages and comments describe the present. History belongs in commits. */
export const noDiary: Rule = {
  name: "pages and comments keep no diary",
  check: (files) => files.flatMap(faultsOf),
  canaries: [
    [projectFile("docs/a.md", "At first, the log was one file.\n")],
    [projectFile("docs/a.md", "A cache was tried and dropped.\n")],
    [projectFile("scripts/a.ts", "// No longer sorted.\n")],
    [projectFile("scripts/a.ts", "/** Works as before. */\n")],
  ],
  allowed: [
    [projectFile("docs/a.md", "It waits no longer than a second.\n")],
    [projectFile("scripts/a.ts", 'const message = "The price is no longer offered.";\n')],
  ],
};

function faultsOf({ path, text }: ProjectFile): Fault[] {
  const isPage = path.endsWith(".md");
  if (!isPage && !isSource(path)) return [];
  return text.split("\n").flatMap((line, at) => {
    const found = DIARY_WORDS.exec(isPage ? line : (COMMENT.exec(line)?.[0] ?? ""));
    return found ? [{ path, line: at + 1, message: `"${found[0]}": describe the present instead` }] : [];
  });
}
