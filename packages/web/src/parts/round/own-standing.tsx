import { commands } from "../../page/client.ts";
import { club } from "../../strings/club.ts";
import { tallyText } from "../club/club-parts.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useRoundChanges } from "./use-sheet.ts";

/** The member's points and rank in the season, where a bookmaker's header has the balance. */
export function OwnStanding() {
  const { value } = useAnswer(
    () => commands.call("GET /api/points/standings", { query: { limit: 1 } }),
    [useRoundChanges()],
  );
  const own = value?.own;
  return (
    <output data-testid="standing">
      {own ? tallyText(own) : "…"}
      {own?.rank && ` · ${club.member.rank} ${own.rank}`}
    </output>
  );
}
