// The matches of a book, as rounds need them.

import { append } from "../../kernel/base/append.ts";
import { seasonsOfStarts } from "../../markets/calendar.ts";
import { competitionKeyOf, namedSeasonOf } from "../../markets/name-keys.ts";
import { sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { isReported } from "../../features/fixtures/fixture-life.ts";
import { type FixtureRecord, isOver } from "../../features/fixtures/fixtures-table.ts";
import { competitionIdOf } from "../../features/fixtures/teams-of.ts";
import type { ClubMatch } from "./club.ts";

/** A fixture's record is replaced whenever it changes, so only new records are read again. */
export class ClubMatches {
  readonly #state: BookState;
  #known = new WeakMap<FixtureRecord, ClubMatch>();
  #all: readonly ClubMatch[] = [];
  #fixtures = "";
  #competitions = "";
  #calendar = "";

  constructor(state: BookState) {
    this.#state = state;
  }

  get calendarStamp(): string {
    const { fixtures, competitions } = this.#state;
    return `${fixtures.revisions.latest} ${competitions.digest.low} ${competitions.digest.high}`;
  }

  all(): readonly ClubMatch[] {
    const { fixtures, competitions } = this.#state;
    const [ofFixtures, ofCompetitions] = [fixtures, competitions].map(
      ({ digest }) => `${digest.low} ${digest.high}`,
    ) as [string, string];
    if (ofCompetitions !== this.#competitions) this.#known = new WeakMap();
    else if (ofFixtures === this.#fixtures) return this.#all;
    [this.#fixtures, this.#competitions] = [ofFixtures, ofCompetitions];
    if (this.#calendar === this.calendarStamp)
      return (this.#all = this.#all.map((match) => this.#withState(match)));
    this.#calendar = this.calendarStamp;
    const all = Array.from(fixtures.entries(), ([, fixture]) => fixture)
      // An outright lasts for the whole season, and belongs to no round.
      .filter((fixture) => fixture.participants.length === 2 || sportOf(fixture) === "racing")
      .map((fixture) => this.#known.get(fixture) ?? this.#read(fixture));
    return (this.#all = underOneName(inOwnSeasons(all, fixtures)));
  }

  #withState(match: ClubMatch): ClubMatch {
    const state = stateOf(this.#state.fixtures.get(match.id) as FixtureRecord);
    return state === match.state ? match : { ...match, state };
  }

  #read(fixture: FixtureRecord): ClubMatch {
    const { id, competition, round, startsAt } = fixture;
    const key = competitionIdOf(this.#state, fixture) || competitionKeyOf(competition).key;
    const competitionKey = `${key} ${namedSeasonOf(fixture) ?? ""}`;
    const isCalledOff = fixture.facts?.state === "abandoned" && fixture.facts.score === undefined;
    const match = {
      id,
      competition,
      competitionKey,
      round,
      startsAt,
      state: stateOf(fixture),
      ...(isCalledOff && { isCalledOff }),
    };
    this.#known.set(fixture, match);
    return match;
  }
}

/** Completes the keys that lack a season, so that a round of a summer league can reach across 1 July. */
function inOwnSeasons(matches: readonly ClubMatch[], fixtures: BookState["fixtures"]): ClubMatch[] {
  const starts = new Map<string, number[]>();
  for (const { id, competitionKey, startsAt } of matches)
    if (namedSeasonOf(fixtures.get(id) as FixtureRecord) === undefined)
      append(starts, competitionKey, startsAt);
  const calendars = new Map(Array.from(starts, ([key, list]) => [key, seasonsOfStarts(list)]));
  return matches.map((match) => {
    const season = calendars.get(match.competitionKey)?.get(match.startsAt);
    if (season === undefined) return match;
    return { ...match, competitionKey: match.competitionKey + season, isSeasonGuessed: true };
  });
}

/** Each service has its own name for a competition. */
function underOneName(matches: readonly ClubMatch[]): ClubMatch[] {
  const names = new Map(
    matches.toReversed().map(({ competitionKey, competition }) => [competitionKey, competition]),
  );
  return matches.map((match) => {
    const competition = names.get(match.competitionKey) as string;
    return competition === match.competition ? match : { ...match, competition };
  });
}

function stateOf(fixture: FixtureRecord): ClubMatch["state"] {
  if (isOver(fixture)) return "over";
  if (fixture.facts?.state === "postponed") return "postponed";
  return isReported(fixture) ? "playing" : "scheduled";
}
