// Days, sports and competitions: a column next to the list, or one row in the header.
import { SPORT } from "@quorumbook/betting-core/internal";
import { computed } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Filter } from "../../matches/list-address.ts";
import { ANY_TIME, groupBy, type Line } from "../../matches/match-day.ts";
import { strings } from "../../strings/first-load.ts";
import { Icon } from "../graphics/icon.tsx";
import {
  choose,
  dayName,
  filter,
  firstUnknownDay,
  fits,
  foundLines,
  reach,
  search,
} from "../../page/listing.ts";

/** A whole season would push the sports out of sight. */
const DAYS_SHOWN = 4;

/** A line, or all the matches of a competition that lie beyond the outline. */
type Counted = Pick<Line, "sport" | "competition"> & { readonly count?: number };

const counted = computed((): Counted[] => [
  ...foundLines.value,
  ...(search.value === "" ? reach.value.later : []),
]);

export function SideFilters() {
  const words = strings.day;
  const row = (key: string, wanted: Filter, children: ComponentChildren, kind?: string) => (
    <FilterButton key={key} wanted={wanted} kind={kind}>
      {children} {wanted.when !== "over" && <small>{countOf(wanted)}</small>}
    </FilterButton>
  );
  const days = daysOf().slice(0, DAYS_SHOWN);
  return (
    <nav class="side" aria-label={words.filters}>
      {row("all", {}, [<Icon key="icon" name="pitch" />, words.all])}
      {row("live", { when: "live" }, [<Icon key="icon" name="live" />, words.live], "is-live")}
      {row("over", { when: "over" }, [<Icon key="icon" name="flag" />, words.results])}
      {days.length > 1 &&
        days.map((when) => row(String(when), { when }, [<Icon key="icon" name="day" />, dayName(when)]))}
      <hr />
      {bySize(counted.value, (line) => line.sport).flatMap(([sport, lines]) => [
        row(sport, { sport }, [<Icon key="icon" name={SPORT[sport].icon} />, words.sports[sport]]),
        ...bySize(lines, (line) => line.competition).map(([competition]) =>
          row(
            `${sport} ${competition}`,
            { sport, competition },
            <span class="cut">{competition}</span>,
            "under",
          ),
        ),
      ])}
    </nav>
  );
}

export function FilterRow({ isReady }: { isReady: boolean }) {
  const words = strings.day;
  if (!isReady) return <div class="sports" />;
  const { when, competition = "" } = filter.value;
  const competitions = bySize(counted.value, (line) => line.competition);
  return (
    <nav class="sports" aria-label={words.filters}>
      <select
        aria-label={words.when}
        value={typeof when === "number" ? when : ""}
        onChange={({ currentTarget }) => choose({ when: Number(currentTarget.value) || undefined })}
      >
        <option value="">{words.all}</option>
        {daysOf().map((day) => (
          <option key={day} value={day}>
            {dayName(day)}
          </option>
        ))}
      </select>
      <FilterButton wanted={{ when: "live" }}>
        <i class="dot" />
        {words.live} {countOf({ when: "live" })}
      </FilterButton>
      {bySize(counted.value, (line) => line.sport).map(([sport]) => (
        <FilterButton key={sport} wanted={{ sport }}>
          <Icon name={SPORT[sport].icon} />
          {words.sports[sport]}
        </FilterButton>
      ))}
      <FilterButton wanted={{ when: "over" }}>
        <Icon name="flag" />
        {words.results}
      </FilterButton>
      <select
        aria-label={words.competition}
        value={competition}
        onChange={({ currentTarget }) => choose({ when, competition: currentTarget.value || undefined })}
      >
        <option value="">{competition === "" ? words.competition : words.all}</option>
        {competitions.map(([name]) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
    </nav>
  );
}

/** A time and a sport can be chosen together. A second press takes a choice back. */
function FilterButton(props: { wanted: Filter; kind?: string | undefined; children: ComponentChildren }) {
  const { wanted } = props;
  const { when, sport, competition } = filter.value;
  const isChosen = wanted.sport
    ? sport === wanted.sport && competition === wanted.competition
    : when === wanted.when && (when !== undefined || (sport ?? competition) === undefined);
  const others = wanted.sport ? { when } : wanted.when === undefined ? {} : { sport, competition };
  return (
    <button
      type="button"
      class={props.kind}
      aria-pressed={isChosen}
      onClick={() => choose(isChosen ? others : { ...others, ...wanted })}
    >
      {props.children}
    </button>
  );
}

function countOf(wanted: Filter): number {
  return sizeOf(counted.value.filter((line) => fits(line, wanted)));
}

function sizeOf(lines: readonly Counted[]): number {
  return lines.reduce((sum, { count = 1 }) => sum + count, 0);
}

/** The days whose matches are all known. */
function daysOf(): number[] {
  return [...new Set(foundLines.value.map((line) => line.day))]
    .filter((day) => day < firstUnknownDay.value || day === ANY_TIME)
    .sort((a, b) => a - b);
}

function bySize<Key>(lines: readonly Counted[], keyOf: (line: Counted) => Key): [Key, Counted[]][] {
  return groupBy(lines, keyOf).sort(([, a], [, b]) => sizeOf(b) - sizeOf(a));
}
