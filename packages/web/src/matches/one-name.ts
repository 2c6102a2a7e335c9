// Sources spell competitions and teams in their own ways. The book knows which are the same, so screens go by its ids.
import type { Fixture } from "@quorumbook/client";

/** Names each season of a competition as the oldest of these fixtures does. */
export function competitionNames(fixtures: readonly Fixture[]): (fixture: Fixture) => string {
  const keyOf = ({ competitionId, competition, season }: Fixture) =>
    `${competitionId ?? competition} ${season}`;
  const newestFirst = fixtures.toSorted((one, other) => other.id - one.id);
  const names = new Map(newestFirst.map((fixture) => [keyOf(fixture), fixture.competition]));
  return (fixture) => names.get(keyOf(fixture)) ?? fixture.competition;
}

/** A side that has one of its team's other names gets the main one. The result is only for display. */
export function withTeamNames<Match extends Fixture>(fixture: Match): Match {
  const { teams, participants: given } = fixture;
  const participants = given.map((name, side) =>
    teams?.[side]?.aliases?.includes(name) ? teams[side].name : name,
  );
  if (participants[0] === participants[1] || String(participants) === String(given)) return fixture;
  return {
    ...fixture,
    participants,
    name: fixture.name === given.join(" – ") ? participants.join(" – ") : fixture.name,
  };
}
