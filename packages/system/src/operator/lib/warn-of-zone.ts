import { zoneWarning } from "@quorumbook/server-kit/text";
import type { Output } from "./output.ts";

export function warnOfZone(timeZone: string | undefined, output: Pick<Output, "progress">): void {
  const warning = zoneWarning(timeZone);
  if (warning !== undefined) output.progress(`Warning: ${warning}`);
}
