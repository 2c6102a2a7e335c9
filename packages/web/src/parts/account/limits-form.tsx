import { useEffect, useRef, useState } from "preact/hooks";
import type { LimitsWanted } from "@quorumbook/client";
import { commands, limits as known, notices, rules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { requestedLimits, LIMIT_KINDS, LIMIT_WINDOWS, limitsWanted } from "../../input/limits-wanted.ts";
import { editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { badAmountText, problemText, strings } from "../../strings/strings.ts";
import { readLimits } from "../../sync/sync-own.ts";
import { WaitingLimits } from "../safer-gambling/waiting-choices.tsx";
import { BusyButton } from "../controls/busy-button.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { changeLimits } from "../safer-gambling/change-limits.ts";
import { doorProblemText } from "../sign-in/problem-text.ts";

/** The form for a bettor's own limits. */
export function LimitsForm({ onRead }: { onRead: () => void }) {
  const form = useRef<HTMLFormElement>(null);
  // The offer before the first deposit can set a limit.
  const {
    value: current,
    problem,
    reload,
  } = useAnswer(() => commands.limits().finally(onRead), [known.value?.prompt]);
  // The fields show the stored limits. While somebody types, they stay as they were when the typing began.
  const [typedOver, setTypedOver] = useState<typeof current>();
  const shown = typedOver ?? current;
  useEffect(() => form.current?.reset(), [JSON.stringify(shown)]);
  const { isBusy, trouble, onSubmit } = useSubmit(
    (typed) => {
      const filled = readForm(typed);
      if (typeof filled === "string") return filled;
      return changeLimits(strings.limits.title, (latest) => limitsWanted(filled, shown ?? latest, latest));
    },
    () => {
      notices.show("good", strings.limits.saved);
      setTypedOver(undefined);
      reload();
      void readLimits();
    },
  );
  if (!current)
    return (
      problem && (
        <section class="panel">
          <h2>{strings.limits.title}</h2>
          <p class="trouble" role="alert">
            {problemText(problem)}
          </p>
        </section>
      )
    );
  const requested = requestedLimits(current);
  const initial = requestedLimits(shown ?? current);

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
        <WaitingLimits limits={current} from={current.pending.at} onChange={reload} />
      ) : (
        current.pending && <p>{strings.limits.pending(formatTime(current.pending.at))}</p>
      )}
      <form ref={form} onSubmit={onSubmit} onInput={() => setTypedOver(shown)}>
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
                    defaultValue={textOf(initial[kind][window])}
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
          {doorProblemText(trouble)}
        </p>
        <BusyButton type="submit" class="button" isBusy={isBusy}>
          {strings.limits.save}
        </BusyButton>
      </form>
    </section>
  );
}

function textOf(limit: number | undefined): string {
  return limit === undefined ? "" : editableMoney(limit);
}

/** The limits as filled in, or a sentence that names the first field without an amount. */
function readForm(form: FormData): LimitsWanted | string {
  const filled = { deposit: {}, stake: {}, loss: {} };
  for (const kind of LIMIT_KINDS)
    for (const window of LIMIT_WINDOWS) {
      const text = formText(form, `${kind}.${window}`).trim();
      if (text === "") continue;
      const limit = parseMoney(text);
      if (limit === null)
        return `${strings.limits.kinds[kind]}, ${strings.limits.windows[window]}: ${badAmountText()}`;
      Object.assign(filled[kind], { [window]: limit });
    }
  return filled;
}
