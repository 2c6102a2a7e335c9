import type { Answer, Problem } from "@quorumbook/client";
import { useRef, useState } from "preact/hooks";
import { useReading } from "./use-reading.ts";

export interface Reading<Value> {
  /** The last value that was read. It stays when a later request fails. */
  readonly value: Value | undefined;
  readonly problem: Problem | null;
}

/** Reads a value now and whenever an input changes. A request that fails temporarily is repeated. */
export function useAnswer<Value>(
  read: () => Promise<Answer<Value>>,
  inputs: readonly unknown[],
): Reading<Value> & { readonly reload: () => void } {
  const [reading, setReading] = useState<Reading<Value>>({ value: undefined, problem: null });
  const [reloads, setReloads] = useState(0);
  const turns = useRef({ sent: 0, shown: 0 }).current;
  useReading(async () => {
    const turn = ++turns.sent;
    const answer = await read();
    if (turn < turns.shown) return true;
    turns.shown = turn;
    setReading(({ value }) =>
      answer.ok ? { value: answer.value, problem: null } : { value, problem: answer.problem },
    );
    return answer.ok || isFinal(answer.problem);
  }, [...inputs, reloads]);
  return { ...reading, reload: () => setReloads((count) => count + 1) };
}

/** Whether the same request would get the same refusal. */
export function isFinal({ status }: Problem): boolean {
  return status >= 400 && status < 500 && status !== 429;
}
