// Plays the bets, voids, cash-outs and withdrawals of a game again, to get the odds that it had after each.

import { moveIn } from "../bets/bet-history.ts";
import type { DepartureRecord } from "../bets/departures-table.ts";
import { countBet, emptyGame, type GameRecord, type Withdrawal } from "../games/game-record.ts";
import { countMove, takeOutcomeOut } from "../settlement/change-sums.ts";
import type { KernelState } from "../state.ts";

/** What moved a game's odds other than a bet. */
type Move = DepartureRecord | Withdrawal;

export class OddsReplay {
  /** The game as far as it was played. Deductions are left out: no odds depend on them. */
  readonly game: GameRecord;
  readonly #state: KernelState;
  /** The moves that are still to be played, newest first. */
  readonly #moves: Move[];

  constructor(state: KernelState, { text, withdrawn }: GameRecord) {
    this.#state = state;
    this.game = emptyGame(text, 0);
    this.#moves = [...state.departures.ofGame(text.id), ...withdrawn].sort(
      (one, other) => other.index - one.index,
    );
  }

  /** Plays the game's next bet, and the moves before it. */
  playBet(bet: number, position: number, stake: number, promise: number): void {
    if (this.#moves.length > 0) this.playMoves(this.#state.bets.index.get(bet));
    countBet(this.game, position, stake, promise, 1);
  }

  /** Plays the moves up to a log index. @param played called after the last move of each entry */
  playMoves(upTo: number, played?: (move: Move) => void): void {
    const moves = this.#moves;
    for (let move = moves.at(-1); move !== undefined && move.index <= upTo; move = moves.at(-1)) {
      moves.pop();
      if ("outcome" in move) takeOutcomeOut(this.game, move);
      else this.#play(move);
      this.game.prices = null;
      if (moves.at(-1)?.index !== move.index) played?.(move);
    }
  }

  #play(record: DepartureRecord): void {
    const move = moveIn(record, this.#state.bets.stake.get(record.bet));
    if (move !== undefined) countMove(this.#state, this.game, move);
  }
}
