import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Answer,
  BET_WAITING,
  type Decision,
  type DemoFigures,
  leavesOutcomeOpen,
  newKey,
  type Page,
  type Problem,
  QuorumbookClient,
  untilDecided,
} from "@quorumbook/client";
import { CrowdChoices } from "./crowd-choices.ts";

/** Enough for visible load, without saturating one machine. */
const BETTORS = 5;
/** A bettor's mean pause between two bets, in ms. The bettor does not wait for the answer. */
const PAUSE_MS = 200;
/** After so many bets, a bettor waits for all answers and compares the book with them. */
const CHECK_EVERY = 16;
const DEPOSIT = 10_000_000;
const MULTIPLE_SHARE = 0.05;
/** The retry delay, in ms. It is short, so that the demo shows the election's duration and not the client's back-off. */
const RETRY_MS = 100;
/** A bet in play is asked for again when its delay has passed. */
const WAITING_MS = 1_100;
const WINDOW_MS = 1_000;
const KINDS = ["bets", "multiples"] as const;
type Kind = (typeof KINDS)[number];

interface Bettor {
  readonly client: QuorumbookClient;
  /** The ids that were confirmed since the last check. */
  readonly answered: Record<Kind, Set<number>>;
  /** The newest ids that were compared with the book. */
  readonly checkedUpTo: Record<Kind, number>;
}

/**
 * Simulated bettors who bet continuously through the entry point, and check the book against their answers. It is a
 * small, endless version of `npm run season`.
 */
export class DemoLoad {
  readonly #entry: string;
  readonly #onError: (error: unknown) => void;
  readonly #choices: CrowdChoices;
  /** `ms` is missing for a bet that waited in play, because that would only show the delay. */
  readonly #answers: { readonly at: number; readonly ms: number | undefined }[] = [];
  readonly #counts = {
    accepted: 0,
    inFlight: 0,
    unknown: 0,
    resolved: 0,
    refused: 0,
    lost: 0,
    doubled: 0,
    checked: 0,
  };
  /** Set when the system stops. Pending requests are then abandoned. */
  readonly #closed = new AbortController();
  #run: AbortController | undefined;
  /** This bettor bets only right after a kill. */
  #witness: Bettor | undefined;

  /** @param onError called if a bettor fails unexpectedly */
  constructor(entry: string, onError: (error: unknown) => void) {
    this.#entry = entry;
    this.#onError = onError;
    this.#choices = new CrowdChoices(new QuorumbookClient({ url: entry }).commands);
  }

  get figures(): DemoFigures {
    this.#forgetOldAnswers();
    const times = this.#answers.flatMap(({ ms }) => ms ?? []).sort((a, b) => a - b);
    const at = (share: number) => times[Math.min(times.length - 1, Math.floor(times.length * share))] ?? 0;
    return {
      running: this.#run !== undefined,
      acceptedPerSecond: this.#answers.length,
      latencyMs: times.length === 0 ? null : { p50: at(0.5), p99: at(0.99) },
      ...this.#counts,
    };
  }

  /** Opens the account that times a kill. Rejects if it cannot be created. */
  async prepare(): Promise<void> {
    this.#witness ??= await this.#enter();
  }

  /** Starts the load unless it is running. Rejects if the accounts cannot be created. */
  async start(): Promise<void> {
    if (this.#run !== undefined) return;
    const run = new AbortController();
    this.#run = run;
    try {
      void this.#choices.refresh();
      await this.prepare();
      for (let count = 0; count < BETTORS; count++) {
        this.#betAndCheck(await this.#enter(), run.signal).catch((error: unknown) => this.#report(error));
      }
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  /** Stops the load after the pending bets are decided. */
  stop(): void {
    this.#run?.abort();
    this.#run = undefined;
  }

  /** Stops the load at once, because the nodes are shutting down. */
  close(): void {
    this.stop();
    this.#closed.abort();
  }

  /** Places a bet now, and gives the milliseconds until the book has decided it. Null before the first start. */
  async timeOneBet(): Promise<number | null> {
    const [witness, began] = [this.#witness, performance.now()];
    const bet = this.#choices.single(true) ?? this.#choices.single();
    if (witness === undefined || bet === undefined) return null;
    await this.#place(witness, "bets", bet);
    const ms = Math.round(performance.now() - began);
    this.#check(witness).catch((error: unknown) => this.#report(error));
    return ms;
  }

  #report(error: unknown): void {
    if (!this.#closed.signal.aborted) this.#onError(error);
  }

  async #enter(): Promise<Bettor> {
    const client = new QuorumbookClient({ url: this.#entry });
    const username = `demo.${randomBytes(3).toString("hex")}`;
    const problem = await client.register(username, randomBytes(16).toString("base64url"));
    if (problem !== null) throw new Error(problem.detail);
    const key = newKey();
    const paid = await this.#decide(() => client.commands.deposit(DEPOSIT, key));
    if (paid.type !== "accepted") throw new Error(paid.problem.detail);
    return {
      client,
      answered: { bets: new Set(), multiples: new Set() },
      checkedUpTo: { bets: 0, multiples: 0 },
    };
  }

  async #betAndCheck(bettor: Bettor, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const pending: Promise<void>[] = [];
      for (let count = 0; count < CHECK_EVERY && !signal.aborted; count++) {
        void this.#choices.refresh();
        const multiple = Math.random() < MULTIPLE_SHARE ? this.#choices.multiple() : undefined;
        const bet = multiple ?? this.#choices.single();
        if (bet !== undefined)
          pending.push(this.#place(bettor, multiple === undefined ? "bets" : "multiples", bet));
        await sleep(PAUSE_MS * (0.5 + Math.random()));
      }
      await Promise.all(pending);
      if (!this.#closed.signal.aborted) await this.#check(bettor);
    }
  }

  async #place({ client, answered }: Bettor, kind: Kind, body: object): Promise<void> {
    const key = newKey();
    const began = performance.now();
    let [wasUnknown, hasWaited] = [false, false];
    this.#counts.inFlight += 1;
    const decision = await this.#decide(
      () =>
        client.http.post<{ bet?: { id: number }; multiple?: { id: number } }>(`/api/${kind}`, {
          body,
          key,
          retries: 0,
        }),
      (problem) => {
        hasWaited ||= problem.code === BET_WAITING;
        if (wasUnknown || problem.code === BET_WAITING || !leavesOutcomeOpen(problem)) return;
        wasUnknown = true;
        this.#counts.unknown += 1;
      },
    );
    this.#counts.inFlight -= 1;
    if (decision.type === "undecided") return;
    if (wasUnknown) this.#counts.resolved += 1;
    if (decision.type === "refused") {
      this.#counts.refused += 1;
      return;
    }
    const now = performance.now();
    this.#forgetOldAnswers();
    this.#answers.push({ at: now, ms: hasWaited ? undefined : now - began });
    this.#counts.accepted += 1;
    answered[kind].add((decision.value.bet ?? decision.value.multiple)?.id ?? 0);
  }

  #forgetOldAnswers(): void {
    const since = performance.now() - WINDOW_MS;
    while (this.#answers[0] !== undefined && this.#answers[0].at < since) this.#answers.shift();
  }

  /** Checks that the book's new bets are exactly the acknowledged ones. No bet of this bettor is pending. */
  async #check({ client, answered, checkedUpTo }: Bettor): Promise<void> {
    for (const kind of KINDS) {
      const inBook = new Set<number>();
      for (let cursor: string | null = ""; cursor !== null; ) {
        const path: string = `/api/${kind}?limit=${2 * CHECK_EVERY}&consistency=linearizable${cursor && `&cursor=${cursor}`}`;
        const page = await this.#decide(() => client.http.get<Page<{ id: number }>>(path, { retries: 0 }));
        if (page.type !== "accepted") return;
        const fresh = page.value.items.filter(({ id }) => id > checkedUpTo[kind]);
        for (const { id } of fresh) inBook.add(id);
        cursor = fresh.length < page.value.items.length ? null : page.value.nextCursor;
      }
      for (const id of answered[kind]) if (!inBook.has(id)) this.#counts.lost += 1;
      for (const id of inBook) if (!answered[kind].has(id)) this.#counts.doubled += 1;
      this.#counts.checked += answered[kind].size;
      checkedUpTo[kind] = Math.max(checkedUpTo[kind], ...inBook);
      answered[kind].clear();
    }
  }

  /** Repeats a request until its outcome is known, or the demonstration is closed. */
  #decide<Value>(
    send: () => Promise<Answer<Value>>,
    onRepeat?: (problem: Problem) => void,
  ): Promise<Decision<Value>> {
    let isWaiting = false;
    const attempt = async (): Promise<Answer<Value>> => {
      const answer = await send();
      isWaiting = !answer.ok && answer.problem.code === BET_WAITING;
      return answer;
    };
    const wait = (): Promise<void> => sleep(isWaiting ? WAITING_MS : RETRY_MS);
    const shouldRetry = (problem: Problem): boolean => {
      onRepeat?.(problem);
      return !this.#closed.signal.aborted;
    };
    return untilDecided(attempt, { wait, random: Math.random }, { safeRetries: Infinity, shouldRetry });
  }
}
