import type { VoidedBets } from "@quorumbook/client";
import { commands, games } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatClock } from "../../text/time.ts";
import { may } from "../../page/may.ts";
import { inbox } from "../../strings/inbox.ts";
import { strings } from "../../strings/staff.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { userName } from "../staff/links.tsx";
import { placedOdds } from "../staff/placed-odds.ts";

type Position = NonNullable<VoidedBets["positions"]>[number];

/** Without `positions`, each bet that is named costs a request. */
const BETS_NAMED = 8;
const POSITIONS_NAMED = 20;
const words = strings.admin;

export function countOf({ voided, legs = 0, waiting = 0, sales = 0 }: VoidedBets): number {
  return voided + legs + waiting + sales;
}

/** What a void would do, before the press that cannot be undone. */
export function VoidPreview({ voiding }: { voiding: VoidedBets & { readonly deduction?: number } }) {
  const { voided, refunded, betIds = [], positions, deduction = 0 } = voiding;
  const named = positions
    ? positions.slice(0, POSITIONS_NAMED).map((position, place) => <Named key={place} position={position} />)
    : betIds
        .slice(0, may("GET /api/admin/bets/:id") ? BETS_NAMED : 0)
        .map((id) => <NamedBet key={id} id={id} />);
  const more = (positions ? countOf(voiding) : voided) - named.length;
  return (
    <div class="note warn stack" role="status" data-testid="void-preview">
      <b>
        {(voided > 0 || countOf(voiding) === 0) && words.wouldVoid(voided, formatMoney(refunded))}{" "}
        {words.othersVoided(voiding)} {deduction > 0 && words.wouldDeduct(deduction)}
      </b>
      {named}
      {more > 0 && <span>{words.andMore(more)}</span>}
      {voiding.hasMore && <b>{inbox.moreSlices}</b>}
    </div>
  );
}

function Named({ position }: { position: Position }) {
  const { kind, at, userId, gameId, outcome, betId, multipleId, price } = position;
  const label = games.peek(gameId)?.outcomes.find(({ key }) => key === outcome)?.label ?? outcome;
  const parts = [
    words.positions[kind],
    betId !== undefined && strings.names.bet(betId),
    multipleId !== undefined && words.multiple(multipleId),
    formatClock(Date.parse(at)),
    userName(userId),
    termsOf(label, position),
    price !== undefined && words.soldFor(formatMoney(price)),
  ];
  return <span>{parts.filter(Boolean).join(" · ")}</span>;
}

function NamedBet({ id }: { id: number }) {
  const { value: bet } = useAnswer(() => commands.customerBet(id), [], ONCE);
  const terms = bet && [formatClock(Date.parse(bet.placedAt)), userName(bet.userId), termsOf(bet.label, bet)];
  return <span>{[strings.names.bet(id), ...(terms ?? [])].join(" · ")}</span>;
}

function termsOf(label: string, bet: Pick<Position, "gameId" | "stake" | "odds">): string {
  return `${label}, ${formatMoney(bet.stake)} at ${placedOdds(bet)}`;
}
