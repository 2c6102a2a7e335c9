// Rows that are one match: they have the same sides, and the second starts before the first can have ended.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Remark } from "../sync/preview.ts";
import { DOUBTS } from "./doubts.ts";
import { type Evidence, hasSameSides } from "./evidence.ts";
import type { Row } from "./row.ts";

/** A match that a player gives up can end at once, but nobody plans the next one so soon. */
const APART_MINUTES_MIN = 10;

/** @returns the rows that do not count, and those that would, if a twin did not dispute their result */
export function findTwins(rows: readonly Row[], evidence: Evidence) {
  const [copies, disputed] = [new Map<Row, Remark>(), new Map<Row, Remark>()];
  const hasFixture = (row: Row): boolean =>
    evidence.candidatesOf(row).some((known) => evidence.hasId(row, known));
  for (const group of groupsOf(rows, evidence)) {
    // If the book has offered both already, each needs its own result.
    const haveOwnIds = new Set(group.flatMap(({ match }) => match.ref ?? [])).size === group.length;
    if (haveOwnIds && group.every(hasFixture)) continue;
    // Nobody can correct a publisher's list, so its best row counts, and the others are no error.
    const isMerged = haveOwnIds && evidence.isComplete;
    const [first, ...twins] = (isMerged ? group.toSorted((a, b) => rankOf(a) - rankOf(b)) : group) as [
      Row,
      ...Row[],
    ];
    for (const twin of twins) {
      copies.set(twin, (isMerged ? DOUBTS.secondId : DOUBTS.listedTwice)(first.match));
      if (resultText(twin) !== resultText(first) && (!isMerged || twin.match.result?.state === "final"))
        disputed.set(first, DOUBTS.listedTwice(twin.match));
    }
  }
  return { copies, disputed };
}

/** Each group has several rows, the earliest first. */
function groupsOf(rows: readonly Row[], evidence: Evidence): Row[][] {
  const dated = rows.filter(({ match, sides }) => match.start !== undefined && sides.length > 0);
  const keyOf = ({ match: { start, name, ref }, competition, sport, sides, groups }: Row): string =>
    JSON.stringify([competition, sport, sides, groups, name, start?.isWholeDay === true && ref]);
  const groups: Row[][] = [];
  for (const meetings of Map.groupBy(dated, keyOf).values()) {
    let group: Row[] = [];
    for (const row of meetings.sort((one, other) => startOf(one) - startOf(other))) {
      if (group[0] !== undefined && overlaps(group[0], row, evidence)) group.push(row);
      else groups.push((group = [row]));
    }
  }
  return groups.filter(({ length }) => length > 1);
}

/** A tournament of short matches tells two meetings apart by their rounds. */
function overlaps(first: Row, next: Row, evidence: Evidence): boolean {
  const minutes = (startOf(next) - startOf(first)) / 60_000;
  if (minutes === 0) return true;
  if (first.sides.length !== 2 || first.match.round !== next.match.round) return false;
  const sport =
    first.sport ?? evidence.candidatesOf(first).find((known) => hasSameSides(first, known))?.fixture.sport;
  return minutes < Math.max(APART_MINUTES_MIN, SPORT[sport ?? "football"].shortestMinutes);
}

/** A source often calls off the id that it has replaced, so such a row comes last. */
function rankOf({ match: { result, live, markets = [] } }: Row): number {
  const isOff = result?.state === "abandoned" || result?.state === "postponed";
  return isOff ? 4 : [result !== undefined, live !== undefined, markets.length > 0, true].indexOf(true);
}

function resultText({ match }: Row): string {
  return JSON.stringify(match.result ?? null);
}

function startOf({ match }: Row): number {
  return match.start?.at ?? 0;
}
