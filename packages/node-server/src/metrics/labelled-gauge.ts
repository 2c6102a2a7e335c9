import { Gauge, type Registry } from "@prometheus-io/client";

/** Adds a gauge with one label, whose series are read at each scrape. A series without a value is left out. */
export function addLabelledGauge(
  registry: Registry,
  [name, label, help]: readonly [name: string, label: string, help: string],
  read: () => Iterable<readonly [labelValue: string, value: number | undefined]>,
): void {
  const gauge: Gauge<string> = new Gauge({
    name,
    help,
    labelNames: [label],
    registers: [registry],
    collect() {
      gauge.reset();
      for (const [of, value] of read()) if (value !== undefined) gauge.set({ [label]: of }, value);
    },
  });
}
