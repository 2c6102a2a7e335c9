export { Clock } from "./kit/clock.ts";
export { Folder, newFolder } from "./kit/folder.ts";
export { freeAddress, freeEntryPort, freePort, freePorts } from "./kit/ports.ts";
export { type Ended, type Environment, fromSource, outputOf, Program, runToEnd } from "./kit/program.ts";
export { WAIT_MS, waitFor } from "./kit/wait-for.ts";
export { type S3Server, startS3 } from "./s3-server.ts";
export { statusesAfterBody } from "./write-then-read.ts";
