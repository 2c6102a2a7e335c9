// The games that the page has read or received. Messages may arrive twice, or late on one of the two streams. Prices
// and status each keep the version that they hold from, and nothing older replaces them.
import { type ReadonlySignal, type Signal, computed, signal } from "@preact/signals";
import type {
  BetGame,
  Game,
  GameStatus,
  Outcome,
  OutcomePrice,
  PublicMessage,
  ShownMessage,
} from "@quorumbook/client";

type Direction = "up" | "down";

/** The last movement of an outcome's odds that happened while the reader could see it. */
export interface Move {
  readonly direction: Direction;
  /** Local milliseconds. */
  readonly at: number;
}

export interface LiveOutcome extends Outcome {
  readonly move: Move | null;
}

export interface LiveGame extends Omit<Game, "outcomes"> {
  readonly outcomes: readonly LiveOutcome[];
  readonly pricesVersion: number;
  readonly statusVersion: number;
}

/** What lists sort and filter by. Changes seldom, while odds change all the time. */
export type CatalogEntry = Pick<
  Game,
  "id" | "question" | "category" | "status" | "fixtureId" | "startsAt" | "closesAt" | "strategy"
>;

type GameMessage = Exclude<PublicMessage, { type: "fixtureChanged" }> | ShownMessage;
type Result = Pick<Game, "winner" | "winners" | "push" | "grades" | "reason" | "stopCause">;

/** Whether the game takes bets, or will again when it is resumed. */
export function isOnOffer({ status }: Pick<Game, "status">): boolean {
  return status === "open" || status === "suspended";
}

export class GamesStore {
  readonly #games = new Map<number, Signal<LiveGame>>();
  readonly #catalog = new Map<number, CatalogEntry>();
  readonly #catalogChanges = signal(0);
  /** The newest version that a message named, of each game that was not known then. */
  readonly #missed = new Map<number, number>();
  /** By game: a signal that never changes. It only notices when it has subscribers. */
  readonly #markers = new Map<number, Signal<number>>();
  readonly #shown = new Set<number>();
  /** Called when `shown` changes, possibly while a component is drawn. */
  onShownChanged: () => void = () => undefined;
  /** Called when a game must be read again, because the messages alone do not give its state. */
  onIncomplete: (gameId: number) => void = () => undefined;

  /** Newest first. */
  readonly catalog: ReadonlySignal<readonly CatalogEntry[]> = computed(() => {
    void this.#catalogChanges.value;
    return [...this.#catalog.values()].sort((a, b) => b.id - a.id);
  });

  /** The games that a mounted component has asked `find` for. The event stream follows these. */
  shown(): number[] {
    return [...this.#shown];
  }

  /** Reads the game and subscribes to it, even if it is not in the store yet. */
  find(gameId: number): ReadonlySignal<LiveGame> | undefined {
    void this.#markerOf(gameId).value;
    const known = this.#games.get(gameId);
    if (!known) void this.#catalogChanges.value;
    return known;
  }

  /** Reads the game without subscribing. */
  peek(gameId: number): LiveGame | undefined {
    return this.#games.get(gameId)?.peek();
  }

  apply(message: GameMessage): void {
    if ("gameId" in message && !this.#games.has(message.gameId)) {
      this.#missed.set(message.gameId, message.version);
      return;
    }
    switch (message.type) {
      case "prices":
        for (const [gameId, version, ...odds] of message.games) this.#repriceBriefly(gameId, version, odds);
        break;
      case "games":
      case "snapshot":
        for (const game of message.games) this.put(game);
        break;
      case "gameCreated":
        this.put(message.game);
        break;
      case "oddsChanged":
        this.#reprice(message.gameId, message, message.replay !== true);
        break;
      case "gameSuspended":
        this.#transition(message.gameId, message.version, "suspended", message.outcomes, message);
        break;
      case "gameResumed":
        this.#transition(message.gameId, message.version, "open", message.outcomes);
        break;
      case "gameClosed":
        this.#transition(message.gameId, message.version, "closed", message.outcomes);
        break;
      case "gameVoided":
        this.#transition(message.gameId, message.version, "voided", message.outcomes);
        break;
      case "outcomeWithdrawn":
        this.#withdraw(message.gameId, message.outcome);
        break;
      case "gameSettled":
        this.#transition(message.gameId, message.version, "settled", undefined, message);
        // The message does not say whether the house drew the result.
        if (this.peek(message.gameId)?.category === "virtual") this.onIncomplete(message.gameId);
        break;
      default:
        message satisfies never;
    }
  }

  /** Stores a whole game, unless a newer state is stored. */
  put(game: Game): void {
    const known = this.#games.get(game.id);
    if (!known) {
      this.#games.set(game.id, signal(asLive(game)));
      this.#updateCatalog(game);
      // It changed while the answer was on its way.
      if (game.version < (this.#missed.get(game.id) ?? 0)) this.onIncomplete(game.id);
      this.#missed.delete(game.id);
      return;
    }
    const before = known.peek();
    if (game.version < before.statusVersion && game.version < before.pricesVersion) return;
    const prices = game.version >= before.pricesVersion ? mergeWithEarlier(asLive(game), before) : before;
    const words = game.version >= before.statusVersion ? game : before;
    known.value = {
      ...words,
      outcomes: prices.outcomes,
      totalStaked: prices.totalStaked,
      ...(prices.priceVersion !== undefined && { priceVersion: prices.priceVersion }),
      version: Math.max(game.version, before.version),
      pricesVersion: prices.pricesVersion,
      statusVersion: Math.max(game.version, before.statusVersion),
    };
    this.#updateCatalog(known.peek());
  }

  /** Stores the prices from the answer to the user's bet. */
  applyBet(game: BetGame): void {
    this.#reprice(game.id, game, true);
  }

  #markerOf(gameId: number): Signal<number> {
    const notice = (isShown: boolean) => (): void => {
      if (isShown) this.#shown.add(gameId);
      else this.#shown.delete(gameId);
      this.onShownChanged();
    };
    const marker =
      this.#markers.get(gameId) ?? signal(gameId, { watched: notice(true), unwatched: notice(false) });
    this.#markers.set(gameId, marker);
    return marker;
  }

  /** Caps and stakes stay as they were. They come with the whole game when it is picked. */
  #repriceBriefly(gameId: number, version: number, odds: readonly (number | null)[]): void {
    const outcomes = this.peek(gameId)?.outcomes.map((outcome, at) => ({
      ...outcome,
      odds: odds[at] ?? null,
    }));
    if (outcomes) this.#reprice(gameId, { version, outcomes }, true);
  }

  #reprice(
    gameId: number,
    change: {
      version: number;
      outcomes: readonly OutcomePrice[];
      totalStaked?: number;
      priceVersion?: number;
      pricedBy?: "model" | "hand";
    },
    seen: boolean,
  ): void {
    const known = this.#games.get(gameId);
    if (!known) return;
    const before = known.peek();
    if (change.version <= before.pricesVersion) return;
    const outcomes = before.outcomes.map((outcome): LiveOutcome => {
      const price = change.outcomes.find((candidate) => candidate.key === outcome.key);
      if (!price) return outcome;
      const move = seen ? moveOf(outcome, price) : null;
      return { ...outcome, odds: price.odds, cap: price.cap, staked: price.staked, move };
    });
    const totalStaked = change.totalStaked ?? outcomes.reduce((sum, outcome) => sum + outcome.staked, 0);
    known.value = {
      ...before,
      outcomes,
      totalStaked,
      version: Math.max(before.version, change.version),
      pricesVersion: change.version,
      ...(change.pricedBy && { pricedBy: change.pricedBy }),
      ...(change.priceVersion !== undefined && { priceVersion: change.priceVersion }),
    };
  }

  #transition(
    gameId: number,
    version: number,
    status: GameStatus,
    prices: readonly OutcomePrice[] | undefined,
    { winner, winners, push, grades, reason, stopCause }: Result = {},
  ): void {
    const known = this.#games.get(gameId);
    if (!known) return;
    const before = known.peek();
    if (version <= before.statusVersion) return;
    known.value = {
      ...withoutResult(before),
      status,
      version: Math.max(before.version, version),
      statusVersion: version,
      ...(winner === undefined ? {} : { winner }),
      ...(winners === undefined ? {} : { winners }),
      ...(push === undefined ? {} : { push }),
      ...(grades === undefined ? {} : { grades }),
      ...(reason === undefined ? {} : { reason }),
      ...(stopCause === undefined ? {} : { stopCause }),
    };
    if (prices) this.#reprice(gameId, { version, outcomes: prices }, false);
    this.#updateCatalog(known.peek());
    // A game that was first seen while it took no bets showed caps of 0; the message of its resumption has none.
    if (status === "open" && !prices && before.outcomes.every((outcome) => outcome.cap === 0)) {
      this.onIncomplete(gameId);
    }
  }

  #withdraw(gameId: number, key: string): void {
    const known = this.#games.get(gameId);
    if (!known) return;
    const before = known.peek();
    const outcomes = before.outcomes.map((outcome) => (outcome.key === key ? withdrawn(outcome) : outcome));
    known.value = { ...before, outcomes };
    // The message does not name the deduction.
    this.onIncomplete(gameId);
  }

  #updateCatalog(game: CatalogEntry): void {
    const listed = this.#catalog.get(game.id);
    if (
      listed?.status === game.status &&
      listed.startsAt === game.startsAt &&
      listed.closesAt === game.closesAt
    )
      return;
    this.#catalog.set(game.id, game);
    this.#catalogChanges.value = this.#catalogChanges.peek() + 1;
  }
}

function asLive(game: Game): LiveGame {
  const outcomes = game.outcomes.map((outcome) => ({ ...outcome, move: null }));
  return { ...game, outcomes, pricesVersion: game.version, statusVersion: game.version };
}

function withdrawn(outcome: LiveOutcome): LiveOutcome {
  return { ...outcome, odds: null, cap: 0, withdrawn: true };
}

/** Keeps movements and withdrawals: a game that was read just before a withdrawal may arrive after its message. */
function mergeWithEarlier(game: LiveGame, before: LiveGame): LiveGame {
  const outcomes = game.outcomes.map((outcome, position) => {
    const earlier = before.outcomes[position] ?? outcome;
    return earlier.withdrawn ? withdrawn(outcome) : { ...outcome, move: moveOf(earlier, outcome) };
  });
  return { ...game, outcomes };
}

/** Drops the result and the reason of a suspension, which belong to the old status. */
function withoutResult(game: LiveGame): LiveGame {
  const bare: { -readonly [Field in keyof LiveGame]: LiveGame[Field] } = { ...game };
  delete bare.winner;
  delete bare.winners;
  delete bare.push;
  delete bare.grades;
  delete bare.reason;
  delete bare.stopCause;
  delete bare.drawnByHouse;
  return bare;
}

function moveOf(before: LiveOutcome, now: OutcomePrice): Move | null {
  if (before.odds === null || now.odds === null || before.odds === now.odds) return before.move;
  return { direction: now.odds > before.odds ? "up" : "down", at: Date.now() };
}
