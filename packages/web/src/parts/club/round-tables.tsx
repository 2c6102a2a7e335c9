import type { RouteAnswer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, serverClock } from "../../page/client.ts";
import { formatDay, formatRemaining } from "../../text/time.ts";
import { club } from "../../strings/club.ts";
import { money } from "../../strings/money.ts";
import { words as inPoints } from "../../strings/round.ts";
import { Segmented } from "../controls/segmented.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { Icon } from "../graphics/icon.tsx";
import { roundName, Unread, winnersText } from "./club-parts.tsx";
import { League } from "./league.tsx";
import { readPointsTable, readRounds, type Season } from "./read-tables.ts";
import { useClubChanges } from "./use-club-changes.ts";

type Round = RouteAnswer<"GET /api/rounds" | "GET /api/points/rounds">["items"][number];

const VIEWS = ["round", "season"] as const;
const words = club.table;

/** What the address asks for: a round, a season, or neither for the current round. */
function askedFor(): { round?: string; season?: number } {
  const query = new URLSearchParams(location.search);
  const round = query.get("round");
  const season = Number.parseInt(round ?? query.get("season") ?? "", 10);
  return { ...(round && { round }), ...(season > 0 && { season }) };
}

/** The server refuses a season that does not exist. */
export function seasonAskedFor(seasons: readonly Season[]): Season {
  const { season = seasons.length } = askedFor();
  return seasons.find(({ number }) => number === season) ?? { number: season, endedAt: null, winners: [] };
}

/** The tables of one season. The address keeps the choice, so "Back" from a member's page returns to it. */
export function RoundTables({ seasons }: { seasons: readonly Season[] }) {
  const [asked, setAsked] = useState(askedFor);
  const ask = (query: string): void => {
    history.replaceState(null, "", `/table${query}`);
    setAsked(askedFor());
  };
  const shown = seasonAskedFor(seasons);
  const { value, problem } = useAnswer(
    () => readRounds(shown),
    [shown.number, !shown.game, useClubChanges()],
  );
  if (!value) return <Unread problem={problem} />;
  const { season, current } = value;
  const rounds: readonly Round[] = value.items;
  // With points, the first screen has the round's table already.
  const isSeason = (asked.season !== undefined || !!shown.game) && asked.round === undefined;
  const round = isSeason
    ? undefined
    : (rounds.find(({ id }) => id === asked.round) ?? rounds.find(({ id }) => id === current));
  return (
    <>
      <header class="spread wraps">
        <h1>{money.table.title}</h1>
        <div class="spread">
          {current !== null && (
            <Segmented
              label={money.table.period}
              choices={VIEWS.map((view) => ({ value: view, text: words.views[view] }))}
              value={round ? "round" : "season"}
              onChange={(view) => ask(view === "round" ? `?round=${current}` : `?season=${season}`)}
            />
          )}
          <a class="button small" href="/honours">
            <Icon name="crown" /> {club.honours.title}
          </a>
        </div>
      </header>
      {round ? (
        <RoundHead round={round} rounds={rounds} onChoose={({ id }) => ask(`?round=${id}`)} />
      ) : (
        <h2 class="round-title">{club.season(season)}</h2>
      )}
      <League
        key={round?.id ?? season}
        read={(page) => {
          const query = { ...page, ...(round ? { round: round.id } : { season }) };
          return shown.game
            ? readPointsTable(query, round?.id ?? current)
            : commands.call("GET /api/standings", { query });
        }}
        isRound={round !== undefined}
        ifEmpty={<NoResults round={round} text={shown.game ? inPoints.nobody : words.nobody} />}
        sharedAs={
          round
            ? { title: roundName(round), isOver: round.state === "over" }
            : { title: club.season(season), isOver: shown.endedAt !== null }
        }
      />
    </>
  );
}

function RoundHead(props: { round: Round; rounds: readonly Round[]; onChoose: (round: Round) => void }) {
  const { round, rounds } = props;
  const step = (by: -1 | 1) => {
    const other = rounds[rounds.indexOf(round) + by];
    return (
      <button
        type="button"
        class="button"
        aria-label={by < 0 ? words.earlier : words.later}
        aria-disabled={other === undefined}
        onClick={() => other && props.onChoose(other)}
      >
        <Icon name={by < 0 ? "left" : "right"} />
      </button>
    );
  };
  const days = new Set([round.startsAt, round.lastStartsAt].map((at) => formatDay(Date.parse(at))));
  const isOneOfSeveral = rounds.some(({ competition }) => competition !== round.competition);
  return (
    <>
      <div class="round-head">
        {step(-1)}
        <div aria-live="polite">
          <h2 class="round-title">
            {roundName(round)} <span class="badge">{club.states[round.state]}</span>
          </h2>
          <p class="hint">
            {[isOneOfSeveral && round.competition, [...days].join(" – ")].filter(Boolean).join(" · ")}
          </p>
        </div>
        {step(1)}
      </div>
      {round.winners.length > 0 && (
        <p class="note crowned" data-testid="round-winner">
          <Icon name="crown" />
          <b>{winnersText(round.winners, roundName(round))}</b>
        </p>
      )}
    </>
  );
}

function NoResults({ round, text }: { round: Round | undefined; text: string }) {
  const remaining =
    round?.state === "coming" && formatRemaining(Date.parse(round.startsAt) - serverClock.now.value);
  return (
    <div class="card empty">
      <Icon name="cup" />
      <p>{remaining ? words.startsIn(remaining) : text}</p>
      <a class="button" href="/">
        {club.toMatches}
      </a>
    </div>
  );
}
