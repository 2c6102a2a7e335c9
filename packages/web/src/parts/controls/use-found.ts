import type { Answer, Problem } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { useReading } from "./use-reading.ts";

/** Keeps reading the subject of a page. `isFound` is null until it is known whether the subject exists. */
export function useFound(read: () => Promise<Answer<unknown>>) {
  const [isFound, setFound] = useState<boolean | null>(null);
  const [problem, setProblem] = useState<Problem | null>(null);
  useReading(async () => {
    const answer = await read();
    const isKnown = answer.ok || answer.problem.status === 404;
    if (isKnown) setFound(answer.ok);
    else setProblem(answer.problem);
    return isKnown;
  }, []);
  return { isFound, problem };
}
