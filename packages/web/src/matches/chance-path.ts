import type { OddsPoint } from "@quorumbook/client";

/** The last price keeps the rest of the width, or it would be a line without length. */
const LAST_AT = 94;

/** An outcome's chance over time, as an SVG path of steps in a box of 100 by 100. It has gaps where there was no price. */
export function chancePath(points: readonly OddsPoint[], position: number): string {
  const times = points.map(({ at }) => Date.parse(at));
  const [start = 0] = times;
  const span = (times.at(-1) ?? 0) - start || 1;
  const xs = times.map((time) => (((time - start) / span) * LAST_AT).toFixed(1));
  const steps = points.map((point, at) => {
    const odds = point.odds[position];
    if (!odds) return "";
    const to = points[at - 1]?.odds[position] ? "V" : `M${xs[at]} `;
    return `${to}${(100 - 100 / odds).toFixed(1)}H${xs[at + 1] ?? 100}`;
  });
  return steps.join("");
}
