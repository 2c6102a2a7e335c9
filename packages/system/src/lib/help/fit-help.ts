// Commander wraps its own lists, but not the paragraphs, tables and examples that a command adds to its help.

/** A word, or the beginning of a command, which stays on one line. */
const WORD = /\S*(?:npm (?:start|run(?: -s)? \S+)(?: -- \S+)?|(?:npx )?quorumbook \S+)\S*|\S+/g;
/** An argument of an example, or an option with its value. */
const ARGUMENT = /(?:--\S+ (?!-))?(?:"[^"]*"|'[^']*'|\S)+/g;
const EXAMPLE = /^(?:Usage:)? +(?:quorumbook|npm|npx|ssh) /;
/** An indented line, or consecutive lines that are not indented. */
const BLOCK = /^(?:Usage:| ).*|^\S.*(?:\n\S.*)*/gm;
const DESCRIPTION_COLUMNS_MIN = 30;

/** Wraps whatever is wider than `columns`, and leaves the rest as it is. */
export function fitHelp(help: string, columns: number): string {
  return help.replaceAll(BLOCK, (block) =>
    block.split("\n").some((line) => line.length > columns) ? fitBlock(block, columns) : block,
  );
}

function fitBlock(block: string, columns: number): string {
  const indent = /^ */.exec(block)?.[0] ?? "";
  const term = /^ +\S.*? {2,}/.exec(block)?.[0];
  if (term === undefined && EXAMPLE.test(block))
    return indent + linesOf(block, ARGUMENT, columns - indent.length - 4).join(` \\\n  ${indent}`);
  const start = term ?? indent;
  const rest = block.slice(start.length);
  if (term !== undefined && columns - term.length < DESCRIPTION_COLUMNS_MIN)
    return fitHelp(`${term.trimEnd()}\n${indent}    ${rest}`, columns);
  return start + linesOf(rest, WORD, columns - start.length).join(`\n${" ".repeat(start.length)}`);
}

function linesOf(text: string, unbroken: RegExp, columns: number): string[] {
  const lines: string[] = [];
  for (const word of text.match(unbroken) ?? []) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > columns) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}
