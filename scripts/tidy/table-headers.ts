import { type Fault, type ProjectFile, projectFile, type Rule } from "./project-file.ts";

/** A screen reader announces each cell by the header of its column. */
export const tableHeaders: Rule = {
  name: "every column of a table has a header",
  check: (files) => files.filter(({ path }) => path.endsWith(".md")).flatMap(faultsOf),
  canaries: [[projectFile("docs/a.md", "| | b |\n| --- | --- |\n")]],
  allowed: [[projectFile("docs/a.md", "| a | b |\n| --- | --- |\n| | 1 |\n")]],
};

function faultsOf({ path, text }: ProjectFile): Fault[] {
  const lines = text.split("\n");
  return lines.flatMap((line, at) =>
    /\| *\|/.test(line) && /^\| *:?---/.test(lines[at + 1] ?? "")
      ? [{ path, line: at + 1, message: "a column has no header" }]
      : [],
  );
}
