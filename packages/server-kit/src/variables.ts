// How a program declares its settings. Its `--help` and docs/reference/settings.md are both made from the declaration.
import { withoutLinks } from "./without-links.ts";

/**
 * The default is `undefined` if the variable is required, and empty if it may stay unset. The meaning is Markdown, with
 * links from the project's root. A new name also goes into known-settings.ts.
 */
export type Variable = readonly [name: string, fallback: string | undefined, means: string];

export type Variables = readonly Variable[];

const LINE_LENGTH = 120;

/** The lines of `--help`: each name, with its meaning and default in a second column. */
export function variablesHelp(variables: Variables, columns = process.stdout.columns || LINE_LENGTH): string {
  const indent = Math.max(...variables.map(([name]) => name.length)) + 4;
  const line = new RegExp(`\\S.{0,${Math.max(20, columns - indent - 1)}}(?<!default:)(?= |$)|\\S+`, "g");
  return variables
    .map(([name, fallback, means]) => {
      const note = fallback === undefined ? " (required)" : fallback === "" ? "" : ` (default: ${fallback})`;
      const lines = `${withoutLinks(means).replaceAll("`", "")}${note}`.match(line) ?? [];
      return `  ${name}`.padEnd(indent) + lines.join(`\n${" ".repeat(indent)}`);
    })
    .join("\n");
}
