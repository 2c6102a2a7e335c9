// `failover`: kills the leader under load, in the log alone and in a whole system.
import { logFailover } from "./failover/log.ts";
import { systemFailover } from "./failover/system.ts";
import { sized } from "./lib/brief.ts";
import type { Row } from "./lib/report.ts";

interface Options {
  /** `log`, `system` or both. */
  readonly only?: readonly string[];
  /** The number of kills. */
  readonly rounds?: number;
  /** The folder of another built checkout, whose system takes turns with ours. */
  readonly against?: string;
}

export async function benchFailover({ only, rounds = sized(20, 1), against }: Options): Promise<Row[]> {
  const wants = (part: string): boolean => only?.includes(part) ?? true;
  return [
    ...(wants("log") ? await logFailover(rounds) : []),
    ...(wants("system") ? await systemFailover(rounds, against) : []),
  ];
}
