import { SINCE } from "@quorumbook/betting-core/internal";
import type { Answer, Facts, FactsRecorded } from "@quorumbook/client";
import { commands, rules } from "../../client.ts";

/** Previews and records a result in one press. Markets that need more, such as the half-time score, wait for it. */
export async function settle(
  fixtureId: number,
  result: Pick<Facts, "score" | "halfTime" | "order" | "winner">,
  key: string,
): Promise<Answer<FactsRecorded>> {
  const mayWait = (rules.value?.version ?? 1) >= SINCE.partialFacts;
  const facts: Facts = { state: "final", ...result, ...(mayWait && { partial: true }) };
  const preview = await commands.previewFacts(fixtureId, facts);
  if (!preview.ok) return preview;
  return await commands.recordFacts(fixtureId, facts, { previewHash: preview.value.previewHash }, key);
}
