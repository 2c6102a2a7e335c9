// Plays a season in a book: it offers the matches, sends their live scores, and settles them. Between the matches of
// each round it runs a race and a drawn game.
import { createHash, randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Answer, Facts, NewFixture, NewLiveScore, QuorumbookClient } from "@quorumbook/client";
import { ask, BookError, listFixtures } from "@quorumbook/sources";
import { drawGoals, liveAt, MATCH_MS, minuteOf } from "./play-match.ts";
import { drawRace } from "./race.ts";
import { expectedGoalsOf, MATCHES_A_ROUND, type Pairing, ROUND_MS } from "./season.ts";

/** The page marks fixtures with such a ref as simulated, and the crowd bets on no others. */
export const DEMO_REF = "demo:";

/** Each round's virtual game. Its odds follow the stakes. */
export const SNAIL_RACE = {
  name: "Snail race",
  outcomes: ["Turbo", "Comet", "Slowcoach"],
  pricing: { strategy: "lmsr", virtualStake: 50_000, margin: 50_000, prior: [4_500, 3_500, 2_000] },
} as const;

export interface LeagueOptions {
  /** It has a key with the scope `feed`, so the desk can take a match away from it. */
  readonly feed: QuorumbookClient;
  /** Opens the drawn games, which no key may do. */
  readonly admin: QuorumbookClient;
  readonly season: readonly Pairing[];
  /** 1 plays a match in about six minutes. */
  readonly speed: number;
  readonly signal: AbortSignal;
  readonly say: (line: string) => void;
}

/** The season is this old when the demonstration opens: some matches have ended, and others are live. */
const OPENS_AT_MS = 9.5 * 60_000;
const OFFERED_AHEAD_MS = 9 * 60_000;
/** The demonstration is ready with the matches that start so soon. Later ones are offered after that. */
const OPENING_AHEAD_MS = 3 * 60_000;
const RACE_MS = 30_000;
/** When a round's race and its drawn game start. Both are whole minutes. */
const SIDE_EVENTS_AT_MS = { race: 4 * 60_000, draw: 6 * 60_000 };
/** Between the final whistle and the result. */
const RESULT_AFTER_MS = 4_000;
const LOOK_EVERY_MS = 250;
/** Timers stand still while the machine sleeps, so a long wait reads the clock this often. */
const WAIT_MS_MAX = 5_000;
const REPEAT_AFTER_MS = 2_000;
const EARLY_RESULTS_MAX = 3;
const LIVE_VALID_MS = 30_000;
/** Longer waits would fail most bets in a match that runs 17 times as fast as a real one. */
const WAITS = { delayMs: 1_000, pauseMs: 3_000 };

/** Times are those of the season: milliseconds since it began, at speed 1. */
export class League {
  readonly #options: LeagueOptions;
  readonly #run = randomBytes(3).toString("hex");
  /** The time on the clock at which the season began. */
  #origin = 0;
  /** Each ends when its event has first shown its present state. */
  readonly #openings: Promise<void>[] = [];

  constructor(options: LeagueOptions) {
    this.#options = options;
  }

  get rounds(): number {
    return Math.ceil(this.#options.season.length / MATCHES_A_ROUND);
  }

  get round(): number {
    return (
      this.#options.season.findLast(({ kickOffMs }) => this.#origin > 0 && kickOffMs <= this.#now())?.round ??
      1
    );
  }

  /** Resolves when the book shows the middle of a Saturday. `ended` resolves after the last result, or after a stop. */
  async open(): Promise<{ readonly ended: Promise<void> }> {
    const { season, speed } = this.#options;
    await this.#abandonEarlierRuns();
    const minuteMs = 60_000 / speed;
    this.#origin = Math.round(Math.round((Date.now() - OPENS_AT_MS / speed) / minuteMs) * minuteMs);
    const play = (match: Pairing) =>
      this.#event(match.kickOffMs, (shown) => this.#playMatch(match, season.indexOf(match) + 1, shown));
    const first = season.filter(({ kickOffMs }) => kickOffMs <= OPENS_AT_MS + OPENING_AHEAD_MS);
    const events = first.map(play);
    for (let round = 1; round <= this.rounds; round++) {
      const roundMs = Math.ceil(((round - 1) * ROUND_MS) / 60_000) * 60_000;
      const [raceMs, drawMs] = [roundMs + SIDE_EVENTS_AT_MS.race, roundMs + SIDE_EVENTS_AT_MS.draw];
      if (raceMs > this.#now() + RACE_MS)
        events.push(this.#event(raceMs, (shown) => this.#runRace(round, raceMs, shown)));
      if (drawMs > this.#now() + RACE_MS)
        events.push(this.#event(drawMs, (shown) => this.#runDraw(round, drawMs, shown)));
    }
    await Promise.all(this.#openings);
    events.push(...season.slice(first.length).map(play));
    return { ended: Promise.all(events).then(() => undefined) };
  }

  /** An event that fails ends alone. */
  async #event(startMs: number, play: (shown: () => void) => Promise<void>): Promise<void> {
    const { promise, resolve: shown } = Promise.withResolvers<void>();
    const isDue = startMs - OFFERED_AHEAD_MS <= this.#now();
    if (isDue) this.#openings.push(promise);
    try {
      await this.#until(startMs - OFFERED_AHEAD_MS);
      // An event whose start the machine has slept through is left out.
      if (isDue || this.#now() < startMs) await play(shown);
    } catch (error) {
      if (!this.#options.signal.aborted) this.#options.say(`a simulated event stopped: ${String(error)}`);
    } finally {
      shown();
    }
  }

  async #playMatch(match: Pairing, number: number, shown: () => void): Promise<void> {
    const expectedGoals = expectedGoalsOf(match);
    const id = await this.#offer({
      ref: `${DEMO_REF}${this.#run}-${number}`,
      competition: "Premier League",
      participants: match.sides,
      startsAt: this.#timeOf(match.kickOffMs),
      inPlay: true,
      delayMs: WAITS.delayMs,
      model: { expectedGoals, pauseMs: WAITS.pauseMs },
    });
    const elapsed = () => this.#now() - match.kickOffMs;
    if (elapsed() < 0) shown();
    await this.#until(match.kickOffMs);
    const goals = drawGoals(expectedGoals, Math.random);
    for (let sent: NewLiveScore | undefined; sent?.phase !== "ended"; await this.#pause(LOOK_EVERY_MS)) {
      const now = elapsed();
      const goalTimes = goals
        .filter(({ atMs }) => atMs <= now)
        .map((goal) => ({
          side: goal.side + 1,
          minute: minuteOf(goal),
          fellAt: this.#timeOf(match.kickOffMs + goal.atMs),
        }));
      const live = { ...liveAt(goals, now), goalTimes };
      if (JSON.stringify(live) === JSON.stringify(sent)) continue;
      await this.#sendLive(id, live);
      sent = live;
      if (live.phase !== "ended") shown();
    }
    await this.#until(match.kickOffMs + MATCH_MS + RESULT_AFTER_MS);
    const { score, halfTime = score } = liveAt(goals, MATCH_MS);
    await this.#settle(id, { state: "final", score, halfTime });
  }

  async #runRace(round: number, startMs: number, shown: () => void): Promise<void> {
    const { participants, markets, order } = drawRace(Math.random);
    const id = await this.#offer({
      ref: `${DEMO_REF}${this.#run}-race-${round}`,
      sport: "racing",
      competition: "Quorum Park",
      name: `Race ${round}`,
      participants,
      startsAt: this.#timeOf(startMs),
      markets,
    });
    shown();
    await this.#until(startMs + RACE_MS);
    await this.#settle(id, { state: "final", order });
  }

  /** Both seeds are the demonstration's own, so this shows the steps of a draw, and not its fairness. */
  async #runDraw(round: number, startMs: number, shown: () => void): Promise<void> {
    const { commands } = this.#options.admin;
    const seeds = [randomBytes(32), randomBytes(32)];
    const game = {
      question: `${SNAIL_RACE.name} ${round}: who wins?`,
      category: "virtual",
      outcomes: SNAIL_RACE.outcomes,
      startsAt: this.#timeOf(startMs),
      pricing: SNAIL_RACE.pricing,
      draw: {
        commitments: seeds.map((seed) => createHash("sha256").update(seed).digest("hex")),
        revealBy: new Date(Date.parse(this.#timeOf(startMs)) + ROUND_MS).toISOString(),
      },
    } as const;
    const { id } = await ask((key) => commands.createGame(game, key));
    shown();
    await this.#until(startMs);
    while ((await this.#persist(() => commands.game(id))).status === "open") await this.#pause(LOOK_EVERY_MS);
    // After a sleep of the machine, the book voids the game by itself.
    if (Date.now() >= Date.parse(game.draw.revealBy)) return;
    for (const seed of seeds) await this.#persist(() => commands.revealSeed(id, seed.toString("hex")));
  }

  async #offer(fixture: NewFixture): Promise<number> {
    const [item] = (await this.#persist(() => this.#options.feed.commands.importFixtures([fixture]))).items;
    if (item?.result !== "refused" && item?.fixtureId !== undefined) return item.fixtureId;
    throw new Error(
      item?.result === "refused" ? `${item.code}: ${item.detail}` : "the import has no fixture",
    );
  }

  /** It is sent once, without a key: the next minute replaces it, whatever became of this one. */
  async #sendLive(id: number, live: NewLiveScore): Promise<void> {
    const body = { ...live, validMs: LIVE_VALID_MS };
    await this.#options.feed.http.request("PUT", `/api/fixtures/${id}/live`, { body });
  }

  /** Waits while the desk has the match. A result that a person has entered stands. */
  async #settle(id: number, facts: Facts): Promise<void> {
    for (let tries = 1; ; tries++, await this.#pause(REPEAT_AFTER_MS)) {
      try {
        const { state, control } = await this.#persist(() => this.#options.feed.commands.fixture(id));
        if (state === "final" || state === "abandoned") return;
        if (control === "hand") continue;
        await this.#persist((key) => this.#options.feed.commands.recordFacts(id, facts, {}, key));
        return;
      } catch (error) {
        const code = error instanceof BookError ? error.problem.code : undefined;
        // Just after a sleep, the book may still have the old time, at which the match has not begun.
        if (code !== "taken_over" && (code !== "wrong_status" || tries > EARLY_RESULTS_MAX)) throw error;
      }
    }
  }

  /** `start --demo` keeps its book, which then has the unfinished matches of its last run. */
  async #abandonEarlierRuns(): Promise<void> {
    const { commands } = this.#options.feed;
    for (const { id, ref } of await listFixtures(commands, { state: "scheduled" })) {
      if (ref.startsWith(DEMO_REF)) await commands.recordFacts(id, { state: "abandoned" });
    }
  }

  /** Repeats a request for as long as the nodes are down. @throws BookError for a refusal */
  async #persist<Value>(send: (key: string) => Promise<Answer<Value>>): Promise<Value> {
    for (; ; await this.#pause(REPEAT_AFTER_MS)) {
      try {
        return await ask(send, this.#options.signal);
      } catch (error) {
        if (!(error instanceof BookError && (error.problem.status === 0 || error.problem.status >= 500)))
          throw error;
      }
    }
  }

  #now(): number {
    return (Date.now() - this.#origin) * this.#options.speed;
  }

  #timeOf(seasonMs: number): string {
    return new Date(this.#origin + Math.round(seasonMs / this.#options.speed)).toISOString();
  }

  async #until(seasonMs: number): Promise<void> {
    while (this.#now() < seasonMs)
      await this.#pause(Math.min(WAIT_MS_MAX, (seasonMs - this.#now()) / this.#options.speed));
  }

  #pause(ms: number): Promise<void> {
    return sleep(ms, undefined, { signal: this.#options.signal });
  }
}
