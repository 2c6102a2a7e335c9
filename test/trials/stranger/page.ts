// The commands of one page of the manual, which a path must run or skip one by one, in reading order.
import { CommandError } from "@quorumbook/system/command";

const BLOCK_OR_SPAN = /^```(\w*)[^\n]*\n(.*?)^```$|`([^`\n]+)`/gms;
const COMMAND = /^(?:quorumbook|npm|nohup|sudo|systemctl) /;
/** A line that ends with an operator continues on the next. */
const END_OF_COMMAND = /(?<!&&|\||\\)\n/;

export class Page {
  readonly #path: string;
  readonly #text: string;
  readonly #left: string[];

  /** @param heading only this section counts */
  constructor(path: string, text: string, heading?: string) {
    this.#path = path;
    this.#text =
      heading === undefined ? text : (text.split(/^## /m).find((one) => one.startsWith(heading)) ?? "");
    this.#left = [...this.#text.matchAll(BLOCK_OR_SPAN)].flatMap(([, language, block = "", span]) => {
      if (span !== undefined) return COMMAND.test(span) ? [span] : [];
      if (language === "sh") return block.split(END_OF_COMMAND).filter((line) => /^[^#]/.test(line));
      return language === "js" || language === "sql" ? [block] : [];
    });
  }

  /** The next command as it is printed. @param words shows that it is the one that the path expects */
  next(words: string): string {
    const command = this.#left.shift();
    if (command?.includes(words)) return command;
    throw new CommandError(
      `${this.#path}: the trial expects "${words}" next, but the page has: ${command ?? "no more"}`,
    );
  }

  /** Passes over the next commands, and says so. */
  skip(reason: string, ...words: readonly string[]): void {
    for (const command of words.map((one) => this.next(one)))
      process.stderr.write(`stranger: not run, because it ${reason}: ${command}\n`);
  }

  /** Something else that the reader copies from the page, such as a setting. */
  find(pattern: RegExp): string {
    const found = pattern.exec(this.#text)?.[0];
    if (found === undefined) throw new CommandError(`${this.#path} has no ${String(pattern)}`);
    return found;
  }

  end(): void {
    if (this.#left.length > 0)
      throw new CommandError(`${this.#path}: the trial neither runs nor skips ${this.#left.join("; ")}`);
  }
}
