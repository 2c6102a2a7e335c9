import type { Answer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { useReading } from "./use-reading.ts";

/** Keeps reading the subject of a page. @returns null until it is known whether the subject exists */
export function useFound(read: () => Promise<Answer<unknown>>): boolean | null {
  const [isFound, setFound] = useState<boolean | null>(null);
  useReading(async () => {
    const answer = await read();
    const isKnown = answer.ok || answer.problem.status === 404;
    if (isKnown) setFound(answer.ok);
    return isKnown;
  }, []);
  return isFound;
}
