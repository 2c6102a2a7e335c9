// The cells that the lists of customers and of staff share.
import { people } from "../../strings/people.ts";
import { formatTimeExact } from "../../text/time.ts";

const TONES = {
  active: "won",
  unverified: "warn",
  onBreak: "",
  limited: "",
  inDebt: "bet-lost",
  blocked: "bet-lost",
};
const DAYS = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium" });

export function StateBadge({ state }: { state: keyof typeof people.states }) {
  return <span class={`badge ${TONES[state]}`}>{people.states[state]}</span>;
}

export function Day({ at }: { at: string }) {
  return (
    <time dateTime={at} title={formatTimeExact(at)}>
      {DAYS.format(new Date(at))}
    </time>
  );
}
