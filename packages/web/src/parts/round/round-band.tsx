import "../../styles/round.css";
import type { ComponentChildren } from "preact";
import { serverClock } from "../../page/client.ts";
import { formatRemaining } from "../../text/time.ts";
import { club } from "../../strings/club.ts";
import type { Round } from "../club/club-parts.tsx";

/** What the member has done about one match. */
export type Step = "done" | "waiting" | "missing" | "missed";

/** The head of a round: its name, its state, and a bar with a step for each match. */
export function RoundBand(props: {
  round: Round;
  title: ComponentChildren;
  steps: readonly Step[];
  children: ComponentChildren;
}) {
  return (
    <header class="round-band">
      <div class="spread">
        {props.title}
        <RoundState {...props.round} />
      </div>
      <p class="round-steps" aria-hidden="true">
        {props.steps.map((step, place) => (
          <i key={String(place)} class={step} />
        ))}
      </p>
      <p class="cut" role="status" data-testid="round-status">
        {props.children}
      </p>
    </header>
  );
}

function RoundState({ state, startsAt }: Round) {
  const remaining = state === "coming" && formatRemaining(Date.parse(startsAt) - serverClock.now.value);
  if (remaining) return <small>{club.startsIn(remaining)}</small>;
  if (state === "over") return <small>{club.states.over}</small>;
  return (
    <small>
      <i class="dot" /> {club.states.running}
    </small>
  );
}
