// Watches the stops of one node's book, entry by entry, through whatever elections and restores there are.
import type { Applied, Book, Command, GameId, StopCause, StopView } from "@quorumbook/betting-core";
import { demand } from "../laws.ts";

/** These take a stake, or pay a cash-out. Other commands can place a bet too, as a correction of its odds. */
const OF_CUSTOMERS = /^(?:place|request|cashOut)/;

/** The causes that somebody must end, and the commands that may. The others follow from facts, and end with them. */
const MAY_END: Partial<Record<StopCause, (command: Command, stop: StopView) => boolean>> = {
  staff: isResume,
  nonRunner: isResume,
  freeze: (command) => isResume(command) || command.type === "releaseFreeze",
  restore: (command) => isResume(command) || "afterRestore" in command,
  emergency: (command) => command.type === "endEmergencyStop" || (isResume(command) && !("byKey" in command)),
  feed: (command, { owner }) =>
    isResume(command) ||
    // Another feed that takes the lead inherits the stop.
    command.type === "putFixture" ||
    (command.type === "changeFixture" && command.byFeed === true && (command.feed ?? owner) === owner),
};

export class StopWatch {
  readonly #book: Book;
  /** The markets that had a stop after the last entry. */
  readonly #stopped = new Map<GameId, readonly StopView[]>();

  /** The book may come from a snapshot. */
  constructor(book: Book) {
    this.#book = book;
    const newest = book.games({ limit: 1 }).items[0]?.id ?? 0;
    for (let id = 1; id <= newest; id++) this.#note(id as GameId);
  }

  applied(command: Command, applied: Applied): void {
    if (applied.replayed) return;
    if (OF_CUSTOMERS.test(command.type) || command.type === "expire") this.#checkTrade(command, applied);
    if (command.type === "placeBet") return;
    for (const event of applied.events) if (event.type === "gameSuspended") this.#note(event.gameId, true);
    for (const [id, before] of this.#stopped) this.#checkEnds(command, id, before, this.#note(id));
  }

  #checkTrade(command: Command, { outcome, events }: Applied): void {
    const book = this.#book;
    const traded = events.flatMap((event): readonly GameId[] => {
      if (event.type === "betPlaced") return [event.bet.gameId];
      if (event.type !== "multiplePlaced") return [];
      const { legs = [] } = book.multiples.get(event.multipleId) ?? {};
      return legs.flatMap(({ picks }) => picks.map(({ gameId }) => gameId));
    });
    if (command.type === "cashOut" && outcome.status === "accepted")
      traded.push(book.bet(command.betId)!.gameId);
    for (const id of traded) {
      const causes = book.stops.ofGame(id).map(({ cause }) => cause);
      demand(
        "no bet under a stop",
        causes.length === 0,
        `${command.type} passes ${causes.join(", ")} on game ${id}`,
      );
    }
    if (command.type !== "placeBet" || outcome.status !== "rejected") return;
    const { rejection } = outcome;
    if (rejection.code === "betting_closed" && rejection.gameStatus === "suspended")
      demand(
        "no bet under a stop",
        book.stops.ofGame(command.gameId).length > 0,
        `game ${command.gameId} is suspended, and has no stop`,
      );
  }

  #checkEnds(command: Command, id: GameId, before: readonly StopView[], after: readonly StopView[]): void {
    const stays = ({ cause, owner }: StopView): boolean =>
      after.some((stop) => stop.cause === cause && (cause === "emergency" || stop.owner === owner));
    for (const stop of before) {
      if (stays(stop) || MAY_END[stop.cause]?.(command, stop) !== false) continue;
      const status = this.#book.game(id)?.status;
      demand(
        "own stops",
        status !== "open" && status !== "suspended",
        `${command.type} has ended the stop of ${stop.owner} (${stop.cause}) on game ${id}`,
      );
    }
  }

  /** @param keepsKnown leaves the earlier stops of a market, for the comparison */
  #note(id: GameId, keepsKnown = false): readonly StopView[] {
    const known = keepsKnown ? this.#stopped.get(id) : undefined;
    const stops = known ?? this.#book.stops.ofGame(id);
    if (stops.length === 0) this.#stopped.delete(id);
    else this.#stopped.set(id, stops);
    return stops;
  }
}

function isResume(command: Command): boolean {
  if ("afterRestore" in command || "byFeed" in command) return false;
  return command.type === "resumeGame" || (command.type === "changeFixture" && command.to === "open");
}
