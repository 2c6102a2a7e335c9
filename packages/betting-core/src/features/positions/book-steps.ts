// The reads that look at each leg of a game, as users of the library run them in steps.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { GameId, MinorUnits, UnixMillis } from "../../kernel/base/units.ts";
import type { Verdict } from "../../kernel/base/values.ts";
import type { ReportedFacts } from "../../markets/facts.ts";
import { planFacts, previewFacts, resultsIn } from "../matches/plan-facts.ts";
import type { FactsPreviewView, MarketGradingView } from "../matches/views.ts";
import { effectOnLegs } from "./effect-on-legs.ts";
import { multiplesIfScoresStay } from "./if-scores-stay.ts";
import { refreshLegSums } from "./leg-sums.ts";
import { previewResult } from "./preview-result.ts";
import type { Steps } from "./steps.ts";
import type { MultiplesEffectView, SettlePreviewView } from "./views.ts";

/**
 * Reads that take long in a book with many multiples. The book may apply entries between two steps. A preview takes its
 * hash in the first step, so a command with that hash is refused if an entry has changed what the preview counted.
 */
export interface BookSteps {
  /** Answers as `book.previewResult` does. */
  previewResult(
    type: "settleGame" | "resettleGame",
    id: GameId,
    verdict: Verdict,
  ): Steps<SettlePreviewView | Rejection>;
  /** Answers as `book.previewFacts` does. */
  previewFacts(id: number, facts: ReportedFacts, at?: UnixMillis): Steps<FactsPreviewView | Rejection>;
  /**
   * Returns what these results would do to multiples together, or undefined if they reach none. The previews of single
   * results do not add up to this. Facts that the book would refuse are left out.
   */
  previewTogether(
    results: readonly { readonly fixtureId: number; readonly facts: ReportedFacts }[],
    at?: UnixMillis,
  ): Steps<MultiplesEffectView | undefined>;
  /** Does ahead of time what `exposure` and `fixtureExposure` must do for the legs on these games. */
  prepareExposure(games: readonly GameId[]): Steps<void>;
  /** Returns what the house wins on the multiples that end if every live score is the final one. */
  multiplesIfScoresStay(): Steps<MinorUnits>;
}

export function stepsOf(state: BookState): BookSteps {
  return {
    *previewResult(type, id, verdict) {
      const preview = previewResult(state, type === "resettleGame", id, verdict);
      if ("code" in preview) return preview;
      const multiples = yield* effectOnLegs(state, new Map([[id, preview.grades ?? []]]));
      return { ...preview, ...present("multiples", multiples) };
    },
    *previewFacts(id, facts, at) {
      const preview = previewFacts(state, id, facts, Math.max(at ?? 0, state.at));
      if ("code" in preview) return preview;
      return { ...preview, ...present("multiples", yield* effectOnLegs(state, resultsIn(preview.markets))) };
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
    *prepareExposure(games) {
      for (const game of games) yield* refreshLegSums(state, game);
    },
    multiplesIfScoresStay: () => multiplesIfScoresStay(state),
  };
}
