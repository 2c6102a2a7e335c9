// The shade of the owner's colour on which a client can put white text.

/** WCAG 2.2, success criterion 1.4.3. */
const CONTRAST_MIN = 4.5;
const LUMINANCE_WEIGHTS = [0.2126, 0.7152, 0.0722];

/** Darkens `#rgb` or `#rrggbb` just enough for the contrast with white, and returns `#rrggbb`. */
export function readableColour(colour: string): string {
  const given = [...Buffer.from(longColour(colour).slice(1), "hex")];
  for (let percent = 100; ; percent -= 1) {
    const channels = given.map((value) => Math.round((value * percent) / 100));
    if (1.05 / (luminanceOf(channels) + 0.05) >= CONTRAST_MIN)
      return `#${Buffer.from(channels).toString("hex")}`;
  }
}

/** Writes `#RGB` or `#RRGGBB` as `#rrggbb`. */
export function longColour(colour: string): string {
  return (colour.length === 4 ? colour.replaceAll(/\w/g, "$&$&") : colour).toLowerCase();
}

function luminanceOf(channels: readonly number[]): number {
  const linear = (share: number) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4);
  return channels.reduce((sum, value, at) => sum + linear(value / 255) * (LUMINANCE_WEIGHTS[at] ?? 0), 0);
}
