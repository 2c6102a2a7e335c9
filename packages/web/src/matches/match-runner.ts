// What a trader does to a match in play. Whoever touches a match takes it from the feeds, or they would undo it.
import type { Answer, Commands, Fixture, FixtureDetail, NewLiveScore } from "@quorumbook/client";
import { minuteOf } from "./play.ts";

type Changed = Promise<Answer<FixtureDetail>>;

export interface RunnerPorts {
  readonly commands: Pick<Commands, "call">;
  /** The server's time in milliseconds. */
  now(): number;
}

export class MatchRunner {
  readonly #ports: RunnerPorts;

  constructor(ports: RunnerPorts) {
    this.#ports = ports;
  }

  /**
   * Sends the whole score that the trader saw, with one goal more or less. So a second press on the same screen, or two
   * traders who see one goal, count it once.
   */
  goal(fixture: Fixture, side: number, change: 1 | -1): Changed {
    const live = this.#liveNow(fixture);
    return this.setLive(fixture, {
      ...live,
      score: live.score.map((goals, at) => (at === side ? goals + change : goals)),
    });
  }

  /** Sets how many players of one side were sent off. */
  setRedCards(fixture: Fixture, side: number, count: number): Changed {
    const before = fixture.live?.redCards ?? [0, 0];
    const redCards = before.map((cards, at) => (at === side ? count : cards));
    return this.setLive(fixture, { ...this.#liveNow(fixture), redCards });
  }

  /** Stops betting for a penalty or a video review, or ends that. */
  setStoppage(fixture: Fixture, stoppage: NonNullable<NewLiveScore["stoppage"]>): Changed {
    return this.setLive(fixture, { ...this.#liveNow(fixture), stoppage });
  }

  /** Kicks off, or starts the second half. */
  start(fixture: Fixture): Changed {
    const live = this.#liveNow(fixture);
    if (live.phase === "halfTime") return this.setLive(fixture, { ...live, phase: "secondHalf", minute: 46 });
    return this.setLive(fixture, live.phase === "break" ? { ...live, phase: "playing" } : live);
  }

  /** Passes on the added time that the board shows. */
  addTime(fixture: Fixture, added: number): Changed {
    return this.setLive(fixture, { ...this.#liveNow(fixture), added });
  }

  async setLive(fixture: Fixture, live: NewLiveScore | null): Changed {
    const taken = fixture.control === "hand" ? undefined : await this.#control(fixture, "hand");
    if (taken?.ok === false) return taken;
    return await this.#ports.commands.call("PUT /api/fixtures/:id/live", {
      params: { id: fixture.id },
      body: live,
    });
  }

  /** A feed's score runs out, so a trader who takes over sends it again without an end. */
  takeOver(fixture: Fixture): Changed {
    return fixture.live?.validMs === undefined
      ? this.#control(fixture, "hand")
      : this.setLive(fixture, this.#liveNow(fixture));
  }

  giveBack(fixture: Fixture): Changed {
    return this.#control(fixture, "feed");
  }

  setExpectedGoals({ id, model }: Fixture, expectedGoals: readonly number[]): Changed {
    const terms = { ...model };
    delete terms.from;
    delete terms.guessed;
    return this.#ports.commands.call("PUT /api/fixtures/:id/model", {
      params: { id },
      body: { ...terms, expectedGoals },
    });
  }

  #control({ id }: Fixture, by: "hand" | "feed"): Changed {
    return this.#ports.commands.call("PUT /api/fixtures/:id/control", { params: { id }, body: { by } });
  }

  #liveNow({ live, facts, sport = "football" }: Fixture): NewLiveScore {
    if (live) {
      const { phase, score, halfTime, added } = live;
      const minute = minuteOf(live, this.#ports.now());
      return { phase, minute, score, ...(halfTime && { halfTime }), ...(added !== undefined && { added }) };
    }
    if (facts?.halfTime)
      return { phase: "halfTime", minute: 45, score: facts.halfTime, halfTime: facts.halfTime };
    return { phase: sport === "football" ? "firstHalf" : "playing", minute: 1, score: [0, 0] };
  }
}
