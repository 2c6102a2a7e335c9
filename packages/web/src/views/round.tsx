import "../styles/picks.css";
import type { PointsRound, RoundSheet } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { hasBegun } from "../club/picks.ts";
import { isOrganiser } from "../page/may.ts";
import { roundName, tallyText, Unread, winnersText } from "../parts/club/club-parts.tsx";
import { useTitle } from "../parts/controls/use-title.ts";
import { Icon } from "../parts/graphics/icon.tsx";
import { NewsLink } from "../parts/news/news-link.tsx";
import { ByDay } from "../parts/round/by-day.tsx";
import { GameRules } from "../parts/round/game-rules.tsx";
import { Grid } from "../parts/round/grid.tsx";
import { NewSeasonNote } from "../parts/round/new-season-note.tsx";
import { PickLine } from "../parts/round/pick-line.tsx";
import { RoundHead } from "../parts/round/round-head.tsx";
import { OtherRounds, StillOpen } from "../parts/round/round-notes.tsx";
import { SeasonTop } from "../parts/round/season-top.tsx";
import { useForm } from "../parts/round/use-form.tsx";
import { router } from "../page/routing.ts";
import { strings } from "../strings/strings.ts";
import { club } from "../strings/club.ts";
import { money } from "../strings/money.ts";
import { words } from "../strings/round.ts";
import { formatTime } from "../text/time.ts";

/** The first screen of a club that plays for points: a form before the round, a grid during it, and then its winner. */
export function RoundPage() {
  const asked = new URLSearchParams(router.query.value).get("round");
  const { sheet, problem } = useForm(asked);
  useTitle(sheet?.round ? roundName(sheet.round) : strings.nav.round);
  if (!sheet) return <Unread problem={problem} />;
  const { round, season, game } = sheet;
  // Only those who have answered a withdrawn question need to learn that it does not count.
  const questions = sheet.questions.filter(({ fixture, pick }) => fixture.state !== "abandoned" || pick);
  return (
    <div class="with-aside round-page">
      <div class="page" data-testid="round">
        <div class="round-top">{round && <RoundHead sheet={sheet} round={round} />}</div>
        {round ? <Matches key={round.id} sheet={sheet} round={round} /> : <NoRound />}
        {sheet.moved.length > 0 && <Moved {...sheet} />}
        {questions.length > 0 && <Questions {...sheet} questions={questions} />}
      </div>
      <div class="page">
        <SeasonTop season={season} />
        <section class="card panel">
          <h2>{money.table.howTitle}</h2>
          {game && <GameRules game={game} />}
          <NewsLink />
        </section>
      </div>
    </div>
  );
}

function Matches({ sheet, round }: { sheet: RoundSheet; round: PointsRound }) {
  const { matches, season, game, canMoveJoker } = sheet;
  const jokerOf = game?.joker && canMoveJoker ? round.id : undefined;
  const [winner] = round.winners;
  return (
    <>
      {winner && (
        <p class="round-winner" data-testid="round-winner">
          <Icon name="cup" />
          <b>{winnersText(round.winners, roundName(round))}</b> <span>{tallyText(winner)}</span>
        </p>
      )}
      <div class="card visit">
        {game?.pick === "result" && matches.some(({ state, asks }) => state === "waiting" && asks) && (
          <p class="visit-row">
            <Icon name="day" />
            <span>{words.ahead(formatTime(round.opensAt))}</span>
          </p>
        )}
        <NewSeasonNote key={season} {...sheet} />
        <OtherRounds {...sheet} />
        <StillOpen {...sheet} />
      </div>
      {matches.some(hasBegun) && (
        <Grid
          of={{ round: round.id, season }}
          title={roundName(round)}
          matches={matches}
          isOver={round.state === "over"}
        />
      )}
      <div class="card matches">
        <ByDay
          matches={matches}
          line={(match) => <PickLine key={match.fixture.id} match={match} game={game} jokerOf={jokerOf} />}
        />
      </div>
    </>
  );
}

/** These count for their own rounds, so this round's joker cannot go to them. */
function Moved({ moved, game }: RoundSheet) {
  return (
    <section class="card matches" data-testid="moved">
      <ByDay
        title={words.moved}
        matches={moved}
        line={(match) => <PickLine key={match.fixture.id} match={match} game={game} />}
      />
    </section>
  );
}

function Questions({ questions, season }: RoundSheet) {
  const [showsAll, setShowsAll] = useState(false);
  return (
    <>
      <section class="card matches">
        <div class="match-group">
          <h2>{words.questions}</h2>
        </div>
        <ul>
          {questions.map((match) => (
            <PickLine key={match.fixture.id} match={match} />
          ))}
        </ul>
      </section>
      {questions.some(hasBegun) && (
        <details
          class="card questions-grid"
          onToggle={({ currentTarget }) => setShowsAll(currentTarget.open)}
        >
          <summary>{club.picks.who}</summary>
          {showsAll && (
            <Grid
              key={season}
              of={{ round: "questions", season }}
              title={words.questions}
              matches={questions}
              isOver={questions.every(({ state }) => state === "over")}
            />
          )}
        </details>
      )}
    </>
  );
}

function NoRound() {
  return (
    <div class="card empty">
      <h1 class="visually-hidden">{strings.nav.round}</h1>
      <Icon name="pitch" />
      <p>{words.noRound}</p>
      {isOrganiser() && (
        <a class="button" href="/admin/club" lang="en">
          Add matches
        </a>
      )}
    </div>
  );
}
