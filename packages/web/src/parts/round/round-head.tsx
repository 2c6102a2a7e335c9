import type { PointsRound, RoundMatch, RoundSheet } from "@quorumbook/client";
import { isPicked, takesPicks } from "../../club/picks.ts";
import { formatTime } from "../../text/time.ts";
import { club } from "../../strings/club.ts";
import { words } from "../../strings/round.ts";
import { roundName } from "../club/club-parts.tsx";
import { Icon } from "../graphics/icon.tsx";
import { isStuck, unsaved } from "./outbox.ts";
import { RoundBand, type Step } from "./round-band.tsx";

/** Says what is saved and what is missing. A pick counts as saved only when the book has confirmed it. */
export function RoundHead({ sheet, round }: { sheet: RoundSheet; round: PointsRound }) {
  const { matches, previous, next, game, canMoveJoker } = sheet;
  const waiting = unsaved.value;
  const stepOf = (match: RoundMatch): Step => {
    if (waiting.some((tap) => "pick" in tap && tap.fixtureId === match.fixture.id)) return "waiting";
    return isPicked(match) ? "done" : takesPicks(match) ? "missing" : "missed";
  };
  const steps = matches.filter(({ asks, state }) => asks !== null && state !== "off").map(stepOf);
  const count = (wanted: Step): number => steps.filter((step) => step === wanted).length;
  const hasJokerLeft =
    game?.joker && canMoveJoker && matches.some(takesPicks) && !matches.some(({ joker }) => joker);
  const { missingElsewhere = [], moved } = sheet;
  const elsewhere = missingElsewhere.reduce(
    (sum, { missing }) => sum + missing,
    moved.filter((match) => takesPicks(match) && !isPicked(match)).length,
  );
  const parts = [
    steps.length > 0 && words.saved(count("done"), steps.length),
    steps.length === 0 && round.state === "coming" && words.opens(formatTime(round.opensAt)),
    count("missing") > 0 && words.missing(count("missing")),
    elsewhere > 0 && words.elsewhere(elsewhere),
    waiting.length > 0 ? !isStuck.value && words.saving : hasJokerLeft && words.jokerLeft,
  ];
  return (
    <RoundBand
      round={round}
      steps={steps}
      title={
        <div class="round-turn">
          <Turn to={previous} icon="left" label={club.table.earlier} />
          <h1 class="cut">
            {roundName(round)}
            {[previous, next].some((other) => other && other.competition !== round.competition) && (
              <small>{round.competition}</small>
            )}
          </h1>
          <Turn to={next} icon="right" label={club.table.later} />
        </div>
      }
    >
      {parts.filter(Boolean).join(" · ")}{" "}
      {isStuck.value && <b class="round-stuck">{words.stuck(waiting.length)}</b>}
    </RoundBand>
  );
}

function Turn({ to, icon, label }: { to: PointsRound | null; icon: "left" | "right"; label: string }) {
  return to ? (
    <a href={`/?round=${to.id}`} aria-label={label}>
      <Icon name={icon} />
    </a>
  ) : (
    <span>
      <Icon name={icon} />
    </span>
  );
}
