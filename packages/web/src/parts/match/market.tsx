import type { Fixture } from "@quorumbook/client";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { games } from "../../page/client.ts";
import { bearerOf } from "../../colours/crest.ts";
import { outcomeStatesOf } from "../../matches/decided.ts";
import { isLopsided } from "../../matches/lopsided.ts";
import { countedText, marketName, outcomeName } from "../../matches/market-names.ts";
import { shortNameOf, sportOf } from "../../matches/play.ts";
import { isOnOffer, type LiveGame, type LiveOutcome } from "../../stores/games.ts";
import { strings } from "../../strings/strings.ts";
import { OutcomeButton } from "../betting/outcome-button.tsx";
import { moveFocus, OutcomeGroup } from "../betting/outcome-group.tsx";
import { Crest } from "../graphics/crest.tsx";

/**
 * The lines of one type under one heading. Outcomes that the score had decided when it was first drawn are left out.
 * Those that a later goal decides keep their room, so that no price moves under a finger.
 */
export function Market({ gameIds, fixture }: { gameIds: readonly number[]; fixture: Fixture }) {
  const lines = gameIds.flatMap((id) => games.find(id)?.value ?? []);
  const { live } = fixture;
  const decided = useMemo(
    () => new Set(lines.flatMap((game) => decidedIn(game, live))),
    [lines.length, String(live?.score), String(live?.halfTime)],
  );
  const [leftOut] = useState(() => new Set(lines.filter(isOnOffer).flatMap((game) => decidedIn(game, live))));
  const shown = lines
    .filter((game) => !isLopsided(game))
    .map((game) => ({
      game,
      outcomes: game.outcomes.filter(({ key }) => ![decided, leftOut].every((ids) => ids.has(game.id + key))),
    }))
    .filter(({ outcomes }) => outcomes.length > 0);
  const [first] = shown;
  if (!first) return null;
  const isOpen = shown.some(({ game }) => game.status === "open");
  const draw = (game: LiveGame) => (outcome: LiveOutcome) =>
    isOnOffer(game) && decided.has(game.id + outcome.key) ? (
      <p key={outcome.key} class="outcome decided">
        <span class="outcome-label">{outcomeName(game, outcome.label)}</span>{" "}
        <span class="in-words">{strings.markets.decided}</span>
      </p>
    ) : (
      <OutcomeButton key={outcome.key} game={game} outcome={outcome} />
    );
  return (
    <div class="market">
      <h3 class="spread">
        {marketName(first.game)}{" "}
        <small class="cut">
          {!isOpen && `${strings.status[first.game.status]} · `}
          {countedText(first.game, sportOf(fixture))}
        </small>
      </h3>
      {shown.map(({ game, outcomes }) =>
        game.type === "correctScore" ? (
          <ScoreColumns key={game.id} game={game} outcomes={outcomes} fixture={fixture} draw={draw(game)} />
        ) : (
          <OutcomeGroup key={game.id} game={game} layout={layoutOf(game)}>
            {outcomes.map(draw(game))}
          </OutcomeGroup>
        ),
      )}
    </div>
  );
}

/** The outcomes that the live score has decided, each as its game's id and its key. */
function decidedIn(game: LiveGame, live: Fixture["live"]): string[] {
  const standings = outcomeStatesOf(game, live);
  return game.outcomes.filter((_, at) => standings[at] !== "open").map(({ key }) => game.id + key);
}

/** What the withdrawals of a game mean for earlier bets. */
export function MarketNotes({ game }: { game: LiveGame }) {
  return (
    <>
      {game.outcomes.map(
        ({ key, label, deduction = 0 }) =>
          deduction > 0 && (
            <p key={key} class="note">
              {strings.outcome.deduction(label, deduction)}
            </p>
          ),
      )}
      {game.push === true && <p class="note">{strings.game.push}</p>}
    </>
  );
}

export function layoutOf({ outcomes, type }: LiveGame): "stacked" | "rows" | "list" {
  if (type === "doubleChance" || type === "halfFull") return "list";
  return outcomes.length === 3 ? "stacked" : "rows";
}

/** Wins of the home side, draws and wins of the away side each have a column. */
function ScoreColumns(props: {
  game: LiveGame;
  outcomes: readonly LiveOutcome[];
  fixture: Fixture;
  draw: (outcome: LiveOutcome) => VNode;
}) {
  const { game, outcomes, fixture, draw } = props;
  const [home = "", away = ""] = [0, 1].map((side) => shortNameOf(fixture, side));
  const goalsOf = ({ label }: LiveOutcome): number[] => label.split("-").map(Number);
  const leadOf = (outcome: LiveOutcome): number => Math.sign(goalsOf(outcome).reduce((a, b) => a - b));
  const column = (lead: number, name: string) => (
    <div role="group" aria-label={name} onKeyDown={moveFocus}>
      <p aria-hidden="true">
        {lead !== 0 && <Crest {...bearerOf(fixture, lead > 0 ? 0 : 1)} />}
        <span class="cut">{name}</span>
      </p>
      {outcomes
        .filter((outcome) => leadOf(outcome) === lead)
        .sort((a, b) => Math.max(...goalsOf(a)) - Math.max(...goalsOf(b)))
        .map(draw)}
    </div>
  );
  return (
    <>
      <div class="score-columns in-rows">
        {column(1, home)}
        {column(0, strings.markets.words.Draw)}
        {column(-1, away)}
      </div>
      <div class="in-rows">{outcomes.filter((outcome) => Number.isNaN(leadOf(outcome))).map(draw)}</div>
      {outcomes.length < game.outcomes.length && <p class="hint">{strings.markets.scoresGone}</p>}
    </>
  );
}
