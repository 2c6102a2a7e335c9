// Reads that look at each leg of a game pause now and then, so that a node can go on taking bets meanwhile.

export { atOnce, type Steps } from "../../kernel/base/steps.ts";

/** A step looks at this many legs, which takes about a millisecond. */
export const LEGS_PER_STEP = 128;
