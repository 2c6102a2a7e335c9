// What stands above a round: the picks that are out of sight, and the other rounds.
import type { RoundMatch, RoundSheet } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { hasBegun, isPicked } from "../../club/picks.ts";
import { club } from "../../strings/club.ts";
import { words } from "../../strings/round.ts";
import { type Round, roundName, winnersText } from "../club/club-parts.tsx";
import { useClubChanges } from "../club/use-club-changes.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { Icon } from "../graphics/icon.tsx";
import type { IconName } from "../graphics/icons.ts";

/** Leads to the open matches below the grid. It stays when all are picked, so that no button moves under a finger. */
export function StillOpen({ matches, moved, questions }: RoundSheet) {
  const row = (title: string, all: readonly RoundMatch[]) => {
    const open = all.filter(({ state }) => state === "open");
    const missing = open.filter((match) => !isPicked(match));
    const first = missing[0] ?? open[0];
    return (
      first && (
        <button type="button" class="visit-row" onClick={() => goTo(first)}>
          <Icon name={missing.length > 0 ? "day" : "check"} />
          <span class="cut">
            {title}: {missing.length > 0 ? <b>{words.missing(missing.length)}</b> : words.allPicked}
          </span>
          <Icon name="down" />
        </button>
      )
    );
  };
  return (
    <>
      {matches.some(hasBegun) && row(words.toCome, matches)}
      {row(words.moved, moved)}
      {row(words.questions, questions)}
    </>
  );
}

function goTo({ fixture }: RoundMatch): void {
  const line = document.getElementById(`pick-${fixture.id}`);
  line?.querySelector<HTMLElement>("button, input, select")?.focus({ preventScroll: true });
  line?.scrollIntoView({ block: "center" });
}

/** The last winner, every round that still waits for a result, and other competitions' rounds that lack picks or begin during this one. */
export function OtherRounds({ season, round, previous, missingElsewhere = [] }: RoundSheet) {
  const { value } = useAnswer(
    () => commands.call("GET /api/points/rounds", { query: { season } }),
    [season, useClubChanges()],
  );
  if (!round) return null;
  const nameOf = (other: Round): string =>
    [other.competition !== round.competition && other.competition, roundName(other)]
      .filter(Boolean)
      .join(", ");
  const row = (other: Round, icon: IconName, text: string) => (
    <a key={other.id} class={`visit-row with-${icon}`} href={`/?round=${other.id}`}>
      <Icon name={icon} />
      <span>{text}</span>
      <Icon name="right" />
    </a>
  );
  const others = (value?.items ?? (previous ? [previous] : [])).filter(
    ({ id, state, startsAt, lastStartsAt }) =>
      round.state !== "over" &&
      id !== round.id &&
      !missingElsewhere.some((other) => other.round.id === id) &&
      (state === "running" ||
        (state === "coming" && startsAt <= round.lastStartsAt && lastStartsAt >= round.startsAt)),
  );
  return (
    <>
      {round.state === "coming" &&
        !!previous?.winners.length &&
        row(previous, "crown", winnersText(previous.winners, nameOf(previous)))}
      {missingElsewhere.map(({ round: other, missing }) =>
        row(other, "day", `${nameOf(other)}: ${words.missing(missing)}`),
      )}
      {others.map((other) =>
        row(
          other,
          other.state === "running" ? "live" : "day",
          `${nameOf(other)}: ${club.states[other.state]}`,
        ),
      )}
    </>
  );
}
