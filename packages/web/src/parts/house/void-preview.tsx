import { computed } from "@preact/signals";
import { commands, rules } from "../../client.ts";
import { formatMoney } from "../../format/money.ts";
import { formatOdds } from "../../format/odds.ts";
import { formatClock } from "../../format/time.ts";
import { strings } from "../../strings/staff.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { userName } from "../staff/links.tsx";

export interface Voiding {
  readonly voided: number;
  readonly refunded: number;
  readonly betIds?: readonly number[] | undefined;
  readonly deduction?: number | undefined;
}

/** A node of an earlier release ignores `dryRun`, and would do it. At version 3 no such node is left. */
export const hasDryRuns = computed(() => (rules.value?.version ?? 1) >= 3);

/** Each bet that is named costs a request. */
const BETS_NAMED = 8;
const words = strings.admin;

/** What a void would do, before the press that cannot be undone. */
export function VoidPreview({
  voiding: { voided, refunded, betIds = [], deduction = 0 },
}: {
  voiding: Voiding;
}) {
  return (
    <div class="note warn stack" role="status" data-testid="void-preview">
      <b>
        {words.wouldVoid(voided, formatMoney(refunded))} {deduction > 0 && words.wouldDeduct(deduction)}
      </b>
      {betIds.slice(0, BETS_NAMED).map((id) => (
        <NamedBet key={id} id={id} />
      ))}
      {voided > BETS_NAMED && <span>{words.andMore(voided - BETS_NAMED)}</span>}
    </div>
  );
}

function NamedBet({ id }: { id: number }) {
  const { value: bet } = useAnswer(() => commands.customerBet(id), []);
  const terms = bet && [
    formatClock(Date.parse(bet.placedAt)),
    userName(bet.userId),
    `${bet.label}, ${formatMoney(bet.stake)} at ${formatOdds(bet.odds, "decimal")}`,
  ];
  return <span>{[strings.names.bet(id), ...(terms ?? [])].join(" · ")}</span>;
}
