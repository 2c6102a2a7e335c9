import type { Fixture } from "@quorumbook/client";
import { commands, serverClock } from "../../page/client.ts";
import { type LateSpan, lateSpanOf, type ReportedGoal } from "../../trading/late-span.ts";
import { formatClock } from "../../text/time.ts";
import { liveDesk } from "../../strings/live-desk.ts";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { marketsOf } from "../desk/match-state.tsx";
import { VoidBetsButton } from "../house/void-bets.tsx";
import { countOf } from "../house/void-preview.tsx";

/** Each goal with a time costs a request, and basketball has a hundred. */
const GOALS_SHOWN = 12;
/** Another admin may void the late bets meanwhile. */
const COUNT_EVERY_MS = 5_000;
const words = liveDesk.goals;

/** The goals and red cards of a match, each with what the book took before its report. */
export function GoalList({ fixture }: { fixture: Fixture }) {
  const { allGoals = [], cards = [] } = fixture;
  const incidents: ReportedGoal[] = [...allGoals, ...cards];
  const goals = incidents.map((goal, place) => ({ ...goal, place })).slice(-GOALS_SHOWN);
  if (goals.length === 0) return null;
  const timeText = (time: string | undefined): string =>
    time ? formatClock(Date.parse(time)) : words.unknown;
  return (
    <section class="panel" data-testid="goal-list">
      <h2>{cards.length > 0 ? words.withCards : words.title}</h2>
      <Table
        testId="goals"
        isNarrow
        rows={goals}
        keyOf={({ place }) => place}
        columns={[
          {
            name: words.side,
            kind: "title",
            cell: ({ side, minute, place }) =>
              `${fixture.participants[side - 1]}${minute === undefined ? "" : `, ${minute}′`}${place < allGoals.length ? "" : words.card}`,
          },
          { name: words.fell, kind: "number", cell: ({ fellAt }) => timeText(fellAt) },
          { name: words.reported, kind: "number", cell: ({ reportedAt }) => timeText(reportedAt) },
          { name: words.late, kind: "wide", cell: (goal) => <Late fixture={fixture} goal={goal} /> },
        ]}
      />
    </section>
  );
}

function Late({ fixture, goal }: { fixture: Fixture; goal: ReportedGoal }) {
  const span = lateSpanOf(fixture, goal);
  if (!span) return null;
  if (span.from >= span.until) return <b class="quiet">{words.count(0)}</b>;
  const button = <VoidBetsButton markets={marketsOf(fixture)} {...span} text={liveDesk.seeLate} />;
  return goal.fellAt === undefined ? (
    button
  ) : (
    <>
      <LateCount fixture={fixture} span={span} /> {button}
    </>
  );
}

function LateCount({ fixture, span: { from, until } }: { fixture: Fixture; span: LateSpan }) {
  const query = { from: new Date(from).toISOString(), until: new Date(until).toISOString() };
  const round = Math.floor(serverClock.now.value / COUNT_EVERY_MS);
  const { value } = useAnswer(
    () => commands.call("GET /api/admin/fixtures/:id/positions", { params: { id: fixture.id }, query }),
    [from, until, round],
  );
  const count = value && countOf(value);
  return count === undefined ? null : <b class={count > 0 ? "caution" : "quiet"}>{words.count(count)}</b>;
}
