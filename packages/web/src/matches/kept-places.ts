// Lines keep their place while somebody looks at the list: a match that starts or ends must not move the others.
import { inOrder, groupBy, type Line } from "./match-day.ts";

/** A competition shows its latest results. "Results" has all of them. */
const RESULTS_SHOWN = 3;

export class KeptPlaces {
  readonly #places = new Map<string, Pick<Line, "stage" | "day" | "at">>();

  /**
   * @param wanted the lines that the reader's filters ask for now
   * @param all every line, so that one stays which the filters would drop by now
   * @returns the lines to show, each with the stage and the time that it had when it was first shown
   */
  arrange(wanted: readonly Line[], all: readonly Line[], showsAllResults: boolean): Line[] {
    const results = groupBy(
      inOrder(wanted.filter(({ stage, isAtStake }) => stage === "over" && !isAtStake)),
      (line) => line.competition,
    );
    const older = new Set(showsAllResults ? [] : results.flatMap(([, lines]) => lines.slice(RESULTS_SHOWN)));
    for (const line of wanted) {
      if (!older.has(line) && !this.#places.has(line.path))
        this.#places.set(line.path, { stage: line.stage, day: line.day, at: line.at });
    }
    return all.flatMap((line) => {
      const place = this.#places.get(line.path);
      return place ? [{ ...line, ...place }] : [];
    });
  }
}
