// The span of time in a request, as the book takes it.
import type { VoidBetsQuery } from "@quorumbook/betting-core";
import { wireTime } from "../../contract/wire-time.ts";

export function spanOf(from: string, until: string | undefined): Pick<VoidBetsQuery, "from" | "until"> {
  return { from: wireTime(from, "/from"), ...(until !== undefined && { until: wireTime(until, "/until") }) };
}
