// Serves the pages that name the markets they show. A page gets their prices as one message an interval, joined from
// parts that were encoded once. Other news of these markets is sent at once. Each page's messages keep the order of the
// log.
import type { OddsChanged } from "@quorumbook/betting-core";
import { priceToWire } from "../contract/odds.ts";
import type { PublicItem } from "../replication/feed/event-feed.ts";
import type { ConflationClock } from "./conflation.ts";
import { publicText } from "./messages.ts";
import { INTERVAL_MS_MIN, OddsInterval } from "./odds-interval.ts";
import { Pace } from "./pace.ts";

/** A message costs a system call at the node and two at the entry point, so this decides how many pages a core serves. */
export const SHOWN_INTERVAL_MS = 1_000;
/** This many pages are served in one turn, which takes a few milliseconds. Then bets and heartbeats get theirs. */
const PAGES_PER_TURN = 128;

export interface Page {
  send(text: string): void;
}

export interface Shown {
  readonly games: readonly number[];
  /** The page gets these games as `oddsChanged`, with caps and stakes, instead of in `prices`. */
  readonly inFull: readonly number[];
}

/** An item of the public stream. Each of its two forms is encoded for the first page that needs it. */
class Change {
  /** Changes are numbered in the order of the log. */
  readonly number: number;
  readonly item: PublicItem;
  /** The market whose odds changed, or undefined for any other change. */
  readonly priceOf: Market | undefined;
  #text: string | undefined;
  #part: string | undefined;

  constructor(number: number, item: PublicItem, priceOf?: Market, text?: string) {
    this.#text = text;
    this.priceOf = priceOf;
    this.number = number;
    this.item = item;
  }

  get text(): string {
    return (this.#text ??= publicText(this.item));
  }

  /** The change as one entry of a `prices` message. */
  get part(): string {
    const { gameId, version, odds } = this.item.event as OddsChanged;
    return (this.#part ??= JSON.stringify([gameId, version, ...odds.map((each) => priceToWire(each))]));
  }
}

interface Market {
  readonly id: number;
  readonly viewers: Set<Viewer>;
  readonly inFull: Set<Viewer>;
  /** The market's newest change of odds. */
  price: Change | undefined;
}

interface Viewer {
  readonly page: Page;
  readonly markets: readonly Market[];
  /** The page has all changes up to this number. */
  servedUpTo: number;
  /** Pending changes of the page's own markets, other than prices and those that every page gets. */
  own: Change[];
}

export class Audience {
  readonly #clock: ConflationClock;
  readonly #onError: (error: unknown) => void;
  readonly #viewers = new Map<Page, Viewer>();
  /** The markets that at least one page shows, by id. */
  readonly #markets = new Map<number, Market>();
  #changes = 0;
  /** Changes for everybody that some pages still lack, oldest first. */
  #shared: Change[] = [];
  readonly #urgent = new Set<Viewer>();
  /** The pages that the current round has not reached. */
  #round: Viewer[] = [];
  /** The number of the newest change when the current round began. */
  #roundUpTo = 0;
  readonly #movedInFull = new Set<Market>();
  readonly #rounds: Pace;
  readonly #fullRounds: Pace;
  readonly #fullInterval = new OddsInterval();
  #isServing = false;

  constructor(clock: ConflationClock, onError: (error: unknown) => void) {
    this.#clock = clock;
    this.#onError = onError;
    this.#rounds = new Pace(clock, SHOWN_INTERVAL_MS, () => this.#beginRound());
    this.#fullRounds = new Pace(clock, INTERVAL_MS_MIN, () => this.#hurryMovedInFull());
  }

  get isEmpty(): boolean {
    return this.#viewers.size === 0;
  }

  /** Replaces what the page shows. It first gets what is pending for its earlier markets. */
  join(page: Page, { games, inFull }: Shown): void {
    const before = this.#viewers.get(page);
    if (before !== undefined) this.#serve(before);
    this.leave(page);
    const markets = [...new Set([...games, ...inFull])].map((id) => this.#marketOf(id));
    const viewer: Viewer = { page, markets, servedUpTo: this.#changes, own: [] };
    for (const { viewers } of markets) viewers.add(viewer);
    for (const id of inFull) this.#marketOf(id).inFull.add(viewer);
    this.#viewers.set(page, viewer);
  }

  leave(page: Page): void {
    const viewer = this.#viewers.get(page);
    if (viewer === undefined) return;
    this.#viewers.delete(page);
    viewer.servedUpTo = Number.POSITIVE_INFINITY;
    for (const market of viewer.markets) {
      market.viewers.delete(viewer);
      market.inFull.delete(viewer);
      if (market.viewers.size === 0) this.#markets.delete(market.id);
    }
  }

  /** Takes an item of the public stream. @param about the markets whose pages need it at once */
  add(item: PublicItem, about: readonly number[]): void {
    if (item.event.type === "oddsChanged") {
      this.#addPrice(item, item.event.gameId);
      return;
    }
    const change = new Change(++this.#changes, item);
    const isShared = isForEverybody(item);
    for (const id of about) {
      for (const viewer of this.#markets.get(id)?.viewers ?? []) {
        if (!isShared && viewer.own.at(-1) !== change) viewer.own.push(change);
        this.#urgent.add(viewer);
      }
    }
    this.#serveSoon();
    if (!isShared) return;
    this.#shared.push(change);
    this.#rounds.request();
  }

  /** Sends a text of its own, instead of the item's, to the pages that show this market. */
  addText(item: PublicItem, gameId: number, text: string): void {
    const change = new Change(++this.#changes, item, undefined, text);
    for (const viewer of this.#markets.get(gameId)?.viewers ?? []) {
      viewer.own.push(change);
      this.#urgent.add(viewer);
    }
    this.#serveSoon();
  }

  /** Forgets what is pending, because all pages start over. */
  reset(): void {
    this.#rounds.cancel();
    this.#fullRounds.cancel();
    this.#shared = [];
    for (const viewer of this.#viewers.values()) {
      viewer.servedUpTo = this.#changes;
      viewer.own = [];
    }
  }

  #marketOf(id: number): Market {
    const market = this.#markets.get(id) ?? { id, viewers: new Set(), inFull: new Set(), price: undefined };
    this.#markets.set(id, market);
    return market;
  }

  #addPrice(item: PublicItem, gameId: number): void {
    const market = this.#markets.get(gameId);
    if (market === undefined) return;
    market.price = new Change(++this.#changes, item, market);
    this.#rounds.request();
    if (market.inFull.size === 0) return;
    this.#fullInterval.countChange(gameId, this.#clock.now());
    this.#movedInFull.add(market);
    this.#fullRounds.request();
  }

  #hurryMovedInFull(): void {
    for (const { inFull } of this.#movedInFull) for (const viewer of inFull) this.#urgent.add(viewer);
    this.#movedInFull.clear();
    this.#fullRounds.intervalMs = this.#fullInterval.after(this.#urgent.size, this.#clock.now());
    this.#serveSoon();
  }

  /** A node that cannot keep the interval finishes one round before it begins the next. */
  #beginRound(): void {
    if (this.#round.length > 0) {
      this.#rounds.request();
      return;
    }
    this.#shared = this.#shared.filter(({ number }) => number > this.#roundUpTo);
    this.#roundUpTo = this.#changes;
    this.#round = [...this.#viewers.values()];
    this.#serveSoon();
  }

  /** Pages are served after the entry, so that all its messages leave in one packet. */
  #serveSoon(): void {
    if (this.#isServing || this.#urgent.size + this.#round.length === 0) return;
    this.#isServing = true;
    setImmediate(() => {
      this.#isServing = false;
      try {
        this.#serveSome();
      } catch (error) {
        this.#onError(error);
      }
      this.#serveSoon();
    });
  }

  /** Urgent pages come first. The round always gets an eighth of the turn, so that busy bet slips cannot stop it. */
  #serveSome(): void {
    let left = PAGES_PER_TURN;
    for (const viewer of this.#urgent) {
      if (--left < PAGES_PER_TURN / 8) break;
      this.#urgent.delete(viewer);
      this.#serve(viewer);
    }
    for (const viewer of this.#round.splice(-left)) this.#serve(viewer);
  }

  #serve(viewer: Viewer): void {
    const { page, markets, servedUpTo, own } = viewer;
    if (servedUpTo >= this.#changes) return;
    const served = this.#shared.findLastIndex(({ number }) => number <= servedUpTo) + 1;
    const changes = own.concat(this.#shared.slice(served));
    for (const { price } of markets)
      if (price !== undefined && price.number > servedUpTo) changes.push(price);
    viewer.servedUpTo = this.#changes;
    viewer.own = [];
    changes.sort((one, other) => one.number - other.number);
    let parts = "";
    for (const [at, change] of changes.entries()) {
      if (!isBrief(change, viewer)) {
        page.send(change.text);
        continue;
      }
      parts += parts === "" ? change.part : `,${change.part}`;
      if (isBrief(changes[at + 1], viewer)) continue;
      page.send(`{"type":"prices","index":${change.item.index},"games":[${parts}]}`);
      parts = "";
    }
  }
}

function isBrief(change: Change | undefined, viewer: Viewer): boolean {
  return change?.priceOf?.inFull.has(viewer) === false;
}

/**
 * Whether every page needs the item, whatever markets it shows. Lists show fixtures and games without a fixture, and a
 * withdrawal changes open bets.
 */
export function isForEverybody({ event, isStandalone }: PublicItem): boolean {
  return event.type === "fixtureChanged" || event.type === "outcomeWithdrawn" || isStandalone === true;
}
