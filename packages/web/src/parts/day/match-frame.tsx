import type { ComponentChildren } from "preact";
import { ANY_TIME } from "../../format/match-day.ts";
import { formatTimeOfDay } from "../../format/time.ts";
import { router } from "../../routing.ts";
import { strings } from "../../strings.ts";
import { useTitle } from "../controls/use-title.ts";
import { BreakBanner } from "./break-banner.tsx";
import { allLines, dayName } from "./listing.ts";

/** The frame of one match or game. On wide screens the other matches of its day stand next to it. */
export function MatchFrame(props: { name: string; details: ComponentChildren; children: ComponentChildren }) {
  useTitle(props.name);
  return (
    <div class="with-side">
      <article class="page match">
        <header>
          <a class="link" href="/">
            ‹ {strings.nav.matches}
          </a>
          <h1>{props.name}</h1>
          <p class="match-details">{props.details}</p>
        </header>
        <BreakBanner />
        {props.children}
      </article>
      <SameDay />
    </div>
  );
}

function SameDay() {
  const current = allLines.value.find((line) => line.path === router.path.value);
  const day = (current ?? allLines.value[0])?.day;
  if (day === undefined) return null;
  return (
    <nav class="side same-day" aria-label={dayName(day)}>
      <p>{dayName(day)}</p>
      {allLines.value
        .filter((line) => line.day === day)
        .map((line) => (
          <a key={line.path} href={line.path} aria-current={line === current ? "page" : undefined}>
            {day !== ANY_TIME && <small>{formatTimeOfDay(line.at)}</small>} {line.name}
          </a>
        ))}
    </nav>
  );
}
