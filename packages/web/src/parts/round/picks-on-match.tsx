import "../../styles/picks.css";
import type { RoundMatch } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { formatPoints, hasBegun } from "../../club/picks.ts";
import { strings } from "../../strings/strings.ts";
import { club } from "../../strings/club.ts";
import { words } from "../../strings/round.ts";
import { MemberLink, roundName, Unread } from "../club/club-parts.tsx";
import { readRows } from "../club/read-tables.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { isStuck, unsaved } from "./outbox.ts";
import { PickLine } from "./pick-line.tsx";
import { PickMark } from "./pick-mark.tsx";
import { useForm } from "./use-form.tsx";
import { useRoundChanges } from "./use-sheet.ts";

const ROWS_FIRST = 50;

/** The member's pick on one match or question, and everybody's once it has begun. */
export function PicksOnMatch({ fixtureId }: { fixtureId: number }) {
  const { sheet, problem } = useForm(fixtureId);
  if (!sheet) return <Unread problem={problem} />;
  const { matches, moved, questions, season, canMoveJoker } = sheet;
  const match = [...matches, ...moved, ...questions].find(({ fixture }) => fixture.id === fixtureId);
  if (!match?.asks) return null;
  const round = matches.includes(match) ? sheet.round : null;
  return (
    <>
      <section class="card matches own-pick" data-testid="own-pick">
        <header class="spread">
          <h2>{words.yourPick}</h2>
          {round && <a href={`/?round=${round.id}`}>{roundName(round)}</a>}
        </header>
        <ul>
          <PickLine match={match} game={sheet.game} jokerOf={canMoveJoker ? round?.id : undefined} />
        </ul>
      </section>
      {isStuck.value && (
        <p class="note warn" role="status">
          {words.stuck(unsaved.value.length)}
        </p>
      )}
      {hasBegun(match) && <Everybody match={match} of={{ season, round: round?.id ?? "questions" }} />}
    </>
  );
}

function Everybody({ match, of }: { match: RoundMatch; of: { season: number; round: string } }) {
  const [wanted, setWanted] = useState(ROWS_FIRST);
  const { value, problem } = useAnswer(
    () => readRows((page) => commands.call("GET /api/points/grid", { query: { ...of, ...page } }), wanted),
    [wanted, useRoundChanges()],
  );
  if (!value) return <Unread problem={problem} />;
  const column = value.fixtureIds.indexOf(match.fixture.id);
  const picks = value.rows.flatMap(({ userId, cells: { [column]: cell } }) =>
    cell?.pick ? { userId, cell } : [],
  );
  return (
    <section class="card panel" data-testid="all-picks">
      <h2>{club.picks.who}</h2>
      {picks.length === 0 && <p class="hint">{club.picks.none}</p>}
      <ul class="club-rows">
        {picks.map(({ userId, cell }) => (
          <li key={userId}>
            <span>
              <MemberLink userId={userId} />
            </span>
            <PickMark match={match} cell={cell} />
            <span class="number" aria-hidden="true">
              {cell.points !== null && words.points(formatPoints(cell.points))}
            </span>
          </li>
        ))}
      </ul>
      {value.hasMore && (
        <button type="button" class="button wide" onClick={() => setWanted(2 * wanted)}>
          {strings.loadMore}
        </button>
      )}
    </section>
  );
}
