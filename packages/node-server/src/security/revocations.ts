// Polls auth-server for revoked tokens, and learns with them whether anybody may sign up.
import { type UserId, userId } from "@quorumbook/betting-core";
import { CallError, type Job } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { compileGuard } from "../contract/validation.ts";
import type { Identity } from "./identity.ts";

/** Together with the request's time-out, this interval ends a revoked token within five seconds. */
const ASK_EVERY_MS = 2_000;
const ANSWER_MS_MAX = 2_000;
/** A new node is not ready before the first list. */
const FIRST_PAUSE_MS = 250;
const KEPT_SECONDS = 25 * 3_600;

const guard = compileGuard(
  Type.Object({
    items: Type.Array(Type.Object({ userId: Type.String(), notBefore: Type.Integer() })),
    at: Type.Optional(Type.Integer()),
    sessions: Type.Optional(
      Type.Array(Type.Object({ id: Type.String(), userId: Type.String(), until: Type.Integer() })),
    ),
    keys: Type.Optional(Type.Array(Type.String())),
    restrictsSignUp: Type.Optional(Type.Boolean()),
  }),
);

/** The list as a node keeps it on its disk. */
export interface Revoked {
  readonly users: readonly (readonly [user: UserId, notBefore: number])[];
  readonly sessions: readonly (readonly [id: string, until: number])[];
  /** It is missing until auth-server has answered this release. */
  readonly restrictsSignUp?: boolean | undefined;
}

export interface RevocationsOptions {
  readonly url: URL;
  /** It holds until auth-server answers. */
  readonly known?: Revoked | undefined;
  /** It is called with the users who have newly revoked tokens. */
  readonly onRevoked: (users: readonly UserId[]) => void;
  /** It is called with the published signing keys after each poll. */
  readonly onKeys?: (published: readonly string[]) => void;
  /** It is called when `restrictsSignUp` may have changed. */
  readonly onSignUpChanged?: () => void;
  /** It is called if a server responds, but has no list at `url`, and never had one. */
  readonly onNoList?: () => void;
  readonly fetchList: (url: URL, timeoutMs: number) => Promise<unknown>;
}

/** While auth-server is down, the last list stays in force. */
export class Revocations {
  readonly #options: RevocationsOptions;
  /** A token of one of these users is void if its `iat` is before the given second. */
  #notBefore: ReadonlyMap<UserId, number>;
  /** For each ended session, this says when its last token expires by auth-server's clock. */
  readonly #ended: Map<string, number>;
  /** This was auth-server's time at the last poll. The next poll asks only for newer entries. */
  #polledAt: number | undefined;
  #restrictsSignUp: boolean | undefined;
  #hasAsked = false;
  #hasHeard = false;
  readonly job: Job;

  constructor(options: RevocationsOptions) {
    this.#options = options;
    this.#notBefore = new Map(options.known?.users);
    this.#ended = new Map(options.known?.sessions);
    this.#restrictsSignUp = options.known?.restrictsSignUp;
    const hasHeard = (): boolean => this.#hasHeard;
    this.job = {
      name: "revocations",
      purpose: "fetch the list of revoked tokens",
      subject: "accounts",
      everyMs: ASK_EVERY_MS,
      // auth-server may come up later than this node.
      quietMs: 30_000,
      get retryMs() {
        return hasHeard() ? ASK_EVERY_MS : FIRST_PAUSE_MS;
      },
      run: () => this.ask(),
    };
  }

  get revoked(): Revoked {
    return {
      users: [...this.#notBefore],
      sessions: [...this.#ended],
      restrictsSignUp: this.#restrictsSignUp,
    };
  }

  /** Whether this node has had no answer so far, and has no list on its disk either. */
  get awaitsList(): boolean {
    return this.#hasAsked && !this.#hasHeard && this.#options.known === undefined;
  }

  /** Whether joining needs an invitation, or is closed. A node that has had no answer yet assumes that. */
  get restrictsSignUp(): boolean {
    return this.#restrictsSignUp ?? this.#hasAsked;
  }

  isRevoked({ userId: user, issuedAt, sessionId }: Identity): boolean {
    if (sessionId !== undefined && this.#ended.has(sessionId)) return true;
    const notBefore = this.#notBefore.get(user);
    return notBefore !== undefined && issuedAt < notBefore;
  }

  async ask(): Promise<void> {
    const { url, onRevoked, onKeys, onSignUpChanged, onNoList, fetchList } = this.#options;
    const isUnproved = this.#restrictsSignUp === undefined;
    this.#hasAsked = true;
    const answer = await fetchList(this.#question(url), ANSWER_MS_MAX).catch((error: unknown) => {
      if (isUnproved && error instanceof CallError && error.status === 404) onNoList?.();
      throw error;
    });
    if (!guard.accepts(answer)) {
      if (isUnproved) onNoList?.();
      throw new Error(`${url.href} did not return a list of revocations`);
    }
    const next = new Map(answer.items.map((item) => [userId(item.userId), item.notBefore] as const));
    const fresh = new Set([...next].filter((item) => this.#isNew(item)).map(([user]) => user));
    for (const { id, userId: user, until } of answer.sessions ?? []) {
      if (!this.#ended.has(id)) fresh.add(userId(user));
      this.#ended.set(id, until);
    }
    // A request waits in the inbox for a day after its token was given out, which is longer than the list has its user.
    const keptFrom = (answer.at ?? Infinity) / 1000 - KEPT_SECONDS;
    this.#notBefore = new Map([...[...this.#notBefore].filter(([, since]) => since > keptFrom), ...next]);
    this.#polledAt = answer.at;
    this.#forget();
    const before = this.#restrictsSignUp;
    [this.#restrictsSignUp, this.#hasHeard] = [answer.restrictsSignUp === true, true];
    if (this.#restrictsSignUp !== before) onSignUpChanged?.();
    if (fresh.size > 0) onRevoked([...fresh]);
    if (answer.keys !== undefined) onKeys?.(answer.keys);
  }

  #question(url: URL): URL {
    if (this.#polledAt === undefined) return url;
    const question = new URL(url);
    question.searchParams.set("since", String(this.#polledAt));
    return question;
  }

  #isNew([user, notBefore]: readonly [UserId, number]): boolean {
    return notBefore > (this.#notBefore.get(user) ?? 0);
  }

  #forget(): void {
    for (const [id, until] of this.#ended) if (until < (this.#polledAt ?? 0)) this.#ended.delete(id);
  }
}
