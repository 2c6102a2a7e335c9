// What is wrong with a source that still responds. Its feed counts each response as an update.
import type { RouteAnswer } from "@quorumbook/client";
import { competitions as words } from "../strings/competitions.ts";

type Report = RouteAnswer<"GET /api/admin/feeds">["items"][number];

export function sourceWarnings(report: Pick<Report, "notices" | "waiting"> | undefined): string[] {
  const lost = report?.waiting.find(({ code }) => code === "lost");
  return [...(lost ? [words.lost(lost.name)] : []), ...(report?.notices ?? [])];
}
