// Applies the commands of a run to one machine, and compares other machines with that one.
import type { Entry } from "../core/entry.ts";
import { comparable } from "./cluster/comparable.ts";
import type { InnerMachine, InnerSubject } from "./cluster/inner-subject.ts";
import { withDate } from "./with-date.ts";

/** States are compared only between stretches of the log, because a digest may cost as much as a snapshot. */
const STRETCHES_MAX = 12;
/** A message shows this many characters on each side of a difference. */
const EXCERPT = 80;

/** How a machine gets its commands. */
export interface Manner {
  /** How far `Date` is ahead of each entry's time. */
  readonly aheadMs?: number;
  readonly inBatches?: boolean;
}

export class Replay {
  /** Cut n lies before stretch n. The last stretch is empty, so that there is a cut at the end. */
  readonly stretches: Entry[][] = [];
  readonly #subject: InnerSubject;
  readonly #states: string[] = [];
  readonly #results: string[][] = [];

  constructor(subject: InnerSubject) {
    const { log } = subject;
    const length = Math.ceil(log.length / STRETCHES_MAX);
    for (let at = 0; at < log.length; at += length) this.stretches.push(log.slice(at, at + length));
    this.stretches.push([]);
    this.#subject = subject;
  }

  /** Notes the results and states that the other machines must reach. */
  async record(): Promise<void> {
    const machine = this.machineAt(0);
    for (const stretch of this.stretches) {
      this.#states.push(await machine.digest());
      this.#results.push(
        stretch.flatMap((entry) => {
          const results = withDate(entry.at, () => machine.apply([entry]));
          machine.check();
          return results;
        }),
      );
    }
  }

  /** Makes a machine that has applied all commands before a cut. */
  machineAt(cut: number, { aheadMs = 0 }: Manner = {}): InnerMachine {
    const machine = withDate((this.#subject.log[0]?.at ?? 0) + aheadMs, () => this.#subject.machine());
    for (let before = 0; before < cut; before++) this.advance(machine, before);
    return machine;
  }

  /** Applies the stretch after a cut, and returns its results. */
  advance(machine: InnerMachine, cut: number, { aheadMs = 0, inBatches = false }: Manner = {}): string[] {
    const stretch = this.stretches[cut]!;
    const batches = Map.groupBy(stretch, ({ index, term, at }, place) =>
      inBatches ? `${index - place}/${term}/${at}` : place,
    );
    return [...batches.values()].flatMap((batch) =>
      withDate(batch[0]!.at + aheadMs, () => machine.apply(batch)),
    );
  }

  /** Takes a machine from a cut to the end of the log, and describes the first result or state that differs. */
  async difference(machine: InnerMachine, from: number, manner?: Manner): Promise<string | undefined> {
    for (let cut = from; cut < this.stretches.length; cut++) {
      const state = await machine.digest();
      if (state !== this.#states[cut]) {
        const count = this.stretches.slice(0, cut).flat().length;
        return contrast(
          count === 0 ? "The first state" : `The state after command ${count}`,
          this.#states[cut]!,
          state,
        );
      }
      const expected = this.#results[cut]!;
      const results = this.advance(machine, cut, manner);
      const place = results.findIndex((result, at) => result !== expected[at]);
      if (place === -1) continue;
      const { index, data } = this.stretches[cut]![place]!;
      const command = excerpt(comparable(this.#subject.codec.decode(data)), 0);
      return contrast(`The result of ${command} at index ${index}`, expected[place]!, results[place]!);
    }
    return undefined;
  }
}

function contrast(what: string, expected: string, found: string): string {
  let at = 0;
  while (expected[at] === found[at]) at++;
  return `${what} differs:\n  expected ${excerpt(expected, at)}\n  found    ${excerpt(found, at)}`;
}

function excerpt(text: string, around: number): string {
  const start = Math.max(0, around - EXCERPT);
  const end = start + 2 * EXCERPT;
  return `${start > 0 ? "…" : ""}${text.slice(start, end)}${end < text.length ? "…" : ""}`;
}
