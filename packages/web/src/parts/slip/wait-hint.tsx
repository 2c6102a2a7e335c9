import { waitSecondsOf } from "../../betting/wait-seconds.ts";
import { fixtures, serverClock } from "../../page/client.ts";
import { stageOf } from "../../matches/play.ts";
import { strings } from "../../strings/strings.ts";
import { checkedPicks } from "./checked-picks.ts";

/** Says before the press how long a slip with a pick in play will wait. */
export function WaitHint() {
  const inPlay = checkedPicks.value
    .flatMap(({ game }) => fixtures.find(game.fixtureId ?? 0) ?? [])
    .filter((fixture) => fixture.inPlay && stageOf(fixture, serverClock.now.value) === "live");
  const seconds = Math.max(0, ...inPlay.map(waitSecondsOf));
  return seconds === 0 ? null : (
    <p class="hint" data-testid="wait">
      {strings.slip.willWait(seconds)}
    </p>
  );
}
