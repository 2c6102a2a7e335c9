// The lines of quorumbook.env. Node's parser drops what it does not understand, so it gets only lines that it takes whole.

/** A value in quotes may have several lines. */
const SETTING = /[^\S\n]*(?:export[ \t]+)?(\w+)[ \t]*=[ \t]*('[^']*'|"[^"]*"|`[^`]*`)?([^\n]*)/y;
const ANY_LINE = /[^\n]*/y;

export interface WrongLine {
  readonly number: number;
  readonly name: string | undefined;
  /** It follows "line 3 of quorumbook.env", and never quotes the value, which may be a password. */
  readonly fault: string;
}

export function* wrongLines(text: string): Generator<WrongLine> {
  for (let at = 0, number = 1; at < text.length;) {
    SETTING.lastIndex = ANY_LINE.lastIndex = at;
    const [line = "", name, quoted, rest = ""] = SETTING.exec(text) ?? ANY_LINE.exec(text) ?? [];
    const isIgnored = /^\s*(?:#|$)/.test(line);
    const fault = name === undefined ? (isIgnored ? undefined : "must be NAME=value") : faultOf(quoted, rest);
    if (fault !== undefined) yield { number, name, fault };
    at += line.length + 1;
    number += line.split("\n").length;
  }
}

function faultOf(quoted: string | undefined, rest: string): string | undefined {
  if (quoted === undefined) {
    if (/^['"`]/.test(rest)) return "opens a quote, and does not close it";
    return /^[^#]*(?:[^\s#]#|#\d)|^#\S/.test(rest)
      ? "has a # in its value, which would begin a comment. Put the value in quotes"
      : undefined;
  }
  if (/\n\s*(?:export\s+)?[A-Z][A-Z\d]*_\w+=/.test(quoted)) return "opens a quote, and does not close it";
  if (!/^(?:\s*|\s+#.*|#[^'"`]*)$/.test(rest))
    return "has more text after its closing quote. Put the value in a kind of quotes that it does not contain: ', \" or `";
  return quoted.startsWith('"') && quoted.includes("\\n")
    ? "has \\n between double quotes, which would become a line break. Put the value in single quotes"
    : undefined;
}
