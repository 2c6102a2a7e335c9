// The place of a match in its competition.

/** Commands store a stage by its position: append, never reorder. */
export const STAGES = ["league", "knockOut", "series", "cup"] as const;

/**
 * A `league` match counts for a table. A `knockOut` match decides who goes through. A match of a `series` is one of
 * several that decide this together, such as two legs. A `cup` match is one of these two, but nobody has said which.
 */
export type Stage = (typeof STAGES)[number];
