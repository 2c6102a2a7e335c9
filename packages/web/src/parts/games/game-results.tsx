import "../../styles/games.css";
import { stakeMovesOdds } from "../../betting/strategy.ts";
import { commands, games } from "../../page/client.ts";
import { strings } from "../../strings/first-load.ts";
import { resultText } from "../../virtual/result-text.ts";
import { useReading } from "../controls/use-reading.ts";

const SHOWN_MAX = 10;

/** A settled game has no card any more. This list leads to the newest ones. */
export function GameResults() {
  useReading(async () => {
    const answer = await commands.games({ standalone: true, status: "settled", limit: SHOWN_MAX });
    if (answer.ok) for (const game of answer.value.items.filter(stakeMovesOdds)) games.put(game);
    return answer.ok;
  }, []);
  const settled = games.catalog.value
    .filter(({ status, fixtureId }) => status === "settled" && fixtureId === undefined)
    .sort((a, b) => b.id - a.id)
    .slice(0, SHOWN_MAX)
    .flatMap(({ id }) => games.find(id)?.value ?? []);
  if (settled.length === 0) return null;
  return (
    <section class="card panel game-results" data-testid="game-results">
      <h2>{strings.day.results}</h2>
      {settled.map((game) => (
        <a key={game.id} class="spread wraps" href={`/games/${game.id}`}>
          {game.question} <b>{resultText(game)}</b>
        </a>
      ))}
    </section>
  );
}
