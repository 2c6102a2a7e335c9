import type { Guards } from "@quorumbook/betting-core";
import { changedGuards, needsTwo, weakerGuards } from "@quorumbook/betting-core/internal";
import { GUARDED_ACTIONS } from "../../contract/route.ts";

/** Tells the second admin what a change gives up. Returns undefined if it gives up nothing. */
export function weakeningOf(before: Guards, change: Partial<Guards>): string | undefined {
  const after = changedGuards(before, change);
  const weaker = weakerGuards(after, before);
  // A first bound replaces that of the rules, which may be lower.
  if (before.saleGainMax === null && after.saleGainMax !== null) weaker.push("saleGainMax");
  const freed = GUARDED_ACTIONS.filter((action) => needsTwo(before, action) && !needsTwo(after, action));
  const sentences = {
    secondPerson: `One admin would be enough for: ${freed.join(", ")}.`,
    staffPasskeys: "Staff would need no passkey.",
    saleGainMax: "Cash-outs might gain more before their results.",
  };
  return weaker.map((name) => sentences[name]).join(" ") || undefined;
}
