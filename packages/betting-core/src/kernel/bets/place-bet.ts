// Places a bet: O(outcomes), whatever the book holds.

import type { Booked } from "../apply/answers.ts";
import type { AnyApplied } from "../apply/applied.ts";
import { invariant } from "../base/errors.ts";
import { type LogIndex, type MinorUnits, type Sequence, trusted } from "../base/units.ts";
import type { KernelEvent } from "../events.ts";
import type { GameRecord } from "../games/game-record.ts";
import { oddsChanged } from "../games/odds-changed.ts";
import type { KernelState } from "../state.ts";
import type { BetView } from "../views.ts";
import { betViewAsPlaced } from "./bet-view.ts";
import type { BetTaken } from "./decide-bet.ts";
import type { BetToWrite } from "./numbered-bet.ts";

/** Places a bet that `decideBet` has allowed, and asserts what that decision promises. @returns its row */
export function placeDecidedBet(
  state: KernelState,
  account: number,
  bet: BetToWrite,
  taken: BetTaken,
): number {
  if (!state.asserts) return placeBet(state, account, bet, taken);
  const { game, promise } = taken;
  const { moneyInside } = state;
  const { worstCase } = game;
  invariant(game.status === "open" && game.result === null, "only an open game takes bets");
  invariant(
    bet.stake > 0 && promise >= bet.stake,
    "a bet must stake something, and promise at least its stake",
  );
  const id = placeBet(state, account, bet, taken);
  const after = state.games.get(bet.gameId) as GameRecord;
  invariant(state.accounts.balance.get(account) >= 0, "a bet must not make a debt");
  // A forced void may have taken the game beyond its margin. No bet takes it further.
  invariant(after.worstCase <= Math.max(after.text.pricing.margin, worstCase), "the margin must cover a bet");
  invariant(state.moneyInside === moneyInside, "a bet must neither make nor lose money");
  return id;
}

/** Writes a bet, also one that replaces a voided bet by an admin's decision. @returns its row */
export function placeBet(
  state: KernelState,
  account: number,
  bet: BetToWrite,
  { game, odds, promise }: BetTaken,
): number {
  const { position, stake } = bet;
  for (const hook of state.hooks.staking) hook(state, account, game, stake);
  const id = state.postBet(account, bet, odds, game.lastBet);
  const changed = state.games.addBet(game, id, position, stake, promise);
  state.large.add(changed, id, position, stake, promise);
  for (const hook of state.hooks.betPlaced) hook(state, account, changed, position, stake, promise);
  state.counters.escrow += stake;
  state.exposeGame(changed);
  return id;
}

export interface BetAccepted extends Booked {
  readonly status: "accepted";
  readonly type: "placeBet";
  readonly bet: BetView;
}

/** The result of an accepted bet. Its fields are read from the bet's row on demand. */
export class AcceptedBet implements AnyApplied<BetAccepted, KernelEvent>, BetAccepted {
  readonly #state: KernelState;
  readonly #bet: number;

  constructor(state: KernelState, bet: number) {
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
  get events(): readonly KernelEvent[] {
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
  whole(): AnyApplied<BetAccepted, KernelEvent> {
    const { replayed, commandIndex, events } = this;
    return { outcome: this.plainOutcome(), replayed, commandIndex, events };
  }

  plainOutcome(): BetAccepted {
    const { status, type, bet, balance, seq } = this;
    return { status, type, bet, balance, seq };
  }
}
