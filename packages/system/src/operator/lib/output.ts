/** A command prints its answer on standard output and its progress on standard error. */
export interface Output {
  /** Prints `json` with --json, and `words` without it. */
  answer(json: unknown, words: string): void;
  readonly progress: (line: string) => void;
}

/** @param reword changes the text for people, and never the JSON */
export function outputTo(
  out: NodeJS.WritableStream,
  progress: NodeJS.WritableStream,
  json: boolean,
  reword = (text: string) => text,
): Output {
  return {
    answer: (value, words) => {
      out.write(json ? `${JSON.stringify(value)}\n` : `${reword(words).trimEnd()}\n`);
    },
    progress: (line) => {
      progress.write(`${reword(line)}\n`);
    },
  };
}
