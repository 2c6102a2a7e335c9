// Sends the games that one connection follows: first a snapshot or what the client missed, then every message.
import { messageText } from "../contract/message-text.ts";
import type { ShowMessage, SubscribeMessage } from "./socket-messages.ts";
import type { PublicItem } from "../replication/feed/event-feed.ts";
import { isForEverybody, type Shown } from "./audience.ts";
import { gamesSnapshot, wholeGames } from "./games-snapshot.ts";
import { type LongAnswer, manyMessages } from "./long-answer.ts";
import { asReplay, publicText } from "./messages.ts";
import type { Outbox } from "./outbox.ts";
import type { Session, SessionContext } from "./session.ts";

type Games = SubscribeMessage["games"];

/** No feed can replay from this index, so the client gets a snapshot. */
const FROM_SNAPSHOT = Number.POSITIVE_INFINITY;

export class PublicStream {
  readonly #session: Session;
  readonly #outbox: Outbox;
  readonly #context: SessionContext;
  /** At most one of these two is set. */
  #following: Games | undefined;
  #shown: Shown | undefined;
  /** If this is false, snapshots are empty. They then only signal that the client must read its lists again. */
  #wantsSnapshot = true;
  /** The client's last request. In a private book it waits while the connection is not signed in. */
  #request: SubscribeMessage | ShowMessage | undefined;
  #isWaiting = false;
  /** Events up to this index are in the client's snapshot or replay. */
  floor = 0;

  constructor(session: Session, outbox: Outbox, context: SessionContext) {
    this.#session = session;
    this.#outbox = outbox;
    this.#context = context;
  }

  /** Clients subscribe before they sign in, so a private book lets the request wait, and does not refuse it. */
  request(message: SubscribeMessage | ShowMessage): void {
    this.#request = message;
    this.#isWaiting = !this.#session.mayReadBook;
    if (this.#isWaiting) this.#leave();
    else if (message.type === "show") this.#show(message);
    else this.#begin(message);
  }

  /** Pauses or continues the stream. Call it when the connection's user or the book's privacy has changed. */
  followAccess(): void {
    if (this.#request === undefined || this.#isWaiting !== this.#session.mayReadBook) return;
    this.request(this.#isWaiting ? this.#request : { ...this.#request, from: FROM_SNAPSHOT });
  }

  /** Replaces the subscription. With `from`, replays what came after that index if the feed still has it. */
  #begin({ games, from, snapshot = true }: SubscribeMessage): void {
    const { services, broadcaster } = this.#context;
    const index = services.gateway.index;
    this.#leave();
    this.#following = games;
    this.#wantsSnapshot = snapshot;
    // "open" differs from "all" only in its snapshot.
    broadcaster.subscriptions.follow(this.#session, games === "open" ? "all" : games);
    this.#outbox.send(messageText({ type: "subscribed", games, index }));
    const missed = from === undefined || from > index ? undefined : broadcaster.feed.publicSince(from);
    if (missed === undefined) this.#sendSnapshot(games);
    else this.#outbox.send(replay(games, missed));
    this.floor = index;
  }

  /**
   * Replaces the subscription, or the markets that the page shows. The page gets the whole state of each market that is
   * new to it, unless it holds that version already. `from` counts only in its first `show`.
   */
  #show({ games, inFull = [], held = [], from }: ShowMessage): void {
    const { services, broadcaster } = this.#context;
    const before = this.#shown;
    if (before === undefined) this.#leave();
    this.#shown = { games, inFull };
    broadcaster.audience.join(this.#outbox, this.#shown);
    if (before === undefined && from !== undefined) this.#replayShared(from);
    const [known, knownInFull] = [new Set(before?.games), new Set(before?.inFull)];
    // A market in full is always sent, because brief prices raise a page's version without its caps and stakes.
    const versions = new Map(held.filter(([id]) => !inFull.includes(id)));
    const fresh = [...games.filter((id) => !known.has(id)), ...inFull].filter((id) => !knownInFull.has(id));
    this.#outbox.send(wholeGames(services.machine.book, fresh, services.gateway.index, versions));
  }

  /** An empty snapshot tells the page to read its lists again. */
  #replayShared(from: number): void {
    const { services, broadcaster } = this.#context;
    const { index } = services.gateway;
    const missed = from > index ? undefined : broadcaster.feed.publicSince(from);
    if (missed === undefined) {
      this.#outbox.send(gamesSnapshot(services.machine.book, [], index));
      return;
    }
    const shown = new Set(this.#shown?.games);
    const isBesideShown = ({ game }: PublicItem): boolean =>
      game?.fixtureId !== undefined &&
      services.machine.book.fixture(game.fixtureId)?.gameIds.some((id) => shown.has(id)) === true;
    const items = missed.filter((item) => isForEverybody(item) || isBesideShown(item));
    if (items.length > 0) this.#outbox.send(manyMessages(items, (item) => asReplay(publicText(item))));
  }

  #sendSnapshot(games: Games): void {
    const { services, broadcaster } = this.#context;
    const index = typeof games === "string" ? broadcaster.feed.lastPublicIndex : services.gateway.index;
    this.#outbox.send(gamesSnapshot(services.machine.book, this.#wantsSnapshot ? games : [], index));
  }

  /** The book was replaced: the client gets the new state of what it follows. */
  startOver(): void {
    this.followAccess();
    if (this.#shown !== undefined) {
      const { machine, gateway } = this.#context.services;
      const { games, inFull } = this.#shown;
      this.#outbox.send(gamesSnapshot(machine.book, [], gateway.index));
      this.#outbox.send(wholeGames(machine.book, [...games, ...inFull], gateway.index));
    }
    if (this.#following === undefined) return;
    this.#sendSnapshot(this.#following);
    this.floor = this.#context.services.gateway.index;
  }

  stop(): void {
    this.#request = undefined;
    this.#leave();
  }

  #leave(): void {
    this.#following = undefined;
    this.#shown = undefined;
    this.#context.broadcaster.audience.leave(this.#outbox);
    this.#context.broadcaster.subscriptions.unfollow(this.#session);
  }
}

/** Followers of some games get only those games, and all fixtures. */
function replay(games: Games, missed: readonly PublicItem[]): LongAnswer {
  const wanted = typeof games === "string" ? undefined : new Set(games);
  const items = missed.filter(
    ({ event }) =>
      wanted === undefined ||
      event.type === "fixtureChanged" ||
      (event.type !== "gameCreated" && wanted.has(event.gameId)),
  );
  return manyMessages(items, (item) => asReplay(publicText(item)));
}
