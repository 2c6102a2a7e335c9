export { freeAddress, freeEntryPort, freePort, freePorts } from "./free-port.ts";
export { statusesAfterBody } from "./write-then-read.ts";
export { type S3Server, startS3 } from "./s3-server.ts";
