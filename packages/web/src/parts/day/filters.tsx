import type { Signal } from "@preact/signals";
import { offer } from "../../client.ts";
import { byCompetition, groupBy, type Line } from "../../format/match-day.ts";
import { strings } from "../../strings.ts";
import { chosenCompetition, chosenDay, dayName, foundLines } from "./listing.ts";

/** Days and competitions with their counts: a column next to the list, or one row above it. */
export function Filters() {
  if (!offer.isLoaded.value) return <div class="side day-filters" />;
  const words = strings.day;
  const competitions = byCompetition(foundLines.value);
  return (
    <nav class="side day-filters" aria-label={words.filters}>
      <Choices
        label={words.when}
        chosen={chosenDay}
        nameOf={dayName}
        groups={groupBy(foundLines.value, (line) => line.day)}
      />
      <Choices label={words.competition} chosen={chosenCompetition} nameOf={String} groups={competitions} />
      <select
        aria-label={words.competition}
        value={chosenCompetition.value ?? ""}
        onChange={(event) => choose(chosenCompetition, event.currentTarget.value || null)}
      >
        <option value="">{chosenCompetition.value === null ? words.competition : words.all}</option>
        {competitions.map(([name]) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
    </nav>
  );
}

function Choices<Key extends string | number>(props: {
  label: string;
  chosen: Signal<Key | null>;
  groups: readonly [Key, Line[]][];
  nameOf: (key: Key) => string;
}) {
  return (
    <div role="group" aria-label={props.label}>
      <p aria-hidden="true">{props.label}</p>
      {[[null, foundLines.value] as const, ...props.groups].map(([key, lines]) => (
        <button
          key={key ?? ""}
          type="button"
          aria-pressed={props.chosen.value === key}
          onClick={() => choose(props.chosen, key)}
        >
          {key === null ? strings.day.all : props.nameOf(key)} <small>{lines.length}</small>
        </button>
      ))}
    </div>
  );
}

function choose<Key>(chosen: Signal<Key>, key: Key): void {
  chosen.value = key;
  scrollTo(0, 0);
}
