import type { Match } from "../match.ts";

/**
 * Where other matches have a time of day, one without is not planned yet, and its day may still change. A list that
 * has only days means them.
 *
 * @param usuallyHasTimes whether the source gives a time once it knows one, whatever this list has
 */
export function withUntimedProvisional(matches: readonly Match[], usuallyHasTimes = false): Match[] {
  const hasTimes = usuallyHasTimes || matches.some(({ start }) => start?.isWholeDay === false);
  return matches.map((match) =>
    hasTimes && match.start?.isWholeDay === true ? { ...match, isProvisional: true } : match,
  );
}
