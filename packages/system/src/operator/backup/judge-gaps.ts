import { checkFiles } from "../archive/check-files.ts";
import { neededSegments } from "../archive/needed-segments.ts";
import { archiveGap } from "./claims.ts";
import { type Gap, refuseGaps } from "./gaps.ts";
import type { Restorable } from "./restorable.ts";

interface Wishes {
  readonly acceptGaps?: true;
  /** The operator has accepted these already. */
  readonly accepted?: readonly Gap[] | undefined;
  /** If not, as beside a database that has survived, it does not matter where the backup's accounts end. */
  readonly usesAccounts: boolean;
}

/** @throws CommandError that lists every gap, unless the restore may go on */
export async function judgeGaps(
  state: Restorable,
  { acceptGaps, accepted = [], usesAccounts }: Wishes,
): Promise<void> {
  const gaps = state.gaps.filter(
    ({ part, isHole, text }) =>
      (part !== "accounts" || isHole || usesAccounts) && !accepted.some((one) => one.text === text),
  );
  if (acceptGaps === true || gaps.length === 0) return;
  // The archive next to a file is otherwise read only when it is copied.
  if (state.life === undefined) {
    const { missing, damaged } = await checkFiles(state.archive, neededSegments(state.book), () => undefined);
    const numbers = [...missing, ...damaged.map(({ segment }) => segment)].map(({ number }) => number);
    if (numbers.length > 0)
      gaps.push(archiveGap(numbers, `missing from ${state.archivePlace ?? state.archive.path}, or corrupt`));
  }
  refuseGaps(gaps);
}
