import { BYTES_MAX } from "../../src/bookmaker/record-sizes.ts";

/** Makes this process store every snapshot in parts, as a large book does. */
export function useSmallRecords(): void {
  BYTES_MAX.record = 4096;
}
