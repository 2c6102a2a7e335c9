// Compares what a fixture's facts decide with what new facts would decide.

import type { BookState } from "../../all-features/book-state.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";
import type { FieldFault } from "../../kernel/base/rejected.ts";
import { keepsAllOf, lackFault } from "../../markets/facts.ts";
import { sportOf } from "../../markets/sport.ts";
import { leaderOnAggregate, namesQualifier } from "../../markets/tie.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { partsOfTie } from "../fixtures/tie-markets.ts";
import { gradesOf, isAllVoid, type MarketGrades } from "./market-grades.ts";
import type { MarketRecord } from "./markets-of.ts";

export class FactsChange {
  readonly #state: BookState;
  readonly #before: Facts | null;
  readonly #facts: Facts;
  readonly #changed: FixtureRecord;
  readonly #markets: readonly { game: MarketRecord; was: MarketGrades; will: MarketGrades }[];

  /** @param games the markets that follow the facts */
  constructor(state: BookState, fixture: FixtureRecord, facts: Facts, games: readonly MarketRecord[]) {
    const changed = amended(fixture, { facts });
    this.#state = state;
    this.#before = fixture.facts;
    this.#facts = facts;
    this.#changed = changed;
    this.#markets = games.map((game) => ({
      game,
      was: gradesOf(state, game, fixture),
      will: gradesOf(state, game, changed),
    }));
  }

  /** Whether the facts add to a result for which markets lack something, and turn none that it decided. */
  onlyCompletes(): boolean {
    return (
      this.#before !== null &&
      keepsAllOf(this.#facts, this.#before) &&
      this.#markets.some(({ was }) => was.lacks !== undefined) &&
      this.#markets.every(
        ({ was, will }) => was.grades === undefined || String(was.grades) === String(will.grades),
      )
    );
  }

  /** @param mayWait whether markets without a result may lack something */
  fault(mayWait: boolean): FieldFault | undefined {
    const isLast = this.#facts.state === "final" && namesQualifier(this.#changed.tie, sportOf(this.#changed));
    for (const { game, was, will } of this.#markets.filter((each) => each.will.grades === undefined)) {
      if (will.unconfirmed === true && game.result !== null && !isAllVoid(game))
        return {
          path: "facts.confirmed",
          message: "This sport cannot end with that score. Correct it, or confirm it.",
        };
      // No market can lose its result, but one whose stakes went back may stay so.
      const isUndone = game.result !== null && was.grades !== undefined && !isAllVoid(game);
      const isOwn = game.trading.fixture === this.#changed.id && this.#changed.tie === undefined;
      if (will.lacks === "winner" && isLast && (isUndone || !mayWait)) return TIE_NEEDS_WINNER;
      if (!isUndone) continue;
      if (will.lacks !== undefined && will.lacks !== "tie" && (isOwn || will.lacks !== "winner"))
        return lackFault(game.trading.kind, will.lacks, this.#facts);
      const message = `The tie would have no winner, but has settled game ${game.text.id}. Correct that market by hand first.`;
      return { path: "facts", message };
    }
    return isLast ? this.#qualifierFault() : undefined;
  }

  #qualifierFault(): FieldFault | undefined {
    const { winner } = this.#facts;
    const parts = partsOfTie(this.#state, this.#changed, this.#changed);
    const [first, second] = [1, 2].map((number) => parts.findLast(({ leg }) => leg === number));
    const leader = leaderOnAggregate(first, second);
    return winner === undefined || leader === undefined || leader === winner
      ? undefined
      : {
          path: "facts.winner",
          message: `Side ${winner} has fewer goals in both legs together, so it cannot go through.`,
        };
  }
}

const TIE_NEEDS_WINNER: FieldFault = {
  path: "facts.winner",
  message: "The scores that the book knows do not decide the tie. Give the side that goes through as winner.",
};
