// The world's score. All planted faults are switched on together, and each is switched off once a life has found it.
import { PLANTS } from "./planted.ts";
import type { Outcome } from "./play.ts";

/** A fault that is to blame shows at about the same time when it is alone. A repeat stops so much later. */
const MARGIN_SECONDS = 45;

type Repeat = (plants: readonly string[], untilSeconds: number) => Promise<Outcome>;

/**
 * Finds the fault that has made a life fail. A fault counts only if the life fails with that one alone.
 *
 * @returns undefined if it takes several together, or if the life passes with each
 */
export async function blame(
  failed: Outcome,
  switchedOn: readonly string[],
  repeat: Repeat,
): Promise<{ readonly name: string; readonly outcome: Outcome } | undefined> {
  const isLikely = (name: string): boolean => PLANTS[name]!.breaks.some((law) => law === failed.law);
  if (switchedOn.length === 1 && failed.reached.some(isLikely))
    return { name: switchedOn[0]!, outcome: failed };
  const search = async (names: readonly string[]): ReturnType<typeof blame> => {
    if (names.length === 0) return undefined;
    const outcome = await repeat(names, failed.seconds + MARGIN_SECONDS);
    if (outcome.failure === undefined) return undefined;
    return names.length === 1 ? { name: names[0]!, outcome } : await inHalves(outcome.reached);
  };
  const inHalves = async (names: readonly string[]): ReturnType<typeof blame> => {
    const half = Math.ceil(names.length / 2);
    return (await search(names.slice(0, half))) ?? (await search(names.slice(half)));
  };
  const likely = await inHalves(failed.reached.filter(isLikely));
  if (likely !== undefined) return likely;
  // A life that fails by itself would blame any fault.
  if ((await repeat([], failed.seconds + MARGIN_SECONDS)).failure !== undefined) return undefined;
  return await inHalves(failed.reached.filter((name) => !isLikely(name)));
}
