import { useState } from "preact/hooks";
import { MemberLink, roundName, roundPath, Tally, Unread } from "../parts/club/club-parts.tsx";
import { NewSeasonForOrganiser } from "../parts/club/for-organiser.tsx";
import { readRounds, readSeasons, type Season } from "../parts/club/read-tables.ts";
import { useClubChanges } from "../parts/club/use-club-changes.ts";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { Icon } from "../parts/graphics/icon.tsx";
import { strings } from "../strings/strings.ts";
import { club } from "../strings/club.ts";
import { money } from "../strings/money.ts";

const SEASONS_AT_ONCE = 3;
const words = club.honours;

/** The winners of all seasons and their rounds, newest first. */
export function HonoursPage() {
  useTitle(words.title);
  const [wanted, setWanted] = useState(SEASONS_AT_ONCE);
  const { value, problem } = useAnswer(readSeasons, [useClubChanges()]);
  return (
    <div class="page club-page" data-testid="honours">
      <header class="spread wraps">
        <h1>{words.title}</h1>
        <NewSeasonForOrganiser />
      </header>
      {value ? (
        value.slice(0, wanted).map((season) => <SeasonHonours key={season.number} {...season} />)
      ) : (
        <Unread problem={problem} />
      )}
      {value && value.length > wanted && (
        <button type="button" class="button wide" onClick={() => setWanted(wanted + SEASONS_AT_ONCE)}>
          {strings.loadMore}
        </button>
      )}
    </div>
  );
}

function SeasonHonours(season: Season) {
  const { number, endedAt, winners } = season;
  const { value } = useAnswer(() => readRounds(season), [useClubChanges()]);
  const rounds = value?.items.filter((round) => round.winners.length > 0).toReversed();
  const isOneOfSeveral = new Set(rounds?.map(({ competition }) => competition)).size > 1;
  return (
    <section class="card panel">
      <header class="spread">
        <h2>{club.season(number)}</h2>
        <a href={`/table?season=${number}`}>{endedAt === null ? money.table.title : words.finalTable}</a>
      </header>
      {winners.length === 0 && <p class="hint">{endedAt === null ? words.running : words.noWinner}</p>}
      {winners.map((winner) => (
        <p key={winner.userId} class="champion">
          <Icon name="cup" />
          <span>
            <small>{words.champion}</small>
            <MemberLink userId={winner.userId} />
          </span>
          <Tally of={winner} />
        </p>
      ))}
      {rounds?.length === 0 && endedAt === null && <p class="hint">{words.noRounds}</p>}
      <ul class="club-rows honours">
        {rounds?.map((round) => (
          <li key={round.id}>
            <a href={roundPath(round)}>
              {roundName(round)} {isOneOfSeveral && <small>{round.competition}</small>}
            </a>
            <span>
              {round.winners.map(({ userId }) => (
                <MemberLink key={userId} userId={userId} />
              ))}
            </span>
            {round.winners[0] && <Tally of={round.winners[0]} />}
          </li>
        ))}
      </ul>
    </section>
  );
}
