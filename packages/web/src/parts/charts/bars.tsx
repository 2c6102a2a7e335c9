import { useEffect, useRef } from "preact/hooks";
import type { BarsChart, BarsData, BarsOptions } from "./bars-chart.ts";

/** A chart of figures that the page also shows as text. The first chart loads the library. */
export function Bars(props: BarsData & BarsOptions) {
  const { names, values, behind, limit } = props;
  const box = useRef<HTMLDivElement>(null);
  const chart = useRef<BarsChart | null>(null);
  const newest = useRef(props);
  newest.current = props;
  const show = (): void => chart.current?.show(newest.current);
  useEffect(() => {
    let isUnmounted = false;
    const draw = async (): Promise<void> => {
      const { drawBars } = await import("./bars-chart.ts");
      if (isUnmounted || !box.current) return;
      chart.current = drawBars(box.current, props);
      show();
    };
    void draw();
    return () => {
      isUnmounted = true;
      chart.current?.destroy();
      chart.current = null;
    };
  }, []);
  useEffect(show, [names.join("\n"), values.join(" "), behind?.join(" "), limit]);
  return <div class="chart bars" ref={box} aria-hidden="true" />;
}
