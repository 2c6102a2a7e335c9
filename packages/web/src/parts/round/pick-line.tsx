import type { PointsGame, RoundMatch } from "@quorumbook/client";
import { changedPick, formatPoints, isDuel, pickSign, takesPicks } from "../../club/picks.ts";
import { countedScoreText } from "../../matches/counted-score.ts";
import { shortNameOf } from "../../matches/play.ts";
import { type Market, resultOf } from "../../matches/result.ts";
import { formatTime } from "../../text/time.ts";
import { strings } from "../../strings/strings.ts";
import { words } from "../../strings/round.ts";
import { moveFocus } from "../betting/outcome-group.tsx";
import { isRoundFirst } from "../../page/has-rounds.ts";
import { listMembers } from "../club/member-name.ts";
import { Clock, Score, Team } from "../day/match-parts.tsx";
import { Icon } from "../graphics/icon.tsx";
import { save, unsaved } from "./outbox.ts";
import { PickMark } from "./pick-mark.tsx";
import { ScoreFields } from "./score-fields.tsx";
import { usePickedMarket } from "./use-picked-market.ts";

interface OfMatch {
  match: RoundMatch;
}

/** One match or question of the form. @param jokerOf the round's id, while its joker can move */
export function PickLine({
  match,
  game,
  jokerOf,
}: OfMatch & { game?: PointsGame | null; jokerOf?: string | undefined }) {
  const { fixture, joker } = match;
  const isOpen = takesPicks(match);
  const isUnsaved = unsaved.value.some((tap) => tap.fixtureId === fixture.id);
  // To add a half-time score, or the side that the score had sent through already, is no correction for a member.
  const corrected = fixture.replacedFacts?.findLast(
    ({ facts }) =>
      facts.state === "final" && resultOf(fixture, undefined, facts).text !== resultOf(fixture).text,
  );
  const market = usePickedMarket(match);
  const counted = isDuel(fixture) && match.asks && countedScoreText(fixture, market);
  const Fields = match.asks === "score" ? ScoreFields : isDuel(fixture) ? ResultButtons : AnswerList;
  return (
    <li class={isUnsaved ? "pick-line unsaved" : "pick-line"} id={`pick-${fixture.id}`}>
      <Subject match={match} market={market} />
      {isOpen ? <Fields match={match} /> : <Closed match={match} isUnsaved={isUnsaved} />}
      {isOpen && (joker || jokerOf !== undefined) && (
        <button
          type="button"
          class="joker"
          aria-label={`${words.joker}: ${fixture.name}`}
          aria-pressed={joker}
          disabled={jokerOf === undefined}
          onClick={() => jokerOf && save(match, { joker: !joker, roundId: jokerOf })}
        >
          <Icon name="star" />
        </button>
      )}
      {/* The line keeps its place while the markets are read, so that no button moves. */}
      {(counted || !market) && <p class="pick-counted">{counted || "\u00a0"}</p>}
      {match.asksThrough && (isOpen || match.pick?.through !== undefined) && (
        <Through match={match} points={game?.through} />
      )}
      {isUnsaved && isOpen && <span class="visually-hidden">{words.notSaved}</span>}
      {fixture.state === "postponed" && match.pick && isRoundFirst.value && (
        <p class="note">{words.pickStays}</p>
      )}
      {match.isLate && <p class="note warn">{words.afterStart}</p>}
      {corrected && (
        <p class="note">
          {words.corrected(formatTime(corrected.at), resultOf(fixture, undefined, corrected.facts).text)}
        </p>
      )}
      {match.reopened && <Reopened {...match.reopened} />}
    </li>
  );
}

function Reopened({ at, times, changes, changedBy }: NonNullable<RoundMatch["reopened"]>) {
  return (
    <p class={changes > 0 ? "note warn" : "note"}>
      {words.reopened(formatTime(at), times)}{" "}
      {changes > 0 && words.changedSince(listMembers(changedBy, changes))}
    </p>
  );
}

function Subject({ match: { fixture, state, result }, market }: OfMatch & { market: Market | undefined }) {
  const path = `/matches/${fixture.id}`;
  const shown = { fixture, market };
  if (isDuel(fixture))
    return (
      <a class="pick-sides" href={path}>
        <Clock {...shown} /> <Team {...shown} side={0} /> <Score {...shown} /> <Team {...shown} side={1} />
      </a>
    );
  return (
    <a class="pick-question" href={path}>
      <b>{fixture.name}</b>{" "}
      <small>
        {state === "open"
          ? words.until(formatTime(fixture.startsAt))
          : result?.winners.map((winner) => pickSign({ winner }, fixture)).join(", ")}
      </small>
    </a>
  );
}

/** A second tap keeps the pick, so that a double tap cannot leave the match without one. */
function ResultButtons({ match }: OfMatch) {
  const { fixture, options, pick, joker } = match;
  return (
    <div class="pair pick-fields" role="group" aria-label={fixture.name} onKeyDown={moveFocus}>
      {options.map(({ winner, points }) => (
        <button
          key={winner}
          type="button"
          class="pick-button"
          aria-pressed={pick?.winner === winner}
          onClick={() => save(match, { pick: changedPick(match, { winner }) })}
        >
          <b>{pickSign({ winner }, fixture)}</b>{" "}
          <span class="visually-hidden">
            {fixture.participants[winner - 1] ?? strings.markets.words.Draw}
          </span>{" "}
          <small>
            {match.state === "waiting" && "≈"}
            {words.points(formatPoints(joker ? 2 * points : points))}
          </small>
        </button>
      ))}
    </div>
  );
}

function AnswerList({ match }: OfMatch) {
  const { fixture, options, pick } = match;
  return (
    <select
      class={pick?.winner === undefined ? "pick-fields" : "pick-fields picked"}
      aria-label={fixture.name}
      value={pick?.winner ?? ""}
      onChange={({ currentTarget: { value } }) =>
        save(match, { pick: value ? { winner: Number(value) } : {} })
      }
    >
      <option value="">{words.noPick}</option>
      {options.map(({ winner, points }) => (
        <option key={winner} value={winner}>
          {pickSign({ winner }, fixture)} · {words.points(formatPoints(points))}
        </option>
      ))}
    </select>
  );
}

function Through({ match, points }: OfMatch & { points: number | undefined }) {
  const { fixture, pick, result } = match;
  const isMissing = pickSign(pick, fixture) !== "" && pick?.through === undefined;
  return (
    <div
      class={isMissing ? "pick-through missing" : "pick-through"}
      role="group"
      aria-label={`${words.through} ${fixture.name}`}
    >
      <small>
        {words.through}{" "}
        {points !== undefined && <span class="number">{words.points(formatPoints(points))}</span>}
      </small>
      {[1, 2].map((through) => (
        <button
          key={through}
          type="button"
          class="pick-button cut"
          aria-pressed={pick?.through === through}
          disabled={!takesPicks(match)}
          onClick={() => save(match, { pick: { ...pick, through } })}
        >
          {result?.through === through && "✓ "}
          {shortNameOf(fixture, through - 1)}
        </button>
      ))}
    </div>
  );
}

function Closed({ match, isUnsaved }: OfMatch & { isUnsaved: boolean }) {
  const { state, pick, points, fixture } = match;
  if (isUnsaved) return <p class="pick-closed trouble">{words.unconfirmed}</p>;
  const hasPick = pickSign(pick, fixture) !== "" || pick?.through !== undefined;
  const idle =
    fixture.state === "postponed" ? fixture.state : (state === "waiting" || state === "off") && state;
  const plain = hasPick ? words.yourPick : words.noPick;
  return (
    <p class="pick-closed">
      <small>{idle ? words.states[idle] : plain}</small> {hasPick && <PickMark match={match} cell={match} />}{" "}
      <b class={points ? "number gain" : "number"} aria-hidden="true">
        {points !== null && `${points > 0 ? "+" : ""}${formatPoints(points)}`}
      </b>
    </p>
  );
}
