// What the calls have cost in books of two sizes, and the rows that compare them.
import { sized } from "../lib/brief.ts";
import { type Row, short } from "../lib/report.ts";
import type { Usage } from "./meter.ts";

/** How many times the large book is as large as the small one. */
export const LARGE: number = sized(10, 2);
/** How often a call is tried in each phase but the first. */
export const PASSES: number = sized(3, 1);

export type Phase = "after a start" | "warm" | "after a write" | "write";

export interface Sample extends Usage {
  /** The size of the answer. */
  readonly bytes: number;
}

/** The least CPU time of the tries, since collections and other work only add to it, and the longest turn. */
export class Samples {
  readonly calls = new Map<string, Map<Phase, Sample>>();

  add(call: string, phase: Phase, sample: Sample): void {
    const phases = this.calls.getOrInsert(call, new Map());
    const { cpuMs, turnMs } = phases.get(phase) ?? sample;
    phases.set(phase, {
      bytes: sample.bytes,
      cpuMs: Math.min(cpuMs, sample.cpuMs),
      turnMs: Math.max(turnMs, sample.turnMs),
    });
  }
}

export const TURN_MAX_MS = 100;
const GROWTH_MAX = 2;
/** One try cannot tell a smaller difference from a collection, or from the compiler's work. */
const NOISE_MS: Record<Phase, number> = { "after a start": 50, warm: 2, "after a write": 4, write: 4 };

/** One row for each call, with the phase in which it costs the most in the large book. With a peer, each phase has one. */
export function rowsOf(place: string, small: Samples, large: Samples, peer?: Samples): Row[] {
  return [...large.calls].flatMap(([call, phases]) => {
    const pairs = [...phases].flatMap(([phase, sample]) => {
      const before = small.calls.get(call)?.get(phase);
      if (before === undefined) return [];
      const grows =
        sample.cpuMs > GROWTH_MAX * before.cpuMs + NOISE_MS[phase] &&
        sample.bytes < GROWTH_MAX * Math.max(1, before.bytes);
      return { phase, sample, before, grows, weight: sample.cpuMs - NOISE_MS[phase] };
    });
    const shown = peer ? pairs : pairs.toSorted((one, other) => other.weight - one.weight).slice(0, 1);
    const turnMs = Math.max(...pairs.map((pair) => pair.sample.turnMs));
    const faults = [
      ...pairs.filter(({ grows }) => grows).map((pair) => `grows ${pair.phase}`),
      ...(turnMs > TURN_MAX_MS ? ["long turn"] : []),
    ];
    return shown.map(({ phase, sample, before }) => {
      const theirs = peer?.calls.get(call)?.get(phase)?.cpuMs;
      return {
        name: `calls.${place}: ${call}, ${phase}`,
        value: short(sample.cpuMs),
        unit: "CPU ms",
        limit: short(before.cpuMs),
        ratio: short(sample.cpuMs / before.cpuMs),
        ...(theirs !== undefined && { peer: short(theirs) }),
        more: {
          "answer ratio": short(Math.max(1, sample.bytes) / Math.max(1, before.bytes)),
          "warm ms": short(phases.get("warm")?.cpuMs ?? sample.cpuMs),
          "turn ms": short(turnMs),
          over: faults.join(", "),
        },
      };
    });
  });
}
