// Kill, Pause and Restart, where the launcher allows them: in a demonstration, and after a plain start.
import { useSignal } from "@preact/signals";
import type { DemoAction, DemoNode } from "@quorumbook/client";
import { demo, notices, playground } from "../../page/client.ts";
import type { DemoStore } from "../../stores/demo.ts";
import { isNeeded } from "../../stores/log-picture.ts";
import { strings } from "../../strings/staff.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Dialog } from "../controls/dialog.tsx";

/** The actions that each state of a node allows. */
const ALLOWED: Record<DemoNode["state"], readonly DemoAction[]> = {
  up: ["kill", "pause", "restart"],
  paused: ["kill", "resume"],
  waiting: ["restart"],
  down: ["restart"],
};

/** Undefined in any other book, and for anybody else. */
function launcher(): DemoStore | undefined {
  return [demo, playground].find(({ state }) => state.value !== null);
}

export function processOf(nodeId: string): DemoNode | undefined {
  return launcher()?.state.value?.nodes.find(({ name }) => name === nodeId);
}

export function ProcessActions({ node: { name, state } }: { node: DemoNode }) {
  const words = strings.demo;
  const busy = useSignal(false);
  const asking = useSignal<DemoAction | undefined>(undefined);
  const close = () => (asking.value = undefined);
  const act = async (action: DemoAction): Promise<void> => {
    close();
    busy.value = true;
    const answer = await launcher()?.act(name, action);
    busy.value = false;
    // The picture shows what has become of the node.
    if (answer?.ok !== true) notices.show("bad", answer?.text || words.failed);
  };
  const press = (action: DemoAction): void => {
    const all = launcher()?.state.value;
    if (all && isNeeded(all, name)) asking.value = action;
    else void act(action);
  };
  const asked = asking.value;
  return (
    <div class="button-row" data-testid={`demo-${name}`} data-state={state}>
      {/* By their places, so that Resume keeps the focus of Pause. */}
      {ALLOWED[state].map((action, place) => (
        <BusyButton
          key={place}
          type="button"
          class={
            action === "kill"
              ? "button small danger"
              : state === "up"
                ? "button small"
                : "button small primary"
          }
          isBusy={busy.value}
          onClick={() => press(action)}
        >
          {words.actions[action]}
        </BusyButton>
      ))}
      {asked && (
        <Dialog title={words.majorityTitle(words.actions[asked], name)} onClose={close}>
          <p>{words.majorityHint}</p>
          <p class="button-row">
            <button type="button" class="button" onClick={close}>
              {strings.cancel}
            </button>
            <button type="button" class="button danger" onClick={() => void act(asked)}>
              {words.actions[asked]}
            </button>
          </p>
        </Dialog>
      )}
    </div>
  );
}
