import type { Answer, Problem } from "@quorumbook/client";
import { useEffect, useState } from "preact/hooks";
import { isFinal } from "../controls/use-answer.ts";

const TYPING_PAUSE_MS = 200;
const RETRY_MS = 2_000;

/**
 * Asks what an input would do, once typing pauses. It never returns the preview of an earlier input.
 *
 * @param input compared by identity
 * @param read null while the input is incomplete
 */
export function usePreview<Value>(
  input: unknown,
  read: (() => Promise<Answer<Value>>) | null,
): { value: Value | null; problem: Problem | null; reload: () => void } {
  const [last, setLast] = useState<{ input: unknown; round: number; answer: Answer<Value> } | null>(null);
  const [round, setRound] = useState(0);
  useEffect(() => {
    if (!read) return undefined;
    let isCurrent = true;
    const ask = async (): Promise<void> => {
      const answer = await read();
      if (!isCurrent) return;
      setLast({ input, round, answer });
      if (!answer.ok && !isFinal(answer.problem)) timer = setTimeout(() => void ask(), RETRY_MS);
    };
    let timer = setTimeout(() => void ask(), TYPING_PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [input, round]);
  const answer = last && last.input === input && last.round === round ? last.answer : null;
  return {
    value: answer?.ok ? answer.value : null,
    problem: answer?.ok === false ? answer.problem : null,
    reload: () => setRound((count) => count + 1),
  };
}
