// After a plain start, the admin can kill the leader and call simulated customers. The launcher decides who may.
import { useState } from "preact/hooks";
import { commands, notices, playground, wait } from "../../page/client.ts";
import { BetCheck } from "../../stores/bet-check.ts";
import { runGame as words } from "../../strings/run-game.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Icon } from "../graphics/icon.tsx";
import { DemoStrip } from "../demo-banner/demo-strip.tsx";

/** Fewer nodes have no majority without their leader. */
const NODES_MIN = 3;
const PAGE_SIZE = 200;
const READ_EVERY_MS = 2_000;

const check = new BetCheck(
  (cursor) =>
    commands.call("GET /api/admin/bets", {
      query: { limit: PAGE_SIZE, consistency: "linearizable", ...(cursor !== null && { cursor }) },
    }),
  () => wait(READ_EVERY_MS),
);

/** It follows the playground even while it is hidden, because the crowd's button needs that too. */
export function PlaygroundStrip(props: { hasPicture?: boolean }) {
  return (
    <div class="playground" hidden={(playground.state.value?.nodes.length ?? 0) < NODES_MIN}>
      <DemoStrip demo={playground} check={check} {...props} />
    </div>
  );
}

export function CrowdButton({ gameId }: { gameId: number }) {
  const [isBusy, setBusy] = useState(false);
  const state = playground.state.value;
  if (!state) return null;
  const isHere = state.crowdAt === gameId;
  const toggle = async (): Promise<void> => {
    setBusy(true);
    const { ok, text } = await playground.send(`/crowd/${isHere ? "stop" : gameId}`);
    setBusy(false);
    if (!ok) notices.show("bad", text || words.noAnswer);
    // On a phone, the odds are far above this button.
    else if (!isHere) scrollTo(0, 0);
  };
  return (
    <div class="run-step">
      <BusyButton type="button" class="button" isBusy={isBusy} onClick={() => void toggle()}>
        <Icon name={isHere ? "pause" : "people"} />
        {isHere ? words.stopCrowd : words.callCrowd}
      </BusyButton>
      <p class="hint">{words.crowdHint}</p>
    </div>
  );
}
