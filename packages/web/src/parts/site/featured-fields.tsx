import type { Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { fixtures, outline } from "../../page/client.ts";
import { matchesWords } from "../../input/search.ts";
import { inOrder } from "../../matches/match-day.ts";
import { sidesOf } from "../../matches/play.ts";
import { formatTime } from "../../text/time.ts";
import { useReading } from "../controls/use-reading.ts";
import { allLines } from "../../page/listing.ts";
import { owner } from "../../strings/owner.ts";
import { Panel } from "../staff/panel.tsx";
import type { DraftPart } from "./draft-part.ts";

const words = owner.site;
const FEATURED_MAX = 12;
const FOUND_MAX = 5;

export function FeaturedFields({ draft: { featured }, change }: DraftPart) {
  const [search, setSearch] = useState("");
  useReading(() => outline.readFixtures(featured), []);
  const onOffer = allLines.value.filter(({ stage }) => stage === "live" || stage === "later");
  const found = inOrder(search === "" ? [] : onOffer.filter((line) => matchesWords(line.words, search)))
    .flatMap(({ fixture }) => (fixture && sidesOf(fixture) && !featured.includes(fixture.id) ? fixture : []))
    .slice(0, FOUND_MAX);
  const add = (id: number): void => {
    change({ featured: [...featured, id] });
    setSearch("");
  };
  return (
    <Panel title={words.featured}>
      <p class="quiet">{words.featuredHint}</p>
      {featured.map((id) => (
        <MatchRow
          key={id}
          match={fixtures.find(id)}
          action={words.remove}
          onPress={() => change({ featured: featured.filter((other) => other !== id) })}
        />
      ))}
      <label>
        <span>{words.findMatch}</span>
        <input
          type="search"
          disabled={featured.length >= FEATURED_MAX}
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
          onKeyDown={(event) => {
            if (event.key !== "Enter") return;
            // Enter would otherwise publish the whole form.
            event.preventDefault();
            if (found[0]) add(found[0].id);
          }}
        />
      </label>
      {found.map((match) => (
        <MatchRow key={match.id} match={match} action={words.feature} onPress={() => add(match.id)} />
      ))}
      {search !== "" && found.length === 0 && <p class="quiet">{words.noMatch}</p>}
    </Panel>
  );
}

function MatchRow({
  match,
  action,
  onPress,
}: {
  match: Fixture | undefined;
  action: string;
  onPress: () => void;
}) {
  const name = match?.name ?? words.earlierMatch;
  return (
    <div class="site-row">
      <p>
        <b>{name}</b>
        <br />
        <small>{match && `${match.competition} · ${formatTime(match.startsAt)}`}</small>
      </p>
      <button type="button" class="button" aria-label={`${action} ${name}`} onClick={onPress}>
        {action}
      </button>
    </div>
  );
}
