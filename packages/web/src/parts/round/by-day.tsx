import type { Fixture } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { groupBy } from "../../matches/match-day.ts";
import { words } from "../../strings/round.ts";
import { startOfDay } from "../../text/time.ts";
import { dayName } from "../../page/listing.ts";

/** A round's matches under the names of their days. @param columns the names above the buttons */
export function ByDay<Match extends { readonly fixture: Fixture }>(props: {
  matches: readonly Match[];
  /** It stands before the name of each day. A postponed match has no day, and then gets its own heading. */
  title?: string;
  columns?: readonly string[] | undefined;
  line: (match: Match) => ComponentChildren;
}) {
  const days = groupBy(props.matches, ({ fixture }) =>
    props.title && fixture.state === "postponed" ? "postponed" : startOfDay(Date.parse(fixture.startsAt)),
  );
  return days.map(([day, matches]) => (
    <div key={day}>
      <div class="match-group">
        <h2>
          {day === "postponed"
            ? words.states.postponed
            : [props.title, dayName(day)].filter(Boolean).join(" · ")}
        </h2>
        <p aria-hidden="true">
          {props.columns?.map((name) => (
            <span key={name}>{name}</span>
          ))}
        </p>
      </div>
      <ul>{matches.map(props.line)}</ul>
    </div>
  ));
}
