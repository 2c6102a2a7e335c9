import type { Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { readPages } from "../../api/read-pages.ts";
import { commands, refreshes } from "../../page/client.ts";
import { groupBy } from "../../matches/match-day.ts";
import { formatDay } from "../../text/time.ts";
import { strings } from "../../strings/strings.ts";
import { club } from "../../strings/club.ts";
import { Unread } from "../club/club-parts.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { Icon } from "../graphics/icon.tsx";
import type { Filter } from "../../matches/list-address.ts";
import { choose, today } from "../../page/listing.ts";
import { MatchLine } from "./match-line.tsx";

const MATCHES_AT_ONCE = 30;

/** The results of the days before today, newest first, as far back as the reader asks. @param listed the paths of the lines above */
export function EarlierResults({ wanted, listed }: { wanted: Filter; listed: readonly string[] }) {
  const [count, setCount] = useState(MATCHES_AT_ONCE);
  const { sport, competition } = wanted;
  const to = new Date(today.value).toISOString();
  const { value: page, problem } = useAnswer(
    () =>
      readPages(
        (cursor) =>
          commands.fixtures({
            state: "final",
            order: "latest",
            to,
            limit: MATCHES_AT_ONCE,
            ...(sport && { sport }),
            ...(competition && { competition }),
            ...(cursor && { cursor }),
          }),
        count,
      ),
    [count, sport, competition, to, refreshes.value],
  );
  if (!page) return <Unread problem={problem} />;
  const earlier = page.items.filter(({ id }) => !listed.includes(`/matches/${id}`));
  if (earlier.length + listed.length === 0)
    return (
      <div class="card empty" role="status">
        <Icon name="flag" />
        <p>{club.results.none}</p>
        <button type="button" class="button" onClick={() => choose({})}>
          {club.toMatches}
        </button>
      </div>
    );
  return (
    <>
      <div class="card matches" hidden={earlier.length === 0} data-testid="earlier-results">
        {groupBy(earlier, titleOf).map(([title, matches]) => (
          <section key={title}>
            <div class="match-group is-plain">
              <h2>
                <b class="cut">{title}</b>
              </h2>
            </div>
            <ul>
              {matches.map((fixture) => (
                <MatchLine key={fixture.id} fixture={fixture} />
              ))}
            </ul>
          </section>
        ))}
      </div>
      {page.nextCursor && (
        <button type="button" class="button more-results" onClick={() => setCount(count * 2)}>
          {strings.loadMore}
        </button>
      )}
    </>
  );
}

function titleOf({ startsAt, competition, round }: Fixture): string {
  return [formatDay(Date.parse(startsAt)), round, competition].filter(Boolean).join(" · ");
}
