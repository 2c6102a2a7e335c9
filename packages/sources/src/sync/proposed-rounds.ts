// The rounds that an import proposes for new matches that name none.
import { competitionKeyOf, teamKeyOf } from "@quorumbook/betting-core/internal";
import type { FixtureToImport } from "@quorumbook/client";
import type { Shelf } from "../pairing/pair-rows.ts";
import { keysOf } from "../pairing/row.ts";
import { splitIntoRounds } from "../shape/split-into-rounds.ts";

/** Longer numbers are years. */
const ROUND_NUMBER = /(?<!\d)\d{1,3}(?!\d)/g;

/**
 * The numbers continue after the competition's last, so no match joins a round that members have begun to play.
 *
 * @param added the fixtures that the book does not have yet. Only matches that are still to come get a round
 */
export function proposedRounds(
  added: readonly FixtureToImport[],
  { fixtures, competitions }: Shelf,
  now: number,
): Map<FixtureToImport, string> {
  const firstKeys = new Map(
    competitions.flatMap((one) => keysOf(one).map((key) => [key, keysOf(one)[0]] as const)),
  );
  const keyOf = ({ competition }: { readonly competition: string }): string => {
    const { key } = competitionKeyOf(competition);
    return firstKeys.get(key) ?? key;
  };
  const lastRounds = new Map<string, number>();
  for (const fixture of [...fixtures, ...added])
    for (const number of fixture.round?.match(ROUND_NUMBER) ?? [])
      lastRounds.set(keyOf(fixture), Math.max(lastRounds.get(keyOf(fixture)) ?? 0, Number(number)));
  const open = added
    .map((fixture) => ({
      fixture,
      at: Date.parse(fixture.startsAt),
      sides: fixture.participants.map((name) => teamKeyOf(name)).map(({ group, key }) => `${group}/${key}`),
    }))
    .filter(({ fixture, at, sides }) => fixture.round === undefined && sides.length === 2 && at > now);
  return new Map(
    [...Map.groupBy(open, ({ fixture }) => keyOf(fixture))].flatMap(([key, matches]) =>
      splitIntoRounds(matches).flatMap((round, at) =>
        round.map(({ fixture }) => [fixture, `Round ${(lastRounds.get(key) ?? 0) + at + 1}`] as const),
      ),
    ),
  );
}
