// Curves over the same years, as a table and as small charts in one SVG.

export interface Curve {
  readonly title: string;
  readonly values: readonly number[];
}

const [WIDTH, HEIGHT, COLUMNS] = [260, 150, 3];
const [LEFT, RIGHT, TOP, BOTTOM] = [45, 245, 30, 120];

export function tableOf(curves: readonly Curve[]): string {
  const columns = curves.map(({ title, values }) => {
    const cells = [title, ...values.map((value) => String(short(value)))];
    const width = Math.max(...cells.map(({ length }) => length));
    return cells.map((cell) => cell.padStart(width));
  });
  return (columns[0] ?? []).map((_, line) => `${columns.map((cells) => cells[line]).join("  ")}\n`).join("");
}

/** Both axes of each chart begin at 0. */
export function plotOf(across: Curve, curves: readonly Curve[]): string {
  const [width, height] = [COLUMNS * WIDTH, Math.ceil(curves.length / COLUMNS) * HEIGHT];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="sans-serif" font-size="12">`,
    `<rect width="${width}" height="${height}" fill="white"/>`,
    ...curves.map((curve, place) => {
      const [x, y] = [(place % COLUMNS) * WIDTH, Math.floor(place / COLUMNS) * HEIGHT];
      return `<g transform="translate(${x} ${y})">${chartOf(across, curve)}</g>`;
    }),
    "</svg>\n",
  ].join("\n");
}

function chartOf(across: Curve, { title, values }: Curve): string {
  const [xMax, yMax] = [Math.max(...across.values), Math.max(...values) || 1];
  const points = values.map((value, at) => {
    const x = LEFT + ((RIGHT - LEFT) * (across.values[at] as number)) / xMax;
    return `${Math.round(x)},${Math.round(BOTTOM - ((BOTTOM - TOP) * value) / yMax)}`;
  });
  const label = (x: number, y: number, text: string | number): string =>
    `<text x="${x}" y="${y}" text-anchor="end">${text}</text>`;
  return [
    `<text x="${LEFT}" y="${TOP - 12}" font-weight="bold">${title}</text>`,
    `<path d="M${LEFT} ${TOP}V${BOTTOM}H${RIGHT}" fill="none" stroke="gray"/>`,
    `<polyline points="${points.join(" ")}" fill="none" stroke="steelblue" stroke-width="2"/>`,
    label(LEFT - 5, TOP + 4, short(yMax)),
    label(LEFT - 5, BOTTOM + 4, 0),
    label(RIGHT, BOTTOM + 16, `${short(xMax)} ${across.title}`),
  ].join("");
}

function short(value: number): number {
  return Number(value.toPrecision(3));
}
