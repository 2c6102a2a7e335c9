import { SPORT } from "@quorumbook/betting-core/internal";
import type { ExposedFixture, Fixture } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { games } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatOdds } from "../../text/odds.ts";
import { sportOf } from "../../matches/play.ts";
import type { ScoreChange } from "../../stores/fixtures.ts";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { strings } from "../../strings/staff.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Segmented } from "../controls/segmented.tsx";
import { useSteady } from "../controls/use-steady.ts";
import { Clock, Score, Team, useGoal } from "../day/match-parts.tsx";
import { StopToggle } from "../desk/stop-toggle.tsx";
import { changeMatches } from "../desk/stops.tsx";
import { Icon } from "../graphics/icon.tsx";
import { Meter } from "../graphics/meter.tsx";
import { AddedTime } from "./added-time.tsx";
import { ClockDialog } from "./clock-dialog.tsx";
import { ExpectedGoals } from "./expected-goals.tsx";
import { MatchLimit } from "./match-limit.tsx";
import { runner, show } from "./runner.ts";
import { awaitedResults } from "../staff/requests.ts";
import { inbox } from "../../strings/inbox.ts";

/** From this share of its limit on, a market is shown in red. */
const NEAR_LIMIT = 0.8;
const SOURCES = [
  { value: "feed", text: words.feed },
  { value: "hand", text: words.hand },
] as const;

interface RowProps {
  readonly fixture: Fixture;
  readonly exposure: ExposedFixture["exposure"];
  readonly onResult: (fixture: Fixture) => void;
}

/** One match as one person runs it: a press for a goal, and two numbers for all prices. */
export function LiveRow({ fixture, exposure, onResult }: RowProps) {
  const [isAsking, setAsking] = useState(false);
  const { id, live, name } = fixture;
  const main = games.find(fixture.gameIds[0] ?? 0)?.value;
  const news = useGoal(id);
  const goal = main?.status === "suspended" && !news?.isTakenBack ? news : undefined;
  const action = fixture.suspension ? "resume" : "suspend";
  return (
    <li
      class={`desk-row${goal ? " goal" : ""}${main?.status === "open" ? "" : " stopped"}`}
      data-testid={`live-${id}`}
    >
      {live ? (
        <button type="button" class="desk-clock" onClick={() => setAsking(true)}>
          <Clock fixture={fixture} />
          <span class="visually-hidden">{words.clockOf(name)}</span>
        </button>
      ) : (
        <Clock fixture={fixture} />
      )}
      <a class="desk-sides" href={`/admin/matches/${id}`}>
        <Team fixture={fixture} side={0} /> <Team fixture={fixture} side={1} />{" "}
        {live && <Score fixture={fixture} goal={goal} />}
      </a>
      <div class="pair desk-goal">
        <Happening fixture={fixture} goal={goal} onResult={onResult} onScore={() => setAsking(true)} />
      </div>
      <ExpectedGoals fixture={fixture} />
      <AddedTime fixture={fixture}>
        <p class="pair desk-prices number" translate={false}>
          {main?.outcomes.slice(0, 3).map(({ key, odds }) => (
            <span key={key}>{odds === null ? "–" : formatOdds(odds, "decimal")}</span>
          ))}
        </p>
      </AddedTime>
      <MatchLimit fixture={fixture} markets={exposure.markets} />
      <Worst exposure={exposure} />
      <Segmented
        label={`${words.columns.source}, ${name}`}
        choices={SOURCES}
        value={fixture.control ?? "feed"}
        onChange={(by) => void show(by === "hand" ? runner.takeOver(fixture) : runner.giveBack(fixture))}
      />
      {fixture.liveOutOfDate ? (
        <button type="button" class="button strong" onClick={() => void show(runner.takeOver(fixture))}>
          {words.takeOver}
        </button>
      ) : (
        <StopToggle
          action={action}
          onPress={() => void changeMatches([id], action, strings.desk.reasons[0])}
        />
      )}
      {isAsking && live && <ClockDialog fixture={fixture} live={live} onClose={() => setAsking(false)} />}
    </li>
  );
}

function Happening(
  props: Pick<RowProps, "fixture" | "onResult"> & { goal: ScoreChange | undefined; onScore: () => void },
) {
  const { fixture, goal } = props;
  const phase = fixture.live?.phase;
  // Each of these buttons stands where another just stood, so it ignores the second half of a double click.
  const isSteady = useSteady(`${phase} ${fixture.live?.score.join()} ${goal?.at}`);
  const button = (text: string, onPress: () => void, kind = "button") => (
    <BusyButton key={text} type="button" class={kind} isBusy={!isSteady} onClick={onPress}>
      {text === words.undo && <Icon name="undo" />}
      {text}
    </BusyButton>
  );
  if (fixture.liveOutOfDate) return <p class="caution">{words.silent}</p>;
  if (phase === "ended" && awaitedResults.value.includes(fixture.id))
    return button(inbox.states.open, () => props.onResult(fixture), "button quiet");
  if (phase === "ended") return button(words.result, () => props.onResult(fixture), "button strong");
  if (goal) return button(words.undo, () => void show(runner.goal(fixture, goal.side, -1)));
  if (phase === undefined || phase === "halfTime" || phase === "break")
    return button(words.starts[phase ?? "none"], () => void show(runner.start(fixture)), "button quiet");
  if (SPORT[sportOf(fixture)].score.counts !== "goals") return button(words.changeScore, props.onScore);
  return words.goalOf.map((text, side) => button(text, () => void show(runner.goal(fixture, side, 1))));
}

/** The worst score of the match, and a bar for its fullest market, by singles or by legs. */
function Worst({ exposure: { worst, markets } }: Pick<RowProps, "exposure">) {
  const shares = markets.flatMap(({ outcomes, marginMax, loadMax }) =>
    outcomes.flatMap(({ result, load = 0 }) => [
      marginMax ? -result / marginMax : 0,
      loadMax ? load / loadMax : 0,
    ]),
  );
  const fullest = Math.max(0, ...shares);
  return (
    <p class={fullest > NEAR_LIMIT ? "worst near" : "worst"}>
      <span class="spread">
        <b class="number">{formatMoney(worst.result)}</b>{" "}
        {worst.result < 0 && worst.score && strings.desk.ifScore(worst.score.join("–"))}
      </span>
      <Meter share={fullest} />
    </p>
  );
}
