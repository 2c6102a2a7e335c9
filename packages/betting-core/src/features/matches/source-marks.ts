// What a source says about the place of a match: its season, round, stage, group and ground, and the source's own id.
// None of these changes who wins a bet, so an import that changes only them leaves the fixture "the same".

import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { teamKeyOf } from "../../markets/name-keys.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { teamIdsOf } from "../fixtures/teams-of.ts";
import { isShortName, SHORT_NAME_RULE } from "../teams/looks.ts";
import type { PutFixture } from "./put-fixture.ts";

const SOURCES_MAX = 8;

export function marksFault({
  season,
  round,
  stage,
  group,
  source,
  teams,
  participants,
}: PutFixture): Rejection | undefined {
  const texts = { season, round, group, "source.name": source?.name, "source.id": source?.id };
  const [empty] = Object.entries(texts).find(([, text]) => text === "") ?? [];
  if (empty !== undefined) return invalid(empty, "must not be empty");
  if (stage !== undefined && participants.length !== 2)
    return invalid("stage", "is for matches of two sides only");
  if (teams === undefined) return undefined;
  if (teams.length !== 2 || participants.length !== 2)
    return invalid("teams", "must have one item for each side of a match");
  const wrong = teams.findIndex(({ shortName }) => shortName !== undefined && !isShortName(shortName));
  return wrong < 0 ? undefined : invalid(`teams.${wrong}.shortName`, SHORT_NAME_RULE);
}

/**
 * Other teams at a later time are another match, whose sender has used an id again. It must not open a fixture that
 * has begun, because that would take bets on a known result.
 */
export function otherMatchFault(
  state: BookState,
  before: FixtureRecord | undefined,
  { participants, competition, startsAt, teams }: PutFixture,
  at: number,
): Rejection | undefined {
  if (state.version < SINCE.teams || before?.participants.length !== 2 || before.facts?.state === "postponed")
    return undefined;
  if (before.startsAt > at || startsAt <= at) return undefined;
  const had = teamIdsOf(state, before);
  const has = teamIdsOf(state, { ...before, participants });
  const isSameTeam = (name: string, side: number): boolean =>
    teamKeyOf(name, competition).key === teamKeyOf(before.participants[side] as string, competition).key ||
    (had[side] !== 0 && [has[side], teams?.[side]?.id].includes(had[side]));
  return participants.every(isSameTeam)
    ? undefined
    : invalid(
        "participants",
        `are not those of ${before.name}, which has the ref ${before.ref} and has begun. Use a new ref for another match`,
      );
}

/** A fixture keeps the first season that it was given, and the newest id of each of its last sources. */
export function markSource({ fixtures }: BookState, fixtureId: number, command: PutFixture): void {
  const fixture = fixtures.get(fixtureId) as FixtureRecord;
  if (isOver(fixture)) return;
  const { source, round = fixture.round, stage = fixture.stage, group = fixture.group } = command;
  const { season = command.season, sourceIds: known = [] } = fixture;
  const others = known.filter(({ name }) => name !== source?.name);
  const isNew =
    source !== undefined && !known.some(({ name, id }) => name === source.name && id === source.id);
  const sourceIds = isNew
    ? [...others.slice(1 - SOURCES_MAX), { name: source.name, id: source.id }]
    : fixture.sourceIds;
  const neutral = (command.neutral ?? fixture.neutral) || undefined;
  const { regrouped = fixture.regrouped } = command;
  const marks = { season, round, sourceIds, stage, group, neutral, regrouped };
  if ((Object.keys(marks) as (keyof typeof marks)[]).some((name) => marks[name] !== fixture[name]))
    fixtures.put(fixtureId, amended(fixture, marks));
}
