import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { AdminCredentials } from "@quorumbook/system";
import type { Match } from "../../../examples/season/matches.ts";
import { auditNodes, lookForLostBets } from "../crowd/audit.ts";
import { Bettor } from "../crowd/bettor.ts";
import { noFindings, noteWrongWrite } from "../crowd/checks.ts";
import { House } from "../crowd/house.ts";
import { expectedSettlement, type Grade } from "../crowd/ledger.ts";
import { OddsBoard } from "../crowd/odds-board.ts";
import { type Random, seededRandom } from "../crowd/random.ts";
import { registerPeople } from "../crowd/register-people.ts";
import { Session } from "../crowd/session.ts";
import { Tally } from "../crowd/tally.ts";
import type { TrialSystem } from "../system/trial-system.ts";
import { type Kill, Killer } from "./killer.ts";
import { playLive } from "./live-match.ts";
import { type OpenFixture, playBets } from "./matchday.ts";
import { MultipleBettors } from "./multiple-bettors.ts";
import { reportSeason, type SeasonReport } from "./report.ts";
import type { SeasonOptions } from "./season-command.ts";
import { fixtureOf, gradesOf, halfTimeOf, MARGIN } from "./season-markets.ts";

const BETTORS = 200;
const MATCHES_A_DAY = 10;
/** The first match of so many matchdays is played live, and that of each day on which the leader is killed. */
const LIVE_EVERY = 8;
/** Half of the bets use the socket. A few keys are repeated, or reused for another bet. */
const HABITS = { overSocket: 50, replayed: 3, misused: 1 };
/** The share of a matchday's bets placed before a kill. The kill affects the rest. */
const KILL_AFTER = 0.3;
/** Matchdays between two lines of progress. */
const PROGRESS_EVERY = 2;
/** The minimum number of kills for a season with `--kill` to pass. */
const KILLS_WANTED = { leaders: 5, followers: 1, nats: 0 };
const KILLS_WANTED_ON_NATS = { ...KILLS_WANTED, nats: 3 };

/** Plays the whole season on a running system, and audits every node afterwards. */
export async function playSeason(
  system: TrialSystem,
  matches: readonly Match[],
  options: SeasonOptions,
  env: NodeJS.ProcessEnv,
  say: (line: string) => void,
): Promise<SeasonReport> {
  const season = new Season(system, options, say);
  try {
    await season.gather(env);
    return await season.play(matches);
  } catch (error) {
    await season.lookForLostBets();
    throw error;
  } finally {
    await season.close();
  }
}

class Season {
  readonly #system: TrialSystem;
  readonly #options: SeasonOptions;
  readonly #say: (line: string) => void;
  readonly #random: Random;
  readonly #tally = new Tally();
  readonly #board: OddsBoard;
  readonly #killer: Killer;
  readonly #bettors: Bettor[] = [];
  readonly #results = new Map<number, readonly Grade[]>();
  /** Part of each `ref`, so that one book can play the season more than once. */
  readonly #runId = randomBytes(4).toString("hex");
  #house: House | undefined;
  #multiples: MultipleBettors | undefined;
  #worstGameLoss = 0;

  constructor(system: TrialSystem, options: SeasonOptions, say: (line: string) => void) {
    this.#system = system;
    this.#options = options;
    this.#say = say;
    this.#random = seededRandom(options.seed);
    this.#board = new OddsBoard(system.entry);
    this.#killer = new Killer(system, say);
  }

  /** Logs the admin in and registers the bettors. */
  async gather(env: NodeJS.ProcessEnv): Promise<void> {
    const { entry } = this.#system;
    const admin = await Session.logIn(entry, await this.#adminCredentials(env));
    this.#house = new House(admin, this.#tally);
    this.#multiples = new MultipleBettors(admin, this.#tally, seededRandom(this.#options.seed - 1));
    await this.#multiples.gather(entry);
    this.#say(`${BETTORS} bettors register …`);
    for (const [at, session] of (await registerPeople(entry, "season", BETTORS)).entries()) {
      const random = seededRandom(this.#options.seed + 1 + at);
      const bettor = new Bettor(session, this.#tally, { habits: HABITS, random, board: this.#board });
      this.#bettors.push(bettor);
    }
    await Promise.all(this.#bettors.map((bettor) => bettor.open()));
  }

  async play(matches: readonly Match[]): Promise<SeasonReport> {
    const began = performance.now();
    // A killed node stays down for a day, and comes back while the next one is played.
    let down: Kill | undefined;
    let comingBack: Promise<void> | undefined;
    for (let day = 0; day * MATCHES_A_DAY < matches.length; day += 1) {
      const role = this.#options.kill ? this.#killer.roleOn(day, this.#system.onNats) : undefined;
      if (role !== undefined) await comingBack;
      const today = matches.slice(day * MATCHES_A_DAY, (day + 1) * MATCHES_A_DAY);
      const kill = await this.#playDay(day, today, role);
      if (down !== undefined) {
        comingBack = this.#killer.bringBack(down);
        // Awaited later. This only prevents an unhandled rejection until then.
        comingBack.catch(() => undefined);
      }
      down = kill;
    }
    await comingBack;
    if (down !== undefined) await this.#killer.bringBack(down);
    const seconds = (performance.now() - began) / 1000;
    return this.#audit(matches.length, seconds);
  }

  lookForLostBets(): Promise<void> {
    return lookForLostBets(this.#bettors);
  }

  async close(): Promise<void> {
    this.#board.close();
    for (const bettor of this.#bettors) bettor.close();
  }

  async #playDay(
    day: number,
    matches: readonly Match[],
    role: Kill["role"] | undefined,
  ): Promise<Kill | undefined> {
    const house = this.#houseOrThrow();
    const began = performance.now();
    const before = this.#tally.acknowledged;
    const liveMatches = role === "leader" || day % LIVE_EVERY === 0 ? 1 : 0;
    const imported = await house.importFixtures(
      matches.map((match, at) =>
        fixtureOf(match, `season-${this.#runId}/${day + 1}/${at + 1}`, at < liveMatches),
      ),
    );
    const fixtures = imported.map(
      ({ id, games, gameIds }, at): OpenFixture => ({
        id,
        games,
        gameIds,
        match: matches[at] as Match,
        accepted: 0,
        inFlight: 0,
        attempts: 0,
        usedStakes: new Map(),
      }),
    );
    for (const game of imported.flatMap(({ games }) => games)) this.#board.learn(game);
    this.#board.follow(fixtures.flatMap(({ gameIds }) => gameIds));
    const killAt = before + KILL_AFTER * fixtures.length * this.#options.bets;
    let killing: Promise<Kill> | undefined;
    const onAccepted = () => {
      if (role !== undefined && killing === undefined && this.#tally.acknowledged >= killAt) {
        killing = this.#killer.kill(role);
        // Awaited below. This only prevents an unhandled rejection until then.
        killing.catch(() => undefined);
      }
    };
    const bet = (open: readonly OpenFixture[], bets: number) =>
      playBets(open, bets, this.#bettors, this.#board, this.#random, onAccepted);
    const { bets } = this.#options;
    await Promise.all([
      this.#multiples?.play(fixtures.slice(liveMatches).map(({ gameIds }) => gameIds)),
      bet(fixtures.slice(liveMatches), bets),
      ...fixtures
        .slice(0, liveMatches)
        .map((fixture) => playLive(fixture, bets, house, this.#board, (open, more) => bet([open], more))),
    ]);
    const kill = await killing;
    await Promise.all(fixtures.map((fixture) => this.#settle(fixture, house)));
    if (day % PROGRESS_EVERY === 0 || day === 37) await this.#logProgress(day, before, began);
    return kill;
  }

  /** Enters the real score, and checks each market in the preview and in the answer. */
  async #settle({ id, games, match }: OpenFixture, house: House): Promise<void> {
    const { preview, recorded } = await house.settleFixture(id, {
      state: "final",
      score: match.score,
      halfTime: halfTimeOf(match),
    });
    for (const [at, game] of games.entries()) {
      const [gameId, grades] = [game.id, gradesOf(game, match)];
      this.#results.set(gameId, grades);
      const amounts = this.#payBettors(gameId);
      // On a system that was already running, other people may have bet too.
      const expected = { gameId, grades, ...(this.#system.own && amounts) };
      for (const market of [preview.markets[at], recorded.markets[at]]) {
        if (isDeepStrictEqual(market, { ...market, ...expected })) continue;
        noteWrongWrite(
          this.#tally,
          `a market was settled as ${JSON.stringify(market)}, not ${JSON.stringify(expected)}`,
        );
      }
      const loss = -(recorded.markets[at]?.bookResult ?? 0);
      this.#worstGameLoss = Math.max(this.#worstGameLoss, loss);
      if (loss > MARGIN)
        this.#tally.faults.push(`game ${gameId} lost ${loss}, more than its limit of ${MARGIN}`);
    }
  }

  /** Books a result in the bettors' own ledgers. */
  #payBettors(gameId: number): { paid: number; bookResult: number } {
    const amounts = { paid: 0, bookResult: 0 };
    for (const bettor of this.#bettors) {
      for (const { request, acceptance } of bettor.accepted) {
        if (request.gameId !== gameId) continue;
        const payout = expectedSettlement(acceptance.bet, this.#results).payout ?? 0;
        bettor.credit(payout);
        amounts.paid += payout;
        amounts.bookResult += request.stake - payout;
      }
    }
    return amounts;
  }

  async #audit(games: number, seconds: number): Promise<SeasonReport> {
    const findings = noFindings();
    const { session } = this.#houseOrThrow();
    await this.#multiples?.audit(this.#system, this.#results, findings);
    const digestsEqual = await auditNodes(
      this.#system,
      this.#bettors,
      session,
      this.#results,
      findings,
      this.#say,
    );
    return reportSeason(
      {
        seed: this.#options.seed,
        games,
        markets: this.#results.size,
        multiples: this.#multiples?.acknowledged ?? 0,
        seconds,
        worstGameLoss: this.#worstGameLoss,
        margin: MARGIN,
        digestsEqual,
        kills: this.#killer.kills,
        wanted: this.#killsWanted(),
      },
      this.#tally,
      findings,
    );
  }

  #killsWanted() {
    if (!this.#options.kill) return { leaders: 0, followers: 0, nats: 0 };
    return this.#system.onNats ? KILLS_WANTED_ON_NATS : KILLS_WANTED;
  }

  async #logProgress(day: number, before: number, began: number): Promise<void> {
    const bets = this.#tally.acknowledged - before;
    const perSecond = Math.round((bets * 1000) / (performance.now() - began));
    const leader = (await this.#system.nodes()).find(({ role }) => role === "leader")?.nodeId ?? "none";
    this.#say(`matchday ${day + 1} of 38: ${bets} bets, ${perSecond}/s, leader ${leader}`);
  }

  async #adminCredentials(env: NodeJS.ProcessEnv): Promise<AdminCredentials> {
    const given = env["QUORUMBOOK_ADMIN"];
    const colon = given?.indexOf(":") ?? -1;
    if (given !== undefined && colon > 0) {
      return { username: given.slice(0, colon), password: given.slice(colon + 1) };
    }
    return this.#system.createAdmin(`season-${randomBytes(4).toString("hex")}`);
  }

  #houseOrThrow(): House {
    if (this.#house === undefined) throw new Error("gather() comes first");
    return this.#house;
  }
}
