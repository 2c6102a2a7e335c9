// The groups of a competition: those that it names, or those that its plan shows.
import { isGroupStage, namedGroupOf } from "./labels.ts";
import { type Meeting, roundRobinsOf, sidesOf } from "./meeting.ts";

export type Groups = ReadonlyMap<string, readonly Meeting[]>;

/** A longer list is not searched for groups without names. A World Cup has 104 matches. */
const SEARCHED_MAX = 256;

export function groupsOf(meetings: readonly Meeting[]): Groups {
  const named = Map.groupBy(meetings, ({ match }) => namedGroupOf(match) ?? "");
  named.delete("");
  if (named.size > 0 || meetings.length > SEARCHED_MAX) return named;
  return new Map(unnamedGroupsOf(meetings).map((group, at) => [String(at + 1), group]));
}

/** Whether the list has all matches of at least two groups. */
export function areWhole(groups: readonly (readonly Meeting[])[]): boolean {
  return groups.length > 1 && groups.every((group) => roundRobinsOf(group) > 0);
}

/** The list begins with sets of sides that meet only each other, and ends with a few matches that leave some sides out. */
function unnamedGroupsOf(meetings: readonly Meeting[]): Meeting[][] {
  let sets: Meeting[][] = [];
  let found: Meeting[][] = [];
  for (const meeting of meetings) {
    const joined = sets.filter((set) =>
      set.some(({ sides }) => sides.some((side) => meeting.sides.includes(side))),
    );
    sets = [...sets.filter((set) => !joined.includes(set)), [...joined.flat(), meeting]];
    if (areWhole(sets)) found = sets;
  }
  const [sides, rest] = [sidesOf(found.flat()), meetings.slice(found.flat().length)];
  const goingOn = sidesOf(rest);
  const isTournament =
    // Some sources list no knock-out match until its sides are known.
    (rest.length > 0 || meetings.every(({ match }) => isGroupStage(match))) &&
    rest.length <= sides.size &&
    [...sides].some((side) => !goingOn.has(side));
  const startOf = (group: readonly Meeting[]): number => Math.min(...group.map(({ at }) => at));
  return isTournament ? found.sort((one, other) => startOf(one) - startOf(other)) : [];
}
