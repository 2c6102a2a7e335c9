// Figures that a node may have to add up first. Each request does a part of that work, and says how far it has come.
import "../../styles/business.css";
import type { Answer } from "@quorumbook/client";
import { useEffect, useRef } from "preact/hooks";
import { after } from "../../page/client.ts";
import { business as words } from "../../strings/business.ts";
import { ONCE, type Reading, useAnswer } from "../controls/use-answer.ts";

const WAIT_MS = 1_000;

interface Counted {
  readonly progress: number;
  /** The node cannot begin yet. */
  readonly waits?: true;
}

/** When to ask again. The last complete answer stays meanwhile, also if the next node has to count first. */
interface Refresh {
  readonly everyMs?: number;
  readonly inputs?: readonly unknown[];
}

/** Asks until the progress is 1. An answer for another `key` is never returned. */
export function useCounted<Value extends Counted>(
  key: string,
  read: () => Promise<Answer<Value>>,
  { everyMs, inputs = [] }: Refresh = {},
): Reading<Value> {
  const {
    value: last,
    problem,
    reload,
  } = useAnswer(
    async () => {
      const answer = await read();
      return answer.ok ? { ...answer, value: { key, counted: answer.value } } : answer;
    },
    [key, ...inputs],
    ONCE,
  );
  const value = last?.key === key ? last.counted : undefined;
  useEffect(() => {
    const waitMs = value?.waits ? WAIT_MS : value && (value.progress < 1 ? 0 : everyMs);
    return waitMs === undefined ? undefined : after(waitMs, reload);
  }, [value]);
  const complete = useRef<typeof last>(undefined);
  if (value?.progress === 1) complete.current = last;
  return { value: complete.current?.key === key ? complete.current.counted : value, problem };
}

export async function whenCounted<Value extends Counted>(
  read: () => Promise<Answer<Value>>,
): Promise<Answer<Value>> {
  for (;;) {
    const answer = await read();
    if (!answer.ok || answer.value.progress === 1) return answer;
    if (answer.value.waits) await new Promise<void>((resolve) => after(WAIT_MS, resolve));
  }
}

export function Progress({ of }: { of: Counted | undefined }) {
  if (of === undefined || of.progress === 1) return null;
  return (
    <label class="counting quiet">
      {of.waits ? words.waiting : words.counting(Math.floor(100 * of.progress))}
      <progress value={of.progress} />
    </label>
  );
}
