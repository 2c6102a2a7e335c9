import type { Answer, Problem } from "@quorumbook/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { followRounds } from "../../page/client.ts";
import { useReading } from "./use-reading.ts";

export interface Reading<Value> {
  /** The last value that was read. It stays when a later request fails. */
  readonly value: Value | undefined;
  readonly problem: Problem | null;
}

/** For a reading that must not follow the book: it is costly, is logged, or has figures that somebody is about to confirm. */
export const ONCE = { follows: false } as const;

/**
 * Reads a value now, whenever an input changes, and in each round of `page/rounds.ts`. A request that fails temporarily is
 * repeated. A round that finds the same value, or fails, changes nothing on the screen.
 */
export function useAnswer<Value>(
  read: () => Promise<Answer<Value>>,
  inputs: readonly unknown[],
  { follows }: { readonly follows: boolean } = { follows: true },
): Reading<Value> & { readonly reload: () => void } {
  const [reading, setReading] = useState<Reading<Value>>({ value: undefined, problem: null });
  const [reloads, setReloads] = useState(0);
  const turns = useRef({ sent: 0, shown: 0 }).current;
  const take = async (isRound: boolean): Promise<boolean> => {
    const turn = ++turns.sent;
    const answer = await read();
    if (turn < turns.shown || (isRound && !answer.ok)) return true;
    turns.shown = turn;
    setReading((before) => {
      if (!answer.ok) return { value: before.value, problem: answer.problem };
      const isSame = isRound && before.problem === null && textOf(before.value) === textOf(answer.value);
      return isSame ? before : { value: answer.value, problem: null };
    });
    return answer.ok || isFinal(answer.problem);
  };
  useReading(() => take(false), [...inputs, reloads]);
  useEffect(() => (follows ? followRounds(() => take(true)) : undefined), inputs);
  return { ...reading, reload: () => setReloads((count) => count + 1) };
}

function textOf(value: unknown): string {
  return JSON.stringify(value, (_name, part: unknown) =>
    part instanceof Map || part instanceof Set ? [...part] : part,
  );
}

/** Whether the same request would get the same refusal. */
export function isFinal({ status }: Problem): boolean {
  return status >= 400 && status < 500 && status !== 429;
}
