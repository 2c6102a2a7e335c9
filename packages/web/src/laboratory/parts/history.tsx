import type { Player } from "../player.ts";

const NOTES_SHOWN = 7;

/** The latest notes, newest first. Those about the followed bet are marked. */
export function History({ player }: { player: Player }) {
  const { notes } = player.world.journal;
  const skipped = Math.max(0, notes.length - NOTES_SHOWN);
  const latest = notes.slice(skipped).map((note, offset) => ({ ...note, position: skipped + offset }));
  return (
    <section class="lab-panel">
      <h2>Event history</h2>
      <ol class="history" data-testid="history">
        {latest.toReversed().map(({ position, at, text, key }) => (
          <li key={position} class={key === player.followedKey ? "followed" : undefined}>
            <span class="number">{at} ms</span>
            <span>{text}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
