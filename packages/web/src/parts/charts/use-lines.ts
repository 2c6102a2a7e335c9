import { effect } from "@preact/signals";
import type { RefObject } from "preact";
import { useEffect } from "preact/hooks";
import type { LinesChart } from "./lines-chart.ts";

/**
 * Draws lines into a box and keeps them current. The first chart loads the library.
 *
 * @param isMounted whether the box is on the page yet
 * @param read    returns times in ms and the lines' values; the chart follows the signals that it reads
 */
export function useLines(
  box: RefObject<HTMLDivElement | null>,
  isMounted: boolean,
  labels: readonly string[],
  unit: string,
  read: () => { times: readonly number[]; lines: readonly (readonly (number | null)[])[] },
): void {
  useEffect(() => {
    const target = box.current;
    if (!isMounted || !target) return undefined;
    let chart: LinesChart | undefined;
    let isUnmounted = false;
    let dispose: () => void = () => undefined;
    const draw = async (): Promise<void> => {
      const { drawLines } = await import("./lines-chart.ts");
      if (isUnmounted) return;
      chart = drawLines(target, labels, unit);
      dispose = effect(() => {
        const { times, lines } = read();
        chart?.show(
          times.map((at) => at / 1000),
          lines,
        );
      });
    };
    void draw();
    return () => {
      isUnmounted = true;
      dispose();
      chart?.destroy();
    };
  }, [isMounted]);
}
