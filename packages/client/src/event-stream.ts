// The WebSocket as one endless stream. It reconnects to any node and resumes after the last index. It resumes one index
// early, because a cut can fall between two messages of one entry. Drop duplicates by version and seq.
import type { BookHistory } from "./book-history.ts";
import type { Answer } from "./http-client.ts";
import type {
  BetConfirmed,
  PersonalMessage,
  PublicMessage,
  ServerMessage,
  Shown,
  ShownMessage,
  StateMessage,
} from "./messages.ts";
import { SocketBets } from "./socket-bets.ts";
import type { BetOrder, BetPlaced, Watched } from "./types.ts";

/** The part of a WebSocket, the browser's or Node's, that is used. */
export interface Socket {
  send(text: string): void;
  close(): void;
  onopen: (() => void) | null;
  onmessage: ((event: { data: unknown }) => void) | null;
  onclose: (() => void) | null;
}

export interface EventStreamPorts {
  /** `HttpClient.history`. With it, the stream starts over when the book was restored or replaced. */
  readonly history?: BookHistory;
  openSocket(): Socket;
  /** `Commands.placeBet`. With it, bets go by request while the socket's node is silent. */
  placeBet?(bet: BetOrder, key: string, options?: { readonly hedge?: boolean }): Promise<Answer<BetPlaced>>;
  /** The access token, fresh if need be; null for a guest. */
  token(): Promise<string | null>;
  /** Gets another token after the socket has refused this one. Without it, the stream waits until a request has done so. */
  renew?(refused: string): Promise<boolean>;
  now(): number;
  random(): number;
  /** Runs `work` once after so many milliseconds; the returned function takes it back. */
  after(milliseconds: number, work: () => void): () => void;
}

export interface EventStreamHandlers {
  onPublic(message: PublicMessage): void;
  /** The prices of the markets that `show` names. */
  onShown?(message: ShownMessage): void;
  onPersonal(message: PersonalMessage): void;
  onState(message: StateMessage): void;
  /** The personal stream starts at `index`. Unless it was resumed, read the earlier state by REST. */
  onAuthenticated(index: number, resumed: boolean): void;
  onIndex(index: number): void;
  onServerTime(at: number): void;
  onStateChanged(state: StreamState): void;
  /** The server refused a message that was no bet. */
  onRefused?(code: string, detail: string): void;
}

export type StreamState =
  | { readonly type: "connecting" }
  /** Connected; `behind` log entries are yet to come. */
  | { readonly type: "catching-up"; readonly behind: number }
  | { readonly type: "live"; readonly nodeId: string }
  /** Not connected. The data were current at `since`, in local milliseconds. */
  | { readonly type: "stale"; readonly since: number };

/** Back-off: first pause, and the longest. Full jitter between, so that a node's clients do not return as a wave. */
const BACKOFF_MS = 250;
const BACKOFF_MS_MAX = 8_000;
/** A node may carry thousands of pages. Those that only watch come back at some time within this. */
const WATCHERS_RETURN_MS = 3_000;
/** A ping is sent after this much silence. */
const PING_AFTER_MS = 5_000;
/** Without a pong in this time the connection is dead. A paused node keeps its sockets open. */
const PONG_WITHIN_MS = 3_000;
/** A connection attempt is given up after this. */
const OPEN_WITHIN_MS = 6_000;
/** After a refusal, the next token is offered so much later, in case the node refuses them all. */
const REAUTHENTICATE_MS = 5_000;
/** With these answers, the node has not looked at the token. */
const TOKEN_UNCHECKED = new Set(["rate_limited", "overloaded", "internal_error"]);
const SHOW_AGAIN_MS = 1_000;

export class EventStream {
  readonly #ports: EventStreamPorts;
  readonly #handlers: EventStreamHandlers;
  #games: "all" | "open" | readonly number[];
  /** If set, it stands in for `#games` on nodes that take it. */
  #shown: Shown | undefined;
  #cancelShow: () => void = () => undefined;
  #isPaused = false;
  readonly #bets: SocketBets;
  #watched: Watched = {};
  #state: StreamState = { type: "connecting" };

  #socket: Socket | null = null;
  #cancelTimer: () => void = () => undefined;
  #attempt = 0;
  #nodeId = "";
  #lastHeard = 0;
  /** True while the timer would give the connection up: after opening it, and after a ping. */
  #awaitsMessage = false;
  /** True until the pong that follows a subscription's answer. */
  #catchingUp = true;
  /** Resume points: everything of a lower or the same index has arrived. 0 is "nothing yet". */
  #publicIndex = 0;
  #personalIndex = 0;
  /** Subscriptions that this connection has not confirmed yet. */
  #unconfirmed = 0;
  /** True while messages of an earlier subscription may arrive. They say nothing about the games that are followed now. */
  #isReplacing = false;
  /** True from the end of a token until the next is accepted. Bets are still answered then, ahead of the personal stream. */
  #isExpired = false;
  /** Whom the personal resume point belongs to. */
  #personalUser: string | null = null;
  #authenticatedWith: string | null = null;
  #stopped = false;
  #wantsSnapshot = true;
  #isAuthenticating = false;
  #leaveHistory: (() => void) | undefined;

  /** @param games which of them to follow; none for whoever wants the personal stream alone */
  constructor(
    ports: EventStreamPorts,
    handlers: EventStreamHandlers,
    games: "all" | "open" | readonly number[] = "all",
  ) {
    this.#ports = ports;
    this.#bets = new SocketBets(ports);
    this.#handlers = handlers;
    this.#games = games;
  }

  get state(): StreamState {
    return this.#state;
  }

  /** All public messages up to this log index have arrived. */
  get publicIndex(): number {
    return this.#publicIndex;
  }

  /** Connects, and stays connected until `stop`. */
  start(): void {
    this.#stopped = false;
    this.#leaveHistory ??= this.#ports.history?.onChanged(() => this.#startOver());
    this.#connect();
  }

  stop(): void {
    this.#stopped = true;
    this.#leaveHistory?.();
    this.#leaveHistory = undefined;
    this.#bets.endSilence();
    this.#dropSocket();
  }

  /** Tries at once instead of waiting for the back-off: the network is back, the page is visible again. */
  nudge(): void {
    if (this.#stopped || this.#socket) return;
    this.#attempt = 0;
    this.#connect();
  }

  /** Sends the current token. Signing out needs a new connection. */
  async authenticate(): Promise<void> {
    const socket = this.#socket;
    const token = await this.#ports.token();
    if (socket !== this.#socket || !socket) return;
    if (token === null) {
      if (this.#authenticatedWith !== null) this.#reconnectNow();
      return;
    }
    if (token === this.#authenticatedWith) return;
    this.#authenticatedWith = token;
    this.#isAuthenticating = true;
    const from = this.#personalIndex > 0 ? { from: this.#personalIndex } : {};
    this.#send({ type: "authenticate", token, ...from });
  }

  /**
   * Call this when the user changes. It drops the previous user's resume point.
   *
   * @param from the new user's stream resumes after this log index. A caller whose reads are at least that new misses
   * nothing, and need not wait for the socket. By default, the stream begins when the node has accepted the token
   */
  switchUser(userId: string | null, from = 0): void {
    if (userId !== this.#personalUser) {
      this.#personalUser = userId;
      this.#personalIndex = from;
    }
    if (this.#nodeId !== "") void this.authenticate();
  }

  /** Follows these games from now on, beginning with a snapshot of them. */
  follow(games: "all" | "open" | readonly number[]): void {
    this.#games = games;
    this.#shown = undefined;
    this.#wantsSnapshot = true;
    this.#publicIndex = 0;
    this.#replaceSubscription(0);
  }

  /**
   * Follows all changes after the index `from`, for a caller that has read the games by REST. If a node cannot resume
   * from there, it sends an empty snapshot, and the caller must read again.
   */
  followChanges(from: number): void {
    this.#games = "all";
    this.#shown = undefined;
    this.#wantsSnapshot = false;
    this.#publicIndex = from;
    this.#replaceSubscription(from);
  }

  #replaceSubscription(from: number): void {
    if (this.#nodeId === "") return;
    this.#isReplacing = true;
    this.#subscribe(from);
  }

  /**
   * Follows only the markets that a page shows, and the changes of its lists: fixtures, and games without one. Call it
   * again when the page shows others.
   *
   * @param from the index at which the caller has read its lists
   */
  show(shown: Shown, from: number = this.#publicIndex): void {
    this.#isReplacing = false;
    this.#games = "all";
    this.#shown = shown;
    this.#wantsSnapshot = false;
    this.#publicIndex = from;
    if (this.#nodeId !== "") this.#askForGames();
  }

  /** Stops the public stream, such as for a hidden page. The personal stream goes on. */
  pause(): void {
    if (!this.#isPaused && this.#nodeId !== "") this.#send({ type: "unsubscribe" });
    this.#isPaused = true;
  }

  /** Continues the public stream where it was paused. */
  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    if (this.#nodeId !== "") this.#askForGames();
  }

  /** Watches this from now on, on every connection, for as long as the role allows it. */
  watch(watched: Watched): void {
    this.#watched = watched;
    if (this.#nodeId !== "" && this.#authenticatedWith !== null) this.#send({ type: "watch", ...watched });
  }

  /**
   * One attempt at a bet over the socket, under that key. A connection that is lost leaves its outcome open.
   *
   * @returns the confirmation, or the problem; never throws
   */
  placeBet(bet: BetOrder, key: string): Promise<Answer<BetConfirmed>> {
    const isConnected = this.#socket !== null && this.#nodeId !== "" && this.#authenticatedWith !== null;
    const send = (): void => this.#send({ type: "placeBet", requestId: key, ...bet });
    return this.#bets.place(bet, key, isConnected ? send : undefined);
  }

  #connect(): void {
    this.#cancelTimer();
    const socket = this.#ports.openSocket();
    this.#socket = socket;
    this.#nodeId = "";
    this.#authenticatedWith = null;
    this.#unconfirmed = 0;
    this.#isReplacing = false;
    socket.onmessage = (event) => {
      if (socket === this.#socket) this.#receive(event.data);
    };
    socket.onclose = () => {
      if (socket === this.#socket) this.#lost();
    };
    this.#expectMessage(OPEN_WITHIN_MS);
  }

  #lost(): void {
    this.#dropSocket();
    if (this.#stopped) return;
    // The data were current at the last message, not when the silence was noticed.
    if (this.#state.type !== "stale")
      this.#become({ type: "stale", since: this.#lastHeard || this.#ports.now() });
    const onlyWatches = this.#shown !== undefined && (this.#shown.inFull ?? []).length === 0;
    const backOffMs = Math.min(BACKOFF_MS * 2 ** this.#attempt++, BACKOFF_MS_MAX);
    const ceiling = Math.max(backOffMs, onlyWatches ? WATCHERS_RETURN_MS : 0);
    this.#cancelTimer = this.#ports.after(ceiling * (0.2 + 0.8 * this.#ports.random()), () =>
      this.#connect(),
    );
  }

  #startOver(): void {
    this.#publicIndex = 0;
    this.#personalIndex = 0;
    // A connection that was not welcomed yet has not subscribed, and can stay.
    if (this.#nodeId !== "") this.#reconnectNow();
  }

  #reconnectNow(): void {
    this.#dropSocket();
    this.#connect();
  }

  #dropSocket(): void {
    this.#cancelTimer();
    const socket = this.#socket;
    this.#socket = null;
    socket?.close();
    this.#bets.connectionLost();
  }

  #become(state: StreamState): void {
    this.#state = state;
    this.#handlers.onStateChanged(state);
  }

  #receive(data: unknown): void {
    if (typeof data !== "string") return;
    this.#lastHeard = this.#ports.now();
    if (this.#awaitsMessage) this.#watchSilence(PING_AFTER_MS);
    if (this.#authenticatedWith !== null) this.#bets.endSilence();
    const message = JSON.parse(data) as ServerMessage | ShownMessage;
    if (message.type === "welcome") this.#compareHistory(message.bookId, message.index);
    if ("index" in message && typeof message.index === "number") this.#handlers.onIndex(message.index);
    this.#dispatch(message);
  }

  #compareHistory(bookId: string | undefined, index: number): void {
    const { history } = this.#ports;
    if (history === undefined || bookId === undefined) return;
    history.sawBook(bookId);
    if (index < history.seenIndex) void history.check();
  }

  #dispatch(message: ServerMessage | ShownMessage): void {
    switch (message.type) {
      case "welcome":
        this.#nodeId = message.nodeId;
        this.#handlers.onServerTime(Date.parse(message.serverTime));
        this.#subscribe(message.index);
        break;
      case "subscribed":
        if (--this.#unconfirmed <= 0) this.#isReplacing = false;
        break;
      case "unsubscribed":
      case "watching":
        break;
      case "pong":
        this.#caughtUp();
        break;
      case "authenticated":
        this.#isAuthenticating = false;
        this.#isExpired = false;
        this.#handlers.onAuthenticated(message.index, this.#personalIndex > 0);
        if (this.#personalIndex === 0) this.#personalIndex = message.index;
        if (Object.keys(this.#watched).length > 0) this.#send({ type: "watch", ...this.#watched });
        break;
      case "authExpired":
        this.#isExpired = true;
        this.#authenticatedWith = null;
        void this.authenticate();
        break;
      case "snapshot":
        if (!this.#isReplacing) this.#publicIndex = message.index;
        this.#handlers.onPublic(message);
        break;
      case "oddsChanged":
      case "fixtureChanged":
      case "gameCreated":
      case "gameSuspended":
      case "gameResumed":
      case "gameClosed":
      case "gameSettled":
      case "outcomeWithdrawn":
      case "gameVoided":
        this.#reachPublic(message.index - 1);
        this.#handlers.onPublic(message);
        break;
      case "games":
      case "prices":
        this.#reachPublic(message.index - (message.type === "games" ? 0 : 1));
        this.#handlers.onShown?.(message);
        break;
      case "personalSnapshot":
        this.#personalIndex = message.index;
        this.#handlers.onPersonal(message);
        break;
      case "betWaiting":
      case "betConfirmed":
        this.#bets.answer(message);
        if (!this.#isExpired) this.#personalIndex = Math.max(this.#personalIndex, message.index - 1);
        this.#handlers.onPersonal(message);
        break;
      case "betSettled":
      case "multipleConfirmed":
      case "multipleSettled":
      case "paymentChanged":
      case "balanceChanged":
        this.#personalIndex = Math.max(this.#personalIndex, message.index - 1);
        this.#handlers.onPersonal(message);
        break;
      case "bookChanged":
      case "clusterChanged":
      case "clusterFigures":
      case "betsTaken":
        this.#handlers.onState(message);
        break;
      case "betRejected":
        this.#bets.refuse(message);
        // The resume point stays: an answer to this connection can be ahead of the personal stream.
        if (message.index !== undefined) this.#handlers.onPersonal({ ...message, index: message.index });
        break;
      case "error":
        this.#handlers.onRefused?.(message.code, message.detail);
        if (this.#isTokenRefused(message.code)) this.#authenticateLater(message.code);
        if (message.code === "rate_limited") this.#showLater();
        break;
      default:
        // A newer server may say more than this program understands.
        message satisfies never;
    }
  }

  #reachPublic(index: number): void {
    if (!this.#isReplacing) this.#publicIndex = Math.max(this.#publicIndex, index);
  }

  /** A refusal does not name its message. If that was `show`, the page would keep old prices until it scrolls again. */
  #showLater(): void {
    const socket = this.#socket;
    this.#cancelShow();
    this.#cancelShow = this.#ports.after(SHOW_AGAIN_MS, () => {
      if (socket === this.#socket && this.#shown !== undefined) this.#askForGames();
    });
  }

  #isTokenRefused(code: string): boolean {
    return code === "unauthenticated" || (this.#isAuthenticating && TOKEN_UNCHECKED.has(code));
  }

  #authenticateLater(code: string): void {
    if (code === "unauthenticated" && this.#authenticatedWith !== null)
      void this.#ports.renew?.(this.#authenticatedWith);
    this.#isAuthenticating = false;
    const socket = this.#socket;
    this.#authenticatedWith = null;
    this.#ports.after(REAUTHENTICATE_MS, () => {
      if (socket === this.#socket) void this.authenticate();
    });
  }

  #subscribe(serverIndex: number): void {
    this.#catchingUp = true;
    const behind = this.#publicIndex > 0 ? Math.max(0, serverIndex - this.#publicIndex) : 0;
    this.#become(this.#publicIndex > 0 ? { type: "catching-up", behind } : { type: "connecting" });
    this.#askForGames();
    void this.authenticate();
    this.#send({ type: "ping" });
  }

  #askForGames(): void {
    if (this.#isPaused) return;
    const from = this.#publicIndex > 0 ? { from: this.#publicIndex } : {};
    const snapshot = this.#wantsSnapshot ? {} : { snapshot: false };
    if (this.#shown !== undefined) this.#send({ type: "show", ...this.#shown, ...from });
    else {
      this.#unconfirmed += 1;
      this.#send({ type: "subscribe", games: this.#games, ...snapshot, ...from });
    }
  }

  #caughtUp(): void {
    if (!this.#catchingUp && this.#state.type === "live") return;
    this.#catchingUp = false;
    this.#attempt = 0;
    this.#become({ type: "live", nodeId: this.#nodeId });
  }

  /** The timer checks the time of the last message, so a busy stream does not set a timer for each. */
  #watchSilence(afterMs: number): void {
    this.#cancelTimer();
    this.#awaitsMessage = false;
    this.#cancelTimer = this.#ports.after(afterMs, () => {
      // The clock may have been set back.
      const leftMs = PING_AFTER_MS - Math.abs(this.#ports.now() - this.#lastHeard);
      if (leftMs > 0) this.#watchSilence(leftMs);
      else {
        this.#expectMessage(PONG_WITHIN_MS);
        this.#send({ type: "ping" });
      }
    });
  }

  #expectMessage(withinMs: number): void {
    this.#awaitsMessage = true;
    this.#cancelTimer = this.#ports.after(withinMs, () => this.#lost());
  }

  #send(message: Record<string, unknown>): void {
    this.#socket?.send(JSON.stringify(message));
  }
}
