import { stakeMovesOdds } from "../../betting/strategy.ts";
import { games, offer } from "../../page/client.ts";
import { rights } from "../../page/may.ts";
import { runGame as words } from "../../strings/run-game.ts";
import { useReading } from "../controls/use-reading.ts";
import { awaitedGames } from "../staff/requests.ts";
import { FollowInbox } from "../staff/use-inbox.ts";

const SHOWN_MAX = 5;

/** A closed game has no card any more, so staff get a link to the page that settles it. */
export function ClosedGames() {
  useReading(() => offer.readGames("closed"), []);
  const closed = games.catalog.value.filter(
    (game) => game.status === "closed" && game.fixtureId === undefined && stakeMovesOdds(game),
  );
  return (
    <>
      {closed.length > 0 && rights.value?.hasGuards && <FollowInbox />}
      {closed.slice(0, SHOWN_MAX).map(({ id, question }) => (
        <a key={id} class="note warn" lang="en" href={`/games/${id}`}>
          {awaitedGames.value.includes(id) ? words.needsApproval(question) : words.needsResult(question)}
        </a>
      ))}
    </>
  );
}
