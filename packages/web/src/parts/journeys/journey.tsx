import "../../styles/journey.css";
import type { ComponentChildren } from "preact";
import { journeys } from "../../strings/journeys.ts";
import { Icon } from "../graphics/icon.tsx";
import { nextOf, type Steps } from "./steps.ts";

/** A row of steps. Its children say what comes next. */
export function Journey<Name extends string>(props: {
  title: string;
  testId: string;
  steps: Steps<Name>;
  names: Readonly<Record<Name, string>>;
  children: ComponentChildren;
}) {
  const { title, testId, steps, names, children } = props;
  return (
    <div class="journey" data-testid={testId}>
      <b>{title}</b>
      <ol>
        {steps.map(([name, isDone], place) => (
          <li
            key={name}
            class={isDone ? "is-done" : undefined}
            aria-current={name === nextOf(steps) ? "step" : undefined}
          >
            {isDone ? (
              <span role="img" aria-label={journeys.done}>
                <Icon name="check" />
              </span>
            ) : (
              <span aria-hidden="true">{place + 1}</span>
            )}
            {names[name]}
          </li>
        ))}
      </ol>
      <div aria-live="polite">{children}</div>
    </div>
  );
}
