export { Clock } from "./kit/clock.ts";
export { expectCrashes, noteCrashesIn } from "./kit/crashes.ts";
export { Folder, newFolder } from "./kit/folder.ts";
export { forgetIndexes, noteAnswer, testFetch, type TestRequest } from "./kit/http.ts";
export { freeAddress, freeEntryPort, freePort, freePorts } from "./kit/ports.ts";
export { type Ended, type Environment, fromSource, outputOf, Program, runToEnd } from "./kit/program.ts";
export {
  assertDenied,
  assertNo,
  EXIT_NO_SECOND_TRY,
  hasViolations,
  noteViolation,
  SafetyViolation,
  takeViolations,
  type ViolationKind,
} from "./kit/safety.ts";
export { IS_SCRAMBLED, SCRAMBLE_SCRIPT, unscrambled, whileScrambled } from "./kit/scramble.ts";
export { WAIT_MS, waitFor } from "./kit/wait-for.ts";
export { type S3Server, startS3 } from "./s3-server.ts";
export { statusesAfterBody } from "./write-then-read.ts";
export { bareCashier, FIRST_CASHIER, NO_GUARDS, NO_SAFETY_RULES } from "./bare-cashier.ts";
export { confirmed } from "./confirmed.ts";
