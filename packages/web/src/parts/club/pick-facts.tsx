import type { Game, RouteAnswer } from "@quorumbook/client";
import { preferences } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";
import { strings } from "../../strings/strings.ts";
import { club } from "../../strings/club.ts";
import { Result } from "./club-parts.tsx";

export type Terms = Pick<
  RouteAnswer<"GET /api/fixtures/:id/picks">["items"][number],
  "single" | "odds" | "grade"
>;

const words = club.picks;

/** Such as `€10.00 @ 2.10`, or `in a multiple @ 2.10`. */
export function termsOf({ single, odds }: Terms, game: Pick<Game, "pool"> | undefined): string {
  const stake = single ? formatMoney(single.stake) : words.inMultiple;
  if (game?.pool) return `${stake} ${strings.bets.inPool}`;
  return odds === undefined ? stake : `${stake} @ ${formatOdds(odds, preferences.oddsFormat.value)}`;
}

/** What a single has gained, or else how the pick has ended. */
export function PickEnd({ pick: { single, grade } }: { pick: Terms }) {
  const status = single?.status ?? grade;
  if (status === undefined || status === "open") return <span />;
  if (status === "void" || status === "cashedOut") return <span class="badge">{words.grades[status]}</span>;
  if (single) return <Result amount={(single.payout ?? 0) - single.stake} />;
  const isLost = status === "lost" || status === "halfLost";
  return (
    <span class={isLost ? "badge bet-lost" : "badge bet-won"}>{words.grades[isLost ? "lost" : "won"]}</span>
  );
}
