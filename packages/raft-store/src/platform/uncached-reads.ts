// Reads that reach the disk. A file that is read every minute stays in the kernel's cache, which hides damage until a reboot.
import { constants } from "node:fs";
import { SYSTEM } from "./system.mjs";

/** The flag of `open` that bypasses the cache. Node.js has it only on Linux. A file system may refuse it with EINVAL. */
export const UNCACHED_READS: number | undefined = SYSTEM === "linux" ? constants.O_DIRECT : undefined;

/** Position, length and address of such a read must be multiples of the disk's block (open(2), "O_DIRECT"). */
export const BLOCK_BYTES = 4096;

/** Memory for such a read. V8 takes whole pages for a resizable buffer, so its address fits. */
export function alignedBytes(length: number): Uint8Array {
  return new Uint8Array(new ArrayBuffer(length, { maxByteLength: length }));
}
