// The controls of time.
import { Icon } from "../../parts/graphics/icon.tsx";
import { type Player, type Speed, SPEEDS } from "../player.ts";

const SPEED_NAMES: Readonly<Record<Speed, string>> = { slow: "Slow", normal: "Normal", fast: "Fast" };

export function Transport({ player }: { player: Player }) {
  const isPlaying = player.isPlaying.value;
  return (
    <div class="transport" role="group" aria-label="Time">
      <button
        type="button"
        class="button"
        aria-label="Step back"
        title="Step back"
        onClick={() => player.stepBack()}
      >
        <Icon name="stepBack" />
      </button>
      <button
        type="button"
        class="button strong"
        aria-label={isPlaying ? "Freeze time" : "Play"}
        onClick={() => player.togglePlaying()}
      >
        <Icon name={isPlaying ? "pause" : "play"} />
      </button>
      <button
        type="button"
        class="button"
        aria-label="Step forward"
        title="Step forward"
        onClick={() => player.stepForward()}
      >
        <Icon name="stepForward" />
      </button>
      <Timeline player={player} />
      <select
        aria-label="Speed"
        value={player.speed.value}
        onChange={(event) => (player.speed.value = event.currentTarget.value as Speed)}
      >
        {(Object.keys(SPEEDS) as Speed[]).map((speed) => (
          <option key={speed} value={speed}>
            {SPEED_NAMES[speed]}
          </option>
        ))}
      </select>
    </div>
  );
}

function Timeline({ player }: { player: Player }) {
  const now = player.now.value;
  const [from, to] = player.span;
  const rewind = (time: number): void => {
    player.isPlaying.value = false;
    player.seek(time);
  };
  return (
    <>
      <input
        type="range"
        aria-label="Simulated time"
        aria-valuetext={`${now} milliseconds`}
        min={from}
        max={to}
        value={now}
        onInput={(event) => rewind(event.currentTarget.valueAsNumber)}
      />
      <span class="number" data-testid="now" aria-hidden="true">
        {now} ms
      </span>
    </>
  );
}
