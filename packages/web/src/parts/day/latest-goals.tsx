import type { Fixture } from "@quorumbook/client";
import { fixtures } from "../../page/client.ts";
import { bearerOf } from "../../colours/crest.ts";
import { shortNameOf, sportOf, stageOf } from "../../matches/play.ts";
import { strings } from "../../strings/first-load.ts";
import { Crest } from "../graphics/crest.tsx";

const GOALS_SHOWN = 5;

/** The last goal of each live match, the newest first. */
export function LatestGoals() {
  const seen = fixtures.scoreChanges.value;
  const goals = fixtures.all.value
    .filter((fixture) => stageOf(fixture, 0) === "live" && sportOf(fixture) === "football")
    .flatMap((fixture: Fixture) => {
      const goal = (fixture.allGoals ?? fixture.goals)?.at(-1);
      const age = (fixture.live?.minute ?? 0) - (goal?.minute ?? 0);
      return goal ? [{ ...goal, fixture, age, seenAt: seen.get(fixture.id)?.at ?? 0 }] : [];
    })
    .sort((a, b) => b.seenAt - a.seenAt || a.age - b.age);
  if (goals.length === 0) return null;
  return (
    <section class="card panel goals">
      <h2>{strings.day.latestGoals}</h2>
      <ul>
        {goals.slice(0, GOALS_SHOWN).map(({ fixture, side, minute }) => {
          const { id, live } = fixture;
          const [home, away] = [0, 1]
            .map((at) => shortNameOf(fixture, at))
            .map((name, at) => (at + 1 === side ? <b key={name}>{name}</b> : name));
          return (
            <li key={id}>
              <span class="hint">{minute === undefined ? "" : `${minute}′`}</span>
              <Crest {...bearerOf(fixture, side - 1)} />
              <span class="cut">
                {home} – {away}
              </span>
              <b class="number">{live?.score.join("–")}</b>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
