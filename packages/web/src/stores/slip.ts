// The bet slip: what the bettor has picked, at the odds that were on the screen. Odds that move afterwards change
// nothing here; the bettor is asked.
import { type ReadonlySignal, computed, signal } from "@preact/signals";
import {
  type AcceptPolicy,
  type Bet,
  type BetOrder,
  factNumber,
  type Multiple,
  type Problem,
} from "@quorumbook/client";
import { parseMoney } from "../text/money.ts";
import { IN_NOTICE } from "../writes/write.ts";

export type EntryState =
  | { readonly type: "editing" }
  | { readonly type: "placing"; readonly key: string }
  /** The answer is overdue, and the order is repeated with the same key. */
  | { readonly type: "checking"; readonly key: string }
  /** A bet in play, which the book decides at this server time. */
  | { readonly type: "waiting"; readonly key: string; readonly decideAt: number }
  /** The server refused the odds: these are the current ones. */
  | { readonly type: "moved"; readonly currentOdds: number | null }
  | { readonly type: "refused"; readonly problem: Problem }
  | { readonly type: "placed"; readonly bet: Bet | Multiple }
  /** It may have been placed, and a notice follows it up. */
  | { readonly type: "unknown"; readonly key: string };

export interface SlipEntry {
  readonly gameId: number;
  readonly outcome: string;
  /** The odds that the bettor saw and agreed to. */
  readonly odds: number;
  /** Where a stake moves its own odds, the odds of the button when the bettor last agreed. */
  readonly chosenOdds?: number | undefined;
  /** As a single, it has this stake instead of the slip's. */
  readonly stakeText?: string;
  readonly state: EntryState;
}

/** An entry's name: one selection is on the slip once. */
export function entryId(selection: { gameId: number; outcome: string }): string {
  return `${selection.gameId}:${selection.outcome}`;
}

export class SlipStore {
  readonly #entries = signal<readonly SlipEntry[]>([]);
  readonly entries: ReadonlySignal<readonly SlipEntry[]> = this.#entries;
  readonly selected: ReadonlySignal<ReadonlySet<string>> = computed(
    () => new Set(this.#entries.value.filter((entry) => !isOver(entry)).map(entryId)),
  );

  /** The entries that can still be changed and placed. */
  readonly picks: ReadonlySignal<readonly SlipEntry[]> = computed(() =>
    this.#entries.value.filter(isEditable),
  );

  readonly #stakeText = signal("");
  /** The stake of all picks that have none of their own. */
  readonly stakeText: ReadonlySignal<string> = this.#stakeText;

  /** Takes what was on the slip before the page was reloaded. */
  constructor(picks: readonly SlipEntry[] = [], stakeText = "") {
    this.#stakeText.value = stakeText;
    this.#entries.value = picks.map((pick) => ({ ...pick, state: { type: "editing" } }));
  }

  /** Puts a selection on the slip, or takes it off; an entry that is under way stays. */
  toggle(gameId: number, outcome: string, odds: number): void {
    const id = entryId({ gameId, outcome });
    const known = this.#entries.value.find((entry) => entryId(entry) === id);
    if (known && isInFlight(known)) return;
    if (known && !isOver(known)) {
      this.remove(id);
      return;
    }
    // A new slip begins without a stake.
    if (this.picks.value.length === 0) this.#stakeText.value = "";
    const entry: SlipEntry = { gameId, outcome, odds, state: { type: "editing" } };
    // Placed bets make room: they are under "My bets".
    const others = this.#entries.value.filter(
      (other) => entryId(other) !== id && other.state.type !== "placed",
    );
    this.#entries.value = [...others, entry];
  }

  remove(id: string): void {
    this.#entries.value = this.#entries.value.filter((entry) => entryId(entry) !== id || isInFlight(entry));
  }

  /** The confirmation of a single promises a return, so it goes once the bet is decided. */
  removePlaced(betId: number): void {
    this.#entries.value = this.#entries.value.filter(
      ({ state }) => state.type !== "placed" || "legs" in state.bet || state.bet.id !== betId,
    );
  }

  /** Takes everything off that is not under way. */
  removeAll(): void {
    this.#entries.value = this.#entries.value.filter(isInFlight);
  }

  clear(): void {
    this.#entries.value = [];
  }

  /** A refusal was about the earlier stake, so it goes. */
  setStake(stakeText: string): void {
    this.#stakeText.value = stakeText;
    this.#entries.value = this.#entries.value.map((entry) =>
      entry.state.type === "refused" ? { ...entry, state: { type: "editing" } } : entry,
    );
  }

  setOwnStake(id: string, stakeText: string): void {
    this.#change(id, (entry) => ({
      ...entry,
      stakeText,
      state: entry.state.type === "refused" ? { type: "editing" } : entry.state,
    }));
  }

  /** What is typed as the stake of this single. */
  stakeTextOf(entry: SlipEntry): string {
    return hasOwnStake(entry) ? entry.stakeText : this.#stakeText.value;
  }

  /** The bettor agrees to the odds as they are now. */
  acceptOdds(id: string, odds: number, chosenOdds?: number): void {
    this.#change(id, (entry) =>
      isInFlight(entry) || isOver(entry) ? entry : { ...entry, odds, chosenOdds, state: { type: "editing" } },
    );
  }

  /** The entry's order, or null if it has no stake or was already sent. */
  order(id: string, accept: AcceptPolicy): BetOrder | null {
    const entry = this.#entries.value.find((candidate) => entryId(candidate) === id);
    const stake = entry ? parseMoney(this.stakeTextOf(entry)) : null;
    if (!entry || stake === null || isInFlight(entry) || isOver(entry)) return null;
    return { gameId: entry.gameId, outcome: entry.outcome, stake, odds: entry.odds, accept };
  }

  /** @param ids one entry, or all those of a multiple. They share one state from here on */
  sent(ids: readonly string[], key: string): void {
    const state: EntryState = { type: "placing", key };
    this.#entries.value = this.#entries.value.map((entry) =>
      ids.includes(entryId(entry)) ? { ...entry, state } : entry,
    );
  }

  checking(key: string): void {
    this.#setState(key, { type: "checking", key });
  }

  waiting(key: string, decideAt: number): void {
    this.#setState(key, { type: "waiting", key, decideAt });
  }

  /** Brings back the slip of a session that has ended. What was under way then may have been placed. */
  restore(entries: readonly SlipEntry[], stakeText: string): void {
    const others = this.#entries.value.filter(
      (entry) => !entries.some((earlier) => entryId(earlier) === entryId(entry)),
    );
    const restored = entries.map(
      ({ state, ...pick }): SlipEntry => ({
        ...pick,
        state: "key" in state ? { type: "unknown", key: state.key } : { type: "editing" },
      }),
    );
    this.#entries.value = [...restored, ...others];
    if (others.length === 0) this.#stakeText.value = stakeText;
  }

  placed(key: string, bet: Bet | Multiple): void {
    this.#setState(key, { type: "placed", bet });
  }

  failed(key: string, problem: Problem): void {
    this.#setState(key, stateAfter(problem, key));
  }

  /** A notice has the outcome of a bet that was unknown. One that was not placed can be changed again. */
  release(key: string, isPlaced: boolean): void {
    if (!isPlaced) return this.#setState(key, { type: "editing" });
    this.#entries.value = this.#entries.value.filter(({ state }) => !("key" in state && state.key === key));
  }

  #change(id: string, change: (entry: SlipEntry) => SlipEntry): void {
    this.#entries.value = this.#entries.value.map((entry) => (entryId(entry) === id ? change(entry) : entry));
  }

  #setState(key: string, state: EntryState): void {
    this.#entries.value = this.#entries.value.map((entry) =>
      "key" in entry.state && entry.state.key === key ? { ...entry, state } : entry,
    );
  }
}

/** True while the entry's order is with the servers: it cannot be changed or taken back. */
export function isInFlight({ state }: SlipEntry): boolean {
  return state.type === "placing" || state.type === "checking" || state.type === "waiting";
}

export function hasOwnStake(entry: SlipEntry): entry is SlipEntry & { readonly stakeText: string } {
  return (entry.stakeText ?? "").trim() !== "";
}

function isEditable(entry: SlipEntry): boolean {
  return !isInFlight(entry) && !isOver(entry);
}

/** True once the entry is finished. Picking the same outcome again creates a new entry. */
function isOver({ state }: SlipEntry): boolean {
  return state.type === "placed" || state.type === "unknown";
}

/**
 * The new odds that the bettor must accept before the entry is sent, or null.
 *
 * @param current the current odds; null if the outcome is not offered
 * @param moves whether the odds depend on the stake; then only the server can give them
 */
export function oddsToAgree(
  entry: SlipEntry,
  current: number | null,
  accept: AcceptPolicy,
  moves = false,
): number | null {
  const serverOdds = entry.state.type === "moved" ? entry.state.currentOdds : null;
  // The refusal may have newer odds than the stream.
  const shown = moves && current !== null && current > entry.odds ? entry.odds : current;
  const now = shown !== null && shown !== entry.odds ? shown : (serverOdds ?? shown);
  if (now === null || now === entry.odds || accept === "any") return null;
  return accept === "better" && now > entry.odds ? null : now;
}

/**
 * The odds that the entry would get now: the current ones if the policy accepts them, otherwise the agreed ones.
 *
 * @param current the current odds; null if the outcome is not offered
 * @param moves whether the odds depend on the stake; then higher odds are for smaller stakes
 */
export function oddsOnOffer(
  entry: SlipEntry,
  current: number | null,
  accept: AcceptPolicy,
  moves = false,
): number {
  if (current === null) return entry.odds;
  const isTaken = accept === "any" || (accept === "better" && current > entry.odds && !moves);
  return isTaken ? current : entry.odds;
}

function stateAfter(problem: Problem, key: string): EntryState {
  if (problem === IN_NOTICE) return { type: "unknown", key };
  if (problem.code !== "odds_changed") return { type: "refused", problem };
  // All picks of a multiple share this state, but its refusal names the odds of just one.
  return { type: "moved", currentOdds: "legs" in problem.facts ? null : factNumber(problem, "currentOdds") };
}
