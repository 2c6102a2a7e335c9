// A bar chart, loaded with the chart library. Bars are vertical if their names fit below them.
// Otherwise they are horizontal, with each name next to its bar.
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { formatMoney } from "../../text/money.ts";
import { shorten } from "../../text/shorten.ts";

const HEIGHT = 240;
const VALUE_LABEL_WIDTH = 84;
const BAR_WIDTH_MAX = 64;
/** The least width of a name or a date below a bar, and the width of one character. */
const NAME = { width: 120, dateWidth: 72, character: 7 } as const;
/** The height of a horizontal bar. A narrow screen shortens its name. */
const ROW = { height: 30, names: 222, most: 28, narrow: 460, namesNarrow: 112, mostNarrow: 14 } as const;
const AXIS_HEIGHT = 40;

export interface BarsData {
  readonly names: readonly string[];
  /** Minor units, one for each name. */
  readonly values: readonly number[];
  /** These stand behind the values, in grey. */
  readonly behind?: readonly number[];
  /** Draws a line across all bars. */
  readonly limit?: number;
}

export interface BarsOptions {
  /** The bars stay vertical, and only as many have a name as there is room for. */
  readonly isTimeline?: boolean;
  /** Is called with the place of the bar under the pointer. */
  readonly onPoint?: (place: number | undefined) => void;
}

export interface BarsChart {
  show(data: BarsData): void;
  destroy(): void;
}

interface Shape {
  /** Whether the bars are horizontal. */
  readonly isHorizontal: boolean;
  readonly isNarrow: boolean;
  readonly height: number;
}

function shapeFor(width: number, bars: number): Shape {
  const isHorizontal = width - VALUE_LABEL_WIDTH < bars * NAME.width;
  const height = isHorizontal ? bars * ROW.height + AXIS_HEIGHT : HEIGHT;
  return { isHorizontal, isNarrow: width < ROW.narrow, height };
}

/** The chart has no legend: the text next to it explains the bars and the line. */
export function drawBars(target: HTMLElement, options: BarsOptions): BarsChart {
  let chart: uPlot | undefined;
  let shape: Shape | undefined;
  let names: readonly string[] = [];
  let data: uPlot.AlignedData = [[], [], [], [], []];

  const redraw = (): void => {
    const next = shapeFor(target.clientWidth, options.isTimeline ? 0 : names.length);
    const isSame =
      next.isHorizontal === shape?.isHorizontal &&
      next.isNarrow === shape.isNarrow &&
      next.height === shape.height;
    if (chart && isSame) {
      chart.setData(data);
      return;
    }
    chart?.destroy();
    shape = next;
    chart = new uPlot(
      optionsOf(target, next, () => names, options),
      data,
      target,
    );
  };
  const follow = new ResizeObserver(() => {
    if (!chart || !shape) return;
    chart.setSize({ width: target.clientWidth, height: shape.height });
    redraw();
  });
  follow.observe(target);
  return {
    show({ names: now, values, behind, limit }) {
      names = now;
      data = [
        values.map((_, at) => at + 1),
        values.map((_, at) => behind?.[at] ?? null),
        values.map((value) => (value >= 0 ? value : null)),
        values.map((value) => (value < 0 ? value : null)),
        values.map(() => limit ?? null),
      ];
      redraw();
    },
    destroy() {
      follow.disconnect();
      chart?.destroy();
    },
  };
}

function labelOf(amount: number): string {
  return formatMoney(Math.round(amount));
}

/** The room for the longest of these labels, with its tick. */
function widthOf(labels: readonly string[]): number {
  return NAME.character * (3 + Math.max(0, ...labels.map(({ length }) => length)));
}

function optionsOf(
  target: HTMLElement,
  shape: Shape,
  names: () => readonly string[],
  { isTimeline, onPoint }: BarsOptions,
): uPlot.Options {
  const { isHorizontal, isNarrow } = shape;
  const style = getComputedStyle(target);
  const ink = style.getPropertyValue("--muted");
  const grid = { stroke: style.getPropertyValue("--line"), width: 1 };
  const bars = uPlot.paths.bars?.({ size: [0.6, BAR_WIDTH_MAX], align: 0 });
  const barWidth = (): number => (target.clientWidth - VALUE_LABEL_WIDTH) / Math.max(1, names().length);
  const barsPerName = (): number => (isTimeline ? Math.ceil(NAME.dateWidth / barWidth()) : 1);
  const fittingLength = Math.floor((barsPerName() * barWidth()) / NAME.character);
  const most = isHorizontal ? (isNarrow ? ROW.mostNarrow : ROW.most) : fittingLength;
  const barSeries = (colour: string): uPlot.Series => ({
    fill: style.getPropertyValue(colour),
    stroke: style.getPropertyValue(colour),
    width: 0,
    points: { show: false },
    ...(bars && { paths: bars }),
  });
  return {
    width: target.clientWidth,
    height: shape.height,
    scales: {
      x: {
        time: false,
        // Horizontal bars begin at the top.
        ori: isHorizontal ? 1 : 0,
        dir: isHorizontal ? -1 : 1,
        range: (_chart, _min, max) => [0.4, Math.max(1, max) + 0.6],
      },
      // The axis always includes zero.
      y: {
        ori: isHorizontal ? 0 : 1,
        range: (_chart, low, high) => {
          const [least, highest] = [Math.min(0, low), Math.max(0, high)];
          const headroom = Math.max(1, highest - least) * 0.08;
          return [least < 0 ? least - headroom : 0, highest > 0 ? highest + headroom : 0];
        },
      },
    },
    series: [
      {},
      barSeries("--line"),
      barSeries("--up"),
      barSeries("--down"),
      { stroke: style.getPropertyValue("--warn"), width: 2, dash: [8, 5], points: { show: false } },
    ],
    axes: [
      {
        // oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- uPlot's enum exists only in its types
        side: isHorizontal ? 3 : 2,
        stroke: ink,
        grid: { show: false },
        ticks: { show: false },
        size: isHorizontal ? (isNarrow ? ROW.namesNarrow : ROW.names) : 36,
        splits: () =>
          names().flatMap((_, at, { length }) => ((length - 1 - at) % barsPerName() === 0 ? [at + 1] : [])),
        values: (_chart, ticks) => ticks.map((at) => shorten(names()[at - 1] ?? "", most)),
      },
      {
        // oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- uPlot's enum exists only in its types
        side: isHorizontal ? 2 : 3,
        stroke: ink,
        grid,
        ticks: grid,
        space: isHorizontal ? (_chart, _axis, low, high) => widthOf([low, high].map(labelOf)) : 40,
        size: isHorizontal ? AXIS_HEIGHT : (_chart, labels: string[] | null) => widthOf(labels ?? []),
        values: (_chart, ticks) => ticks.map(labelOf),
      },
    ],
    legend: { show: false },
    cursor: { show: onPoint !== undefined, x: false, y: false, points: { show: false }, drag: { x: false } },
    hooks: { setCursor: [({ cursor }) => onPoint?.(cursor.idx ?? undefined)] },
  };
}
