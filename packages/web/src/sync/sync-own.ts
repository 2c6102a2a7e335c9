// Keeps the user's own bets, money and limits current.
import { computed, effect, signal, untracked } from "@preact/signals";
import type {
  Bet,
  BetPlaced,
  EventStream,
  Limits,
  Multiple,
  PersonalMessage,
  RouteAnswer,
} from "@quorumbook/client";
import {
  account,
  bets,
  book,
  cluster,
  commands,
  demo,
  games,
  http,
  keepReading,
  limits,
  multiples,
  paymentChanges,
  playground,
  refreshes,
  session,
  slip,
  suspense,
  ticker,
  writes,
} from "../page/client.ts";
import { followWrites, resumeWrites } from "./sync-writes.ts";

/** Whether the balance, the newest bets and the limits of the signed-in user have all arrived. */
export const isOwnRead = signal(false);
/** Whether that reading has left out ended bets, because they are in the archive. */
export const lacksOlderBets = signal(false);

/**
 * The newest log index that the page had seen at the sign-in. Every later answer is at least as new, and the personal
 * stream begins there. So one reading is enough, however late the socket connects.
 */
let signInIndex = 0;

/** Starts over whenever another user signs in, or the user signs out. */
export function followUser(stream: EventStream): void {
  // Amounts cannot be shown or read before the currency is known.
  const userId = computed(() => (refreshes.value > 0 ? (session.user.value?.id ?? null) : null));
  effect(() => {
    const id = userId.value;
    return untracked(() => {
      signInIndex = http.seenIndex;
      stream.switchUser(id, signInIndex);
      return id === null ? undefined : signedIn(id);
    });
  });
  followWrites(readLimits);
  multiples.onSettled = (multiple, paidBefore) =>
    void announcing().then((results) => results.announceMultiple(multiple, paidBefore), console.warn);
  bets.onSettled = (bet, paidBefore) => {
    slip.removePlaced(bet.id);
    void announcing().then((results) => results.announceBet(bet, paidBefore), console.warn);
  };
}

/** A guest has no results, so their notices are no part of the first load. */
function announcing() {
  return import("./announce-results.ts");
}

/** @returns what to do when the user leaves */
function signedIn(userId: string): () => void {
  // After an upgrade the file would be gone, so it is loaded now.
  announcing().catch(console.debug);
  const stopReading = keepReading(readOwn);
  const stopFollowing = resumeWrites(userId);
  return () => {
    stopReading();
    stopFollowing();
    isOwnRead.value = false;
    lacksOlderBets.value = false;
    for (const store of [account, bets, multiples, book, ticker, demo, playground, slip]) store.clear();
    cluster.clearFigures();
    limits.value = null;
  };
}

/** Reads the balance, the newest bets and the limits. A user's first such request opens the account. */
export async function readOwn(): Promise<boolean> {
  const user = session.user.peek();
  const answer = await http.get<RouteAnswer<"GET /api/account">>("/api/account", { retries: 0 });
  if (session.user.peek() !== user) return true;
  if (!answer.ok) return await readOwnInParts();
  const { value, index } = answer;
  takeLimits(value.limits, index);
  account.apply(value.balance, index);
  const singles = [...value.bets.items, ...(value.open?.bets.items ?? [])];
  const combined = [...value.multiples.items, ...(value.open?.multiples.items ?? [])];
  bets.putAll(singles, index);
  multiples.putAll(combined, index);
  lacksOlderBets.value = value.open !== undefined;
  isOwnRead.value = true;
  // An older bet may have ended while the page was away.
  const mayBeStale = hasOtherOpen(bets.all.peek(), singles) || hasOtherOpen(multiples.all.peek(), combined);
  return value.open !== undefined && mayBeStale ? await readNewestBets() : true;
}

function hasOtherOpen(
  known: readonly Pick<Bet, "id" | "status">[],
  read: readonly Pick<Bet, "id">[],
): boolean {
  return known.some(({ id, status }) => status === "open" && !read.some((bet) => bet.id === id));
}

/** A node that cannot read old bets still gives the balance. */
async function readOwnInParts(): Promise<boolean> {
  const user = session.user.peek();
  const balance = await commands.balance();
  const [hasBets, hasLimits] = await Promise.all([readNewestBets(), readLimits()]);
  if (session.user.peek() !== user) return true;
  if (balance.ok) account.apply(balance.value, balance.index);
  const isRead = balance.ok && hasBets && hasLimits;
  if (isRead) isOwnRead.value = true;
  return isRead;
}

/** Reads a whole page of singles, and one of multiples. */
export async function readNewestBets(): Promise<boolean> {
  const user = session.user.peek();
  const [singles, combined] = await Promise.all([commands.bets({}), commands.multiples({})]);
  if (session.user.peek() !== user) return true;
  if (singles.ok) bets.putAll(singles.value.items, singles.index);
  if (combined.ok) multiples.putAll(combined.value.items, combined.index);
  return singles.ok && combined.ok;
}

let limitsAsOf = 0;

export async function readLimits(): Promise<boolean> {
  const user = session.user.peek();
  if (user === null) return true;
  const answer = await http.get<Limits>("/api/limits?remaining=true");
  if (answer.ok && session.user.peek() === user) takeLimits(answer.value, answer.index);
  return answer.ok;
}

function takeLimits(read: Limits, index: number): void {
  if (index < limitsAsOf) return;
  limitsAsOf = index;
  if (JSON.stringify(read) !== JSON.stringify(limits.peek())) limits.value = read;
}

export function applyPlaced(
  placed: Omit<BetPlaced, "game"> & { game: BetPlaced["game"] | null },
  asOf = placed.bet.index,
): void {
  account.apply(placed);
  bets.put(placed.bet, asOf);
  if (placed.game) games.applyBet(placed.game);
}

export function takePersonal(message: PersonalMessage): void {
  switch (message.type) {
    case "betConfirmed":
      applyPlaced(message);
      confirm(message, message.bet);
      break;
    case "betWaiting":
      slip.waiting(message.requestId, Date.parse(message.decideAt));
      break;
    case "betRejected":
      writes.hear(message.requestId, {
        ok: false,
        problem: { code: message.code, detail: message.detail, status: 0, facts: { ...message } },
      });
      break;
    case "multipleConfirmed":
    case "multipleSettled":
      multiples.putAll([message.multiple], message.index);
      confirm(message, message.multiple);
      break;
    case "betSettled":
      tellResult(() => bets.settled(message.bet, message.index));
      break;
    case "paymentChanged":
      paymentChanges.value++;
      break;
    case "balanceChanged":
      tellResult(() => account.apply(message, message.index));
      break;
    case "personalSnapshot":
      account.apply(message, message.index);
      bets.putAll(message.openBets, message.index);
      multiples.putAll(message.openMultiples ?? [], message.index);
      // A node that is behind the page sends a snapshot too, although the page has missed nothing.
      if (message.index > signInIndex) void readOwn();
      break;
    default:
      message satisfies never;
  }
}

/** The stream may report a bet before its response comes, or after the page has stopped asking. */
function confirm(message: { requestId?: string; index: number }, bet: Bet | Multiple): void {
  if (message.requestId === undefined) return;
  slip.placed(message.requestId, bet);
  writes.hear(message.requestId, { ok: true, value: message, index: message.index });
}

/** The stores keep only what is newest, so news may reach them late. But it must not reach the next user's. */
function tellResult(show: () => void): void {
  const userId = session.user.peek()?.id;
  suspense.tell(() => session.user.peek()?.id === userId && show());
}
