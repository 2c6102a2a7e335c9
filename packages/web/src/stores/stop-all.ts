// "Suspend all", and the way back. It resumes only what it has stopped itself.
import { type ReadonlySignal, signal } from "@preact/signals";
import { type Answer, type Commands, type Game, type Problem } from "@quorumbook/client";
import { inParallel } from "../api/in-parallel.ts";
import { readPages } from "../api/read-pages.ts";
import { IN_NOTICE } from "../writes/write.ts";

/** A match, or a game that belongs to none. */
interface Target {
  readonly kind: "match" | "game";
  readonly id: number;
}

/** `reasons` are those that its markets showed afterwards. Any other reason is somebody else's later stop. */
export type Stopped = Target & { readonly reasons: readonly string[] };

/** How many were changed, and why others were not. */
export interface Tally {
  done: number;
  readonly problems: Problem[];
}

type Source = Pick<Commands, "fixtures" | "fixture" | "changeFixture" | "games" | "game" | "changeStatus">;
interface Memory {
  load(): readonly Stopped[];
  save(stopped: readonly Stopped[]): void;
}

/** The book's reason for a market that the next prices of a feed will open again. */
const OUT_OF_DATE = "Prices are out of date";

export class StopAll {
  readonly #source: Source;
  readonly #memory: Memory;
  readonly #stopped = signal<readonly Stopped[]>([]);
  readonly stopped: ReadonlySignal<readonly Stopped[]> = this.#stopped;

  constructor(source: Source, memory: Memory) {
    this.#source = source;
    this.#memory = memory;
    this.#stopped.value = memory.load();
  }

  /** Stops everything that takes bets, on whichever day. Matches in play come first. */
  async suspend(reason: string): Promise<Tally> {
    const tally: Tally = { done: 0, problems: [] };
    await inParallel(await this.#candidates(tally), async ({ isLive, ...target }) => {
      if (!isLive && !valueOf(await this.#markets(target), tally)?.some(takesBets)) return;
      const answer = await this.#change(target, "suspend", reason);
      const markets = valueOf(answer, tally);
      if (markets) tally.done += 1;
      const reasons = [...new Set([reason, ...(markets ?? []).flatMap((market) => market.reason ?? [])])];
      if (answer.ok || answer.problem === IN_NOTICE) this.#remember(target, { ...target, reasons });
    });
    return tally;
  }

  /** What could not be resumed stays in the list. */
  async resume(): Promise<Tally> {
    const tally: Tally = { done: 0, problems: [] };
    await inParallel(this.#stopped.peek(), async (target) => {
      const answer = await this.#markets(target);
      const markets = !answer.ok && answer.problem.status === 404 ? [] : valueOf(answer, tally);
      if (!markets) return;
      const suspended = markets.filter(({ status }) => status === "suspended");
      if (suspended.some(({ reason = "" }) => target.reasons.includes(reason))) {
        if (!valueOf(await this.#change(target, "resume", ""), tally)) return;
        tally.done += 1;
      }
      this.#remember(target);
    });
    return tally;
  }

  async #candidates(tally: Tally): Promise<(Target & { isLive: boolean })[]> {
    const [matches, games] = await Promise.all([
      Promise.all(
        (["halfTime", "scheduled"] as const).map((state) =>
          readPages((cursor) => this.#source.fixtures({ state, cursor })),
        ),
      ),
      Promise.all(
        ["open", "suspended"].map((status) =>
          readPages((cursor) => this.#source.games({ status, standalone: true, cursor })),
        ),
      ),
    ]);
    return [
      ...matches
        .flatMap((list) => valueOf(list, tally)?.items ?? [])
        .map(({ id, main }) => ({
          kind: "match" as const,
          id,
          isLive: main !== undefined && takesBets(main),
        })),
      ...games
        .flatMap((list) => valueOf(list, tally)?.items ?? [])
        .filter(takesBets)
        .map(({ id }) => ({ kind: "game" as const, id, isLive: true })),
    ];
  }

  async #markets({ kind, id }: Target): Promise<Answer<readonly Game[]>> {
    return marketsIn(await (kind === "match" ? this.#source.fixture(id) : this.#source.game(id)));
  }

  async #change(
    { kind, id }: Target,
    action: "suspend" | "resume",
    reason: string,
  ): Promise<Answer<readonly Game[]>> {
    return marketsIn(
      await this.#source[kind === "match" ? "changeFixture" : "changeStatus"](id, action, reason),
    );
  }

  /** Replaces the target's entry, or removes it. */
  #remember({ kind, id }: Target, ...entry: Stopped[]): void {
    this.#stopped.value = [
      ...this.#stopped.peek().filter((one) => one.kind !== kind || one.id !== id),
      ...entry,
    ];
    this.#memory.save(this.#stopped.peek());
  }
}

/** Now, or as soon as its feed is back. */
export function takesBets({ status, reason }: Pick<Game, "status" | "reason">): boolean {
  return status === "open" || (status === "suspended" && reason === OUT_OF_DATE);
}

function marketsIn(answer: Answer<Game | { readonly games: readonly Game[] }>): Answer<readonly Game[]> {
  return answer.ok
    ? { ...answer, value: "games" in answer.value ? answer.value.games : [answer.value] }
    : answer;
}

function valueOf<Value>(answer: Answer<Value>, tally: Tally): Value | undefined {
  if (answer.ok) return answer.value;
  tally.problems.push(answer.problem);
  return undefined;
}
