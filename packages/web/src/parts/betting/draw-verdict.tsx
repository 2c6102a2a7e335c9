import type { ShownVerdict } from "../../virtual/draw-verdict.ts";

const MARKS: Record<ShownVerdict["tone"], string> = { good: "✓", bad: "✗", open: "…" };

export function DrawVerdictBanner({ verdict: { tone, title, text } }: { verdict: ShownVerdict }) {
  return (
    <div class={`draw-verdict ${tone}`} role="status" data-testid="draw-verdict" data-tone={tone}>
      <span class="draw-mark" aria-hidden="true">
        {MARKS[tone]}
      </span>
      <div>
        <strong>{title}</strong>
        <p>{text}</p>
      </div>
    </div>
  );
}
