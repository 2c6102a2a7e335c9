// Lets the bettor choose how much of a bet to cash out.
import { useEffect, useState } from "preact/hooks";
import { formatMoney } from "../../text/money.ts";
import { strings } from "../../strings/strings.ts";

/** The slider moves in steps of 5%. */
const STEPS = 20;
/** A price is asked for once the slider has rested this long. */
const REST_MS = 200;

interface PartSliderProps {
  /** What is left of the stake. A multiple has that on each of its `lines`. */
  readonly stakeLeft: number;
  readonly lines: number;
  readonly isLocked: boolean;
  /** Called at once when the slider moves, because the price that is shown is for another part. */
  readonly onMove: () => void;
  /** Called when it rests. The part is undefined at the slider's end, which stands for all that is left. */
  readonly onChoose: (stake: number | undefined) => void;
}

export function PartSlider({ stakeLeft, lines, isLocked, onMove, onChoose }: PartSliderProps) {
  const steps = Math.min(STEPS, stakeLeft);
  // Each move makes a new object, so that one which ends where it began still asks again.
  const [moved, setMoved] = useState<{ readonly step: number }>();
  const step = Math.min(moved?.step ?? steps, steps);
  const stake = Math.round((stakeLeft * step) / steps);
  useEffect(() => {
    if (moved === undefined) return undefined;
    const timer = setTimeout(() => onChoose(step === steps ? undefined : stake), REST_MS);
    return () => clearTimeout(timer);
  }, [moved]);
  const words = strings.cashOut;
  const text =
    step === steps
      ? words.all(formatMoney(stakeLeft * lines))
      : words.part(formatMoney(stake * lines), formatMoney((stakeLeft - stake) * lines));
  return (
    <div class="cash-out-part">
      <input
        type="range"
        min={1}
        max={steps}
        value={step}
        disabled={isLocked}
        aria-label={words.howMuch}
        aria-valuetext={text}
        onInput={({ currentTarget }) => {
          setMoved({ step: currentTarget.valueAsNumber });
          onMove();
        }}
      />
      <span aria-hidden="true">{text}</span>
    </div>
  );
}
