import type { Problem } from "@quorumbook/client";
import { problemText } from "../../strings/strings.ts";
import { isFinal } from "./use-answer.ts";

/** Takes the place of a part while its reading fails and is retried. A final refusal means that there is no such part. */
export function FailedRead({ problem }: { problem: Problem | null }) {
  return problem && !isFinal(problem) ? (
    <p class="trouble" role="alert">
      {problemText(problem)}
    </p>
  ) : null;
}
