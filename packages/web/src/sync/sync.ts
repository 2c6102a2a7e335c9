// Keeps the stores current. Lists are read by request, because answers are compressed and pass every proxy. The event
// stream brings the changes. Without a stream, the page reads again every few seconds.
import { batch, effect, signal } from "@preact/signals";
import {
  EventStream,
  type PublicMessage,
  type Rules,
  type ShownMessage,
  type Socket,
  type StateMessage,
} from "@quorumbook/client";
import { reloadWhenUp } from "../api/reload.ts";
import { FrameQueue } from "../api/frame-queue.ts";
import { whenOk } from "../api/when-ok.ts";
import {
  after,
  bets,
  book,
  cluster,
  commands,
  fixtures,
  followRounds,
  games,
  http,
  isStranger,
  lastDecided,
  multiples,
  readGame,
  refreshes,
  rules,
  SIGNED_IN_HINT,
  STAKE_KEY,
  serverClock,
  session,
  slip,
  storedPicks,
  streamState,
  tabStorage,
  ticker,
  wait,
  watched,
  writes,
} from "../page/client.ts";
import { startRounds } from "../page/rounds.ts";
import { followShown } from "./follow-shown.ts";
import { currency } from "../text/money.ts";
import { openSession } from "./sign-in-link.ts";
import { followOffer } from "./sync-offer.ts";
import { followUser, readLimits, readOwn, takePersonal } from "./sync-own.ts";
import { slipAway } from "./sync-writes.ts";

const BOOK_KEY = "quorumbook.book";
const POLL_MS = 5_000;
/** Prices are drawn at most this often. Nobody reads faster, and each drawing costs the same layout. */
const DRAW_EVERY_MS = 200;

/** How the last reading went while there is no stream: the servers answered, or are silent since a local time. */
export const polling = signal<"answered" | { readonly silentSince: number } | null>(null);

let drawnAt = Number.NEGATIVE_INFINITY;
const publicMessages = new FrameQueue<PublicMessage | ShownMessage>(
  { onFrame: (work) => after(Math.max(0, drawnAt + DRAW_EVERY_MS - performance.now()), work), after },
  (messages) => {
    drawnAt = performance.now();
    batch(() => messages.forEach(takePublic));
  },
);

const stream = new EventStream(
  {
    openSocket,
    token: () => session.token(),
    renew: (refused) => session.renew(refused),
    history: http.history,
    now: Date.now,
    random: Math.random,
    after,
  },
  {
    onPublic: (message) => publicMessages.push(message),
    onShown: (message) => publicMessages.push(message),
    onPersonal: takePersonal,
    onState: takeState,
    onAuthenticated: (index, resumed) => {
      // The stream does not replay the house's figures.
      book.mayHaveChanged(index);
      if (!resumed) void readOwn();
    },
    onIndex: (index) => http.sawIndex(index),
    onServerTime: (at) => serverClock.set(at),
    onStateChanged: (state) => {
      streamState.value = state;
      if (state.type !== "live") return;
      polling.value = null;
      // The stream does not replay changes of the cluster, so what the page knows of it may be out of date.
      if (cluster.cluster.peek() !== null)
        void whenOk(commands.cluster(), (value) => cluster.put(value, Date.now()));
    },
    onRefused: (code, detail) => console.warn(`the server refused a message: ${code}`, detail),
  },
);

/** Connects, resumes an earlier session and keeps everything current from here on. */
export async function start(): Promise<void> {
  const signingIn = openSession();
  addEventListener("hashchange", () => void openSession());
  followUser(stream);
  effect(() => stream.watch(watched.value));
  effect(() => storedPicks.save(slip.picks.value));
  effect(() => tabStorage.setItem(STAKE_KEY, slip.stakeText.value));
  setInterval(() => serverClock.tick(), 1000);
  // Tabs share one cookie: whoever signs out, or in as somebody else, in one tab ends the session of the others.
  addEventListener("storage", (event) => {
    if (event.key === SIGNED_IN_HINT) session.heardOf(event.newValue);
  });
  // Stored picks belong to the book in which they were made.
  const bookId = tabStorage.getItem(BOOK_KEY);
  if (bookId !== null) http.history.sawBook(bookId);
  http.history.onChanged(startOver);
  // A new book reloads the page, which would lose the response to a link that works only once.
  await signingIn;

  const firstIndex = await followOffer(takeRules);
  if (firstIndex === undefined) while (!(await readRules())) await wait(POLL_MS / 5);
  // Every later answer is at least as new as this index, so the stream begins there and misses nothing.
  const from = firstIndex ?? http.seenIndex;
  tabStorage.setItem(BOOK_KEY, http.history.bookId ?? null);
  followShown(stream, from, refresh);
  stream.start();
  startRounds();
  followRounds(() => whenOk(commands.rules(), takeRules));
  followRounds(readLimits);
  // This runs at once, and again when a member of a private club signs in.
  isStranger.subscribe(refresh);
  addEventListener("online", () => stream.nudge());
  document.addEventListener("visibilitychange", () => document.hidden || stream.nudge());
  for (;;) {
    await wait(POLL_MS);
    if (streamState.peek().type === "stale" && !document.hidden) await poll();
  }
}

function refresh(): void {
  refreshes.value += 1;
}

function takeRules(read: Rules): void {
  // Everything that shows money would be drawn again.
  if (JSON.stringify(read) === JSON.stringify(rules.peek())) return;
  rules.value = read;
  currency.value = read.currency;
}

async function readRules(): Promise<boolean> {
  const answer = await commands.rules();
  if (answer.ok) takeRules(answer.value);
  polling.value = answer.ok ? null : (polling.peek() ?? { silentSince: Date.now() });
  return answer.ok;
}

async function poll(): Promise<void> {
  const answer = await commands.cluster();
  if (streamState.peek().type !== "stale") return;
  if (answer.ok) {
    cluster.put(answer.value, Date.now());
    polling.value = "answered";
    refresh();
  } else if (polling.peek() === "answered") polling.value = { silentSince: Date.now() - POLL_MS };
}

/** The book was restored or replaced. The same ids may mean other games now, so nothing is kept or sent again. */
function startOver(): void {
  slip.clear();
  slipAway.save([]);
  writes.stop();
  for (const { key } of writes.log.read()) writes.log.change(key, { canRepeat: false });
  tabStorage.setItem(BOOK_KEY, null);
  void reloadWhenUp();
}

function openSocket(): Socket {
  try {
    return new WebSocket(`${location.origin.replace(/^http/, "ws")}/ws`) as Socket;
  } catch {
    // The browser has no WebSockets, or forbids them: that is a connection that fails at once.
    const failed: Socket = { send() {}, close() {}, onopen: null, onmessage: null, onclose: null };
    queueMicrotask(() => failed.onclose?.());
    return failed;
  }
}

function takePublic(message: PublicMessage | ShownMessage): void {
  if (message.type === "fixtureChanged") {
    fixtures.put(message.fixture, message.index);
    // A new start opens the markets again. The list leaves out a match whose markets it knows as closed.
    const main = games.peek(message.fixture.gameIds[0] ?? 0);
    if (main?.status === "closed" && main.startsAt !== message.fixture.startsAt) void readGame(main.id);
    return;
  }
  games.apply(message);
  if (message.type === "gameSettled" || message.type === "gameVoided") lastDecided.value = message;
  // The node could not replay what the page has missed.
  if (message.type === "snapshot") refresh();
  if (message.type === "gameCreated") fixtures.addMarket(message.game);
  // A game may open again with new times, also one that the page has not read.
  if (message.type === "gameResumed" && !fixtures.isMarket(message.gameId)) void readGame(message.gameId);
  if (message.type === "outcomeWithdrawn") readDeductions(message.gameId);
}

/** A withdrawal reaches multiples with the book's next ticks. */
const LEGS_FOLLOW_MS = 2_000;

/** A deduction changes what own bets pay, and no message names it. */
function readDeductions(gameId: number): void {
  const isOnIt = (pick: { readonly gameId: number } | undefined): boolean => pick?.gameId === gameId;
  const legs = multiples.all.peek().flatMap((multiple) => multiple.legs);
  if (bets.all.peek().some(isOnIt)) void readOwn();
  if (legs.some(({ picks, place }) => picks.some(isOnIt) || isOnIt(place)))
    after(LEGS_FOLLOW_MS, () => void readOwn());
}

function takeState(message: StateMessage): void {
  switch (message.type) {
    case "bookChanged":
      book.put(message);
      break;
    case "clusterChanged":
      cluster.put(message, Date.now());
      break;
    case "clusterFigures":
      cluster.putFigures(message, Date.now());
      break;
    case "betsTaken":
      ticker.add(message.bets, message.left, message.ended);
      break;
    default:
      message satisfies never;
  }
}
