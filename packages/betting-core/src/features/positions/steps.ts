// Reads that look at each leg of a game pause now and then, so that a node can go on taking bets meanwhile.

/** A read that pauses. Call `next` until it is done; the last value is its answer. */
export type Steps<Answer> = Generator<undefined, Answer, undefined>;

/** A step looks at this many legs, which takes about a millisecond. */
export const LEGS_PER_STEP = 128;

export function atOnce<Answer>(steps: Steps<Answer>): Answer {
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}
