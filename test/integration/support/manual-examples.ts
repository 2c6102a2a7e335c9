// The code blocks that the manual marks with `run`, as programs for a folder in which the package is installed.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "@quorumbook/system/command";
import { confirmed } from "@quorumbook/test-support";

export const QUICKSTART = "docs/start/quickstart.md";
export const FIRST_BOT = "docs/start/first-bot.md";
export const MARKETS = "docs/guides/markets.md";

/** The words after `quorumbook`, up to a pipe, a comment or the end of the line. */
const COMMAND = /(?<=\bquorumbook (?:-- )?)[a-z].*?(?= +[|#]|$)/gm;

/** The quick start comes first: the other pages use its variables and its bettor. `followTutorials` runs its sequels. */
const PAGES = [
  ...new Set([
    QUICKSTART,
    ...globSync(["docs/**/*.md", "packages/*/README.md"], { cwd: projectRoot }).sort(),
  ]),
].filter((page) => page !== FIRST_BOT && page !== MARKETS);

/** The blocks of each page in one of the languages, joined. Pages without any are left out. */
export function manualExamples(languages: "sh" | "ts|js", port: number): Map<string, string> {
  const programs = PAGES.map((page) => [page, blocksOf(page, languages, port).join("")] as const);
  return new Map(programs.filter(([, program]) => program !== ""));
}

export function blocksOf(page: string, languages: "sh" | "ts|js", port: number): string[] {
  const block = new RegExp(`^\`\`\`(?:${languages}) run\n(.*?)^\`\`\``, "gms");
  return [...readFileSync(join(projectRoot, page), "utf8").matchAll(block)].map(([, code = ""]) =>
    code
      .replaceAll(":8080", `:${port}`)
      .replaceAll(":7000", ":0")
      // The reader has a terminal, and answers yes after a preview.
      .replaceAll(COMMAND, (words) => (languages === "sh" ? confirmed(words.split(" ")).join(" ") : words))
      .replaceAll(/\b20\d\d(?=-\d\d-\d\d)/g, String(new Date().getFullYear() + 1)),
  );
}
