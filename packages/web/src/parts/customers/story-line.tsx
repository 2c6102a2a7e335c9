import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { formatTime } from "../../text/time.ts";
import { strings } from "../../strings/staff.ts";

/** The customer whose story is shown. */
export interface Owner {
  readonly userId: string;
  /** Changes when the customer's story may have changed. */
  readonly revision: string;
  readonly onChange: () => void;
}

/** A bet or a payment in one line. Its details are read only once it is open. */
export function StoryLine(props: {
  title: string;
  about: string;
  amount: string;
  at: string;
  badge: { readonly text: string; readonly status: string };
  startsOpen: boolean;
  testId?: string;
  children: ComponentChildren;
}) {
  const [isOpen, setOpen] = useState(props.startsOpen);
  return (
    <details
      class="customer-bet"
      open={isOpen}
      data-testid={props.testId}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>
        <span>
          <strong>{props.title}</strong> <small>{props.about}</small>
        </span>
        <span class="number">
          {props.amount} <small>{formatTime(props.at)}</small>
        </span>
        <span class={`badge bet-${props.badge.status}`}>{props.badge.text}</span>
      </summary>
      {isOpen && <div class="stack">{props.children}</div>}
    </details>
  );
}

export function ReadOut({ sentence }: { sentence: string }) {
  return (
    <p class="read-out">
      <small>{strings.customers.tell}</small> <q>{sentence}</q>
    </p>
  );
}
