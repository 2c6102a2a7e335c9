// The widths at which the style sheets change the layout.
import { type ReadonlySignal, signal } from "@preact/signals";

/** On a narrow screen the slip is a sheet, and the navigation is a bar at the bottom. */
export const isNarrow = whileMatching("(max-width: 860px)");
/** A wide screen has a column left of the list, and scoreboards above it. */
export const isWide = whileMatching("(min-width: 1181px)");

function whileMatching(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const matches = signal(media.matches);
  media.addEventListener("change", () => {
    matches.value = media.matches;
  });
  return matches;
}
