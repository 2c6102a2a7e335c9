// The code blocks that the manual marks with `run`, as programs for a folder in which the package is installed.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";

export const QUICKSTART = "docs/start/quickstart.md";

/** The quick start comes first: the other pages use its variables and its bettor. */
const PAGES = new Set([
  QUICKSTART,
  ...globSync(["docs/**/*.md", "packages/*/README.md"], { cwd: projectRoot }).sort(),
]);

/** The blocks of each page in one of the languages, joined. Pages without any are left out. */
export function manualExamples(languages: "sh" | "ts|js", port: number): Map<string, string> {
  const block = new RegExp(`^\`\`\`(?:${languages}) run\n(.*?)^\`\`\``, "gms");
  const programs = [...PAGES].map((page) => {
    const blocks = [...readFileSync(join(projectRoot, page), "utf8").matchAll(block)].map(([, code]) => code);
    const program = blocks
      .join("")
      .replaceAll(":8080", `:${port}`)
      .replaceAll(":7000", ":0")
      .replaceAll(/\b20\d\d(?=-\d\d-\d\d)/g, String(new Date().getFullYear() + 1));
    return [page, program] as const;
  });
  return new Map(programs.filter(([, program]) => program !== ""));
}
