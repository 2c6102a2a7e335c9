// Reads from the book what a listing may mean.
import type { Commands, FixtureFilter } from "@quorumbook/client";
import { competitionKeyOf } from "@quorumbook/betting-core/internal";
import {
  ask,
  refusalIn,
  type Competition,
  type Fixture,
  findFixture,
  listCompetitions,
  listFixtures,
} from "../sync/book.ts";
import type { Shelf } from "./pair-rows.ts";
import { keysOf } from "./row.ts";

/**
 * @param from the earliest start to list. Without it, only those of the refs are read.
 * @param refs ids that may be the refs of fixtures that start earlier
 */
export async function readShelf(
  commands: Commands,
  from: string | undefined,
  refs: readonly (string | undefined)[],
): Promise<Shelf> {
  const listed = from === undefined ? [] : await listFixtures(commands, { from });
  const competitions = from === undefined ? [] : await listCompetitions(commands);
  const older = from === undefined ? undefined : await ask(() => commands.fixtures({ to: from, limit: 1 }));
  const hasAll = older?.items.length === 0 && older.nextCursor === null;
  return withRefs(commands, listed, competitions, hasAll ? [] : refs);
}

/** A feed asks often, so it reads only its own fixtures and those of its competitions, as long as the book knows them. */
export async function readFeedsShelf(
  commands: Commands,
  { feed, from, nearFrom }: { readonly feed: string; readonly from: string; readonly nearFrom: string },
  titles: ReadonlySet<string>,
  refs: readonly (string | undefined)[],
): Promise<Shelf> {
  const competitions = await listCompetitions(commands);
  const own = await listFixtures(commands, { feed, from });
  const idsOf = (title: string): number[] =>
    competitions.filter((one) => keysOf(one).includes(competitionKeyOf(title).key)).map(({ id }) => id);
  const ids = new Set([
    ...[...titles].flatMap(idsOf),
    ...own.flatMap(({ competitionId }) => competitionId ?? []),
  ]);
  const unknown = [...titles].filter((title) => idsOf(title).length === 0);
  const filters: FixtureFilter[] = [
    ...[...ids].map((competitionId) => ({ competitionId, from })),
    ...unknown.map((competition) => ({ competition, from })),
    ...(unknown.length > 0 ? [{ from: nearFrom }] : []),
  ];
  const listed = [...own];
  for (const filter of filters) listed.push(...(await listFixtures(commands, filter)));
  return withRefs(commands, [...new Map(listed.map((one) => [one.id, one])).values()], competitions, refs);
}

async function withRefs(
  commands: Commands,
  listed: readonly Fixture[],
  competitions: readonly Competition[],
  refs: readonly (string | undefined)[],
): Promise<Shelf> {
  const fixtures = [...listed];
  const known = new Set(listed.flatMap(({ ref }) => ref));
  for (const ref of new Set(refs)) {
    if (ref === undefined || known.has(ref)) continue;
    // The book refuses to show a fixture that its archive has forgotten, and refuses its row later too.
    const fixture = await findFixture(commands, ref).catch((error: unknown) => void refusalIn(error));
    if (fixture !== undefined) fixtures.push(fixture);
  }
  // A book that was just upgraded from before version 4 still has competitions only as the names of its fixtures.
  const unentered = fixtures.filter(({ competitionId }) => competitionId === undefined);
  const names = new Map(
    unentered.map(({ competition, sport = "football" }) => [
      `${sport} ${competition}`,
      { id: -1, sport, name: competition },
    ]),
  );
  return { fixtures, competitions: [...competitions, ...names.values()] };
}
