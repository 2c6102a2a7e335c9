// Finds the competitions and clubs that a source has renamed, and gives their rows the book's keys.
import {
  differingSides,
  type Evidence,
  hasSameDay,
  hasSameRound,
  hasSameSides,
  isSwapped,
} from "./evidence.ts";
import type { Known, Row } from "./row.ts";

/** What the book calls the things that a row calls otherwise. */
export interface Renamed {
  /** A fixture of the row's competition. */
  competition?: Known;
  /** By position: the id of the team, or 0 in a book without teams. */
  readonly sides: Map<number, number>;
}

/** A row that would be a fixture, if one side had another name. */
interface Witness {
  readonly row: Row;
  readonly known: Known;
  readonly side: number;
}

/** A row of two renamed clubs can be read once one of them is known. */
const PASSES_MAX = 4;
/** Many clubs have these words. */
const COMMON = new Set(
  "athletic atletico city club county deportivo real rovers sporting town united".split(" "),
);
/** A name with one of these is the second team of the club without it. */
const RESERVES = new Set(["2", "b", "ii", "iii", "jong", "reserves"]);

export function followRenames(
  rows: readonly Row[],
  all: readonly Known[],
  evidence: Evidence,
): Map<Row, Renamed> {
  const renamed = new Map<Row, Renamed>();
  const of = (row: Row): Renamed =>
    renamed.get(row) ?? (renamed.set(row, { sides: new Map() }).get(row) as Renamed);
  for (const [same, known] of renamedCompetitions(rows, evidence)) {
    for (const row of same) {
      [row.competition] = known.competitions;
      row.isCompetitionKnown = true;
      of(row).competition = known;
    }
  }
  const inBook = new Set(
    all.flatMap(({ competitions, sides }) =>
      [...competitions].flatMap((one) => sides.flat().map((key) => `${one}\n${key}`)),
    ),
  );
  for (let pass = 0; pass < PASSES_MAX; pass++) {
    const found = renamedClubs(rows, inBook, evidence);
    if (found.size === 0) break;
    for (const row of rows) {
      for (const side of row.sides.keys()) {
        const witness = found.get(clubOf(row, side));
        if (witness === undefined) continue;
        row.sides[side] = oldKeyOf(witness);
        of(row).sides.set(side, witness.known.fixture.teams?.[witness.side]?.id ?? 0);
      }
    }
  }
  return renamed;
}

/** A publisher's unknown title means the competition of most fixtures that have its ids, or that its feed follows. */
function* renamedCompetitions(rows: readonly Row[], evidence: Evidence): Generator<[Row[], Known]> {
  const unknown = rows.filter(
    (row) => evidence.isComplete && row.competition !== undefined && !row.isCompetitionKnown,
  );
  for (const same of Map.groupBy(unknown, ({ competition }) => competition).values()) {
    const witnesses = same.flatMap((row) =>
      evidence.candidatesOf(row).filter((known) => {
        const isNear = hasSameDay(row, known) || hasSameRound(row, known);
        const isOwn = isNear && (evidence.isStray(known) || evidence.hasId(row, known));
        return isOwn && hasSameSides(row, known) && evidence.isSameKind(row, known);
      }),
    );
    const groups = [...Map.groupBy(witnesses, ({ fixture }) => fixture.competition).values()];
    const [[known] = []] = groups.sort((one, other) => other.length - one.length);
    // A source that lists both titles means two competitions.
    if (known !== undefined && !rows.some(({ competition = "" }) => known.competitions.has(competition)))
      yield [same, known];
  }
}

/**
 * A team plays once in a round, so a row with one known side names the other. But the book's team may also have been
 * replaced. So the names must resemble each other, or the source must have rewritten a match that has begun.
 */
function renamedClubs(
  rows: readonly Row[],
  inBook: ReadonlySet<string>,
  evidence: Evidence,
): Map<string, Witness> {
  const listed = new Set(rows.flatMap((row) => row.sides.map((_, side) => clubOf(row, side))));
  const witnesses = rows
    .flatMap((row) => witnessesOf(row, evidence))
    .filter(({ row, known, side }) =>
      known.sides[side]?.every((key) => !listed.has(`${row.competition}\n${key}`)),
    );
  const byNew = Map.groupBy(witnesses, ({ row, side }) => clubOf(row, side));
  const byOld = Map.groupBy(witnesses, (one) => `${one.row.competition}\n${teamOf(one)}`);
  const found = new Map<string, Witness>();
  for (const [club, all] of byNew) {
    const [first] = all as [Witness];
    const isOneToOne =
      all.every((one) => teamOf(one) === teamOf(first)) &&
      byOld.get(`${first.row.competition}\n${teamOf(first)}`)?.length === all.length;
    const opponents = new Set(all.map(({ row, side }) => row.sides[1 - side])).size;
    const isAlike = all.some((one) => resembles(one) && (opponents > 1 || !inBook.has(club)));
    const isRewritten = opponents > 1 && all.some(({ known }) => known.hasBegun);
    if (isOneToOne && (isAlike || isRewritten)) found.set(club, first);
  }
  return found;
}

function witnessesOf(row: Row, evidence: Evidence): Witness[] {
  // People mistype names, so a sheet renames only by an id, and never with a result.
  const isTrusted = evidence.isComplete && row.competition !== undefined;
  if (row.sides.length !== 2 || (!evidence.isComplete && row.match.result !== undefined)) return [];
  const fits = (known: Known): boolean => {
    const isSameTime = hasSameDay(row, known) || (evidence.isComplete && hasSameRound(row, known));
    const isOwn = evidence.hasId(row, known);
    const isProven = isSameTime ? isTrusted || isOwn : isOwn && evidence.isComplete && !known.isPlayed;
    return (
      isProven && known.sides.length === 2 && evidence.isSameCompetition(row, known) && !isSwapped(row, known)
    );
  };
  const sharing = evidence.candidatesOf(row).filter(fits);
  if (sharing.some((known) => hasSameSides(row, known))) return [];
  const near = sharing.length > 0 ? sharing : evidence.simultaneousWith(row).filter(fits);
  return near.flatMap((known) => {
    const witnesses = differingSides(row, known).map((side) => ({ row, known, side }));
    return witnesses.length === 1 || witnesses.every(resembles) ? witnesses : [];
  });
}

/** Whether a telling word of one name begins with one of the other: `Rayo Vallecano de Madrid`, `Rayo Vallecano`. */
function resembles(witness: Witness): boolean {
  const { row, side } = witness;
  const [ours, theirs] = [(row.sides[side] as string).split(" "), oldKeyOf(witness).split(" ")];
  const isReserve = (words: readonly string[]): boolean => words.some((word) => RESERVES.has(word));
  const stems = (words: readonly string[]): string[] =>
    words.filter((word) => word.length > 2 && !COMMON.has(word)).map((word) => word.slice(0, 4));
  const isShared = (stem: string): boolean =>
    stems(theirs).some((other) => other.startsWith(stem) || stem.startsWith(other));
  const [ourNumber, theirNumber] = [ours, theirs].map((words) => words.join(" ").match(/\d+/g)?.join());
  const isOtherNumber = (ourNumber ?? theirNumber) !== (theirNumber ?? ourNumber);
  return isReserve(ours) === isReserve(theirs) && !isOtherNumber && stems(ours).some(isShared);
}

function clubOf({ competition, sides }: Row, side: number): string {
  return `${competition}\n${sides[side]}`;
}

function oldKeyOf({ known, side }: Witness): string {
  return known.sides[side]?.[0] as string;
}

function teamOf(witness: Witness): number | string {
  return witness.known.fixture.teams?.[witness.side]?.id ?? oldKeyOf(witness);
}
