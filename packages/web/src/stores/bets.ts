// The user's bets by id, from lists, answers and the personal stream. The newest log index wins.
import { type ReadonlySignal, computed, signal } from "@preact/signals";
import type { Bet, BetListing } from "@quorumbook/client";

export interface BetRecord extends Bet {
  /** The names of its game and outcome, if it came from a list. */
  readonly question?: string;
  readonly label?: string;
}

interface Known {
  readonly bet: BetRecord;
  /** The log index of this state of the bet. */
  readonly asOf: number;
}

export class BetsStore {
  readonly #known = new Map<number, Known>();
  readonly #changes = signal(0);
  /** Called once for each result or correction that the page sees happen. `paidBefore` is set for a correction. */
  onSettled: (bet: BetRecord, paidBefore: number | null) => void = () => undefined;
  /** Newest first. */
  readonly all: ReadonlySignal<readonly BetRecord[]> = computed(() => {
    void this.#changes.value;
    return [...this.#known.values()].map((known) => known.bet).sort((a, b) => b.id - a.id);
  });

  /** @param asOf the log index of this state of the bet */
  put(bet: Bet | BetListing, asOf: number): void {
    if (this.#store(bet, asOf)) this.#changes.value += 1;
  }

  /** Stores a bet that was just decided, and reports it even if the page had not read it. */
  settled(bet: Bet, asOf: number): void {
    if (!this.#known.has(bet.id)) this.onSettled(bet, null);
    this.put(bet, asOf);
  }

  putAll(bets: readonly (Bet | BetListing)[], asOf: number): void {
    const taken = bets.filter((bet) => this.#store(bet, asOf));
    if (taken.length > 0) this.#changes.value += 1;
  }

  clear(): void {
    this.#known.clear();
    this.#changes.value += 1;
  }

  #store(bet: Bet | BetListing, asOf: number): boolean {
    const before = this.#known.get(bet.id);
    if (!before) {
      this.#known.set(bet.id, { bet, asOf });
      return true;
    }
    // A repeat shows a bet as it was accepted, whatever became of it since. Only a voided sale opens a bet again.
    const isAsAccepted = bet.status === "open" && bet.corrections === undefined;
    const older =
      asOf < before.asOf ||
      (isAsAccepted && (before.bet.status !== "open" || before.bet.corrections !== undefined));
    if (older) return false;
    const { question, label, status, payout } = before.bet;
    const now = { ...(question !== undefined && label !== undefined && { question, label }), ...bet };
    this.#known.set(bet.id, { bet: now, asOf });
    if (now.status !== status || now.payout !== payout) this.onSettled(now, payout);
    return true;
  }
}
