import { book, commands } from "../../client.ts";
import type { LiveGame } from "../../stores/games.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";

/** A game's exposure. It is read again when the game or the book's money changes, at most once in `everyMs`. */
export function useExposure({ id, version }: LiveGame, everyMs: number) {
  const { value: exposure, problem } = useAnswer(
    () => commands.exposure(id),
    [id, useThrottled(`${version} ${book.book.value?.index}`, everyMs)],
  );
  return { exposure, problem };
}
