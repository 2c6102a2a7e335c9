// Which prices were guessed from results: those of a guessed model, and quoted ones that nobody has changed since.

import { isGuessed } from "../../match-model/fixture-model.ts";
import type { FixtureRecord, FixturesTable } from "./fixtures-table.ts";
import type { GameRecord } from "./game-record.ts";

export function hasGuessedModel({ model }: FixtureRecord): boolean {
  return model !== undefined && isGuessed(model);
}

export function hasGuessedPrices(fixture: FixtureRecord, { desk, text }: GameRecord): boolean {
  if (desk?.byModel === true) return hasGuessedModel(fixture);
  return fixture.guess?.markets.includes(text.id) === true;
}

/** New prices end a market's guess. An import with a guess marks its own again. */
export function endGuess(fixtures: FixturesTable, game: GameRecord): void {
  const fixture = fixtures.of(game);
  if (fixture?.guess?.markets.includes(game.text.id) !== true) return;
  const markets = fixture.guess.markets.filter((id) => id !== game.text.id);
  fixtures.put(fixture.id, { ...fixture, guess: { ...fixture.guess, markets } });
}
