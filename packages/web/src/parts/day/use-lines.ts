import { outline } from "../../page/client.ts";
import type { Line } from "../../matches/match-day.ts";
import { useReading } from "../controls/use-reading.ts";

/** Reads the fixtures of these lines. @param needsMore the outline must reach further */
export function useLines(lines: readonly Line[], needsMore: boolean): void {
  const ids = lines.flatMap(({ unread }) => unread ?? []);
  useReading(() => outline.readFixtures(ids), [ids.join()]);
  useReading(async () => !needsMore || (await outline.readFurther()), [needsMore && outline.known.value]);
}
