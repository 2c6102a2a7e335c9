// Places a bet: O(outcomes), whatever the book holds.

import type { BookEvent } from "../../events.ts";
import { concernsPurses, noteStake } from "../accounts/purses.ts";
import { oddsChanged } from "../games/odds-changed.ts";
import type { AcceptedOutcome, Applied } from "../../outcomes.ts";
import { betViewAsPlaced } from "../../state/views/bet-view.ts";
import type { BookState } from "../../state/book-state.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { type LogIndex, type MinorUnits, type Sequence, trusted } from "../../base/units.ts";
import type { BetView } from "../../views.ts";
import type { BetTaken } from "./decide-bet.ts";
import type { BetToWrite } from "./numbered-bet.ts";

/** Writes a bet that the book takes. @returns its row */
export function placeBet(
  state: BookState,
  account: number,
  bet: BetToWrite,
  { game, odds, promise }: BetTaken,
): number {
  const { position, stake } = bet;
  if (concernsPurses(state, account, stake))
    noteStake(state, account, { bet: state.bets.count + 1, game: game.text.id }, stake);
  const id = state.postBet(account, bet, odds, game.lastBet);
  const changed = state.games.addBet(game, id, position, stake, promise);
  state.large.add(changed, id, position, stake, promise);
  state.risk.addBet(changed, account, position, stake, promise - stake);
  if (state.rules?.risk !== undefined) state.dayWins.add(account, state.at, promise - stake);
  state.counters.escrow += stake;
  state.exposeGame(changed);
  return id;
}

/** The result of an accepted bet. Its fields are read from the bet's row on demand. */
export class AcceptedBet implements Applied<"placeBet">, AcceptedOutcome<"placeBet"> {
  readonly #state: BookState;
  readonly #bet: number;

  constructor(state: BookState, bet: number) {
    this.#state = state;
    this.#bet = bet;
  }

  get outcome(): this {
    return this;
  }

  get replayed(): boolean {
    return false;
  }

  get commandIndex(): LogIndex {
    return trusted<LogIndex>(this.#state.bets.index.get(this.#bet));
  }

  get status(): "accepted" {
    return "accepted";
  }

  get type(): "placeBet" {
    return "placeBet";
  }

  get bet(): BetView {
    return betViewAsPlaced(this.#state, this.#bet);
  }

  get balance(): MinorUnits {
    return trusted<MinorUnits>(this.#state.bets.balance.get(this.#bet));
  }

  get seq(): Sequence {
    return trusted<Sequence>(this.#state.bets.posting.get(this.#bet));
  }

  /** Read them before the next command: odds and balances are the current ones. */
  get events(): readonly BookEvent[] {
    const state = this.#state;
    const { bet, balance, seq } = this;
    return [
      oddsChanged(state, state.games.get(bet.gameId) as GameRecord),
      { type: "betPlaced", userId: bet.userId, bet, balance, seq },
      state.balanceChanged(state.ownerOf(this.#bet), "stake"),
      state.bookChanged(),
    ];
  }

  /** A copy as plain data, which stays valid. */
  whole(): Applied<"placeBet"> {
    const { status, type, bet, balance, seq, replayed, commandIndex, events } = this;
    return { outcome: { status, type, bet, balance, seq }, replayed, commandIndex, events };
  }
}
