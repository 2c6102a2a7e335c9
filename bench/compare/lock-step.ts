// CPU time is compared with all sides running at once, so that whatever slows the machine slows each of them alike.
import { type Row, rowOf, short } from "../lib/report.ts";

export interface Load {
  /** Does a small piece of work, and returns its number of operations. */
  wave(): Promise<number>;
  cpuUs(): number;
}

/** Gives each side a wave, and waits for all of them before the next. @returns each side's microseconds for an operation */
export async function inLockStep(loads: readonly Load[], goesOn: () => boolean): Promise<number[]> {
  const sides = loads.map((load) => ({ load, usBefore: load.cpuUs(), operations: 0 }));
  const order = [...sides];
  do {
    await Promise.all(order.map(async (side) => (side.operations += await side.load.wave())));
    order.push(order.shift()!);
  } while (goesOn());
  return sides.map(({ load, usBefore, operations }) => (load.cpuUs() - usBefore) / operations);
}

/** `twin` is a second start of our own build, whose ratio shows the noise. */
export type Costs = Readonly<Record<"ours" | "theirs" | "twin", number>>;

/** The ratios are those of the sums, because a median would hide rare work such as a snapshot. */
export function costRows(figure: string, samples: readonly Costs[]): Row[] {
  const valuesOf = (side: keyof Costs): number[] => samples.map((sample) => sample[side]);
  const sumOf = (side: keyof Costs): number => valuesOf(side).reduce((sum, value) => sum + value, 0);
  return (["theirs", "twin"] as const).map((side) => {
    const ratios = samples.map((sample) => sample.ours / sample[side]);
    return {
      ...rowOf(
        `${figure}.cpu_us${side === "twin" ? ".against_itself" : ""}`,
        "µs",
        valuesOf("ours"),
        undefined,
        valuesOf(side),
      ),
      ratio: short(sumOf("ours") / sumOf(side)),
      ratios: [short(Math.min(...ratios)), short(Math.max(...ratios))],
    };
  });
}
