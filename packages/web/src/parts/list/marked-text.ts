// Finds the commands and the pages of the manual in an item's sentences. Servers send plain text, because the terminal and
// the alarms print the same items.

export interface Piece {
  readonly type: "words" | "command" | "manual";
  readonly text: string;
}

/** A command goes on only with words that cannot be English, so it never swallows the rest of its sentence. */
const COMMAND = new RegExp(
  [
    String.raw`\bquorumbook (?:`,
    // These take a name or a second word in lower case.
    String.raw`cluster (?:restart|resume) [\w-]+|cluster status|settings (?:set|unset)|rules adopt|keys end|`,
    String.raw`logs (?:auth|caddy|feeds|nginx|entry-point)\b|[a-z][a-z-]*)`,
    // An option with its value, an option alone, a placeholder, or a word with a digit, a slash or an inner dot.
    String.raw`(?: (?:--(?:second-admin|node|members|data) [^\s,]*[^\s,.]|--[a-z][a-z-]*|`,
    String.raw`[A-Z][A-Z_\d]+\b(?:=[^\s,]*[^\s,.])?|[\w-]*(?:\d|[./][\w-])[\w-]*(?:[./:][\w-]+)*))*`,
  ].join(""),
);
const MANUAL = /\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/;
const MARKED = new RegExp(`(${COMMAND.source}|${MANUAL.source})`);

export function piecesOf(text: string): Piece[] {
  return text
    .split(MARKED)
    .map(
      (part, at): Piece => ({
        type: at % 2 === 0 ? "words" : part.startsWith("docs/") ? "manual" : "command",
        text: part,
      }),
    )
    .filter((piece) => piece.text !== "");
}

export function sentencesOf(text: string): string[] {
  return text.replaceAll(/([.?]) (?=[A-Z])/g, "$1\n").split("\n");
}

export function firstCommandIn(text: string): string | undefined {
  return COMMAND.exec(text)?.[0];
}
