import { commands } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatCount, formatTenths } from "../../text/number.ts";
import { winners as words } from "../../strings/winners.ts";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { Signed } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";
import { formatEdge, Shortened, Signs, signsOf, WinnerLink } from "./signs.tsx";

export function Ranking({ by, days }: { by: keyof typeof words.explained; days: number }) {
  const { value, problem } = useAnswer(
    () => commands.call("GET /api/admin/winners", { query: { by, days } }),
    [by, days],
  );
  if (value === undefined) return <Pending problem={problem} />;
  return (
    <section class="panel stack">
      <p class="quiet">{(value.items.length === 0 ? words.nobody : words.explained)[by]}</p>
      <Shortened period={value} />
      {value.items.length > 0 && (
        <Table
          testId="winners"
          rows={value.items}
          keyOf={({ userId }) => userId}
          columns={[
            { name: words.customer, kind: "title", cell: ({ userId }) => <WinnerLink userId={userId} /> },
            { name: words.score, kind: "number", cell: ({ score }) => <b>{formatTenths(score)}</b> },
            { name: words.edge, kind: "number", cell: ({ edgeBp }) => formatEdge(edgeBp) },
            { name: words.matches, kind: "number", cell: ({ matches }) => formatCount(matches) },
            { name: words.staked, kind: "number", cell: ({ staked }) => formatMoney(staked) },
            { name: words.profit, kind: "number", cell: ({ profit }) => <Signed amount={profit} /> },
            { name: words.signs, kind: "wide", cell: (winner) => <Signs signs={signsOf(winner)} /> },
          ]}
        />
      )}
    </section>
  );
}
