// The owner gives one colour. Each token mixes it with black or white until text on it is easy to read.
import { channels, luminance } from "./crest.ts";

type Colour = readonly number[];

const BLACK = [0, 0, 0];
const WHITE = [255, 255, 255];
/** `--surface` of the dark scheme. */
const DARK_SURFACE = [20, 27, 32];
const MIX_STEP = 0.02;

/** @param colour `#rrggbb` @returns the values of the style sheets' `--owner` tokens, by name */
export function ownerColours(colour: string): Record<string, Colour> {
  const own = channels(colour);
  const mix = (other: Colour, share: number): Colour =>
    own.map((value, at) => Math.round(value + ((other[at] ?? 0) - value) * share));
  const until = (towards: Colour, ground: Colour, ratio: number): Colour => {
    let share = 0;
    while (share < 1 && contrast(mix(towards, share), ground) < ratio) share += MIX_STEP;
    return mix(towards, Math.min(1, share));
  };
  const [soft, darkSoft] = [mix(WHITE, 0.85), mix(DARK_SURFACE, 0.78)];
  return {
    "--owner": until(BLACK, soft, 5.5),
    "--owner-soft": soft,
    "--owner-band": until(BLACK, WHITE, 11),
    "--owner-dark": until(WHITE, darkSoft, 7),
    "--owner-dark-soft": darkSoft,
    "--owner-dark-band": until(BLACK, WHITE, 14),
    "--owner-bg": mix([246, 246, 246], 0.98),
    "--owner-raised": mix([244, 244, 244], 0.97),
  };
}

/** The contrast ratio of WCAG 2. */
export function contrast(a: Colour, b: Colour): number {
  const ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05);
  return Math.max(ratio, 1 / ratio);
}
