// Encodes a node's WebSocket messages. A broadcast is encoded once for all clients.
import {
  type BetView,
  type Book,
  type GameId,
  outcomeKey,
  type WaitingBetView,
} from "@quorumbook/betting-core";
import { messageText } from "../contract/message-text.ts";
import { resultAnswer } from "../contract/result-answer.ts";
import { priceToWire } from "../contract/odds.ts";
import type { Refusal } from "../contract/problem-codes.ts";
import { timeToWire } from "../contract/times.ts";
import { betAnswer } from "../features/bets/bet-answer.ts";
import type { BetGameAnswer } from "../features/bets/schemas.ts";
import { releasedReport } from "../features/cluster/cluster-answer.ts";
import type { ClusterAnswer, ClusterFiguresAnswer } from "../features/cluster/schemas.ts";
import { fixtureAnswer } from "../features/fixtures/fixture-answer.ts";
import { betGameAnswer, betGameAt, gameAnswer } from "../features/games/game-answer.ts";
import { multipleText } from "../features/multiples/messages.ts";
import { ownPaymentAnswer, paymentChangedText } from "../features/payments/answers.ts";
import { rejectionProblem } from "../contract/rejection-problem.ts";
import type { PersonalItem, PublicItem } from "../replication/feed/event-feed.ts";
import { causeOfReason } from "../version-9/codes-of-sentences.ts";

/** A message of the public stream. */
export function publicText({ index, event, game, fixture }: PublicItem): string {
  if (event.type === "fixtureChanged") {
    return messageText({ type: event.type, index, fixture: fixture && fixtureAnswer(fixture) });
  }
  const { type, gameId, version } = event;
  switch (type) {
    case "gameCreated":
      return messageText({ type, index, game: game === undefined ? null : gameAnswer(game) });
    case "oddsChanged":
      return messageText({
        type,
        index,
        gameId,
        version,
        outcomes: event.odds.map((odds, position) => ({
          key: outcomeKey(position),
          odds: priceToWire(odds),
          cap: event.caps[position] ?? 0,
          staked: event.staked[position] ?? 0,
          decided: event.decided?.includes(position) || undefined,
        })),
        totalStaked: event.totalStaked,
        priceVersion: event.priceVersion,
        pricedBy: event.pricedBy,
        pricesOutOfDate: event.pricesOutOfDate,
      });
    case "gameSettled":
      return messageText({ type, index, gameId, version, ...resultAnswer(event) });
    case "outcomeWithdrawn":
      return messageText({ type, index, gameId, version, outcome: event.outcome });
    case "gameSuspended": {
      const reason = event.reason === undefined ? {} : { reason: event.reason };
      const stopCause = event.stopCause ?? causeOfReason(event.reason);
      return messageText({ type, index, gameId, version, ...reason, stopCause });
    }
    case "gameResumed":
    case "gameClosed":
    case "gameVoided":
      return messageText({ type, index, gameId, version });
    default:
      return event satisfies never;
  }
}

/** A message of a personal stream. Labels come from the book. */
export function personalText({ index, event, requestId, odds }: PersonalItem, book: Book): string {
  switch (event.type) {
    case "betPlaced": {
      const { bet, balance, seq } = event;
      const game = betGame(bet.gameId, book, odds);
      return betConfirmedText({ index, requestId, bet, balance, seq, game });
    }
    case "betWaiting":
      return betWaitingText(index, event.key ?? "", event.waiting, event.betId);
    case "betRefused": {
      const refusal = rejectionProblem(event.rejection);
      return betRejectedText(
        event.key ?? "",
        { ...refusal, facts: { ...refusal.facts, betId: event.betId } },
        index,
      );
    }
    case "betSettled":
      return messageText({ type: "betSettled", index, bet: betAnswer(event.bet) });
    case "paymentChanged":
      return paymentChangedText(index, ownPaymentAnswer(event.payment));
    case "multiplePlaced":
    case "multipleSettled":
    case "multipleWaiting":
    case "multipleRefused":
      return multipleText(index, event, book);
    case "balanceChanged": {
      const { balance, openStake, seq, cause } = event;
      return messageText({ type: "balanceChanged", index, balance, openStake, seq, cause });
    }
    default:
      return event satisfies never;
  }
}

export function betWaitingText(
  index: number,
  requestId: string,
  { decideAt }: WaitingBetView,
  betId?: number,
): string {
  return messageText({ type: "betWaiting", index, requestId, betId, decideAt: timeToWire(decideAt) });
}

interface Confirmed {
  readonly index: number;
  readonly requestId: string | undefined;
  readonly bet: BetView;
  readonly balance: number;
  readonly seq: number;
  readonly game: BetGameAnswer | null;
}

export function betConfirmedText({ index, requestId, balance, seq, game, bet }: Confirmed): string {
  // JSON leaves out what is undefined.
  return messageText({ type: "betConfirmed", index, requestId, balance, seq, game, bet: betAnswer(bet) });
}

/**
 * Returns the game that a confirmation shows: with its odds right after the bet if they are known, else as it is now.
 */
export function betGame(id: GameId, book: Book, odds?: PersonalItem["odds"]): BetGameAnswer | null {
  const game = book.game(id);
  if (game === undefined) return null;
  return odds === undefined ? betGameAnswer(game) : betGameAt(odds, game);
}

/** Marks a message as a replay, so that a page does not announce it as news. */
export function asReplay(text: string): string {
  return `${text.slice(0, -1)},"replay":true}`;
}

export function welcomeText(nodeId: string, bookId: string | undefined, index: number, now: number): string {
  return messageText({ type: "welcome", nodeId, bookId, index, serverTime: timeToWire(now) });
}

export function errorText(code: string, detail: string, requestId?: string): string {
  return messageText({ type: "error", code, detail, ...(requestId === undefined ? {} : { requestId }) });
}

/** Encodes the refusal of a bet. @param index the entry that refused it, if the bet reached the book */
export function betRejectedText(requestId: string, refusal: Refusal, index?: number): string {
  const { code, detail, facts, retryAfter } = refusal;
  return messageText({
    type: "betRejected",
    ...(index === undefined ? {} : { index }),
    requestId,
    code,
    detail,
    ...facts,
    ...(retryAfter === undefined ? {} : { retryAfter }),
  });
}

export function bookChangedText(index: number, book: Book): string {
  const { house, escrow, exposure, debts } = book.totals();
  return messageText({ type: "bookChanged", index, house, escrow, exposure, debts });
}

/** Every client gets this message, so it has only the fields that released programs know. */
export function clusterChangedText({ leader, term, nodes }: ClusterAnswer): string {
  return messageText({ type: "clusterChanged", leader, term, nodes: nodes.map(releasedReport) });
}

/**
 * Encodes the newest bets for a watcher.
 *
 * @param left how many bets since the last message had no room in this one
 * @param ended the bets that were voided or sold singly since then, including those of earlier messages
 */
export function betsTakenText(
  index: number,
  bets: readonly BetView[],
  left: number,
  ended: readonly Pick<BetView, "id" | "status">[],
): string {
  const taken = bets.map((bet) => ({ ...betAnswer(bet), userId: bet.userId }));
  return messageText({ type: "betsTaken", index, bets: taken, left, ended });
}

export function clusterFiguresText(figures: ClusterFiguresAnswer): string {
  return messageText({ type: "clusterFigures", ...figures });
}
