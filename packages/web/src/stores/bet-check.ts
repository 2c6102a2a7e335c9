// Checks people's bets through a failover: it remembers the bets under one leader, and looks for each under the next.
import { type ReadonlySignal, signal } from "@preact/signals";
import type { DemoFigures, DemoState, TakenBet } from "@quorumbook/client";
import { type ReadPage, readPages } from "../api/read-pages.ts";
import { throttleReads } from "../api/throttle-reads.ts";

export type SeenBet = Pick<TakenBet, "id" | "index" | "userId" | "gameId" | "outcome" | "stake">;
type Figures = Pick<DemoFigures, "checked" | "lost" | "doubled">;

/** A check reads the newest bets, up to this many. Older ones do not count as checked. */
export const BETS_MAX = 2_000;

export class BetCheck {
  readonly #figures = signal<Figures>({ checked: 0, lost: 0, doubled: 0 });
  /** The result of the latest check. */
  readonly figures: ReadonlySignal<Figures> = this.#figures;
  readonly #read: ReadPage<SeenBet>;
  readonly #update: () => void;
  /** Newest first. */
  #seen: readonly SeenBet[] = [];
  #leader: DemoState["nodes"][number] | undefined;
  /** Simulated customers check their own bets. */
  #crowdIds: readonly string[] = [];
  #isCheckDue = false;

  /** @param read gives everybody's bets, newest first, with a linearizable read */
  constructor(read: ReadPage<SeenBet>, rest: () => Promise<void>) {
    this.#read = read;
    this.#update = throttleReads(() => (this.#isCheckDue ? this.#check() : this.remember()), rest);
  }

  /** Call it with each report of the nodes. */
  follow({ nodes, crowdIds = [] }: Pick<DemoState, "nodes" | "crowdIds">): void {
    this.#crowdIds = crowdIds;
    const leader = nodes.find(({ role }) => role === "leader");
    if (leader === undefined) return;
    const before = this.#leader;
    this.#leader = leader;
    this.#isCheckDue ||= before !== undefined && before.name !== leader.name;
    if (this.#isCheckDue || before?.bets !== leader.bets) this.#update();
  }

  /** Reads the newest page of bets. Call it just before a kill, so that the check covers the last bet too. */
  async remember(): Promise<void> {
    const response = await this.#read(null);
    if (response.ok) this.#add(response.value.items);
  }

  async #check(): Promise<void> {
    const before = this.#seen;
    const response = await readPages(this.#read, BETS_MAX);
    // The next report of the nodes causes a retry.
    if (!response.ok) return;
    this.#isCheckDue = false;
    const { items, nextCursor } = response.value;
    const oldestId = nextCursor === null ? 0 : (items.at(-1)?.id ?? 0);
    const expected = Map.groupBy(
      before.filter(({ id, userId }) => id >= oldestId && !this.#crowdIds.includes(userId)),
      termsOf,
    );
    const found = Map.groupBy(items, termsOf);
    const figures = { checked: 0, lost: 0, doubled: 0 };
    for (const [terms, { length }] of expected) {
      const surplus = (found.get(terms)?.length ?? 0) - length;
      figures.checked += length;
      figures[surplus < 0 ? "lost" : "doubled"] += Math.abs(surplus);
    }
    this.#figures.value = figures;
    this.#add(items);
  }

  #add(bets: readonly SeenBet[]): void {
    // The first sight of an id counts, because the id of a lost bet would be given out again.
    const byId = new Map([...bets, ...this.#seen].map((bet) => [bet.id, bet]));
    this.#seen = [...byId.values()].sort((a, b) => b.id - a.id).slice(0, BETS_MAX);
  }
}

/** What stays the same for a bet's whole life. It leaves out the id, because a duplicate would get a new one. */
function termsOf({ index, userId, gameId, outcome, stake }: SeenBet): string {
  return [index, userId, gameId, outcome, stake].join(" ");
}
