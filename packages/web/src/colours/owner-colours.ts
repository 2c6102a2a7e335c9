// The owner gives one colour. Surfaces wear it unchanged, and the text on them is black or white.
import { channels, luminance } from "./crest.ts";

type Colour = readonly number[];

const BLACK = [0, 0, 0];
const WHITE = [255, 255, 255];
const INK = [20, 24, 27];
const GREY = [236, 238, 239];
const DARK_GREY = [34, 43, 50];
/** A little more than the 4.5 of WCAG 2.2, because a button darkens under the pointer. */
const READABLE = 5;
/** With more black than this, a colour stops being the brand's: yellow turns brown. */
const DARKENING_MAX = 0.3;
const MIX_STEP = 0.02;

/** @param colour `#rrggbb` @returns the values of the style sheets' `--owner` tokens, by name */
export function ownerColours(colour: string) {
  const own = channels(colour);
  const mix = (other: Colour, share: number): Colour =>
    own.map((value, at) => Math.round(value + ((other[at] ?? 0) - value) * share));
  const readable = (towards: Colour, grounds: Colour[], from: number, to: number): Colour | undefined => {
    for (let share = from; share <= to; share += MIX_STEP)
      if (grounds.every((ground) => contrast(mix(towards, share), ground) >= READABLE))
        return mix(towards, share);
    return undefined;
  };
  const [ink, opposite] = contrast(own, WHITE) >= 4.5 ? [WHITE, BLACK] : [BLACK, WHITE];
  // On a colour of medium brightness, a tint towards the text would leave too little contrast.
  const tint = contrast(mix(ink, 0.12), ink) >= READABLE ? mix(ink, 0.12) : mix(opposite, 0.2);
  const soft = contrast(mix(WHITE, 0.85), WHITE) > 1.06 ? mix(WHITE, 0.85) : GREY;
  const darkSoft = mix(DARK_GREY, ink === WHITE ? 0.86 : 0.97);
  return {
    "--owner-fill": own,
    "--owner-ink": ink,
    "--owner-muted": readable(ink, [own, tint], 0.84, 1) ?? ink,
    "--owner-tint": tint,
    "--owner-board": contrast(own, WHITE) >= 7 ? own : DARK_GREY,
    "--owner": readable(BLACK, [soft, GREY], 0, DARKENING_MAX) ?? INK,
    "--owner-soft": soft,
    "--owner-dark": readable(WHITE, [darkSoft, DARK_GREY], ink === WHITE ? 0.6 : 0, 1) ?? WHITE,
    "--owner-dark-soft": darkSoft,
    "--owner-bg": mix([246, 246, 246], 0.98),
    "--owner-raised": mix([244, 244, 244], 0.97),
  };
}

/** The same tokens as CSS. */
export function ownerStyle(colour: string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(ownerColours(colour)).map(([name, value]) => [name, `rgb(${value.join(" ")})`]),
  );
}

/** The contrast ratio of WCAG 2. */
export function contrast(a: Colour, b: Colour): number {
  const ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05);
  return Math.max(ratio, 1 / ratio);
}
