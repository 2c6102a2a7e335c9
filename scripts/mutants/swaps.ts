// The names that a slip of the pen swaps unnoticed by the compiler, because both have one type.

const PAIRS = [
  ["stake", "cost"],
  ["balance", "withdrawable"],
  ["from", "until"],
  ["since", "until"],
  ["before", "after"],
  ["home", "away"],
  ["one", "other"],
  ["team", "other"],
  ["actor", "userId"],
  ["startsAt", "realStart"],
  ["min", "max"],
  ["some", "every"],
  ["true", "false"],
] as const;

/** Whatever has one of these methods has its partner too. Any other field is swapped only for one that its file reads. */
export const TWINS = new Set(["min", "max", "some", "every"]);

export function partnerOf(name: string, isInUse: (partner: string) => boolean): string | undefined {
  return PAIRS.filter((pair) => pair.some((each) => each === name))
    .map(([one, other]) => (one === name ? other : one))
    .find((partner) => isInUse(partner));
}
