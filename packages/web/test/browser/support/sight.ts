// What a person sees without scrolling, and where it stands.
import type { Locator, Page } from "playwright-core";

/** How many are in sight, neither cut off nor covered. One step finds and counts them, because a list may change. */
export function countInSight(page: Page, selector: string): Promise<number> {
  return page.evaluate(
    (wanted) =>
      [...document.querySelectorAll(wanted)].filter((element) => {
        const { left, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 20, y)));
      }).length,
    selector,
  );
}

/** The place and size of each, to compare before and after a change. */
export function placesOf(all: Locator): Promise<string[]> {
  return all.evaluateAll((elements) =>
    elements.map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return [x, y, width, height].map(Math.round).join();
    }),
  );
}
