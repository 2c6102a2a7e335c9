import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** A wall clock that a test sets, for the programs that Node starts with its `flag`. Timers keep their speed. */
export class Clock {
  readonly flag: string;
  readonly #file: string;

  /** @param isOfNodes it moves only in game nodes that have a process of their own */
  constructor(folder: string, isOfNodes = false) {
    this.#file = join(folder, "clock");
    this.set(0);
    const preload = `
      import { readFileSync } from "node:fs";
      if (${!isOfNodes} || process.env.QUORUMBOOK_NODE_ID) {
        const read = () => Number(readFileSync(${JSON.stringify(this.#file)}, "utf8"));
        const { now } = Date;
        Date.now = () => read() + now();
      }`;
    this.flag = `--import=data:text/javascript,${encodeURIComponent(preload)}`;
  }

  /** All running programs jump at once, as on one machine. @param aheadMs of the real time; behind it if negative */
  set(aheadMs: number): void {
    writeFileSync(`${this.#file}.new`, String(aheadMs));
    renameSync(`${this.#file}.new`, this.#file);
  }
}
