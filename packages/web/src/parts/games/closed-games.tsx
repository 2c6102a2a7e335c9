import { stakeMovesOdds } from "../../betting/strategy.ts";
import { games, offer } from "../../page/client.ts";
import { runGame as words } from "../../strings/run-game.ts";
import { useReading } from "../controls/use-reading.ts";

const SHOWN_MAX = 5;

/** A closed game has no card any more, so staff get a link to the page that settles it. */
export function ClosedGames() {
  useReading(() => offer.readGames("closed"), []);
  const closed = games.catalog.value.filter(
    (game) => game.status === "closed" && game.fixtureId === undefined && stakeMovesOdds(game),
  );
  return (
    <>
      {closed.slice(0, SHOWN_MAX).map(({ id, question }) => (
        <a key={id} class="note warn" lang="en" href={`/games/${id}`}>
          {words.needsResult(question)}
        </a>
      ))}
    </>
  );
}
