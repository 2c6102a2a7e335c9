import { useSignal } from "@preact/signals";
import { breakUntil, commands, rules, serverClock } from "../../page/client.ts";
import { requestedLimits } from "../../input/limits-wanted.ts";
import { formatTime } from "../../text/time.ts";
import { care } from "../../strings/care.ts";
import { journeys } from "../../strings/journeys.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { readLimits } from "../../sync/sync-own.ts";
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
  const trouble = useSignal("");
  const isBusy = useSignal(false);
  const confirm = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    isBusy.value = true;
    const answer = await startBreak(until);
    await readLimits();
    isBusy.value = false;
    trouble.value = answer.ok ? "" : problemText(answer.problem);
    if (!answer.ok) return;
    onClose();
    // The top of the page says what happens now.
    requestAnimationFrame(() => scrollTo(0, 0));
  };
  return (
    <Dialog title={`${journeys.exclusion[kind]}: ${name}`} onClose={onClose}>
      <form class="form" onSubmit={(event) => void confirm(event)}>
        <p>
          <strong>{words.ends(formatTime(until))}</strong> {waitsForReturn && care.longBreak} {breakEffect()}
        </p>
        <label class="choice">
          <input type="checkbox" required />
          <span>{words.understood}</span>
        </label>
        <p class="trouble" role="alert">
          {trouble.value}
        </p>
        <DialogButtons kind="danger" action={words.start} isBusy={isBusy.value} onClose={onClose} />
      </form>
    </Dialog>
  );
}

/** A request replaces all limits, so the amounts go along as they were last asked for. */
async function startBreak(excludedUntil: string) {
  const latest = await commands.limits();
  if (!latest.ok) return latest;
  const { deposit, stake, loss } = requestedLimits(latest.value);
  return await commands.setLimits({ deposit, stake, loss, excludedUntil });
}
