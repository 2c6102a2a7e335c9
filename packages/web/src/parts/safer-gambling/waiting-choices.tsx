// What waits for the customer's own word, in a book with the rule `confirmLoosening`.
import type { Limits } from "@quorumbook/client";
import { commands, serverClock } from "../../page/client.ts";
import { formatTime } from "../../text/time.ts";
import { care } from "../../strings/care.ts";
import { confirmChoice, follow } from "./confirm-choice.ts";

export function WaitingLimits(props: { limits: Limits; from: string; onChange: (limits: Limits) => void }) {
  const { limits, from, onChange } = props;
  if (Date.parse(from) > serverClock.now.value) return <p>{care.limitsWait(formatTime(from))}</p>;
  const { deposit, stake, loss } = limits;
  return (
    <>
      <p>{care.limitsDue}</p>
      <p class="button-row">
        <button
          type="button"
          class="button"
          onClick={() => void follow(commands.setLimits({ deposit, stake, loss }), onChange)}
        >
          {care.keepLimits}
        </button>
        <button type="button" class="button" onClick={() => void follow(confirmChoice("limits"), onChange)}>
          {care.confirmLimits}
        </button>
      </p>
    </>
  );
}

export function ReturnForm() {
  return (
    <form
      class="form"
      onSubmit={(event) => {
        event.preventDefault();
        void follow(confirmChoice("return"));
      }}
    >
      <label class="choice">
        <input type="checkbox" required />
        <span>{care.wantsToReturn}</span>
      </label>
      <p class="button-row">
        <button type="submit" class="button">
          {care.endBreak}
        </button>
      </p>
    </form>
  );
}
