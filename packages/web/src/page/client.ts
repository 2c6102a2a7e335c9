// Creates the stores, and gives them the browser's clock, storage, network and randomness. `sync.ts` keeps them current.
import { computed, effect, signal, untracked } from "@preact/signals";
import {
  Commands,
  type Limits,
  networkProblem,
  newKey,
  type Rules,
  type StreamState,
  type Watched,
} from "@quorumbook/client";
import { withLock } from "../api/lock.ts";
import { throttleReads } from "../api/throttle-reads.ts";
import { Session } from "../api/session.ts";
import { SafeStorage } from "../api/storage.ts";
import { AccountStore } from "../stores/account.ts";
import { BetsStore } from "../stores/bets.ts";
import { BookStore } from "../stores/book.ts";
import { ClusterStore } from "../stores/cluster.ts";
import { DemoStore } from "../stores/demo.ts";
import { FixturesStore } from "../stores/fixtures.ts";
import { GamesStore } from "../stores/games.ts";
import { HouseKey } from "../stores/house-key.ts";
import { MultiplesStore } from "../stores/multiples.ts";
import { Notices } from "../stores/notices.ts";
import { Offer } from "../stores/offer.ts";
import { Outline } from "../stores/outline.ts";
import { Preferences } from "../stores/preferences.ts";
import { ServerClock } from "../stores/server-clock.ts";
import { type SlipEntry, SlipStore } from "../stores/slip.ts";
import { Suspense } from "../stores/suspense.ts";
import { TickerStore } from "../stores/ticker.ts";
import { askBook } from "../writes/ask-book.ts";
import { WriteLog } from "../writes/write-log.ts";
import type { Write, WriteRequest } from "../writes/write.ts";
import { Writes } from "../writes/writes.ts";
import { WritingClient } from "../writes/writing-client.ts";
import { rounds } from "./rounds.ts";
import { dropSignedInCookie, hasSignedInCookie } from "./signed-in-cookie.ts";

export const SIGNED_IN_HINT = "quorumbook.signed-in-as";
export const STAKE_KEY = "quorumbook.stake";

/** Longer than the entry point's timeout of 7 s, so that its answer arrives. A connection can die silently. */
const REQUEST_MS = 10_000;
/** The pause before a failed reading is repeated. */
const READ_AGAIN_MS = 3_000;
/** What the front page reads. Every visitor asks for the same, so the entry point can answer most of them itself. */
const FRONT_PAGE = /^\/api\/(first-screen\?|rules$|offer\?|fixtures\?ids=|games\?.*standalone=)/;

/** The demonstration's stream, which has no end, brings a signal of its own. */
const fetchSameOrigin = (path: string, init: RequestInit): Promise<Response> =>
  fetch(path, { signal: AbortSignal.timeout(REQUEST_MS), ...init });
export const after = (milliseconds: number, work: () => void): (() => void) => {
  const timer = setTimeout(work, milliseconds);
  return () => clearTimeout(timer);
};
export const wait = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => {
    after(milliseconds, resolve);
  });

export const browserStorage = new SafeStorage(() => localStorage);
/** Each tab has its own slip. */
export const tabStorage = new SafeStorage(() => sessionStorage);
export const storedPicks = tabStorage.list<SlipEntry>("quorumbook.picks");

export const preferences = new Preferences(browserStorage);
export const notices = new Notices(after);
export const suspense = new Suspense(after);
export const serverClock = new ServerClock(Date.now);
export const games = new GamesStore();
export const fixtures = new FixturesStore(games);
export const account = new AccountStore();
export const bets = new BetsStore();
export const multiples = new MultiplesStore();
export const slip = new SlipStore(storedPicks.load(), tabStorage.getItem(STAKE_KEY) ?? "");
export const cluster = new ClusterStore();
export const book = new BookStore();
export const ticker = new TickerStore();
/** The rules of the book; null until they are read. */
export const rules = signal<Rules | null>(null);
/** The signed-in user's limits and terms. */
export const limits = signal<Limits | null>(null);
/** The end of the user's break from betting; null without one. It is past while the break waits for their return. */
export const breakUntil = computed(() => {
  const until = limits.value?.excludedUntil;
  if (until === undefined) return null;
  return limits.value?.waitsForReturn || Date.parse(until) > serverClock.now.value ? until : null;
});
export const streamState = signal<StreamState>({ type: "connecting" });
/** 0 until the servers have answered. It grows whenever the page may have missed changes. */
export const refreshes = signal(0);
/** Counts the changes of payments that the page has seen. Lists of payments are read again with it. */
export const paymentChanges = signal(0);
/** The last game that the stream has reported as settled, corrected or void. */
export const lastDecided = signal<{ readonly gameId: number; readonly index: number } | null>(null);

const RENEWAL_ID = "quorumbook.renewal";
const HAS_OWN_COOKIE = "quorumbook.own-cookie";
/** An app on an iPhone's Home Screen begins with a copy of Safari's cookies. Its local storage is its own, and lasts. */
const isHomeScreenApp = "standalone" in navigator && navigator.standalone === true;

export const session = new Session({
  fetch: fetchSameOrigin,
  exclusively: (work) => withLock("quorumbook.refresh", work),
  hint: {
    get: () =>
      browserStorage.getItem(SIGNED_IN_HINT) ?? (!isHomeScreenApp && hasSignedInCookie() ? "" : null),
    set(userId) {
      browserStorage.setItem(SIGNED_IN_HINT, userId);
      if (userId === null) dropSignedInCookie();
      else if (isHomeScreenApp) browserStorage.setItem(HAS_OWN_COOKIE, "1");
    },
  },
  hasCopiedCookie: () => isHomeScreenApp && browserStorage.getItem(HAS_OWN_COOKIE) === null,
  renewalId: {
    get: () => browserStorage.getItem(RENEWAL_ID),
    set: (id) => browserStorage.setItem(RENEWAL_ID, id),
  },
  departures: browserStorage.list("quorumbook.departure"),
  now: Date.now,
  wait,
});

/** In a private club, a guest gets only the ways to sign in and to join. */
export const isStranger = computed(
  () => rules.value?.membersOnly === true && session.state.value.type === "guest",
);

const demoPorts = { fetch: fetchSameOrigin, token: () => session.token(), wait, now: Date.now };
/** It stays empty unless the system was started as a demonstration. */
export const demo = new DemoStore(demoPorts);
/** The same for the admin of a plain start. */
export const playground = new DemoStore(demoPorts, "/api/demo/playground");

export const http: WritingClient = new WritingClient(
  {
    fetch: fetchSameOrigin,
    token: () => session.token(),
    isPublic: (path) => rules.peek()?.membersOnly !== true && FRONT_PAGE.test(path),
    resumed: () => session.known,
    renew: (refused) => session.renew(refused),
    wait,
    random: Math.random,
  },
  <Value>(request: WriteRequest) => writes.send<Value>(request).answer,
);
/** `writes` makes the keys. Where a method asks for one, pass `NO_KEY`. */
export const commands = new Commands(http, newKey);
export const NO_KEY = "";
export const writes: Writes = new Writes(new WriteLog(browserStorage.list<Write>("quorumbook.writes")), {
  userId: () => session.user.peek()?.id ?? null,
  bookId: () => http.history.bookId,
  attempt: (request) => http.attempt(request),
  giveUp: (write) => askBook(commands, write, Date.now()),
  checkBasis: (write) =>
    import("../club/taps.ts").then(
      (taps) => taps.checkBasis(write, commands),
      (cause: unknown) => ({ ok: false, problem: networkProblem(cause) }),
    ),
  wait: untilConnected,
  newKey,
  now: Date.now,
  random: Math.random,
});
export const ownWrites = computed(() =>
  writes.log.all.value.filter(({ userId }) => userId === session.user.value?.id),
);
/** Browsers check signatures on secure addresses alone. */
export const canVerify = "subtle" in crypto;
export const houseKey = new HouseKey(browserStorage);
export const offer = new Offer(commands, games, fixtures);
export const outline = new Outline(http, fixtures);
/** False until the first screen of the list was read: until then an empty list means "not known yet". */
export const hasFirstScreen = signal(false);

games.onIncomplete = (gameId) => void readGame(gameId);

export const watched = signal<Watched>({});
/** Subscriptions of the current screen, in addition to the two streams. */
export const watching = {
  bets(bets: NonNullable<Watched["bets"]> | null): void {
    const { cluster: also } = watched.peek();
    watched.value = { ...(bets && { bets }), ...(also && { cluster: also }) };
  },
  cluster(isWatched: boolean): void {
    const { bets: also } = watched.peek();
    watched.value = { ...(also && { bets: also }), ...(isWatched && { cluster: true }) };
  },
};

/** @returns whether the game could be read */
export async function readGame(gameId: number): Promise<boolean> {
  return (await offer.readGame(gameId)).ok;
}

/**
 * Reads now, again after a failure, and again whenever the page may have missed changes.
 *
 * @param read returns whether it succeeded
 * @returns a function that ends it
 */
export function keepReading(read: () => Promise<boolean>): () => void {
  let isWanted = true;
  const readNow: () => void = throttleReads(
    async () => {
      if (!isWanted || (await read())) return;
      await untilConnected(READ_AGAIN_MS);
      readNow();
    },
    () => Promise.resolve(),
  );
  const dispose = effect(() => {
    if (refreshes.value > 0) untracked(readNow);
  });
  return () => {
    isWanted = false;
    dispose();
  };
}

/** A reading that took long rests for so many times as long, so a large report does not keep a node busy. */
const REST_FACTOR = 10;

/** Reads again in each round of `rounds.ts`, but not now. @returns a function that ends it */
export function followRounds(read: () => Promise<unknown>): () => void {
  let round = rounds.peek();
  let restsUntil = 0;
  const readNow = async (): Promise<void> => {
    const began = performance.now();
    restsUntil = Number.POSITIVE_INFINITY;
    try {
      await read();
    } finally {
      restsUntil = performance.now() + REST_FACTOR * (performance.now() - began);
    }
  };
  return rounds.subscribe((next) => {
    if (next !== round && performance.now() >= restsUntil) void readNow();
    round = next;
  });
}

/** Waits for this time, or until the stream is live again and a retry is likely to succeed. */
function untilConnected(milliseconds: number): Promise<void> {
  return new Promise((resolve) => {
    let started = false;
    let dispose: () => void = () => undefined;
    const cancel = after(milliseconds, () => {
      dispose();
      resolve();
    });
    dispose = effect(() => {
      const live = streamState.value.type === "live";
      if (started && live) {
        cancel();
        dispose();
        resolve();
      }
      started = true;
    });
  });
}
