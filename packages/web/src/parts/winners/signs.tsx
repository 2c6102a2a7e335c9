// What the ranking and a customer's betting both show.
import type { RouteAnswer } from "@quorumbook/client";
import { formatPercent } from "../../text/odds.ts";
import { formatTime } from "../../text/time.ts";
import { winners as words } from "../../strings/winners.ts";
import { userName, winnerPath } from "../staff/links.tsx";

type Ranking = RouteAnswer<"GET /api/admin/winners">;

export function Signs({ signs }: { signs: readonly (string | false)[] }) {
  const shown = signs.filter((sign) => sign !== false);
  if (shown.length === 0) return null;
  return (
    <span class="signs">
      {shown.map((sign) => (
        <span key={sign} class="badge warn">
          {sign}
        </span>
      ))}
    </span>
  );
}

export function signsOf({ beforeMove, beforeGoal, together, linked, terms }: Ranking["items"][number]) {
  return [
    beforeMove > 0 && words.inMatches(words.beforeMove, beforeMove),
    beforeGoal > 0 && words.inMatches(words.beforeGoal, beforeGoal),
    together.length > 0 && words.withOthers(together.length),
    linked.length > 0 && words.accounts(linked.length + 1),
    Object.keys(terms).length > 0 && words.hasTerms,
  ];
}

export function formatEdge(edgeBp: number | null): string {
  return edgeBp === null ? "–" : `${edgeBp > 0 ? "+" : ""}${formatPercent(edgeBp / 10_000)}`;
}

export function WinnerLink({ userId }: { userId: string }) {
  return <a href={winnerPath(userId)}>{userName(userId)}</a>;
}

export function Shortened({ period }: { period: Pick<Ranking, "from" | "shortened"> }) {
  return period.shortened ? <p class="note warn">{words.shortened(formatTime(period.from))}</p> : null;
}
