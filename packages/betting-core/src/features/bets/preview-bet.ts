// What a bet would do, without doing it.

import { marginFor, setPricing } from "../../state/payouts/margin.ts";
import { worstCaseOf } from "../../state/payouts/risk.ts";
import { balanceOrWelcome } from "../accounts/open-account.ts";
import type { BetPreview } from "../../book.ts";
import type { PlaceBet } from "../../commands.ts";
import { payoutOf } from "../../base/money.ts";
import { exposureView, gameView } from "../../state/views/game-queries.ts";
import { rejected } from "../../base/rejected.ts";
import type { BookState } from "../../state/book-state.ts";
import { copyGame, countBet } from "../../state/tables/game-record.ts";
import {
  type BetId,
  type LogIndex,
  type MinorUnits,
  outcomeKey,
  type Sequence,
  trusted,
  type UnixMillis,
} from "../../base/units.ts";
import { decideBet } from "./decide-bet.ts";
import { numberedOf } from "./numbered-bet.ts";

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
