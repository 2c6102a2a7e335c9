import { gameWords as words } from "../../strings/games.ts";
import { formatTime } from "../../text/time.ts";
import type { GameDetails } from "./use-details.ts";

/** How a game will be decided. What was added after the first bet says so. */
export function Description({ parts }: { parts: GameDetails["description"] }) {
  if (parts.length === 0) return null;
  return (
    <section class="description" data-testid="description">
      <h2 class="section-title">{words.howDecided}</h2>
      {parts.map(({ text, addedAt }) => (
        <p key={`${addedAt} ${text}`}>
          {addedAt !== undefined && <b>{words.added(formatTime(addedAt))} </b>}
          {text}
        </p>
      ))}
    </section>
  );
}
