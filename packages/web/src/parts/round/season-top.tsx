import { commands } from "../../page/client.ts";
import { club } from "../../strings/club.ts";
import { money } from "../../strings/money.ts";
import { MemberLink, Moved, Tally } from "../club/club-parts.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useRoundChanges } from "./use-sheet.ts";

const ROWS = 5;

/** The top of the season's table, and the member's own row. */
export function SeasonTop({ season }: { season: number }) {
  const { value } = useAnswer(
    () => commands.call("GET /api/points/standings", { query: { season, limit: ROWS } }),
    [season, useRoundChanges()],
  );
  if (!value?.items.length) return null;
  const { items, own } = value;
  return (
    <section class="card panel" data-testid="season">
      <header class="spread">
        <h2>{club.season(season)}</h2>
        <a href={`/table?season=${season}`}>{money.table.title}</a>
      </header>
      <ol class="club-rows season-top">
        {(items.some(({ userId }) => userId === own.userId) ? items : [...items, own]).map((row) => (
          <li key={row.userId}>
            <b class="number">{row.rank ?? "–"}</b>
            <span class="team">
              <MemberLink userId={row.userId} />
              {row.userId === own.userId && <span class="count">{money.table.you}</span>}
              <Moved ranks={row.moved} />
            </span>
            <Tally of={row} />
          </li>
        ))}
      </ol>
    </section>
  );
}
