import { EXIT_NO_SECOND_TRY } from "@quorumbook/test-support";

/** What every trial's help says about the faults that get no second try. */
export const EXIT_HELP = `The exit code is ${EXIT_NO_SECOND_TRY} instead of 1 if no stall can explain the failure: a lost or doubled write, differing digests,
a gap in a stream, a crash, or wrongly granted access.`;
