import { book, commands, fixtures, serverClock } from "../../page/client.ts";
import type { LiveGame } from "../../stores/games.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";

/** Results of other games change the legs without moving money, so the exposure is also read this often. */
const AGE_MS_MAX = 10_000;

/** A game's exposure. It is read again when the game, its score or the book's money changes, at most once in `everyMs`. */
export function useExposure({ id, version, fixtureId }: LiveGame, everyMs: number) {
  const score = fixtures.find(fixtureId ?? 0)?.live?.score.join();
  const round = Math.floor(serverClock.now.value / AGE_MS_MAX);
  const { value: exposure, problem } = useAnswer(
    () => commands.exposure(id),
    [id, useThrottled(`${version} ${book.changedAt.value} ${score} ${round}`, everyMs)],
  );
  return { exposure, problem };
}
