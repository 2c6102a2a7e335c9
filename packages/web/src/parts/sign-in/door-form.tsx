import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { BusyButton } from "../controls/busy-button.tsx";
import { type Sent, useSubmit } from "../controls/use-submit.ts";
import { useTitle } from "../controls/use-title.ts";
import { doorProblemText } from "./problem-text.ts";

export function DoorScreen({ title, children }: { title: string; children: ComponentChildren }) {
  useTitle(title);
  return (
    <section class="page narrow">
      <h1>{title}</h1>
      {children}
    </section>
  );
}

/** A form of one step. @param done is shown after it has succeeded */
export function DoorForm<Value>(props: {
  action: string;
  send: (form: FormData) => Sent<Value>;
  done?: string;
  onDone?: () => void;
  children: ComponentChildren;
}) {
  const [isDone, setDone] = useState(false);
  const { isBusy, trouble, onSubmit } = useSubmit(props.send, () => {
    setDone(true);
    props.onDone?.();
  });
  return (
    <form class="card form" onSubmit={onSubmit} onInput={() => setDone(false)}>
      {props.children}
      {trouble !== null && (
        <p class="trouble" role="alert">
          {doorProblemText(trouble)}
        </p>
      )}
      <p role="status">{isDone && trouble === null && props.done}</p>
      <BusyButton type="submit" class="button primary wide" isBusy={isBusy}>
        {props.action}
      </BusyButton>
    </form>
  );
}
