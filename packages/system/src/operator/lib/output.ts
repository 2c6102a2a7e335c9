/** A command prints its answer on standard output and its progress on standard error. */
export interface Output {
  /** Prints `json` with --json, and `words` without it. */
  answer(json: unknown, words: string): void;
  readonly progress: (line: string) => void;
}

export function outputTo(out: NodeJS.WritableStream, progress: NodeJS.WritableStream, json: boolean): Output {
  return {
    answer: (value, words) => {
      out.write(json ? `${JSON.stringify(value)}\n` : `${words.trimEnd()}\n`);
    },
    progress: (line) => {
      progress.write(`${line}\n`);
    },
  };
}
