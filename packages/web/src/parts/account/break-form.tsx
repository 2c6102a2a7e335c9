import { useSignal } from "@preact/signals";
import { breakUntil, rules, serverClock } from "../../page/client.ts";
import { formatTime } from "../../text/time.ts";
import { care } from "../../strings/care.ts";
import { journeys } from "../../strings/journeys.ts";
import { strings } from "../../strings/strings.ts";
import { readLimits } from "../../sync/sync-own.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { changeLimits } from "../safer-gambling/change-limits.ts";
import { doorProblemText } from "../sign-in/problem-text.ts";
import { ReturnForm } from "../safer-gambling/waiting-choices.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { DialogButtons } from "../controls/dialog-buttons.tsx";
import { BreakBanner } from "../day/break-banner.tsx";
import { breakEffect } from "../day/break-effect.ts";

const DAY_MS = 86_400_000;
const LONG_DAYS = 180;
const PERIODS = [
  { days: 1, count: 24, unit: "hour" },
  { days: 7, count: 7, unit: "day" },
  { days: 30, count: 30, unit: "day" },
  { days: 184, count: 6, unit: "month" },
  { days: 366, count: 1, unit: "year" },
  { days: 1_827, count: 5, unit: "year" },
];

const KINDS = ["timeOut", "selfExclusion"] as const;

interface Break {
  readonly kind: (typeof KINDS)[number];
  readonly name: string;
  readonly until: string;
  readonly waitsForReturn: boolean;
}

/** A break cannot be undone. So it has fixed periods, where a date could be mistyped, and a confirmation. */
export function BreakForm() {
  const asked = useSignal<Break | null>(null);
  const ask = (wanted: Break | null): void => {
    asked.value = wanted;
  };
  const breaks = PERIODS.map(
    ({ days, count, unit }): Break => ({
      kind: days >= LONG_DAYS ? "selfExclusion" : "timeOut",
      name: count.toLocaleString(document.documentElement.lang, { style: "unit", unit, unitDisplay: "long" }),
      until: new Date(serverClock.now.value + days * DAY_MS).toISOString(),
      waitsForReturn: days >= LONG_DAYS && rules.value?.confirmLoosening === true,
    }),
  );
  return (
    <section class="panel page">
      <h2>{strings.pause.title}</h2>
      {breakUntil.value === null ? <p class="quiet">{breakEffect()}</p> : <BreakBanner />}
      {breakUntil.value !== null && Date.parse(breakUntil.value) <= serverClock.now.value && <ReturnForm />}
      {KINDS.map((kind) => (
        <div key={kind} class="stack">
          <h3>{journeys.exclusion[kind]}</h3>
          <p class="button-row">
            {breaks
              .filter((one) => one.kind === kind)
              .map((one) => (
                <button
                  key={one.name}
                  type="button"
                  class="button"
                  disabled={one.until < (breakUntil.value ?? "")}
                  onClick={() => ask(one)}
                >
                  {one.name}
                </button>
              ))}
          </p>
        </div>
      ))}
      {asked.value && <Confirmation {...asked.value} onClose={() => ask(null)} />}
    </section>
  );
}

function Confirmation({ kind, name, until, waitsForReturn, onClose }: Break & { onClose: () => void }) {
  const words = strings.pause;
  const title = `${journeys.exclusion[kind]}: ${name}`;
  const { isBusy, trouble, onSubmit } = useSubmit(
    async () => {
      const answer = await changeLimits(title, () => ({ excludedUntil: until }));
      if (answer.ok) await readLimits();
      return answer;
    },
    () => {
      onClose();
      // The top of the page says what happens now.
      requestAnimationFrame(() => scrollTo(0, 0));
    },
  );
  return (
    <Dialog title={title} onClose={onClose}>
      <form class="form" onSubmit={onSubmit}>
        <p>
          <strong>{words.ends(formatTime(until))}</strong> {waitsForReturn && care.longBreak} {breakEffect()}
        </p>
        <label class="choice">
          <input type="checkbox" required />
          <span>{words.understood}</span>
        </label>
        <p class="trouble" role="alert">
          {doorProblemText(trouble)}
        </p>
        <DialogButtons kind="danger" action={words.start} isBusy={isBusy} onClose={onClose} />
      </form>
    </Dialog>
  );
}
