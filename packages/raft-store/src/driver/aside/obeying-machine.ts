import type { Entry } from "../../core/entry.ts";
import type { Run } from "../../core/run.ts";
import type { SetAsideOptions } from "../../set-aside.ts";
import type { NodeMachine } from "../commands/replica.ts";
import type { Verdicts } from "./verdicts.ts";

/** `SetAsideOptions` as the driver uses them, with encoded entries. */
export interface NodeSetAside extends Omit<SetAsideOptions<unknown, unknown>, "apply"> {
  apply(entry: Entry, version: number, subject: unknown): unknown;
}

/** The machine has thrown `cause` on one of the entries up to `last`. Errors of callers and of the driver are not wrapped. */
export class ApplyFailure extends Error {
  readonly last: number;

  constructor(cause: unknown, last: number) {
    super("the machine has thrown", { cause });
    this.last = last;
  }
}

/** The machine, but an entry that is set aside never reaches its `apply`. */
export function obeyingMachine(machine: NodeMachine, aside: NodeSetAside, verdicts: Verdicts): NodeMachine {
  const applyRuns = machine.applyRuns?.bind(machine);
  const applyEntry = (entry: Entry, version: number, usual: () => unknown): unknown => {
    const setAside = verdicts.setAsideAt(entry.index);
    if (setAside !== undefined) return aside.apply(entry, version, setAside.subject);
    return watched(entry.index, usual);
  };
  return {
    apply: (entry, version) => applyEntry(entry, version, () => machine.apply(entry, version)),
    ...(applyRuns && {
      applyRuns(runs, version) {
        const { lastIndex } = runs.at(-1) as Run;
        if (!verdicts.anySetAside((runs[0] as Run).index, lastIndex))
          return watched(lastIndex, () => applyRuns(runs, version));
        const singles = runs.flatMap((run) =>
          Array.from({ length: run.length }, (_, at) => run.cut(at, at + 1)),
        );
        return singles.map((one) => applyEntry(one.entryAt(0), version, () => applyRuns([one], version)[0]));
      },
    }),
    ...(machine.expect && { expect: machine.expect.bind(machine) }),
    ...(machine.stateDigest && { stateDigest: machine.stateDigest.bind(machine) }),
    snapshot: () => machine.snapshot(),
    restore: (chunks) => machine.restore(chunks),
    onVersion: (version) => machine.onVersion?.(version),
    obeysVerdicts: true,
  };
}

function watched<Result>(last: number, apply: () => Result): Result {
  try {
    return apply();
  } catch (error) {
    throw new ApplyFailure(error, last);
  }
}
