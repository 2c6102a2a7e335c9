// A machine's speed drifts, so only two turns that follow each other are compared.
import { median, type Row, rowOf, short } from "../lib/report.ts";

export type Values = readonly (readonly [name: string, unit: string, value: number])[];
/** Measures one side once. */
export type Turn = () => Promise<Values>;
export type Pair = Readonly<Record<"ours" | "theirs", Values>>;

/**
 * @param warming this many pairs come before those that count
 * @param swaps whether the sides go first in turn. That cancels a drift, but each side then rests for two turns
 */
export async function takePairs(
  ours: Turn,
  theirs: Turn,
  warming: number,
  count: number,
  swaps = true,
): Promise<Pair[]> {
  const pairs: Pair[] = [];
  while (pairs.length < warming + count)
    pairs.push(
      !swaps || pairs.length % 2 === 0
        ? { ours: await ours(), theirs: await theirs() }
        : { theirs: await theirs(), ours: await ours() },
    );
  return pairs.slice(warming);
}

/** Each row's `ratio` is the median of the pairs' ratios, ours ÷ theirs. */
export function ratioRows(figure: string, pairs: readonly Pair[]): Row[] {
  return pairs[0]!.ours.map(([name, unit], at) => {
    const valuesOf = (side: keyof Pair): number[] => pairs.map((pair) => pair[side][at]![2]);
    const [ours, theirs] = [valuesOf("ours"), valuesOf("theirs")];
    const ratios = ours.map((value, pair) => value / theirs[pair]!);
    return {
      ...rowOf(`${figure}.${name}`, unit, ours, undefined, theirs),
      ratio: short(median(ratios)),
      ratios: [short(Math.min(...ratios)), short(Math.max(...ratios))],
    };
  });
}
