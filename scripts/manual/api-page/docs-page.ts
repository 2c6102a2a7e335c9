// The page /api/docs. Its guide and its list of routes are plain HTML, so they can be read without a browser too.
// In a browser, a viewer takes the place of that list.
import { readFileSync } from "node:fs";
import { PROBLEMS } from "@quorumbook/node-server";
import { withoutLinks } from "@quorumbook/server-kit";
import { transformSync } from "rolldown/utils";
import { commandOf, FIRST_GAME, type Step, WAY_IN } from "./first-game.ts";
import type { Described } from "./with-manual.ts";

export function docsPage(book: Described, accounts: Described): string {
  const beside = (name: string): string => readFileSync(new URL(name, import.meta.url), "utf8");
  const parts: Readonly<Record<string, string>> = {
    wayIn: FIRST_GAME.slice(0, WAY_IN).map(stepSection).join("\n"),
    index: FIRST_GAME.slice(WAY_IN)
      .map(({ title }, at) => `<a href="#step-${WAY_IN + at + 1}">${escape(title.toLowerCase())}</a>`)
      .join(" → "),
    steps: FIRST_GAME.map(stepSection).slice(WAY_IN).join("\n"),
    routes: [book, accounts].flatMap(routeLists).join("\n"),
    refusals: Object.entries(PROBLEMS)
      .map(
        ([code, { status, cause, advice }]) =>
          `<li>${inline(`${status} \`${code}\`: ${withoutLinks(`${cause} ${advice}`)}`)}</li>`,
      )
      .join("\n"),
    script: transformSync("start-viewer.ts", beside("start-viewer.ts")).code,
  };
  return beside("page.html").replaceAll(/\{\{(\w+)\}\}/g, (_all, name: string) => parts[name]!);
}

function stepSection(step: Step, at: number): string {
  const { title, status, answer, note } = step;
  return `<section id="step-${at + 1}"><h3>${at + 1}. ${escape(title)}</h3>
<pre><code>${escape(commandOf(step))}</code>\n<samp>→ ${status} ${escape(spaced(answer))}</samp></pre>${note ? `\n<p>${inline(note)}</p>` : ""}</section>`;
}

function routeLists({ paths, "x-subjects": subjects }: Described): string[] {
  const routes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({
      name: `${method.toUpperCase()} ${path}`,
      ...operation,
    })),
  );
  return subjects.map((subject) => {
    const lines = routes
      .filter((route) => route["x-subject"] === subject)
      .map(({ name, summary = "", description = "" }) => {
        const who = description.split("**Who:**")[1] ?? "";
        return `<li>${inline(`\`${name}\`: ${summary}. Who:${who}`)}</li>`;
      });
    return `<h3>${escape(subject)}</h3><ul>\n${lines.join("\n")}</ul>`;
  });
}

function spaced(value: object): string {
  return JSON.stringify(value, null, 1)
    .replaceAll(/(?<=[[{])\n *|\n *(?=[\]}])/g, "")
    .replaceAll(/\n */g, " ");
}

function inline(markdown: string): string {
  return escape(markdown).replaceAll(/`([^`]+)`/g, "<code>$1</code>");
}

function escape(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
