import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { whenOk } from "../../api/when-ok.ts";
import type { LimitWindows, Limits, LimitsWanted } from "@quorumbook/client";
import { commands, limits as known, notices, rules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { requestedLimits, LIMIT_KINDS, LIMIT_WINDOWS, limitsWanted } from "../../input/limits-wanted.ts";
import { editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { badAmountText, problemText, strings } from "../../strings/strings.ts";
import { readLimits } from "../../sync/sync-own.ts";
import { WaitingLimits } from "../safer-gambling/waiting-choices.tsx";
import { BusyButton } from "../controls/busy-button.tsx";

/** The form for a bettor's own limits. */
export function LimitsForm({ onRead }: { onRead: () => void }) {
  const limits = useSignal<Limits | null>(null);
  const trouble = useSignal("");
  const busy = useSignal(false);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    void whenOk(commands.limits(), (value) => {
      limits.value = value;
    }).then(onRead);
    // The offer before the first deposit can set a limit.
  }, [known.value?.prompt]);
  const current = limits.value;
  // After saving, the fields show the stored limits.
  useEffect(() => form.current?.reset(), [current]);
  if (!current) return null;
  const requested = requestedLimits(current);

  const save = async (filled: LimitsWanted): Promise<void> => {
    const latest = await commands.limits();
    const answer = latest.ok ? await commands.setLimits(limitsWanted(filled, current, latest.value)) : latest;
    trouble.value = answer.ok ? "" : problemText(answer.problem);
    if (!answer.ok) return;
    limits.value = answer.value;
    notices.show("good", strings.limits.saved);
    void readLimits();
  };
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const filled = readForm(new FormData(event.currentTarget as HTMLFormElement));
    if (!filled) {
      trouble.value = badAmountText();
      return;
    }
    busy.value = true;
    await save(filled);
    busy.value = false;
  };

  return (
    <section class="panel">
      <div class="panel-head">
        <h2>{strings.limits.title}</h2>
      </div>
      <p class="quiet">{strings.limits.intro}</p>
      {current.terms?.stakeMax !== undefined && (
        <p>{strings.limits.stakeMax(formatMoney(current.terms.stakeMax))}</p>
      )}
      {current.pending?.needsConfirmation ? (
        <WaitingLimits
          limits={current}
          from={current.pending.at}
          onChange={(value) => (limits.value = value)}
        />
      ) : (
        current.pending && <p>{strings.limits.pending(formatTime(current.pending.at))}</p>
      )}
      <form ref={form} onSubmit={(event) => void submit(event)}>
        <div class="limits">
          {LIMIT_KINDS.map((kind) => (
            <fieldset key={kind} hidden={kind === "deposit" && rules.value?.payments === "none"}>
              <legend>{strings.limits.kinds[kind]}</legend>
              {LIMIT_WINDOWS.map((window) => (
                <label key={window}>
                  <span>{strings.limits.windows[window]}</span>
                  <input
                    name={`${kind}.${window}`}
                    inputMode="decimal"
                    autocomplete="off"
                    defaultValue={textOf(requested[kind][window])}
                  />
                  {current[kind][window] !== requested[kind][window] && (
                    <span class="hint">
                      {strings.limits.untilThen(formatMoney(current[kind][window] ?? 0))}
                    </span>
                  )}
                </label>
              ))}
            </fieldset>
          ))}
        </div>
        <p class="trouble" role="alert">
          {trouble.value}
        </p>
        <BusyButton type="submit" class="button" isBusy={busy.value}>
          {strings.limits.save}
        </BusyButton>
      </form>
    </section>
  );
}

function textOf(limit: number | undefined): string {
  return limit === undefined ? "" : editableMoney(limit);
}

/** The limits as filled in, or null if a field holds no amount. */
function readForm(form: FormData): LimitsWanted | null {
  const kinds = LIMIT_KINDS.map((kind) => readWindows(form, kind));
  const [deposit, stake, loss] = kinds;
  if (!deposit || !stake || !loss) return null;
  return { deposit, stake, loss };
}

function readWindows(form: FormData, kind: string): LimitWindows | null {
  const windows: Partial<Record<(typeof LIMIT_WINDOWS)[number], number>> = {};
  for (const window of LIMIT_WINDOWS) {
    const text = formText(form, `${kind}.${window}`).trim();
    if (text === "") continue;
    const limit = parseMoney(text);
    if (limit === null) return null;
    windows[window] = limit;
  }
  return windows;
}
