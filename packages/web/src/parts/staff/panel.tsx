import type { ComponentChildren } from "preact";
import { formatMoney } from "../../text/money.ts";
import { useTitle } from "../controls/use-title.ts";
import { PendingName } from "../controls/pending-name.ts";

interface Titled {
  readonly title: string;
  /** Stands next to the title. */
  readonly tools?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Screen({ title, tools, children }: Titled) {
  useTitle(title);
  return (
    <section class="stack">
      <div class="page-head">
        <h1>{title}</h1>
        {tools}
      </div>
      <PendingName.Provider value={title}>{children}</PendingName.Provider>
    </section>
  );
}

export function Panel({ title, tools, children, testId }: Titled & { testId?: string }) {
  return (
    <section class="panel stack" data-testid={testId}>
      <div class="page-head">
        <h2>{title}</h2>
        {tools}
      </div>
      <PendingName.Provider value={title}>{children}</PendingName.Provider>
    </section>
  );
}

/** Large figures with their names. */
export function Figures({
  figures,
  testId,
}: {
  figures: readonly (readonly [name: string, value: string])[];
  testId?: string;
}) {
  return (
    <dl class="figures" data-testid={testId}>
      {figures.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd class="figure">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A gain or a loss. */
export function Signed({ amount }: { amount: number }) {
  return (
    <span class={amount < 0 ? "loss" : amount > 0 ? "gain" : "level"}>
      {formatMoney(amount, { sign: true })}
    </span>
  );
}
