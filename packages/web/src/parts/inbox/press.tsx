import type { Answer } from "@quorumbook/client";
import { BusyButton } from "../controls/busy-button.tsx";
import { useSubmit } from "../controls/use-submit.ts";
import { Trouble } from "../staff/trouble.tsx";
import { readInbox } from "./use-inbox.ts";
import { announceFiled, isFiled } from "./requests.ts";

/** A button that does its work without a dialog. If that needs a second admin, the work becomes an entry of the inbox. */
export function Press<Value>(props: {
  text: string;
  send: (key: string) => Promise<Answer<Value> | string>;
  onDone?: (value: Value) => void;
  isPrimary?: boolean;
  disabled?: boolean;
}) {
  const { isBusy, trouble, onSubmit } = useSubmit<unknown>(
    async (_, key) => {
      const answer = await props.send(key);
      if (typeof answer === "string") return answer;
      if (answer.ok) props.onDone?.(answer.value);
      const waits = !answer.ok && isFiled(answer.problem);
      await (waits ? announceFiled() : readInbox());
      return waits ? { ok: true, value: null, index: 0 } : answer;
    },
    () => undefined,
  );
  return (
    <form class="press" onSubmit={onSubmit}>
      <BusyButton
        type="submit"
        class={props.isPrimary ? "button primary" : "button"}
        isBusy={isBusy}
        disabled={props.disabled ?? false}
      >
        {props.text}
      </BusyButton>
      <Trouble of={trouble} />
    </form>
  );
}
