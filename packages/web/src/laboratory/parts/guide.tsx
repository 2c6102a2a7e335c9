import { useEffect } from "preact/hooks";
import { Icon } from "../../parts/graphics/icon.tsx";
import type { Player } from "../player.ts";
import { BROKEN } from "../stories/broken.ts";
import { GUIDED } from "../stories/guided.ts";
import type { Staged } from "../stories/story.ts";

/** After the guided stories come those in which a rule is broken. */
const IN_TURN = [...GUIDED, ...Object.values(BROKEN)];

/** The words of a story's step, and the way to the next one. */
export function Guide({ player, staged: { story } }: { player: Player; staged: Staged }) {
  const step = player.step.value;
  const isLast = step === story.steps.length - 1;
  const following = IN_TURN[IN_TURN.indexOf(story) + 1];
  // On a phone, these words lie over the logs that they discuss.
  useEffect(() => {
    if (step > 0 && matchMedia("(max-width: 860px)").matches)
      [...document.querySelectorAll(".node-lane")].at(-1)?.scrollIntoView({ block: "nearest" });
  }, [story, step]);
  const goOn = (): void => {
    if (!isLast) player.playStep(step + 1);
    else if (following) location.hash = `story=${following.id}`;
    else player.takeOver();
  };
  const onward = following?.breaks && !story.breaks ? "Break a rule" : following ? "Next story" : "Free play";
  return (
    <section class="guide" aria-label="Story">
      <div>
        <h2 class={story.breaks ? "loss" : undefined}>
          {story.breaks && "Broken rule: "}
          {story.title}
          <span>
            Step {step + 1} of {story.steps.length}
          </span>
        </h2>
        <p aria-live="polite" data-testid="says">
          {story.steps[step]?.says}
        </p>
      </div>
      <div class="guide-buttons">
        <button type="button" class="link" onClick={() => player.takeOver()}>
          Take over from here
        </button>
        <button
          type="button"
          class="button"
          aria-disabled={step === 0}
          onClick={() => step > 0 && player.playStep(step - 1)}
        >
          Back
        </button>
        <button type="button" class={player.isPlaying.value ? "button" : "button primary"} onClick={goOn}>
          {isLast ? onward : "Next"}
          <Icon name="right" />
        </button>
      </div>
    </section>
  );
}
