import { games, offer, serverClock } from "../client.ts";
import { ANY_TIME, groupsOf } from "../format/match-day.ts";
import { formatRemaining } from "../format/time.ts";
import { useTitle } from "../parts/controls/use-title.ts";
import { BreakBanner } from "../parts/day/break-banner.tsx";
import { Filters } from "../parts/day/filters.tsx";
import { allLines, dayName, searchFor, shownLines, today } from "../parts/day/listing.ts";
import { hasColumns, MatchLine } from "../parts/day/match-line.tsx";
import { strings } from "../strings.ts";

export function MatchDayPage() {
  useTitle(strings.nav.matches);
  return (
    <div class="with-side">
      <h1 class="visually-hidden">{strings.nav.matches}</h1>
      <Filters />
      <div data-testid="games">
        <BreakBanner />
        {offer.isLoaded.value ? (
          <Matches />
        ) : (
          <p class="match-blanks" role="status">
            {strings.day.loading}
          </p>
        )}
      </div>
    </div>
  );
}

function Matches() {
  const words = strings.day;
  const [first] = allLines.value;
  if (!first)
    return (
      <p class="empty" role="status">
        {words.none}
      </p>
    );
  if (shownLines.value.length === 0) {
    return (
      <p class="empty" role="status">
        {words.noMatch}{" "}
        <button type="button" class="link" onClick={() => searchFor("")}>
          {words.showAll}
        </button>
      </p>
    );
  }
  return (
    <>
      {first.day > today.value && first.day !== ANY_TIME && <NoneToday next={first.at} />}
      {groupsOf(shownLines.value).map(({ day, competition, lines }) => (
        <section key={`${day} ${competition}`}>
          <div class="match-group">
            <h2>
              {dayName(day)} <small>{competition}</small>
            </h2>
            {lines.some((line) => hasColumns(games.peek(line.gameId))) && (
              <p aria-hidden="true">
                {words.columns.map((name) => (
                  <small key={name}>{name}</small>
                ))}
              </p>
            )}
          </div>
          <ul>
            {lines.map((line) => (
              <MatchLine key={line.path} line={line} />
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function NoneToday({ next }: { next: number }) {
  return (
    <p class="none-today">{strings.day.noneToday(formatRemaining(next - serverClock.now.value) ?? "")}</p>
  );
}
