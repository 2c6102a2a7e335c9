// The reads that look at each leg of a game, as users of the library run them in steps.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { GameId, MinorUnits, UnixMillis } from "../../kernel/base/units.ts";
import type { Verdict } from "../../kernel/base/values.ts";
import type { ReportedFacts } from "../../markets/facts.ts";
import { planFacts, previewFacts, resultsIn } from "../matches/plan-facts.ts";
import type { FactsPreviewView, MarketGradingView } from "../matches/views.ts";
import { effectOnLegs, type Results } from "./effect-on-legs.ts";
import { multiplesIfScoresStay } from "./if-scores-stay.ts";
import { prepareLegSums } from "./leg-sums.ts";
import { previewResult } from "./preview-result.ts";
import type { Steps } from "./steps.ts";
import type { MultiplesEffectView, SettlePreviewView } from "./views.ts";

/**
 * Reads that take long in a book with many multiples. The book may apply entries between two steps. A preview takes its
 * hash in the first step, so a command with that hash is refused if an entry has changed what the preview counted.
 *
 * Two previews ask `isLate` between their steps. Once it says yes, they end with `multiplesUncounted`, and their hash holds.
 */
export interface BookSteps {
  /** Answers as `book.previewResult` does. */
  previewResult(
    type: "settleGame" | "resettleGame",
    id: GameId,
    verdict: Verdict,
    isLate?: () => boolean,
  ): Steps<SettlePreviewView | Rejection>;
  /** Answers as `book.previewFacts` does. */
  previewFacts(
    id: number,
    facts: ReportedFacts,
    at?: UnixMillis,
    isLate?: () => boolean,
  ): Steps<FactsPreviewView | Rejection>;
  /**
   * Returns what these results would do to multiples together, or undefined if they reach none. The previews of single
   * results do not add up to this. Facts that the book would refuse are left out.
   */
  previewTogether(
    results: readonly { readonly fixtureId: number; readonly facts: ReportedFacts }[],
    at?: UnixMillis,
  ): Steps<MultiplesEffectView | undefined>;
  /** Does ahead of time what `exposure` and `fixtureExposure` must do for the legs on these games. */
  prepareExposure(games: readonly GameId[]): Steps;
  /** Returns what the house wins on the multiples that end if every live score is the final one. */
  multiplesIfScoresStay(): Steps<MinorUnits>;
}

export function stepsOf(state: BookState): BookSteps {
  return {
    *previewResult(type, id, verdict, isLate) {
      const preview = yield* previewResult(state, type === "resettleGame", id, verdict);
      if ("code" in preview) return preview;
      return { ...preview, ...(yield* multiplesOf(state, new Map([[id, preview.grades ?? []]]), isLate)) };
    },
    *previewFacts(id, facts, at, isLate) {
      const preview = yield* previewFacts(state, id, facts, Math.max(at ?? 0, state.at));
      if ("code" in preview) return preview;
      return { ...preview, ...(yield* multiplesOf(state, resultsIn(preview.markets), isLate)) };
    },
    *previewTogether(results, at) {
      const markets: MarketGradingView[] = [];
      for (const { fixtureId, facts } of results) {
        const plan = planFacts(
          state,
          { fixtureId, facts, reason: "a preview needs none" },
          Math.max(at ?? 0, state.at),
        );
        if (!("code" in plan)) markets.push(...plan.markets.map(({ view }) => view));
        yield;
      }
      return yield* effectOnLegs(state, resultsIn(markets));
    },
    prepareExposure: (games) => prepareLegSums(state, games),
    multiplesIfScoresStay: () => multiplesIfScoresStay(state),
  };
}

function* multiplesOf(
  state: BookState,
  results: Results,
  isLate?: () => boolean,
): Steps<Pick<SettlePreviewView, "multiples" | "multiplesUncounted">> {
  const steps = effectOnLegs(state, results);
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return present("multiples", step.value);
    if (isLate?.() === true) return { multiplesUncounted: true };
    yield;
  }
}
