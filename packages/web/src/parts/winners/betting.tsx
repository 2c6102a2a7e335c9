// One customer's betting, as a trader may see it.
import type { RouteAnswer } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatCount, formatTenths } from "../../text/number.ts";
import { formatOdds } from "../../text/odds.ts";
import { formatTime } from "../../text/time.ts";
import { strings } from "../../strings/staff.ts";
import { winners as words } from "../../strings/winners.ts";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { TermFacts, TermFields, termsIn } from "../customers/customer-terms.tsx";
import { EditButton } from "../staff/edit-dialog.tsx";
import { Figures, Panel } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";
import { formatEdge, Shortened, Signs, signsOf, WinnerLink } from "./signs.tsx";

type Answer = RouteAnswer<"GET /api/admin/winners/:id">;

export function Betting({ userId: id, days }: { userId: string; days: number }) {
  const { value, problem, reload } = useAnswer(
    () => commands.call("GET /api/admin/winners/:id", { params: { id }, query: { days } }),
    [id, days],
  );
  if (value === undefined) return <Pending problem={problem} />;
  const { customer, picks } = value;
  return (
    <>
      <Shortened period={value} />
      <Figures
        testId="winner"
        figures={[
          [words.score, formatTenths(customer.score)],
          [words.edge, formatEdge(customer.edgeBp)],
          [words.matches, formatCount(customer.matches)],
          [words.staked, formatMoney(customer.staked)],
          [words.profit, formatMoney(customer.profit, { sign: true })],
        ]}
      />
      <Signs signs={signsOf(customer)} />
      <Terms customer={customer} onChange={reload} />
      {customer.together.length > 0 && (
        <Panel title={words.together} testId="together">
          {customer.together.map(({ userId, matches }) => (
            <p key={userId}>
              <WinnerLink userId={userId} /> · {words.sharedMatches(matches)}
            </p>
          ))}
        </Panel>
      )}
      <Panel title={words.picks}>
        {picks.length === 0 ? <p class="quiet">{words.noPicks}</p> : <Picks picks={picks} />}
      </Panel>
    </>
  );
}

function Terms({ customer, onChange }: { customer: Answer["customer"]; onChange: () => void }) {
  return (
    <Panel
      title={strings.customers.terms}
      tools={
        <EditButton
          title={words.tighten}
          hint={words.tightenHint}
          shown={customer.terms}
          read={termsIn}
          save={(edit, { reason }) =>
            commands.call("PUT /api/admin/winners/:id/terms", {
              params: { id: customer.userId },
              body: { ...edit, reason },
            })
          }
          onDone={onChange}
        >
          <TermFields terms={customer.terms} />
        </EditButton>
      }
    >
      <TermFacts terms={customer.terms} />
    </Panel>
  );
}

function Picks({ picks }: Pick<Answer, "picks">) {
  return (
    <Table
      testId="winner-picks"
      rows={picks}
      keyOf={({ kind, id, gameId }) => `${kind} ${id} ${gameId}`}
      columns={[
        {
          name: words.pick,
          kind: "title",
          cell: ({ kind, id, gameId, label, question, placedAt }) => (
            <>
              <a href={`/admin/games/${gameId}`}>{label}</a>
              <small class="quiet">{`${question} · ${words[kind](id)} · ${formatTime(placedAt)}`}</small>
            </>
          ),
        },
        { name: words.stake, kind: "number", cell: ({ stake }) => formatMoney(stake) },
        {
          name: words.odds,
          kind: "number",
          cell: ({ odds, isPool }) => (isPool ? strings.poolOdds : formatOdds(odds, "decimal")),
        },
        {
          name: words.closingOdds,
          kind: "number",
          cell: ({ closingOdds }) => (closingOdds === null ? "–" : formatOdds(closingOdds, "decimal")),
        },
        {
          name: words.signs,
          kind: "wide",
          cell: ({ beforeMove, beforeGoal }) => (
            <Signs signs={[beforeMove && words.beforeMove, beforeGoal && words.beforeGoal]} />
          ),
        },
      ]}
    />
  );
}
