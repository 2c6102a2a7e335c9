// The systems that a slip offers for so many legs, with their usual names.

const FROM_DOUBLES = ["Trixie", "Yankee", "Canadian", "Heinz", "Super Heinz", "Goliath"];
const FROM_SINGLES = ["Patent", "Lucky 15", "Lucky 31", "Lucky 63"];
/** The smallest system has three legs. */
export const SYSTEM_LEGS_MIN = 3;
export const SYSTEM_LEGS_MAX = 12;

/** The folds of each system: every size by itself, all sizes from 2, and all from 1 where that has a name. */
export function systemsOf(legs: number): number[][] {
  const sizes = Array.from({ length: legs }, (_, position) => position + 1);
  return [
    ...sizes.slice(1, -1).map((size) => [size]),
    sizes.slice(1),
    ...(systemName(legs, sizes) === undefined ? [] : [sizes]),
  ];
}

/** These names are the same in every language. */
export function systemName(legs: number, folds: readonly number[]): string | undefined {
  const names = { [legs]: FROM_SINGLES, [legs - 1]: folds[0] === 2 ? FROM_DOUBLES : [] }[folds.length];
  return names?.[legs - SYSTEM_LEGS_MIN];
}
