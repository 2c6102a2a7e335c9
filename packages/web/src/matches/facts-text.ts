import type { Facts } from "@quorumbook/client";
import { fieldText } from "../audit/field-text.ts";

/** A result as people say it: "2–1 (1–0)". */
export function factsText({ state, score, halfTime, partial: _partial, ...others }: Facts): string {
  const goals = [score?.join("–"), halfTime && `(${halfTime.join("–")})`].filter(Boolean).join(" ");
  return [state !== "final" && state, goals, fieldText("facts", others)].filter(Boolean).join(", ");
}
