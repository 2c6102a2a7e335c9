// What the open bets of the desk's matches could bring the house. A multiple can have legs in several of them, so the
// multiples are counted once, for the whole book.
import type { ExposedFixture, RouteAnswer } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { hasResult } from "./match-state.tsx";
import { useRiskChanges } from "./use-desk.ts";

/** The stakes of all open bets of the book, as House shows them. */
export function useOpenStakes(): string {
  const { value } = useAnswer(() => commands.book(), [useRiskChanges()]);
  return value?.openStakes === undefined ? "…" : formatMoney(value.openStakes);
}

export function useOpenRisk(matches: readonly ExposedFixture[]) {
  const open = matches.filter((match) => !hasResult(match)).map(({ exposure }) => exposure);
  const hasLegs = open.some(({ legs }) => legs !== undefined);
  const changes = useRiskChanges();
  const { value: multiples } = useAnswer<RouteAnswer<"GET /api/admin/multiples/exposure"> | null>(
    async () =>
      hasLegs
        ? await commands.call("GET /api/admin/multiples/exposure", { query: {} })
        : ({ ok: true, value: null, index: 0 } as const),
    [hasLegs && changes],
  );
  const sum = (amountOf: (exposure: ExposedFixture["exposure"]) => number | undefined, more = 0): number =>
    open.reduce((all, exposure) => all + (amountOf(exposure) ?? 0), more);
  return {
    ifScoresStay: sum((exposure) => (exposure.singles ?? exposure).ifScoreStays, multiples?.ifScoresStay),
    /** The node had too many multiples in play to count them. */
    isOfSingles: Boolean(multiples) && multiples?.ifScoresStay === undefined,
    worst: sum(({ singles, worst }) => singles?.worst ?? worst.result, multiples?.worst),
  };
}
