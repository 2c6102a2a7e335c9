// The page's one way to send a write. It is stored with its idempotency key before it is sent, and retried only while
// the page shows it as under way. After that it is given up: the book says what became of it, or closes its key.
import { batch, signal } from "@preact/signals";
import {
  type Answer,
  BET_WAITING,
  isSafeToRetry,
  isStoredRefusal,
  leavesOutcomeOpen,
  type Problem,
  retryPause,
} from "@quorumbook/client";
import type { Fate } from "./ask-book.ts";
import type { WriteLog } from "./write-log.ts";
import {
  IN_NOTICE,
  isAwaited,
  isDecided,
  isUnderWay,
  KEY_LASTS_MS,
  patienceOf,
  takesKey,
  termsOf,
  type Write,
  type WriteRequest,
} from "./write.ts";

export interface WritePorts {
  /** Null for a guest. */
  userId(): string | null;
  bookId(): string | undefined;
  /** Sends the request once. */
  attempt(request: WriteRequest): Promise<Answer<unknown>>;
  /** @returns what became of the write, or undefined if the book must be asked again */
  giveUp(write: Write): Promise<Fate | undefined>;
  /** @returns the answer that makes a late pick needless, or null if the book still has what its member saw */
  checkBasis(write: Write): Promise<Answer<unknown> | null>;
  /** Resolves after so many milliseconds, or earlier when the connection comes back. */
  wait(milliseconds: number): Promise<void>;
  newKey(): string;
  now(): number;
  random(): number;
}

/** An open dialog. The writes that begin meanwhile are its own. */
export interface Scope {
  readonly title: string;
  close(): void;
  isCancelled?: boolean;
}

/** The form that waits for a write's answer. */
interface Caller {
  readonly scope: Scope | undefined;
  readonly onPending: ((problem: Problem) => void) | undefined;
  resolve(answer: Answer<unknown>): void;
  /** The form may be gone, so it cannot be trusted to show a refusal. */
  hasLeft?: boolean;
}

interface Question {
  /** The key of the earlier write. */
  readonly key: string;
  readonly answer: (sendsAnother: boolean) => void;
}

const NO_ANSWER = { ok: false, problem: IN_NOTICE } as const;
/** A node gives these only after it has looked the key up. A replaced pick is the page's own finding. */
const COVER_ALL_ATTEMPTS = ["already_done", "second_person_required", "pick_replaced"];
const PAUSE_MS = 300;
const PAUSE_MS_MAX = 5_000;
/** How often a write is retried that has certainly done nothing. An election takes a second or two. */
const SAFE_RETRIES = 6;
/** A pick that goes out later than this is first compared with the book's. */
const FRESH_MS = 2_000;
/** Longer than any attempt and its pause. After that, the tab that was sending a write has been closed. */
const ABANDONED_MS = 40_000;
/** After this time, nobody takes a new write for another try of one whose notice they have closed. */
const FORGOTTEN_MS = 24 * 3_600_000;

export class Writes {
  readonly log: WriteLog;
  /** Each waits for the user to say whether they mean a second write. */
  readonly questions = signal<readonly Question[]>([]);
  /** The write that has ended last. `isLate` if no form has got its answer. */
  readonly ended = signal<{ readonly write: Write; readonly index: number; readonly isLate: boolean } | null>(
    null,
  );
  readonly #ports: WritePorts;
  readonly #callers = new Map<string, Caller>();
  /** The keys that this tab is sending. */
  readonly #running = new Set<string>();
  #scopes: readonly Scope[] = [];
  readonly #busyScopes = new Set<Scope>();
  #picks: Promise<void> = Promise.resolve();

  constructor(log: WriteLog, ports: WritePorts) {
    this.log = log;
    this.#ports = ports;
  }

  /**
   * @param onPending is told why each attempt has left the outcome open
   * @returns the key, and the outcome or `IN_NOTICE`
   */
  send<Value>(
    request: WriteRequest,
    onPending?: (problem: Problem) => void,
  ): { key: string; answer: Promise<Answer<Value>> } {
    const write = this.#writeOf(request);
    const answer = this.#begin(write, request, onPending) as Promise<Answer<Value>>;
    return { key: write.key, answer };
  }

  /** Tells of a refusal whose form cannot. */
  tellRefusal(request: WriteRequest, userId: string, problem: Problem): void {
    this.log.add({ ...this.#writeOf(request), userId, state: "refused", problem: storable(problem) });
  }

  /** Whether sending it again is certain not to do it twice. */
  canResend({ canRepeat, bookId, basis, sentAt }: Write): boolean {
    const age = this.#ports.now() - sentAt;
    const hasKey = basis !== undefined || (age >= 0 && age < KEY_LASTS_MS);
    return canRepeat && hasKey && bookId === this.#ports.bookId();
  }

  /** Whether the page keeps asking the book about it. */
  isFollowed(write: Write): boolean {
    return isAwaited(write) && write.canLookUp && write.isForgotten !== true;
  }

  resend(key: string): void {
    const write = this.log.find(key);
    if ((write?.state !== "unknown" && write?.state !== "begun") || write.userId !== this.#ports.userId())
      return;
    const until = this.#ports.now() + patienceOf(write);
    // The key may have expired since its button was drawn.
    if (!this.canResend(write)) return this.log.refresh();
    this.log.change(key, { state: "retrying", until, isHidden: false, isForgotten: false });
    this.#start(write, write, true);
  }

  /** Goes on with what an earlier load of the page had under way. */
  resume(): void {
    for (const write of this.#own()) {
      if (write.wasInterrupted) this.log.change(write.key, { wasInterrupted: false });
      if (isUnderWay(write) && !this.#running.has(write.key)) {
        this.log.change(write.key, { state: this.canResend(write) ? "retrying" : "unknown" });
        this.#start(write, write, true);
      } else if (write.state === "done" && write.bookId !== this.#ports.bookId())
        // The book was restored since, perhaps from a time before this write.
        this.log.change(write.key, { state: "unknown" });
    }
  }

  /** The session has ended. Its notice speaks only of the writes that this stops. */
  interrupt(): void {
    for (const { key } of this.log.read().filter(isUnderWay)) this.log.change(key, { wasInterrupted: true });
    this.stop();
  }

  /** Sends these no more. An attempt that is on its way may still decide them. */
  stop(isStopped: (write: Write) => boolean = () => true): void {
    for (const write of this.log.read()) if (isUnderWay(write) && isStopped(write)) this.#handOver(write.key);
  }

  /** The user has seen the notice. A write that may still be found is kept, so that it is not made twice. */
  dismiss(key: string): void {
    const write = this.log.find(key);
    if (write && isAwaited(write) && write.canLookUp && !this.#isOld(write))
      this.log.change(key, { isHidden: true });
    else this.log.remove((other) => other.key === key);
  }

  /** Gives up the user's writes that the page has stopped sending. @returns whether nothing is left to wait for */
  async lookUp(): Promise<boolean> {
    this.stop((write) => this.#isAbandoned(write));
    for (const { key } of this.#own()) {
      // Its user may have sent it again while the book was asked about another.
      const write = this.log.find(key);
      if (!write || write.userId !== this.#ports.userId()) continue;
      if (this.isFollowed(write)) this.#take(key, await this.#ports.giveUp(write));
      else if (write.isHidden && this.#isOld(write)) this.dismiss(key);
    }
    return !this.#own().some((write) => isUnderWay(write) || this.isFollowed(write));
  }

  /** Takes an outcome from the personal stream. Every tab gets it, but only one has the write's form. */
  hear(key: string, answer: Answer<unknown>): void {
    if (this.#running.has(key) || this.log.find(key)?.state !== "sending") this.decide(key, answer);
  }

  /** Ends a write with its outcome. */
  decide(key: string, answer: Answer<unknown>): void {
    const isDoneEarlier = !answer.ok && answer.problem.code === "already_done";
    // Its form expects the route's own response, and would show this one as a refusal.
    if (isDoneEarlier) this.#handOver(key);
    const before = this.log.find(key);
    const caller = this.#callers.get(key);
    if (before && !isDecided(before)) {
      const problem = answer.ok || isDoneEarlier ? undefined : answer.problem;
      const isFiled = problem?.code === "second_person_required";
      // Without an entry in the inbox, it waits only if its form shows the link for the second admin.
      const isShownByForm =
        isFiled && problem.facts["inboxId"] === undefined && caller !== undefined && !caller.hasLeft;
      const end = {
        ...(isFiled
          ? ({ state: "filed", wasFiled: true } as const)
          : ({ state: problem ? "refused" : "done", problem: problem && storable(problem) } as const)),
        isHidden: false,
        bookId: this.#ports.bookId(),
      } as const;
      const isUnseen = caller?.hasLeft === true || before.state !== "sending" || before.basis !== undefined;
      // Its notice is all that the user still sees of it, and must not just vanish.
      const hasOnlyNotice = caller?.hasLeft === true && before.state !== "sending" && !before.basis;
      batch(() => {
        if (!problem) this.#outdate(before);
        if (!caller || hasOnlyNotice || (problem && isUnseen && !isShownByForm)) this.log.change(key, end);
        else this.log.remove((other) => other.key === key);
        this.ended.value = {
          write: { ...before, ...end },
          index: answer.ok ? answer.index : 0,
          isLate: !caller,
        };
      });
    }
    this.#callers.delete(key);
    caller?.resolve(answer);
  }

  /** @returns what to call when the dialog is gone */
  enter(scope: Scope): () => void {
    this.#scopes = [...this.#scopes, scope];
    return () => {
      this.#scopes = this.#scopes.filter((other) => other !== scope);
      this.leave(scope);
    };
  }

  /** The forms of this dialog, or of the whole screen, are gone. */
  leave(scope?: Scope): void {
    for (const caller of this.#callers.values()) if (!scope || caller.scope === scope) caller.hasLeft = true;
  }

  cancel(scope: Scope): void {
    scope.isCancelled = true;
    this.stop(({ key }) => this.#callers.get(key)?.scope === scope);
  }

  /** Runs a form's requests. If its dialog is cancelled during one of them, no write follows. */
  async during<Result>(work: () => Result): Promise<Awaited<Result>> {
    const scope = this.#scopes.at(-1);
    if (scope) this.#busyScopes.add(scope);
    try {
      return await work();
    } finally {
      if (scope) this.#busyScopes.delete(scope);
    }
  }

  #writeOf(request: WriteRequest): Write {
    const { key = this.#ports.newKey(), approval } = request;
    const { method, path, body, basis, name = this.#scopes.at(-1)?.title } = request;
    const terms = termsOf(request);
    const sentAt = this.#ports.now();
    return {
      method,
      path,
      name,
      ...terms,
      ...(terms.canRepeat && { body }),
      ...(basis && { basis }),
      key,
      subject: request.subject ?? (approval === undefined ? `${method} ${path}` : `approval ${key}`),
      ...(approval !== undefined && { isApproval: true }),
      userId: this.#ports.userId() ?? "",
      bookId: this.#ports.bookId(),
      sentAt,
      until: sentAt + patienceOf(request),
      state: "sending",
    };
  }

  async #begin(
    write: Write,
    request: WriteRequest,
    onPending: Caller["onPending"],
  ): Promise<Answer<unknown>> {
    const { key, userId, subject } = write;
    const scope = this.#scopes.at(-1);
    if (userId === "") return asGuest(await this.#ports.attempt(request));
    if ([...this.#busyScopes].some(({ isCancelled }) => isCancelled)) {
      this.log.remove((other) => other.userId === userId && other.problem?.code === "cancelled");
      this.tellRefusal(request, userId, { ...IN_NOTICE, code: "cancelled" });
      return NO_ANSWER;
    }
    const isAlike = (other: Write): boolean =>
      other.userId === userId && other.subject === subject && other.key !== key;
    if (write.basis) this.log.remove(isAlike);
    const earlier = this.log.read().findLast((other) => isAlike(other) && this.#isInDoubt(other));
    if (earlier && !((await this.#ask(earlier)) && this.#ports.userId() === userId)) {
      if (scope) scope.isCancelled = true;
      scope?.close();
      return NO_ANSWER;
    }
    return await new Promise((resolve) => {
      const mayHaveHappened = this.log.find(key) !== undefined;
      this.#callers.set(key, { scope, onPending, resolve });
      this.log.add({ ...write, until: this.#ports.now() + patienceOf(write) });
      this.#start(write, request, mayHaveHappened);
    });
  }

  /** Whether the user may take it for failed. A second write that sets a state does no harm once the first is done. */
  #isInDoubt({ key, state, method }: Write): boolean {
    if (state === "sending") return !this.#running.has(key);
    return state === "done" ? method === "POST" : state !== "refused" && state !== "filed";
  }

  async #ask({ key }: Write): Promise<boolean> {
    this.stop((write) => write.key === key && write.state === "sending");
    const sendsAnother = await new Promise<boolean>((answer) => {
      this.questions.value = [...this.questions.peek(), { key, answer }];
    });
    this.questions.value = this.questions.peek().filter((question) => question.key !== key);
    if (sendsAnother) this.stop((write) => write.key === key);
    if (this.log.find(key)?.state === "done" && sendsAnother) this.dismiss(key);
    else this.log.change(key, { isHidden: false });
    return sendsAnother;
  }

  /** Picks go out one at a time, in the order in which they were made. */
  #start({ key, basis }: Write, request: WriteRequest, mayHaveHappened: boolean): void {
    if (this.#running.has(key)) return;
    this.#running.add(key);
    const run = async (): Promise<void> => {
      await this.#run(key, request, mayHaveHappened);
      this.#running.delete(key);
      this.#handOver(key);
    };
    if (basis) this.#picks = this.#picks.then(run);
    else void run();
  }

  async #run(key: string, request: WriteRequest, mayHaveHappened: boolean): Promise<void> {
    let isOpen = mayHaveHappened;
    let refusal: Answer<unknown> | undefined;
    const hasKey = takesKey(request.path);
    for (let tries = 0; ; tries++) {
      const write = this.log.find(key);
      if (!write || !isUnderWay(write) || write.userId !== this.#ports.userId()) break;
      const now = this.#ports.now();
      if (now > write.until || (!this.#callers.has(key) && !this.canResend(write))) break;
      if (!write.basis) this.log.change(key, { triedAt: now });
      const found = write.basis && now - write.sentAt > FRESH_MS ? await this.#ports.checkBasis(write) : null;
      if (!found && !isUnderWay(this.log.find(key))) break;
      const answer = found ?? (await this.#ports.attempt({ ...request, retries: 0, ...(hasKey && { key }) }));
      if (answer.ok) return this.decide(key, answer);
      const { problem } = answer;
      refusal = answer;
      // The release of a freeze carries out a kept request.
      isOpen ||= leavesOutcomeOpen(problem) || problem.facts["isKept"] === true;
      const isTemporary = isSafeToRetry(problem) || (problem.code === "rate_limited" && hasKey);
      if (!isOpen && !(isTemporary && (write.basis || tries < SAFE_RETRIES))) break;
      if (!isTemporary && !leavesOutcomeOpen(problem)) return await this.#endInDoubt(key, problem);
      if (isOpen && !hasKey) break;
      if (isOpen) this.#callers.get(key)?.onPending?.(problem);
      if ((isOpen || write.basis) && problem.code !== BET_WAITING && isUnderWay(this.log.find(key)))
        this.log.change(key, { state: "retrying" });
      const pause = Math.min(PAUSE_MS * 2 ** tries, PAUSE_MS_MAX);
      await this.#ports.wait(retryPause(pause, this.#ports.random(), problem.retryAfter));
    }
    if (refusal && !isOpen) this.decide(key, refusal);
  }

  /** Only the book's own refusal covers an earlier attempt. A node may refuse a repeat because the first has happened. */
  async #endInDoubt(key: string, problem: Problem): Promise<void> {
    const refusal = { ok: false, problem } as const;
    if (isStoredRefusal(problem) || COVER_ALL_ATTEMPTS.includes(problem.code))
      return this.decide(key, refusal);
    if (problem.code === "unauthenticated" || problem.code === "history_changed") return;
    const write = this.log.find(key);
    const fate = write?.canLookUp ? await this.#ports.giveUp(write) : undefined;
    if (fate?.status === "rejected") return this.decide(key, refusal);
    // The form expects the route's own response.
    this.#handOver(key);
    this.#take(key, fate);
  }

  /** Takes the book's answer about a write that the page has stopped sending. */
  #take(key: string, fate: Fate | undefined): void {
    const write = this.log.find(key);
    if (!fate || !write || !isAwaited(write)) return;
    const { status, code = "not_applied", index } = fate;
    if (status === "accepted") this.decide(key, { ok: true, value: undefined, index });
    else if (status === "rejected")
      this.decide(key, { ok: false, problem: { code, status: 0, detail: "", facts: {} } });
    else if (status === "unknown") this.log.change(key, { state: status, isForgotten: true });
    else if (status !== write.state)
      batch(() => {
        this.log.change(key, {
          state: status,
          isHidden: false,
          ...(status === "filed" && { wasFiled: true }),
        });
        this.ended.value = { write, index, isLate: true };
      });
  }

  /** Hands a write over from its form to its notice. */
  #handOver(key: string): void {
    const caller = this.#callers.get(key);
    this.#callers.delete(key);
    if (isUnderWay(this.log.find(key))) this.log.change(key, { state: "unknown" });
    caller?.resolve(NO_ANSWER);
    if (caller?.scope) caller.scope.isCancelled = true;
    caller?.scope?.close();
  }

  /** A write that is done ends the notice of an earlier refusal. An earlier state must not be set over it. */
  #outdate(done: Write): void {
    for (const { key, subject, sentAt, state } of this.#own()) {
      if (subject !== done.subject || sentAt >= done.sentAt) continue;
      if (state === "refused") this.dismiss(key);
      else if (done.method === "PUT") this.log.change(key, { canRepeat: false });
    }
  }

  /** Picks wait for each other, so only their deadline shows it. */
  #isAbandoned({ key, until, basis, triedAt = until }: Write): boolean {
    const end = basis ? until : Math.min(until, triedAt + ABANDONED_MS);
    return !this.#running.has(key) && this.#ports.now() > end;
  }

  #isOld({ sentAt }: Write): boolean {
    return this.#ports.now() - sentAt > FORGOTTEN_MS;
  }

  #own(): Write[] {
    return this.log.read().filter(({ userId }) => userId === this.#ports.userId());
  }
}

/** A guest has no notices, so their form says that the outcome is open. */
function asGuest(answer: Answer<unknown>): Answer<unknown> {
  return answer.ok || !leavesOutcomeOpen(answer.problem)
    ? answer
    : { ok: false, problem: { ...answer.problem, code: "outcome_unknown" } };
}

/** The other facts can hold an approval, which is a secret. The advice is for programs, and names routes or headers. */
function storable(problem: Problem): Problem {
  const { advice } = problem.facts;
  const detail = typeof advice === "string" ? problem.detail.replace(advice, "").trim() : problem.detail;
  const facts = Object.entries(problem.facts).filter(([, fact]) =>
    ["number", "boolean"].includes(typeof fact),
  );
  return { ...problem, detail, facts: Object.fromEntries(facts) };
}
