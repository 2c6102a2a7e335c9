// What a bet would do, without doing it.

import type { BookState } from "../all-features/book-state.ts";
import type { BetPreview } from "../book.ts";
import { gameView } from "../features/fixtures/game-view.ts";
import { balanceOrWelcome } from "../kernel/accounts/open-account.ts";
import { payoutOf } from "../kernel/base/money.ts";
import { rejected } from "../kernel/base/rejected.ts";
import {
  type BetId,
  type LogIndex,
  type MinorUnits,
  outcomeKey,
  type Sequence,
  trusted,
  type UnixMillis,
} from "../kernel/base/units.ts";
import { decideBet } from "../kernel/bets/decide-bet.ts";
import { numberedOf, type PlaceBet } from "../kernel/bets/numbered-bet.ts";
import { copyGame, countBet } from "../kernel/games/game-record.ts";
import { exposureView } from "../kernel/games/game-view.ts";
import { marginFor, setPricing } from "../kernel/games/margin.ts";
import { worstCaseOf } from "../kernel/games/risk.ts";

export function previewBet(state: BookState, command: PlaceBet, at: UnixMillis): BetPreview {
  const now = trusted<UnixMillis>(Math.max(at, state.at));
  const bet = numberedOf(state, command);
  const taken = decideBet(state, bet, now);
  if ("code" in taken) {
    const game = state.games.get(command.gameId);
    return {
      outcome: rejected(taken),
      exposure: game === undefined ? null : exposureView(game),
      game: game === undefined ? null : gameView(state, game),
    };
  }
  const { odds, promise } = taken;
  const { position, stake, account } = bet;
  const game = copyGame(taken.game, taken.game.generation);
  game.version++;
  countBet(game, position, stake, promise, 1);
  setPricing(game, { margin: marginFor(state, game, worstCaseOf(game)) });
  const balance = balanceOrWelcome(state, account);
  return {
    outcome: {
      status: "accepted",
      type: "placeBet",
      bet: {
        id: trusted<BetId>(state.bets.count + 1),
        userId: command.actor,
        gameId: command.gameId,
        outcome: outcomeKey(position),
        stake,
        odds,
        potentialPayout: payoutOf(stake, odds),
        status: "open",
        payout: null,
        placedAt: now,
        index: trusted<LogIndex>(state.index + 1),
      },
      balance: trusted<MinorUnits>(balance - stake),
      // A new account's welcome takes a ledger row before the stake does.
      seq: trusted<Sequence>(state.ledger.count + (account === 0 ? 2 : 1)),
    },
    exposure: exposureView(game),
    game: gameView(state, game),
  };
}
