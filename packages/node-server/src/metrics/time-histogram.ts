// A histogram that costs a few additions per value. The library's own allocates for each value, and with its counters
// that takes 5 % of a bet's cost.
import { Histogram, type HistogramConfiguration } from "@prometheus-io/client";

type Labels<Label extends string> = Partial<Record<Label, string | number>>;
type HistogramReport<Label extends string> = Awaited<ReturnType<Histogram<Label>["get"]>>;

/** A tally counts the values of one set of labels. */
export class TimeTally {
  readonly #bounds: readonly number[];
  /** Each upper bound has one count. A last count holds all larger values. */
  readonly counts: Float64Array;
  sum = 0;

  constructor(bounds: readonly number[]) {
    this.#bounds = bounds;
    this.counts = new Float64Array(bounds.length + 1);
  }

  observe(seconds: number): void {
    const bounds = this.#bounds;
    let at = 0;
    while (at < bounds.length && seconds > (bounds[at] as number)) at += 1;
    this.counts[at] = (this.counts[at] as number) + 1;
    this.sum += seconds;
  }
}

export class TimeHistogram<Label extends string = never> extends Histogram<Label> {
  readonly #bounds: readonly number[];
  readonly #tallies: { readonly labels: Labels<Label>; readonly tally: TimeTally }[] = [];
  readonly #name: string;
  readonly #help: string;

  constructor(options: HistogramConfiguration<Label> & { readonly buckets: number[] }) {
    super(options);
    this.#name = options.name;
    this.#help = options.help;
    this.#bounds = options.buckets;
  }

  /** Creates the series with these labels. Call it once and keep the result. */
  tally(labels: Labels<Label>): TimeTally {
    const tally = new TimeTally(this.#bounds);
    this.#tallies.push({ labels, tally });
    return tally;
  }

  override async get(): Promise<HistogramReport<Label>> {
    return {
      name: this.#name,
      help: this.#help,
      type: "histogram" as unknown as HistogramReport<Label>["type"],
      aggregator: "sum",
      collect: () => undefined,
      values: this.#tallies.flatMap(({ labels, tally }) => this.#valuesOf(labels, tally)),
    };
  }

  /** The registry calls this instead of `get` if it exists. */
  getForPromString(): Promise<HistogramReport<Label>> {
    return this.get();
  }

  #valuesOf(labels: Labels<Label>, { counts, sum }: TimeTally): HistogramReport<Label>["values"] {
    let count = 0;
    const buckets = [...this.#bounds, "+Inf"].map((le, at) => {
      count += counts[at] ?? 0;
      return { metricName: `${this.#name}_bucket`, labels: { le, ...labels }, value: count };
    });
    const sums = [
      { metricName: `${this.#name}_sum`, labels, value: sum },
      { metricName: `${this.#name}_count`, labels, value: count },
    ];
    return [...buckets, ...sums] as HistogramReport<Label>["values"];
  }
}
