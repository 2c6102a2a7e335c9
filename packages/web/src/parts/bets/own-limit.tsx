import { account, limits, rules } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { strings } from "../../strings/strings.ts";
import { readLimits } from "../../sync/sync-own.ts";
import { useReading } from "../controls/use-reading.ts";
import { Meter } from "../graphics/meter.tsx";
import { MoreRoom } from "./more-room.tsx";

/** The limit that leaves least room, and the ways to limits and breaks. */
export function OwnLimit() {
  useReading(readLimits, [account.money.value?.balance]);
  const words = strings.limits;
  const { remaining } = limits.value ?? {};
  const whole = remaining && limits.value?.[remaining.limit][remaining.window];
  return (
    <div class="card panel">
      {remaining && typeof whole === "number" ? (
        <>
          <p class="spread">
            <b>{`${words.kinds[remaining.limit]} ${words.windows[remaining.window]}`}</b>{" "}
            <small class="number">
              {words.used(formatMoney(whole - remaining.amount), formatMoney(whole))}
            </small>
          </p>
          <Meter share={1 - remaining.amount / whole} />
          {remaining.amount < Math.max(1, rules.value?.stakeMin ?? 0) && <MoreRoom />}
        </>
      ) : (
        <p class="hint">{words.none}</p>
      )}
      <p class="button-row">
        <a class="button small" href="/account">
          {words.change}
        </a>
        <a class="button small" href="/account">
          {strings.pause.title}
        </a>
      </p>
    </div>
  );
}
