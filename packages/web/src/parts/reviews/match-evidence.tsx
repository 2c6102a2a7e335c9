import type { RouteAnswer } from "@quorumbook/client";
import { reviews as words } from "../../strings/reviews.ts";
import { strings } from "../../strings/staff.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";
import { formatTimeExact } from "../../text/time.ts";
import { type Column, Table } from "../controls/table.tsx";
import { CustomerLink, userName } from "../staff/links.tsx";

type Match = RouteAnswer<"GET /api/admin/reviews/:id">["matches"][number];

const { columns } = words;

/** A person's wins on one match. Its first line names whatever deserves a closer look. */
export function MatchEvidence({ match, isOpen }: { match: Match; isOpen: boolean }) {
  const { fixtureId, name, wins, pricedBy, settledBy, earlyResult: early, refunded, refunds } = match;
  const signs = [
    early && words.signs.early,
    wins.some(({ farAbove }) => farAbove !== undefined) && words.signs.odds,
    refunded > 0 && words.signs.refunds(formatMoney(refunded)),
  ];
  // A builder has several picks in one match. An accumulator is under each of its matches, so it has a sum of its own.
  const wonBy = (wanted: "single" | "multiple"): string | undefined => {
    const profits = new Map(wins.filter(({ kind }) => kind === wanted).map(({ id, profit }) => [id, profit]));
    return profits.size === 0
      ? undefined
      : formatMoney([...profits.values()].reduce((sum, profit) => sum + profit, 0));
  };
  const priced = pricedBy === null ? words.byUnknown : pricedBy.map(userName).join(", ") || words.byFeed;
  return (
    <details open={isOpen}>
      <summary>
        <span>
          <b>{name}</b> <span class="quiet">{words.won(wonBy("single"), wonBy("multiple"))}</span>{" "}
          <b class="loss">{signs.filter(Boolean).join(" · ")}</b>
        </span>
      </summary>
      <div class="stack">
        <p>
          {words.people(priced, settledBy.map(userName).join(", "))}{" "}
          {fixtureId !== undefined && <a href={`/admin/matches/${fixtureId}`}>{words.toMatch}</a>}
        </p>
        {early && (
          <p class="caution">{words.early(formatTimeExact(early.at), formatTimeExact(early.earliestEnd))}</p>
        )}
        <Table testId="review-wins" rows={wins} keyOf={(win) => wins.indexOf(win)} columns={WINS} />
        {refunds.length > 0 && (
          <Table
            testId="review-refunds"
            rows={refunds}
            keyOf={({ kind, userId }) => kind + userId}
            columns={REFUNDS}
          />
        )}
      </div>
    </details>
  );
}

const WINS: readonly Column<Match["wins"][number]>[] = [
  {
    name: columns.bet,
    kind: "title",
    cell: ({ kind, id, userId }) =>
      kind === "single" ? (
        <CustomerLink userId={userId} betId={id} text={strings.names.bet(id)} />
      ) : (
        <CustomerLink userId={userId} text={strings.admin.multiple(id)} />
      ),
  },
  {
    name: columns.pick,
    kind: "wide",
    cell: ({ question, label, isCashedOut }) =>
      [label, question, isCashedOut && words.cashedOut].filter(Boolean).join(" · "),
  },
  {
    name: columns.odds,
    kind: "number",
    cell: ({ odds, farAbove, isPool }) => (
      <span>
        {isPool ? strings.poolOdds : formatOdds(odds, "decimal")}{" "}
        {farAbove && <b class="loss">{words.closedAt(formatOdds(farAbove, "decimal"))}</b>}
      </span>
    ),
  },
  { name: columns.stake, kind: "number", cell: ({ stake }) => formatMoney(stake) },
  { name: columns.profit, kind: "number", cell: ({ profit }) => formatMoney(profit) },
];

const REFUNDS: readonly Column<Match["refunds"][number]>[] = [
  { name: columns.customer, kind: "title", cell: ({ userId }) => <CustomerLink userId={userId} /> },
  { name: columns.how, kind: "wide", cell: ({ kind, bets }) => words.refunds[kind](bets) },
  { name: columns.paid, kind: "number", cell: ({ paid }) => formatMoney(paid) },
  { name: columns.onLosers, kind: "number", cell: ({ onLosers }) => formatMoney(onLosers) },
];
