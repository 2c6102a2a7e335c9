// The host's page, which the whole room reads on the projector.
import "../../styles/big-screen.css";
import type { ComponentChildren } from "preact";
import { standingStakes } from "../../betting/standing-stakes.ts";
import { CONTENT_ID } from "../../router.ts";
import type { LiveGame } from "../../stores/games.ts";
import { gameWords } from "../../strings/games.ts";
import { roomWords as words } from "../../strings/room.ts";
import { formatMoney } from "../../text/money.ts";
import { useReveal } from "../../virtual/use-reveal.ts";
import { ConnectionNotice } from "../frame/connection-notice.tsx";
import { Answers } from "../games/answers.tsx";
import { Moves } from "../games/moves.tsx";
import { NewGameButton } from "../games/new-game.tsx";
import { PlaygroundStrip } from "../games/playground.tsx";
import { RunGame } from "../games/run-game.tsx";
import { useDetails } from "../games/use-details.ts";
import { hasEnded, OtherGames, useFollowHost } from "./follow-host.tsx";
import { GameHeading } from "./game-heading.tsx";
import { Invitation, isAtHostMachine, useInvitation } from "./invitation.tsx";
import { ManageRoom } from "./manage-room.tsx";
import { Ranking } from "./ranking.tsx";
import { roomBoard, useRoomBoard } from "./room-board.ts";

const READ_EVERY_MS = 1_500;
/** More names than fit on the screen. */
const NAMES_MAX = 80;
const RANKS_MAX = 8;
/** With more answers, the rows get smaller and the chart moves next to them. */
const FEW_ANSWERS = 3;

export function BigScreen({ game }: { game: LiveGame | undefined }) {
  const invitation = useInvitation();
  const tools = (
    <div class="room-tools">
      {!isAtHostMachine() && (
        <small>“Kill the leader” appears only at the link that the terminal printed.</small>
      )}
      <ManageRoom {...invitation} />
    </div>
  );
  return (
    <div class={game ? "big-screen" : "big-screen lobby"}>
      {game ? <Game key={game.id} latest={game} tools={tools} /> : <Lobby tools={tools} />}
      <aside>
        <Invitation {...invitation} />
        {game && <Guests />}
      </aside>
      <PlaygroundStrip />
    </div>
  );
}

function Lobby({ tools }: { tools: ComponentChildren }) {
  useRoomBoard(undefined, READ_EVERY_MS);
  useFollowHost(undefined);
  return (
    <>
      <main id={CONTENT_ID} tabIndex={-1}>
        <ConnectionNotice />
        <div class="room-heading">
          <h1>{words.lobby}</h1>
        </div>
        <Guests />
      </main>
      <footer lang="en">
        <NewGameButton />
        {tools}
      </footer>
    </>
  );
}

function Game({ latest, tools }: { latest: LiveGame; tools: ComponentChildren }) {
  const { told: game, race } = useReveal(latest);
  const board = useRoomBoard(game, READ_EVERY_MS, race !== undefined);
  const details = useDetails(game);
  useFollowHost(game.id, race !== undefined);
  const answers = game.outcomes.length;
  return (
    <>
      <main id={CONTENT_ID} tabIndex={-1}>
        <ConnectionNotice />
        <GameHeading game={game} isRacing={race !== undefined}>
          <span data-testid="bet-count">{gameWords.bets(details?.bets ?? 0)}</span>
          <span>{gameWords.staked(formatMoney(standingStakes(game, details?.cashedOut).total))}</span>
        </GameHeading>
        {hasEnded(game) ? (
          board && (
            <div class="room-results">
              <Ranking
                title={words.winners}
                rows={board.winners.slice(0, RANKS_MAX)}
                empty={words.noWinners}
              />
              <Ranking
                title={words.leaderboard}
                rows={board.leaderboard.slice(0, RANKS_MAX)}
                empty={words.noRanks}
              />
            </div>
          )
        ) : (
          <div
            class={`room-odds ${answers > FEW_ANSWERS ? "many" : "few"}${race ? " racing" : ""}`}
            style={{ "--rows": answers }}
          >
            <Answers game={game} race={race} isReadOnly />
            {!race && !game.pool && <Moves game={game} latest={[]} />}
          </div>
        )}
      </main>
      <footer lang="en">
        {!race && <RunGame gameId={game.id} />}
        <OtherGames shownId={game.id} isHost />
        {tools}
      </footer>
    </>
  );
}

function Guests() {
  const guests = roomBoard.value?.guests ?? [];
  return (
    <section class="room-guests" data-testid="guests">
      <h2>{words.joined(guests.length)}</h2>
      <ul translate={false}>
        {guests.slice(0, NAMES_MAX).map(({ userId, name }) => (
          <li key={userId} class="cut" dir="auto">
            {name}
          </li>
        ))}
      </ul>
    </section>
  );
}
