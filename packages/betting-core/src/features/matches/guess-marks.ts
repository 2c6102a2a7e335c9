// An import can say that its prices are guessed. It then replaces an earlier guess, and never anybody's own prices.

import type { BookState } from "../../all-features/book-state.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { isSameKind } from "../../markets/market-kind.ts";
import type { ModelRequest } from "../../match-model/fixture-model.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { hasGuessedModel, hasGuessedPrices } from "../fixtures/guessed-prices.ts";
import { GUESS_REFUSED } from "../fixtures/refused-prices.ts";
import type { FixturePlan } from "./fixture-planner.ts";
import { marketsOf } from "./markets-of.ts";
import type { PutFixture } from "./put-fixture.ts";
import type { FixtureView } from "./views.ts";

export function guessFault({ rules }: BookState, { guess, model }: PutFixture): Rejection | undefined {
  if (guess === undefined) return undefined;
  if (rules?.refuseGuessedPrices === true) return invalid("guess", GUESS_REFUSED);
  if (model !== undefined && (model.guessed !== true || model.expectedGoals === undefined))
    return invalid(
      "model",
      "must have expectedGoals and be marked as guessed, because the import is a guess",
    );
  return ["", "1", "2", "1,2"].includes(guess.unknownSides.join())
    ? undefined
    : invalid("guess.unknownSides", "must be [], [1], [2] or [1, 2]");
}

/** The fixture's guessed model with the goals of the new guess. Its overrounds may be a trader's, so they stay. */
export function followedModel(fixture: FixtureRecord, { model }: PutFixture): ModelRequest | undefined {
  const expectedGoals = model?.expectedGoals;
  if (expectedGoals === undefined || !hasGuessedModel(fixture)) return fixture.model;
  return amended<ModelRequest>(fixture.model ?? {}, { from: undefined, expectedGoals });
}

/** After an import, marks the quoted markets that it has opened or priced. */
export function markGuess(state: BookState, plan: FixturePlan, { guess }: PutFixture): void {
  const fixture = state.fixtures.get(plan.fixture.id) as FixtureRecord;
  if (guess === undefined || isOver(fixture)) return;
  const markets = marketsOf(state, fixture).flatMap((game) => {
    const { text, trading } = game;
    const isSet =
      plan.markets.some(({ kind }) => isSameKind(kind, trading.kind)) ||
      plan.prices.some(({ gameId }) => gameId === text.id);
    const isQuoted = text.pricing.strategy === "quoted" && trading.byModel !== true;
    return isQuoted && (isSet || hasGuessedPrices(fixture, game)) ? [text.id] : [];
  });
  const marks = { unknownSides: [...guess.unknownSides], markets };
  if (JSON.stringify(marks) !== JSON.stringify(fixture.guess))
    state.fixtures.put(fixture.id, amended(fixture, { guess: marks }));
}

export function guessView(state: BookState, fixture: FixtureRecord): Pick<FixtureView, "guess"> {
  const { guess } = fixture;
  if (guess === undefined || isOver(fixture)) return {};
  const isGuessed =
    hasGuessedModel(fixture) || marketsOf(state, fixture).some((game) => hasGuessedPrices(fixture, game));
  return isGuessed ? { guess: { unknownSides: guess.unknownSides } } : {};
}
