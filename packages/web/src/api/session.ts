// Who is signed in. The access token lives in memory alone; the refresh cookie is out of reach for scripts. Tabs
// share that cookie, and a cookie used twice revokes them all, so only one tab at a time may refresh.
import { type ReadonlySignal, computed, signal } from "@preact/signals";
import {
  leavesOutcomeOpen,
  networkProblem,
  newKey,
  type Problem,
  readProblem,
  type Role,
  type SecondFactor,
  type User,
} from "@quorumbook/client";

export interface SessionPorts {
  fetch(path: string, init: RequestInit): Promise<Response>;
  /** Runs `work` while no other tab runs its own. */
  exclusively<Result>(work: () => Promise<Result>): Promise<Result>;
  /**
   * Stores whose refresh cookie the browser may have. It is no secret. It spares guests a refused request, and tells
   * other tabs when the user changes.
   */
  readonly hint: { get(): string | null; set(userId: string | null): void };
  /** Whether the refresh cookie may be a copy of another browser's. Using or ending its session would sign that one out. */
  hasCopiedCookie?(): boolean;
  /** Stores the id of a renewal that has no answer yet, for all tabs and later loads. */
  readonly renewalId: { get(): string | null; set(id: string | null): void };
  /** Stores how the last session has ended, for all tabs and later loads. */
  readonly departures: { load(): readonly Departure[]; save(departures: readonly Departure[]): void };
  now(): number;
  /** Resolves after so many milliseconds. */
  wait(milliseconds: number): Promise<void>;
}

export interface Departure {
  readonly userId: string;
  /** `ended` if the user did not ask for it. `here` and `everywhere` are sign-outs that the server has not confirmed. */
  readonly how: "ended" | "left" | "here" | "everywhere";
}

interface Token {
  readonly text: string;
  /** When to renew it, in local milliseconds. This is before it expires, so that no request fails. */
  readonly renewAt: number;
  readonly expiresAt: number;
}

interface TokenAnswer {
  readonly accessToken: string;
  readonly expiresIn: number;
  readonly user?: User;
}

/** A token is renewed when this share of its life is over. */
const RENEW_AFTER_SHARE = 0.8;
/** Pauses between attempts to resume a session while the server is unreachable, for example during a restart. */
const RESTORE_PAUSES_MS = [300, 1_000, 3_000, 5_000] as const;

/** After that it is tried for an hour. */
const LATE_RESTORE_PAUSE_MS = 10_000;
const LATE_RESTORES_MAX = 360;

const REPEAT_PAUSES_MS = [1_000, 3_000, 6_000, 12_000] as const;

/** `unreachable` says nothing about the session. */
type Renewal = "renewed" | "ended" | "unreachable";

/** `unknown` until the first load has asked for a token. */
export type SessionState =
  { readonly type: "unknown" } | { readonly type: "guest" } | { readonly type: "user"; readonly user: User };

export class Session {
  readonly #ports: SessionPorts;
  readonly #state = signal<SessionState>({ type: "unknown" });
  readonly state: ReadonlySignal<SessionState> = this.#state;
  readonly user: ReadonlySignal<User | null> = computed(() =>
    this.#state.value.type === "user" ? this.#state.value.user : null,
  );
  /** Resolves once the page knows whether it has a user. */
  readonly known: Promise<void> = new Promise((resolve) => {
    this.#state.subscribe(({ type }) => (type === "unknown" ? undefined : resolve()));
  });
  readonly #lacksSecondFactor = signal(false);
  /** Staff act as bettors until they sign in with the passkey that the book demands. */
  readonly lacksSecondFactor: ReadonlySignal<boolean> = this.#lacksSecondFactor;
  readonly #departure = signal<Departure | undefined>(undefined);
  readonly departure: ReadonlySignal<Departure | undefined> = this.#departure;
  /** Called when a session ends unasked, before the page forgets its user. */
  onEnded: (userId: string) => void = () => undefined;
  /** The name of a registration that got no response. */
  #lostName: string | undefined;
  #token: Token | null = null;
  #refreshing: Promise<Renewal> | null = null;
  /** Grows at each sign-in and sign-out, so that late answers for an earlier user are ignored. */
  #generation = 0;
  /** Renewals in a row that got no answer. */
  #failures = 0;
  /** Whether the last renewal did not reach the accounts. */
  #isUnreachable = false;

  constructor(ports: SessionPorts) {
    this.#ports = ports;
    this.#departure.value = ports.departures.load()[0];
  }

  /** Resumes the session of an earlier page load, if there is one. */
  async restore(): Promise<void> {
    let renewal = this.#ports.hint.get() === null ? "ended" : await this.#refresh();
    for (const pause of RESTORE_PAUSES_MS) {
      if (renewal !== "unreachable") break;
      await this.#ports.wait(pause);
      renewal = await this.#refresh();
    }
    if (this.#state.value.type === "unknown") this.#state.value = { type: "guest" };
    if (renewal === "unreachable") void this.#restoreLater();
  }

  /** The page was loaded while the accounts were down. It is a guest's until they are back. */
  async #restoreLater(): Promise<void> {
    const generation = this.#generation;
    for (let left = LATE_RESTORES_MAX; left > 0; left -= 1) {
      await this.#ports.wait(LATE_RESTORE_PAUSE_MS);
      if (generation !== this.#generation || this.#ports.hint.get() === null) return;
      if ((await this.#refresh()) !== "unreachable") return;
    }
  }

  /** The current user's access token, renewed if it expires soon; null for a guest. */
  async token(): Promise<string | null> {
    const generation = this.#generation;
    const [token, now] = [this.#token, this.#ports.now()];
    if (token && now >= token.renewAt) {
      // While the accounts are down, no bet waits for them as long as its token is good.
      const isPatient = !this.#isUnreachable || now >= token.expiresAt;
      const renewal = this.#refresh();
      if (isPatient) await renewal;
    }
    return generation === this.#generation ? (this.#token?.text ?? null) : null;
  }

  /** After a server refused a token: true if the same user has another one now. */
  async renew(refused: string): Promise<boolean> {
    if (this.#token?.text !== refused) return this.user.peek()?.id === userOf(refused).id;
    return (await this.#refresh()) === "renewed";
  }

  /** @param conditions `invitation` and `accepted`, where the site asks for them */
  async register(username: string, password: string, conditions: object = {}): Promise<Problem | null> {
    const problem = await this.#signIn("/api/auth/register", { username, password, ...conditions });
    if (problem && leavesOutcomeOpen(problem)) this.#lostName = username;
    // The lost attempt may have taken the name, and used up the invitation.
    else if (problem && this.#lostName === username && !(await this.login(username, password))) return null;
    return problem;
  }

  /** Joins a room under a nickname, returns to it, or signs its host in by their link. */
  enterRoom(way: "join" | "return" | "host", body: object): Promise<Problem | null> {
    return this.#signIn(`/api/auth/room/${way}`, body);
  }

  /** Signs the admin in by the link that a plain start has printed. */
  loginByLink(key: string): Promise<Problem | null> {
    return this.#signIn("/api/demo/playground/sign-in", {}, { authorization: `Bearer ${key}` });
  }

  /** Finishes a sign-in at the OpenID provider, with what an earlier refusal asked for. */
  finishElsewhere(answers: object): Promise<Problem | null> {
    return this.#signIn("/api/auth/oidc/finish", answers);
  }

  login(username: string, password: string, secondFactor?: SecondFactor): Promise<Problem | null> {
    return this.#signIn("/api/auth/login", { username, password, secondFactor });
  }

  /** Ends this session, or all of this user's. The page is a guest's afterwards, whatever the server says. */
  async logout(options: { everywhere?: boolean } = {}): Promise<void> {
    const token = this.#token?.text;
    const departure = {
      userId: this.user.peek()?.id ?? "",
      how: options.everywhere ? "everywhere" : "here",
    } as const;
    this.forget();
    // A page that is closed before the response reports the sign-out at its next load.
    this.#ports.departures.save([departure]);
    await this.#finishLogout(departure, token);
  }

  /** Repeats a sign-out that has failed. @returns whether it has succeeded now */
  async repeatLogout(): Promise<boolean> {
    const departure = this.#departure.peek();
    if (this.user.peek()) await this.logout({ everywhere: true });
    else if (departure) await this.#finishLogout(departure, undefined);
    return this.#departure.peek()?.how === "left";
  }

  /** Drops a session that has ended for all tabs, for example after a change of password. */
  forget(how: Departure["how"] = "left"): void {
    const userId = this.user.peek()?.id ?? this.#ports.hint.get();
    if (userId && how === "ended") this.onEnded(userId);
    if (userId) this.depart({ userId, how });
    this.#ports.hint.set(null);
    this.#signOut();
  }

  /** Without an argument, it ends the notice of the last departure. */
  depart(...departure: Departure[]): void {
    this.#ports.departures.save(departure);
    this.#departure.value = departure[0];
  }

  async #finishLogout(departure: Departure, token: string | undefined): Promise<void> {
    const generation = this.#generation;
    const isDone = await this.#endSessions(departure, token).catch((cause: unknown) => {
      console.warn("sign-out did not reach the server", cause);
      return false;
    });
    if (generation === this.#generation) this.depart(isDone ? { ...departure, how: "left" } : departure);
    // A new sign-in has ended this browser's earlier session, but no other.
    else if (!isDone && departure.how === "everywhere") this.depart(departure);
    else this.depart();
  }

  async #endSessions({ userId, how }: Departure, token: string | undefined): Promise<boolean> {
    const end = (bearer: string | undefined) =>
      this.#post(
        how === "everywhere" ? "/api/auth/logout-all" : "/api/auth/logout",
        bearer === undefined ? {} : { authorization: `Bearer ${bearer}` },
      );
    const first = how === "everywhere" && token === undefined ? undefined : await end(token);
    if (first && first.status !== 401) return first.ok;
    // The cookie still gives a token. It serves only this request, so the device stays locked.
    const renewal = await this.#ports.exclusively(() => this.#askForRenewal());
    if (!renewal.ok) return false;
    const { accessToken } = (await renewal.json()) as TokenAnswer;
    return userOf(accessToken).id === userId && (await end(accessToken)).ok;
  }

  /**
   * Another tab signed in or out. A guest's tab follows the sign-in. A user's tab has lost its cookie, so it signs out,
   * and does not switch to the new user, who may be another person.
   */
  heardOf(userId: string | null): void {
    const own = this.user.peek()?.id;
    if (own !== undefined && own !== userId) {
      const hasEnded = this.#ports.departures.load()[0]?.how === "ended";
      if (hasEnded) this.onEnded(own);
      this.#departure.value = { userId: own, how: hasEnded ? "ended" : "left" };
      this.#signOut();
    } else if (this.#state.peek().type === "guest" && userId !== null) void this.#refresh();
  }

  async #signIn(
    path: string,
    credentials: object,
    more: Record<string, string> = {},
  ): Promise<Problem | null> {
    try {
      const keep = this.#ports.hasCopiedCookie?.() === true && { "keep-previous-session": "1" };
      const headers = { "content-type": "application/json", ...keep, ...more };
      const response = await this.#post(path, headers, JSON.stringify(credentials));
      if (!response.ok) return await readProblem(response);
      const answer = (await response.json()) as TokenAnswer;
      this.#generation += 1;
      this.#storeToken(answer);
      return null;
    } catch (cause) {
      return networkProblem(cause);
    }
  }

  #refresh(): Promise<Renewal> {
    this.#refreshing ??= this.#refreshOnce().then((renewal) => {
      this.#refreshing = null;
      this.#isUnreachable = renewal === "unreachable";
      return renewal;
    });
    return this.#refreshing;
  }

  async #refreshOnce(): Promise<Renewal> {
    const generation = this.#generation;
    try {
      const response = await this.#ports.exclusively(() => this.#askForRenewal());
      const answer = response.ok ? ((await response.json()) as TokenAnswer) : null;
      // The cookie is another user's if somebody signed in in another tab.
      if (answer && generation === this.#generation) this.heardOf(userOf(answer.accessToken).id);
      // A user who signed out during the request stays signed out.
      if (generation !== this.#generation) return "ended";
      if (answer) {
        this.#storeToken(answer);
        return "renewed";
      }
      // 5xx and 429 do not mean that the session has ended, so the token is kept.
      if (response.status >= 500 || response.status === 429) return "unreachable";
      // A guest's tab that could not follow a sign-in must not end it in the other tab.
      if (this.#state.peek().type !== "guest") this.forget("ended");
      return "ended";
    } catch (cause) {
      console.warn("the session could not be renewed", cause);
      this.#repeatSoon(generation);
      return "unreachable";
    }
  }

  /** If the answer is lost, the same id proves that the old cookie comes from its owner again, and not from a thief. */
  async #askForRenewal(): Promise<Response> {
    const { renewalId } = this.#ports;
    const id = renewalId.get() ?? newKey();
    renewalId.set(id);
    const response = await this.#post("/api/auth/refresh", { "renewal-id": id });
    if (response.ok || response.status === 401) renewalId.set(null);
    return response;
  }

  /** Where storage is blocked, the renewal's id ends with the page. So even an idle page soon asks again. */
  #repeatSoon(generation: number): void {
    const pause = REPEAT_PAUSES_MS[this.#failures++];
    if (pause === undefined || this.#token === null) return;
    const repeat = () =>
      generation === this.#generation && this.#failures > 0 ? this.#refresh() : undefined;
    void this.#ports.wait(pause).then(repeat);
  }

  #post(path: string, headers: Record<string, string>, body?: string): Promise<Response> {
    // The request outlives the page, so that the browser still gets the new cookie.
    const init: RequestInit = { method: "POST", headers, credentials: "same-origin", keepalive: true };
    if (body !== undefined) init.body = body;
    return this.#ports.fetch(path, init);
  }

  #signOut(): void {
    this.#generation += 1;
    this.#token = null;
    this.#state.value = { type: "guest" };
    this.#lacksSecondFactor.value = false;
  }

  #storeToken(answer: TokenAnswer): void {
    this.#failures = 0;
    const [now, life] = [this.#ports.now(), answer.expiresIn * 1000];
    this.#token = {
      text: answer.accessToken,
      renewAt: now + life * RENEW_AFTER_SHARE,
      expiresAt: now + life,
    };
    const user = answer.user ?? userOf(answer.accessToken);
    this.#ports.hint.set(user.id);
    // Other devices are still signed in until that sign-out is repeated.
    if (this.#departure.peek() && this.#departure.peek()?.how !== "everywhere") this.depart();
    this.#lacksSecondFactor.value = claimsOf(answer.accessToken).staff === true;
    const before = this.user.peek();
    // The same user keeps the same object, so that nothing that depends on who is signed in starts over.
    if (before?.id !== user.id || before.role !== user.role) this.#state.value = { type: "user", user };
  }
}

/** The user that a token names. What it allows is decided by the servers alone. */
export function userOf(accessToken: string): User {
  const { sub, username = sub, role = "bettor" } = claimsOf(accessToken);
  return { id: sub, username, role };
}

function claimsOf(accessToken: string) {
  const payload = accessToken.split(".")[1] ?? "";
  const bytes = Uint8Array.from(atob(payload.replaceAll("-", "+").replaceAll("_", "/")), (character) =>
    character.charCodeAt(0),
  );
  return JSON.parse(new TextDecoder().decode(bytes)) as {
    sub: string;
    username?: string;
    role?: Role;
    staff?: boolean;
  };
}
