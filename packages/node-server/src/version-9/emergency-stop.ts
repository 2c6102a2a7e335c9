// The emergency stop of a book at version 9. It is a record in the log, which no rule of the book reads.
//
// The book cannot open a market as suspended. So while the record stands, a node suspends whatever is new before it puts
// a bet into the log, and the book then refuses that bet, or replays it if it is a retry.
import {
  type Applied,
  ArchiveError,
  type Command,
  type CommandType,
  type FixtureView,
  type GameId,
  SYSTEM,
  type UserId,
} from "@quorumbook/betting-core";
import type { StopRecord } from "@quorumbook/server-kit";
import { ProblemError } from "../contract/problem-codes.ts";
import { rejectionProblem } from "../contract/rejection-problem.ts";
import type { BettingStateMachine } from "../replication/book/betting-state-machine.ts";
import { type CommandGateway, PRICED_BY_TIME } from "../replication/book/command-gateway.ts";
import { Deadline } from "../replication/log/deadline.ts";
import { LOG_REFUSALS } from "../replication/log/log-refusals.ts";
import { type Offered, offeredIn, openMarketsIn } from "./offered.ts";
import { EMERGENCY_REASON } from "@quorumbook/betting-core/internal";
import type { SubmitWatcher } from "./watch-commands.ts";

const NAME = "stop";
/** So many commands wait for their commit at once. */
const BATCH = 50;
/** Each stop that is pulled while one stands can add a reason. */
const REASONS_MAX = 8;
/** The record must fit into the book. Beyond this, the oldest that were resumed by hand are suspended again. */
const RESUMED_MAX = 2_500;
const WRITES_MAX = 20;
const UNFINISHED: readonly FixtureView["state"][] = ["scheduled", "halfTime", "postponed"];
/** After these, the response already shows the market as suspended. */
const OPENERS: ReadonlySet<CommandType> = new Set(["createGame", "putFixture", "rescheduleGame"]);

interface Reopened {
  readonly fixtures: number;
  readonly games: number;
}

interface Author {
  readonly actor: UserId;
  readonly byKey?: true;
}

export class RecordedEmergencyStop implements SubmitWatcher {
  readonly #machine: BettingStateMachine;
  readonly #gateway: CommandGateway;
  readonly #clusterId: string;
  #known: { readonly stop: StopRecord | undefined; readonly index: number } | undefined;
  #isStale = true;
  /** This replica has the games up to this id. */
  #games = 0;
  /** Something may have opened a market since the last sweep began. */
  #isChanged = true;
  #sweeping: Promise<void> | undefined;
  /** These games showed somebody else's suspension, and have been suspended once more, so that no new price opens them. */
  readonly #secured = new Set<number>();

  constructor(machine: BettingStateMachine, gateway: CommandGateway, clusterId: string) {
    this.#machine = machine;
    this.#gateway = gateway;
    this.#clusterId = clusterId;
    machine.listen({
      onApplied: ({ command }) => {
        if (command.type === "placeBet" || command.type === "placeMultiple") return;
        this.#isChanged = true;
        if (command.type === "putRecord") this.#isStale = true;
      },
      onRestored: () => (this.#isChanged = this.#isStale = true),
    });
  }

  /**
   * Suspends everything. What a person or a feed has suspended already keeps that suspension.
   *
   * @param by the id of the user or the key that may end it, besides the admins
   * @returns all that is suspended now, and whether the book has recorded the stop
   */
  async pull(
    reason = EMERGENCY_REASON,
    actor = SYSTEM,
    by: string = actor,
  ): Promise<Offered & { readonly isLasting: boolean }> {
    const offered = offeredIn(this.#machine.book, UNFINISHED);
    const own = this.#held(offered);
    const namesakes = showing(offered, [reason]);
    const others = (list: "fixtures" | "games"): number[] => {
      const ids = new Set<number>(own[list].map(({ id }) => id));
      return namesakes[list].map(({ id }) => id).filter((id) => !ids.has(id));
    };
    // The record comes first, so that a retry knows which suspensions are the stop's.
    const isLasting = await this.#write((stop) => ({
      at: stop?.at ?? this.#machine.book.at,
      index: this.#machine.book.index,
      reasons: [...(stop?.reasons ?? []).filter((one) => one !== reason), reason].slice(-REASONS_MAX),
      by: [...new Set([...(stop === undefined ? [] : (stop.by ?? [SYSTEM])), by])].slice(0, REASONS_MAX),
      earlier: {
        fixtures: [...new Set([...(stop?.earlier?.fixtures ?? []), ...others("fixtures")])].slice(
          -RESUMED_MAX,
        ),
        games: [...new Set([...(stop?.earlier?.games ?? []), ...others("games")])].slice(-RESUMED_MAX),
      },
      fixtures: [],
      games: [],
    }));
    const fixtures = offered.fixtures.filter(({ suspension }) => suspension === undefined);
    await this.#change({ ...offered, fixtures }, "suspended", { actor }, reason);
    await this.#sweep();
    return { ...offered, isLasting };
  }

  /** Whether nobody else has pulled the stop that stands. */
  isOnlyBy(by: string): boolean {
    return this.#stop?.by?.every((each) => each === by) ?? false;
  }

  /**
   * Reopens what the stop has suspended. A retry finishes that. An API key reopens no fixture that a person has taken over.
   *
   * @param seenIndex a stop that was pulled after this entry stays, so that a late copy of a request cannot end it
   * @param reason goes into the audit log
   * @returns undefined if no such stop stands
   */
  async end(author: Author, seenIndex: number, reason?: string): Promise<Reopened | undefined> {
    await this.#mustWrite((stop) =>
      stop && stop.index < seenIndex && !stop.isEnding ? { ...stop, isEnding: true } : stop,
    );
    if (this.#stop?.isEnding !== true) return undefined;
    const held = this.#held();
    const fixtures = held.fixtures.filter(({ control }) => author.byKey !== true || control !== "hand");
    await this.#change({ ...held, fixtures }, "open", author, reason);
    await this.#mustWrite((stop) => (stop?.isEnding === true ? undefined : stop));
    return { fixtures: fixtures.length, games: held.games.length };
  }

  /** When the stop was first pulled, unless it has ended. */
  get pulledAt(): number | undefined {
    return this.#stop?.at;
  }

  get reason(): string {
    return this.#stop?.reasons.at(-1) ?? "";
  }

  get isEnding(): boolean {
    return this.#stop?.isEnding === true;
  }

  before(command: Command, deadline: Deadline): Promise<void> | undefined {
    // A replica that lacks the game may also lack a stop that came before it.
    if (PRICED_BY_TIME.has(command.type))
      return this.#stands || this.#unknownGame(command) !== undefined
        ? this.#beforeBet(command, deadline)
        : undefined;
    if (command.type === "rescheduleGame") return this.#beforeRescheduling(command.gameId, deadline);
    if (command.type === "suspendGame" || (command.type === "changeFixture" && command.to === "suspended"))
      return this.#beforeSuspension(command, deadline);
    return isResumption(command) && command.actor !== SYSTEM
      ? this.#beforeResumption(command, deadline)
      : undefined;
  }

  after(command: Command, { outcome, replayed }: Applied): Promise<void> | undefined {
    if (!this.#stands || outcome.status !== "accepted" || replayed || !OPENERS.has(command.type))
      return undefined;
    // The command has succeeded, and the next bet tries again.
    return "result" in outcome && outcome.result === "same"
      ? undefined
      : this.#sweep().catch(() => undefined);
  }

  get #stop(): StopRecord | undefined {
    if (this.#isStale && !this.#machine.isRebuilding) {
      this.#isStale = false;
      const found = this.#machine.book
        .clusterRecords()
        .find(({ cluster, name }) => cluster === this.#clusterId && name === NAME);
      this.#known = { stop: found && (JSON.parse(found.text) as StopRecord), index: found?.index ?? 0 };
      if (found === undefined) this.#secured.clear();
    }
    return this.#known?.stop;
  }

  get #stands(): boolean {
    const stop = this.#stop;
    return stop !== undefined && stop.isEnding !== true;
  }

  async #beforeBet(command: Command, deadline: Deadline): Promise<void> {
    await this.#gateway.barrier(deadline);
    if (!this.#stands) return;
    // Such a game could be opened before the bet arrives. No earlier attempt can have been accepted on it.
    const gameId = this.#unknownGame(command);
    if (gameId !== undefined) throw new ProblemError(rejectionProblem({ code: "game_not_found", gameId }));
    await this.#sweep().catch((cause: unknown) => {
      // The suspension's outcome may be unknown, but this bet was not sent.
      throw new ProblemError(LOG_REFUSALS.no_leader, { cause });
    });
  }

  #unknownGame(command: Command) {
    if (command.type === "placeBet" && command.gameId <= this.#games) return undefined;
    if (!this.#machine.isRebuilding) this.#games = this.#machine.book.totals().games;
    if (command.type === "placeBet") return command.gameId > this.#games ? command.gameId : undefined;
    if (command.type !== "placeMultiple") return undefined;
    return command.legs
      .flatMap(({ picks, place }) => [...picks, ...(place ? [place] : [])])
      .find(({ gameId }) => gameId > this.#games)?.gameId;
  }

  /** New times would open a closed game, and a bet could get in before its suspension. */
  async #beforeRescheduling(id: GameId, deadline: Deadline): Promise<void> {
    await this.#gateway.barrier(deadline);
    if (!this.#stands || unlessArchived(() => this.#machine.book.game(id))?.status !== "closed") return;
    throw new ProblemError({
      ...rejectionProblem({ code: "wrong_status", gameStatus: "closed" }),
      detail: "New times would open this closed game, so end the emergency stop first.",
    });
  }

  /** The book may ignore a second suspension. So the record names the market as somebody else's, and the end leaves it. */
  async #beforeSuspension(
    command: Extract<Command, { readonly type: "suspendGame" | "changeFixture" }>,
    deadline: Deadline,
  ): Promise<void> {
    if (!this.#stands) return;
    await this.#gateway.barrier(deadline);
    const [list, id] =
      command.type === "suspendGame"
        ? (["games", command.gameId] as const)
        : (["fixtures", command.fixtureId] as const);
    const { book } = this.#machine;
    const found = unlessArchived(() =>
      command.type === "suspendGame" ? book.game(command.gameId) : book.fixture(command.fixtureId),
    );
    if (found === undefined) return;
    await this.#mustWrite((stop) => {
      const earlier = stop?.earlier ?? { fixtures: [], games: [] };
      if (stop === undefined || earlier[list].includes(id)) return stop;
      return { ...stop, earlier: { ...earlier, [list]: [...earlier[list], id].slice(-RESUMED_MAX) } };
    });
  }

  /** The record names what staff have resumed, or the next sweep would suspend it again. */
  async #beforeResumption(command: Resumption, deadline: Deadline): Promise<void> {
    await this.#gateway.barrier(deadline);
    if (!this.#stands) return;
    if (command.type === "changeFixture" && command.byFeed === true)
      return await this.#takeFromFeed(command.fixtureId);
    if (command.byKey === true) {
      const detail = "The emergency stop stands, so only staff who are signed in can resume a market.";
      throw new ProblemError({ code: "taken_over", detail });
    }
    const { book } = this.#machine;
    const [list, found] =
      command.type === "resumeGame"
        ? (["games", unlessArchived(() => book.game(command.gameId))] as const)
        : (["fixtures", unlessArchived(() => book.fixture(command.fixtureId))] as const);
    // The book refuses an unknown id, and a later market will get it.
    if (found === undefined) return;
    const { id } = found;
    await this.#mustWrite((stop) =>
      stop === undefined || stop[list].includes(id)
        ? stop
        : { ...stop, [list]: [...stop[list], id].slice(-RESUMED_MAX) },
    );
  }

  /** A feed can lift only its own suspension. The stop takes that over first, so the match is never open. */
  async #takeFromFeed(fixtureId: number): Promise<void> {
    const fixture = unlessArchived(() => this.#machine.book.fixture(fixtureId));
    if (fixture?.suspension === undefined || fixture.feed?.stop === undefined) return;
    if (this.#stop?.fixtures.includes(fixtureId) !== true)
      await this.#change({ fixtures: [fixture], games: [] }, "suspended", { actor: SYSTEM }, this.reason);
  }

  /** What shows one of the stop's reasons. Any other reason is somebody else's suspension. */
  #held(offered = offeredIn(this.#machine.book, UNFINISHED)): Offered {
    const { reasons = [], earlier } = this.#stop ?? {};
    const { fixtures, games } = showing(offered, reasons);
    return {
      fixtures: fixtures.filter(({ id }) => earlier?.fixtures.includes(id) !== true),
      games: games.filter(({ id }) => earlier?.games.includes(id) !== true),
    };
  }

  /** On return, everything is suspended that this replica had at the call. */
  async #sweep(): Promise<void> {
    // A sweep that is under way may have missed the latest entries.
    await this.#sweeping?.catch(() => undefined);
    if (this.#sweeping === undefined && this.#isChanged) {
      this.#isChanged = false;
      this.#sweeping = this.#suspendNew().finally(() => (this.#sweeping = undefined));
      this.#sweeping.catch(() => (this.#isChanged = true));
    }
    await this.#sweeping;
  }

  async #suspendNew(): Promise<void> {
    const stop = this.#stop;
    if (stop === undefined || stop.isEnding === true) return;
    const offered = offeredIn(this.#machine.book, UNFINISHED);
    const [resumedFixtures, resumedGames] = [new Set(stop.fixtures), new Set(stop.games)];
    // New times open a market although its fixture is suspended.
    const reopened = new Set(
      openMarketsIn(this.#machine.book).flatMap(({ id, fixtureId }) =>
        resumedGames.has(id) ? [] : fixtureId,
      ),
    );
    const fixtures = offered.fixtures.filter(
      ({ id, suspension }) => !resumedFixtures.has(id) && (suspension === undefined || reopened.has(id)),
    );
    // A person's suspension keeps its reason, or the end of the stop would lift it.
    const ofPersons = fixtures.filter(({ suspension, feed }) => suspension && feed?.stop === undefined);
    for (const fixture of ofPersons)
      await this.#change(
        { fixtures: [fixture], games: [] },
        "suspended",
        { actor: SYSTEM },
        fixture.suspension?.reason,
      );
    const games = offered.games.filter(({ id, status, reason = "" }) => {
      const isHeld = status === "suspended" && (stop.reasons.includes(reason) || this.#secured.has(id));
      return !isHeld && !resumedGames.has(id);
    });
    const rest = fixtures.filter((fixture) => !ofPersons.includes(fixture));
    await this.#change({ fixtures: rest, games }, "suspended", { actor: SYSTEM }, stop.reasons.at(-1));
    for (const { id } of games) this.#secured.add(id);
  }

  /** The book refuses only what has ended meanwhile, and that takes no bets either. */
  async #change(
    { fixtures, games }: Offered,
    to: "suspended" | "open",
    author: Author,
    reason?: string,
  ): Promise<void> {
    const shared = { ...author, ...(reason !== undefined && { reason }) };
    const type = to === "open" ? "resumeGame" : "suspendGame";
    const commands: Command[] = [
      ...fixtures.map(({ id }) => ({ type: "changeFixture", fixtureId: id, to, ...shared }) as const),
      ...games.map(({ id }) => ({ type, gameId: id, ...shared }) as const),
    ];
    while (commands.length > 0)
      await Promise.all(commands.splice(0, BATCH).map((one) => this.#gateway.submitUnwatched(one)));
  }

  async #mustWrite(change: (stop: StopRecord | undefined) => StopRecord | undefined): Promise<void> {
    if (!(await this.#write(change))) throw new ProblemError(LOG_REFUSALS.overloaded);
  }

  /** Tries again if another node has changed the record meanwhile. @returns whether the book has the change */
  async #write(change: (stop: StopRecord | undefined) => StopRecord | undefined): Promise<boolean> {
    for (let tries = 0; tries < WRITES_MAX; tries++) {
      const stop = this.#stop;
      const next = change(stop);
      if (next === stop) return true;
      const record = { cluster: this.#clusterId, name: NAME, ifIndex: this.#known?.index ?? 0 };
      const text = next === undefined ? "" : JSON.stringify(next);
      const command = { type: "putRecord", actor: SYSTEM, ...record, text } as const;
      const { outcome } = await this.#gateway.submitUnwatched<"putRecord">(command, new Deadline());
      if (outcome.status !== "accepted") return false;
      if (outcome.changed) return true;
    }
    return false;
  }
}

function showing({ fixtures, games }: Offered, reasons: readonly string[]): Offered {
  return {
    fixtures: fixtures.filter(({ suspension }) => reasons.some((one) => one === suspension?.reason)),
    games: games.filter(
      ({ status, reason }) => status === "suspended" && reasons.some((one) => one === reason),
    ),
  };
}

/** What is archived is over. */
function unlessArchived<View>(read: () => View): View | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ArchiveError) return undefined;
    throw error;
  }
}

type Resumption = Extract<Command, { readonly type: "resumeGame" | "changeFixture" }>;

function isResumption(command: Command): command is Resumption {
  return command.type === "resumeGame" || (command.type === "changeFixture" && command.to === "open");
}
