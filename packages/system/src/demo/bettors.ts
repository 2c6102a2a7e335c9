// Simulated bettors' accounts. They bet through the entry point, and check the book against their answers.
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Answer,
  BET_WAITING,
  type BetPlaced,
  type Decision,
  type DemoFigures,
  leavesOutcomeOpen,
  newKey,
  type Page,
  type Problem,
  QuorumbookClient,
  untilDecided,
} from "@quorumbook/client";
import { SIMULATED_PREFIX } from "@quorumbook/server-kit";

/** A check reads so many bets at a time. */
const PAGE = 32;
/** The retry delay, in ms. It is short, so that the demo shows the election's duration and not the client's back-off. */
const RETRY_MS = 100;
/** A bet in play is asked for again when its delay has passed. */
const WAITING_MS = 1_100;
const WINDOW_MS = 1_000;
const KINDS = ["bets", "multiples"] as const;
type Kind = (typeof KINDS)[number];
type Placed = Partial<BetPlaced> & { readonly multiple?: { readonly id: number } };

export interface Bettor {
  readonly client: QuorumbookClient;
  /** The ids that were confirmed since the last check. */
  readonly answered: Record<Kind, Set<number>>;
  /** The newest ids that were compared with the book. */
  readonly checkedUpTo: Record<Kind, number>;
}

export class Bettors {
  readonly #entry: string;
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
  readonly #closed: AbortSignal;

  /** @param closed abandons the pending requests when the system stops */
  constructor(entry: string, closed: AbortSignal) {
    this.#entry = entry;
    this.#closed = closed;
  }

  get figures(): Omit<DemoFigures, "running"> {
    this.#forgetOldAnswers();
    const times = this.#answers.flatMap(({ ms }) => ms ?? []).sort((a, b) => a - b);
    const at = (share: number) => times[Math.min(times.length - 1, Math.floor(times.length * share))] ?? 0;
    return {
      acceptedPerSecond: this.#answers.length,
      latencyMs: times.length === 0 ? null : { p50: at(0.5), p99: at(0.99) },
      ...this.#counts,
    };
  }

  /** Opens an account whose password nobody knows. Rejects if it cannot be created. */
  async register(invitation?: string): Promise<Bettor> {
    const client = new QuorumbookClient({ url: this.#entry });
    const username = SIMULATED_PREFIX + randomBytes(3).toString("hex");
    const password = randomBytes(16).toString("base64url");
    if (invitation !== undefined) {
      const created = await client.http.post("/api/auth/register", {
        body: { username, password, invitation },
      });
      if (!created.ok) throw new Error(created.problem.detail);
    }
    const problem = await client[invitation === undefined ? "register" : "login"](username, password);
    if (problem !== null) throw new Error(problem.detail);
    return {
      client,
      answered: { bets: new Set(), multiples: new Set() },
      checkedUpTo: { bets: 0, multiples: 0 },
    };
  }

  async deposit({ client }: Bettor, amount: number): Promise<void> {
    const key = newKey();
    const paid = await this.#decide(() => client.commands.deposit(amount, key));
    if (paid.type !== "accepted") throw new Error(paid.problem.detail);
  }

  async place({ client, answered }: Bettor, kind: Kind, body: object): Promise<Decision<Placed>> {
    const key = newKey();
    const began = performance.now();
    let [wasUnknown, hasWaited] = [false, false];
    this.#counts.inFlight += 1;
    const decision = await this.#decide(
      () =>
        client.http.post<Placed>(`/api/${kind}`, {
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
    if (decision.type === "undecided") return decision;
    if (wasUnknown) this.#counts.resolved += 1;
    if (decision.type === "refused") {
      this.#counts.refused += 1;
      return decision;
    }
    const now = performance.now();
    this.#forgetOldAnswers();
    this.#answers.push({ at: now, ms: hasWaited ? undefined : now - began });
    this.#counts.accepted += 1;
    answered[kind].add((decision.value.bet ?? decision.value.multiple)?.id ?? 0);
    return decision;
  }

  #forgetOldAnswers(): void {
    const since = performance.now() - WINDOW_MS;
    while (this.#answers[0] !== undefined && this.#answers[0].at < since) this.#answers.shift();
  }

  /** Checks that the book's new bets are exactly the acknowledged ones. No bet of this bettor is pending. */
  async check({ client, answered, checkedUpTo }: Bettor): Promise<void> {
    for (const kind of KINDS) {
      const inBook = new Set<number>();
      for (let cursor: string | null = ""; cursor !== null;) {
        const path: string = `/api/${kind}?limit=${PAGE}&consistency=linearizable${cursor && `&cursor=${cursor}`}`;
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

  /** Repeats a request until its outcome is known, or the system stops. */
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
      return !this.#closed.aborted;
    };
    return untilDecided(attempt, { wait, random: Math.random }, { safeRetries: Infinity, shouldRetry });
  }
}
