// The numbers by which people name the runners of a race.

/** The card number of each runner. A race without numbers of its own may have them in all its names, as in "4. Cedar". */
export function cardNumbersOf(race: {
  readonly participants: readonly string[];
  readonly numbers?: readonly number[];
}): readonly number[] {
  const { participants, numbers = participants.map((_, at) => at + 1) } = race;
  const inNames = participants.flatMap((name) => /^\d+(?=[.)] )/.exec(name)?.map(Number) ?? []);
  const hasOwn = numbers.some((number, at) => number !== at + 1);
  return !hasOwn && participants.length > 2 && new Set(inNames).size === participants.length
    ? inNames
    : numbers;
}
