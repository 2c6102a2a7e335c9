import { lineAt, projectFile, type Rule } from "./project-file.ts";

const UNMARKED =
  /^ *```(?:sh|bash|ts|js)\b(?! run(?:="stranger")?\n| not-run="[^"]+"\n|\n# run(?: on one machine| on [\d.]+| as root .+)?\n)/gm;

/**
 * The test of the installed package runs blocks with `run` after the language, or with the first line `# run on one machine`. `npm run trial -- lifecycle` runs those that
 * start with the line `# run`, and `npm run trial -- machines` and `moving.test.ts` those with `# run on ADDRESS`.
 * `npm run trial -- galera` runs those with `# run as root`, and `npm run trial -- stranger` those with `run="stranger"`.
 */
export const testedExamples: Rule = {
  name: "a test runs every example, or the example says why not",
  check: (files) =>
    files
      .filter(({ path }) => path.endsWith(".md"))
      .flatMap(({ path, text }) =>
        [...text.matchAll(UNMARKED)].map(({ index }) => ({
          path,
          line: lineAt(text, index),
          message: 'add run or not-run="the reason" after the language of this block',
        })),
      ),
  canaries: [
    [projectFile("docs/a.md", "```sh\nls\n```\n")],
    [projectFile("docs/a.md", "```ts not-run\nx\n```\n")],
  ],
  allowed: [
    [projectFile("docs/a.md", "```sh\n# run\nls\n```\n```ts run\nx\n```\n")],
    [projectFile("docs/a.md", '```sh not-run="needs Docker"\nls\n```\n```json\n{}\n```\n')],
  ],
};
