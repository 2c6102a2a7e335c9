// Keeps the user's own bets, money and limits current, and sends the slip.
import { computed, effect, untracked } from "@preact/signals";
import type { BetPlaced, Limits, PersonalMessage } from "@quorumbook/client";
import { notifyDevice } from "./api/notifications.ts";
import {
  account,
  bets,
  book,
  cashOuts,
  cluster,
  commands,
  demo,
  games,
  http,
  intentions,
  keepReading,
  limits,
  multipleCashOuts,
  multipleOrders,
  multiples,
  notices,
  orders,
  paymentChanges,
  preferences,
  readGame,
  refreshes,
  session,
  slip,
  ticker,
} from "./client.ts";
import { matchName, pickName } from "./format/market-names.ts";
import { editableMoney } from "./format/money.ts";
import { multipleName } from "./format/multiple-name.ts";
import { shorten } from "./format/shorten.ts";
import type { BetRecord } from "./stores/bets.ts";
import type { Tone } from "./stores/notices.ts";
import type { Decision } from "./stores/orders.ts";
import { settledNotice, strings } from "./strings.ts";
import { resumeMultiples } from "./sync-multiples.ts";

/** A notice names the first picks of a multiple. */
const NAMES_LENGTH_MAX = 48;

/** Starts over whenever another user signs in, or the user signs out. */
export function followUser(onUser: (userId: string | null) => void): void {
  // Amounts cannot be shown or read before the currency is known.
  const userId = computed(() => (refreshes.value > 0 ? (session.user.value?.id ?? null) : null));
  effect(() => {
    const id = userId.value;
    return untracked(() => {
      onUser(id);
      return id === null ? undefined : signedIn(id);
    });
  });
  cashOuts.onSold = applyPlaced;
  multipleCashOuts.onSold = (sold, asOf) => {
    account.apply(sold);
    multiples.putAll([sold.multiple], asOf);
  };
  multiples.onSettled = (multiple, paidBefore) => {
    const labels = multiple.legs.flatMap(({ picks }) => picks.map(({ label }) => label));
    const name = `${multipleName(multiple)} (${shorten(labels.join(", "), NAMES_LENGTH_MAX)})`;
    announce(settledNotice(name, multiple, paidBefore), `multiple-${multiple.id}`);
  };
  bets.onSettled = (bet, paidBefore) => void announceBet(bet, paidBefore);
}

async function announceBet(bet: BetRecord, paidBefore: number | null): Promise<void> {
  const user = session.user.peek();
  if (!games.peek(bet.gameId)) await readGame(bet.gameId);
  if (session.user.peek() !== user) return;
  const game = games.peek(bet.gameId);
  const label = game?.outcomes.find(({ key }) => key === bet.outcome)?.label;
  const name =
    game && label ? `${pickName(game, label)} (${matchName(game)})` : strings.bets.reference(bet.id);
  announce(settledNotice(name, bet, paidBefore), `bet-${bet.id}`);
}

function announce([tone, text]: [Tone, string], tag: string): void {
  notices.show(tone, text);
  if (preferences.notifications.peek() === "on" && !document.hasFocus()) void notifyDevice(text, tag);
}

/** @returns what to do when the user leaves */
function signedIn(userId: string): () => void {
  const stopReading = keepReading(readOwn);
  for (const { order, decision } of orders.resume(userId)) {
    slip.restore(order.key, [order.bet], editableMoney(order.bet.stake));
    void decision.then((decided) => applyDecision(order.key, decided));
  }
  resumeMultiples(userId);
  return () => {
    stopReading();
    for (const store of [
      account,
      bets,
      multiples,
      cashOuts,
      multipleCashOuts,
      intentions,
      book,
      ticker,
      demo,
      slip,
    ])
      store.clear();
    cluster.clearFigures();
    limits.value = null;
  };
}

/** Reads the balance, the newest bets and the limits. A user's first such request opens the account. */
export async function readOwn(): Promise<boolean> {
  const user = session.user.peek();
  const balance = await commands.balance();
  const [newest, combined, hasLimits] = await Promise.all([
    commands.bets({}),
    commands.multiples({}),
    readLimits(),
  ]);
  if (session.user.peek() !== user) return true;
  if (balance.ok) account.apply(balance.value, balance.index);
  if (newest.ok) bets.putAll(newest.value.items, newest.index);
  // An older node has no multiples, so a failure here is no reason to read again.
  if (combined.ok) multiples.putAll(combined.value.items, combined.index);
  return balance.ok && newest.ok && hasLimits;
}

let limitsAsOf = 0;

export async function readLimits(): Promise<boolean> {
  const user = session.user.peek();
  if (user === null) return true;
  const answer = await http.get<Limits>("/api/limits?remaining=true");
  if (answer.ok && session.user.peek() === user && answer.index >= limitsAsOf) {
    limitsAsOf = answer.index;
    limits.value = answer.value;
  }
  return answer.ok;
}

/** Sends an entry of the slip; its state shows how it goes. */
export function placeEntry(id: string): void {
  const user = session.user.peek();
  const order = slip.order(id, preferences.accept.peek());
  if (!user || !order) return;
  const { key, decision } = orders.place(user.id, order);
  slip.sent([id], key);
  void decision.then((decided) => applyDecision(key, decided));
}

function applyDecision(key: string, decision: Decision): void {
  if (decision.type === "placed" && decision.placed) applyPlaced(decision.placed);
  slip.decided(key, decision);
}

function applyPlaced(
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
      if (message.requestId !== undefined) {
        orders.confirmed(message.requestId, message.bet);
        // The slip may still show an order that the page has given up on.
        slip.decided(message.requestId, { type: "placed", bet: message.bet });
      }
      break;
    case "betWaiting":
      slip.waiting(message.requestId, Date.parse(message.decideAt));
      break;
    case "betRejected":
      for (const desk of [orders, multipleOrders])
        desk.refused(message.requestId, {
          code: message.code,
          detail: message.detail,
          status: 0,
          facts: { ...message },
        });
      break;
    case "multipleConfirmed":
    case "multipleSettled":
      multiples.putAll([message.multiple], message.index);
      if (message.requestId !== undefined) {
        multipleOrders.confirmed(message.requestId, message.multiple);
        slip.decided(message.requestId, { type: "placed", bet: message.multiple });
      }
      break;
    case "betSettled":
      bets.settled(message.bet, message.index);
      break;
    case "paymentChanged":
      paymentChanges.value++;
      break;
    case "balanceChanged":
      account.apply(message, message.index);
      break;
    case "personalSnapshot":
      account.apply(message, message.index);
      bets.putAll(message.openBets, message.index);
      multiples.putAll(message.openMultiples ?? [], message.index);
      void readOwn();
      break;
    default:
      message satisfies never;
  }
}
