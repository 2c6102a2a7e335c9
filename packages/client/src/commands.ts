// The everyday requests by name. Writes carry an idempotency key, so that a repeat after a lost answer finds the first
// outcome instead of acting twice.
import { readApproval, signedPart } from "./approval.ts";
import { DoorCommands } from "./door-commands.ts";
import type { Answer, HttpClient } from "./http-client.ts";
import { MarketCommands } from "./market-commands.ts";
import { postPreview, type PreviewOptions } from "./post-preview.ts";
import { query } from "./query.ts";
import type {
  AcceptPolicy,
  AccountDeed,
  Archive,
  AuditItem,
  Balance,
  BetListing,
  BetOrder,
  BetPlaced,
  Book,
  Checkpoint,
  CashedOut,
  CashOutQuote,
  Cluster,
  ClusterFigures,
  Consistency,
  Draw,
  Exposure,
  Game,
  GameTerms,
  Limits,
  LimitsWanted,
  MoneyMoved,
  Multiple,
  MultipleBooked,
  MultiplePreview,
  MultipleRequest,
  NewGame,
  OddsPoint,
  NewProgramKey,
  Page,
  ProgramKey,
  Receipt,
  ReceiptKey,
  SecondFactors,
  Settlement,
  SettlePreview,
  Slip,
  Transaction,
  UserRow,
  UserSession,
  Verdict,
} from "./types.ts";

/** Items of one page of a list. */
const PAGE_SIZE = 50;

export class Commands extends MarketCommands {
  /** The site, invitations and forgotten passwords. */
  readonly doors: DoorCommands;
  readonly #http: HttpClient;
  readonly #newKey: () => string;

  constructor(http: HttpClient, newKey: () => string) {
    super(http, newKey);
    this.#http = http;
    this.#newKey = newKey;
    this.doors = new DoorCommands(http);
  }

  games(
    filter: {
      status?: string;
      category?: string;
      q?: string;
      standalone?: boolean;
      limit?: number;
      cursor?: string | null;
    } = {},
  ): Promise<Answer<Page<Game>>> {
    return this.#http.get(`/api/games${query({ limit: PAGE_SIZE, ...filter })}`);
  }
  game(id: number): Promise<Answer<Game>> {
    return this.#http.get(`/api/games/${id}`);
  }
  oddsHistory(id: number, since: number): Promise<Answer<{ items: readonly OddsPoint[] }>> {
    return this.#http.get(`/api/games/${id}/odds-history${query({ since })}`);
  }
  cluster({ details = false } = {}): Promise<Answer<Cluster>> {
    return this.#http.get("/api/cluster", { details });
  }

  balance(): Promise<Answer<Balance>> {
    return this.#http.get("/api/balance");
  }
  /** One attempt; `untilDecided` repeats it. In a book with a cashier the answer has a `payment` that waits. */
  deposit(amount: number, key: string): Promise<Answer<MoneyMoved>> {
    return this.#moveMoney("/api/deposits", amount, key);
  }
  /** One attempt; `untilDecided` repeats it. */
  withdraw(amount: number, key: string): Promise<Answer<MoneyMoved>> {
    return this.#moveMoney("/api/withdrawals", amount, key);
  }
  async #moveMoney(path: string, amount: number, key: string): Promise<Answer<MoneyMoved>> {
    const answer = await this.#http.post<MoneyMoved>(path, { body: { amount }, key, retries: 0 });
    if (!answer.ok || answer.value.payment === undefined) return answer;
    return { ...answer, value: { ...answer.value, index: answer.commandIndex ?? answer.index } };
  }
  /** One attempt; `untilDecided` repeats it. A bet that waits in play is the problem `bet_waiting`. */
  placeBet(bet: BetOrder, key: string, options?: { readonly hedge?: boolean }): Promise<Answer<BetPlaced>> {
    return this.#http.post("/api/bets", {
      body: bet,
      key,
      retries: 0,
      ...(options?.hedge && { hedge: true }),
    });
  }
  bets(filter: {
    status?: string | undefined;
    gameId?: number;
    /** Only bets that are older than this time. */
    to?: string | undefined;
    cursor?: string | null;
  }): Promise<Answer<Page<BetListing>>> {
    return this.#http.get(`/api/bets${query({ ...filter, limit: PAGE_SIZE })}`);
  }
  /** @param stake asks for the price of only this much of the stake */
  cashOutQuote(id: number, stake?: number): Promise<Answer<CashOutQuote>> {
    return this.#http.get(`/api/bets/${id}/cash-out${query({ stake })}`);
  }
  /**
   * Sells a bet. One attempt; `untilDecided` repeats it.
   *
   * @param price as quoted; `better` takes a higher one too, `any` whatever it is
   * @param stake sells only this much of the stake, and leaves the rest open
   */
  cashOut(
    id: number,
    price: number,
    accept: AcceptPolicy,
    key: string,
    stake?: number,
  ): Promise<Answer<CashedOut>> {
    return this.#http.post(`/api/bets/${id}/cash-out`, { body: { price, accept, stake }, key, retries: 0 });
  }
  /** Like `cashOut`, but in play the sale waits as a bet does: it is the problem `bet_waiting` until it is decided. */
  requestCashOut(
    id: number,
    price: number,
    accept: AcceptPolicy,
    key: string,
    stake?: number,
  ): Promise<Answer<CashedOut>> {
    return this.#http.post(`/api/bets/${id}/cash-out`, {
      body: { price, accept, stake, wait: true },
      key,
      retries: 0,
    });
  }
  /** To be checked with `verifyReceipt` of betting-core. */
  receipt(id: number): Promise<Answer<Receipt>> {
    return this.#http.get(`/api/bets/${id}/receipt`);
  }
  /** The current odds, lines and cap of a slip. Stake and odds may be left out. */
  previewMultiple(body: Slip): Promise<Answer<MultiplePreview>> {
    return this.#http.post("/api/multiples/preview", { body });
  }
  /** One attempt; `untilDecided` repeats it. A multiple that waits in play is the problem `bet_waiting`. */
  placeMultiple(body: MultipleRequest, key: string): Promise<Answer<MultipleBooked>> {
    return this.#http.post("/api/multiples", { body, key, retries: 0 });
  }
  multiples(
    filter: { status?: string | undefined; limit?: number; cursor?: string | null } = {},
  ): Promise<Answer<Page<Multiple>>> {
    return this.#http.get(`/api/multiples${query({ limit: PAGE_SIZE, ...filter })}`);
  }
  multiple(id: number): Promise<Answer<Multiple>> {
    return this.#http.get(`/api/multiples/${id}`);
  }
  /** @param stake asks for the price of only this much of each line's stake */
  multipleCashOutPrice(id: number, stake?: number): Promise<Answer<Pick<CashOutQuote, "price" | "inParts">>> {
    return this.#http.get(`/api/multiples/${id}/cash-out${query({ stake })}`);
  }
  /** Sells a multiple, as `cashOut` sells a bet. One attempt; `untilDecided` repeats it. */
  cashOutMultiple(
    id: number,
    price: number,
    accept: AcceptPolicy,
    key: string,
    stake?: number,
  ): Promise<Answer<MultipleBooked>> {
    return this.#http.post(`/api/multiples/${id}/cash-out`, {
      body: { price, accept, stake },
      key,
      retries: 0,
    });
  }
  /** To be checked with `verifyReceipt<"multiple">` of betting-core. */
  multipleReceipt(id: number): Promise<Answer<Receipt>> {
    return this.#http.get(`/api/multiples/${id}/receipt`);
  }
  receiptKey(): Promise<Answer<ReceiptKey>> {
    return this.#http.get("/api/receipt-key");
  }
  /** The public values of a drawn game, to be checked with `verifyDraw` of betting-core. */
  draw(id: number): Promise<Answer<Draw>> {
    return this.#http.get(`/api/games/${id}/draw`);
  }
  /** Opens a commitment of a closed game's draw; the last one draws the result. @param seed 64 hexadecimal digits */
  revealSeed(id: number, seed: string): Promise<Answer<Draw>> {
    return this.#http.post(`/api/games/${id}/reveal`, { body: { seed }, key: this.#newKey() });
  }
  /** To be opened with `openCheckpoint` of betting-core and the receipt key. */
  checkpoint(): Promise<Answer<Checkpoint>> {
    return this.#http.get("/api/checkpoint");
  }
  /** Proof that the history of size `to` begins with the one of size `from`. */
  consistency(from: number, to: number): Promise<Answer<Consistency>> {
    return this.#http.get(`/api/checkpoint/consistency${query({ from, to })}`);
  }
  /** @param to only those that are older than this time */
  transactions(cursor: string | null, to?: string): Promise<Answer<Page<Transaction>>> {
    return this.#http.get(`/api/transactions${query({ cursor, to, limit: PAGE_SIZE })}`);
  }
  limits(): Promise<Answer<Limits>> {
    return this.#http.get("/api/limits");
  }
  setLimits(limits: LimitsWanted): Promise<Answer<Limits>> {
    return this.#http.request("PUT", "/api/limits", { body: limits, key: this.#newKey() });
  }
  changePassword(currentPassword: string, newPassword: string): Promise<Answer<void>> {
    return this.#http.request("PUT", "/api/auth/password", { body: { currentPassword, newPassword } });
  }
  sessions(): Promise<Answer<{ items: readonly UserSession[] }>> {
    return this.#http.get("/api/auth/sessions");
  }
  endSession(id: string): Promise<Answer<void>> {
    return this.#http.request("DELETE", `/api/auth/sessions/${encodeURIComponent(id)}`);
  }
  secondFactors(): Promise<Answer<SecondFactors>> {
    return this.#http.get("/api/auth/second-factors");
  }
  /** For `PublicKeyCredential.parseCreationOptionsFromJSON`. */
  passkeyOptions(currentPassword: string): Promise<Answer<object>> {
    return this.#http.post("/api/auth/passkeys/options", { body: { currentPassword } });
  }
  /** Recovery codes come with the first passkey, this once. */
  addPasskey(name: string, passkey: object): Promise<Answer<{ recoveryCodes: readonly string[] }>> {
    return this.#http.post("/api/auth/passkeys", { body: { name, passkey }, retries: 0 });
  }
  /** @param currentPassword needed for the last passkey */
  removePasskey(id: string, currentPassword?: string): Promise<Answer<void>> {
    const options = currentPassword === undefined ? {} : { body: { currentPassword } };
    return this.#http.request("DELETE", `/api/auth/passkeys/${encodeURIComponent(id)}`, options);
  }
  renewRecoveryCodes(currentPassword: string): Promise<Answer<{ recoveryCodes: readonly string[] }>> {
    return this.#http.post("/api/auth/recovery-codes", { body: { currentPassword } });
  }

  /** One attempt; `untilDecided` repeats it. */
  createGame(game: NewGame, key: string): Promise<Answer<Game>> {
    return this.#http.post("/api/games", { body: game, key, retries: 0 });
  }
  changeStatus(
    id: number,
    action: "suspend" | "resume" | "close" | "void",
    reason: string,
  ): Promise<Answer<Game>> {
    const body = reason === "" ? {} : { reason };
    return this.#http.post(`/api/games/${id}/${action}`, { body, key: this.#newKey() });
  }
  /** @param result the winner's key, or another kind of result */
  previewSettlement(
    id: number,
    result: string | Verdict,
    options?: PreviewOptions,
  ): Promise<Answer<SettlePreview>> {
    return postPreview(this.#http, `/api/games/${id}/settle/preview`, verdictOf(result), options);
  }
  settle(
    id: number,
    result: string | Verdict,
    previewHash: string,
    key: string,
  ): Promise<Answer<Settlement>> {
    return this.#http.post(`/api/games/${id}/settle`, { body: { ...verdictOf(result), previewHash }, key });
  }
  previewResettlement(
    id: number,
    result: string | Verdict,
    options?: PreviewOptions,
  ): Promise<Answer<SettlePreview>> {
    return postPreview(this.#http, `/api/games/${id}/resettle/preview`, verdictOf(result), options);
  }
  /** @param options `voided` settles a void game after all */
  resettle(
    id: number,
    result: string | Verdict,
    reason: string,
    key: string,
    options: {
      readonly previewHash?: string;
      readonly voided?: boolean;
      readonly publicReason?: string;
    } = {},
  ): Promise<Answer<Settlement>> {
    return this.#http.post(`/api/games/${id}/resettle`, {
      body: { ...verdictOf(result), reason, ...options },
      key,
    });
  }
  /**
   * Takes an outcome out of a game.
   *
   * @param force even if the game may then cost the house more than its margin
   */
  withdrawOutcome(
    id: number,
    outcome: string,
    reason: string,
    force: boolean,
    key: string,
    deduction: number | "rule4" = 0,
  ): Promise<Answer<Game>> {
    const body = { outcome, reason, ...(force && { force }), ...(deduction !== 0 && { deduction }) };
    return this.#http.post(`/api/games/${id}/withdraw`, { body, key });
  }
  /**
   * @param force even if the game may then cost the house more than its margin
   * @param gameId if given, a bet on another game is `bet_not_found`
   */
  voidBet(
    id: number,
    reason: string,
    force: boolean,
    key: string,
    gameId?: number,
  ): Promise<Answer<BetListing>> {
    const body = { reason, ...(force && { force }), ...(gameId !== undefined && { gameId }) };
    return this.#http.post(`/api/admin/bets/${id}/void`, { body, key });
  }
  book(): Promise<Answer<Book>> {
    return this.#http.get("/api/admin/book");
  }
  exposure(id: number): Promise<Answer<Exposure>> {
    return this.#http.get(`/api/admin/games/${id}/exposure`);
  }
  gameTerms(id: number): Promise<Answer<GameTerms>> {
    return this.#http.get(`/api/admin/games/${id}/terms`);
  }
  audit(cursor: string | null): Promise<Answer<Page<AuditItem>>> {
    return this.#http.get(`/api/admin/audit${query({ cursor, limit: PAGE_SIZE })}`);
  }

  /** The audit log of all accounts, or of one user's, newest first. */
  accountAudit(cursor: string | null, userId?: string): Promise<Answer<Page<AccountDeed>>> {
    return this.#http.get(`/api/auth/audit${query({ cursor, userId, limit: PAGE_SIZE })}`);
  }
  /** Takes passkeys and recovery codes from a user who has lost them all. */
  resetSecondFactors(userId: string): Promise<Answer<void>> {
    return this.#http.request("DELETE", `/api/auth/users/${encodeURIComponent(userId)}/second-factors`);
  }

  keys(cursor: string | null = null): Promise<Answer<Page<ProgramKey>>> {
    return this.#http.get(`/api/auth/keys${query({ cursor, limit: PAGE_SIZE })}`);
  }
  /** Only this answer contains the key itself. */
  createKey(body: NewProgramKey): Promise<Answer<ProgramKey & { readonly key: string }>> {
    return this.#http.post("/api/auth/keys", { body, retries: 0 });
  }
  endKey(id: string): Promise<Answer<void>> {
    return this.#http.request("DELETE", `/api/auth/keys/${encodeURIComponent(id)}`);
  }

  /** Carries out the request of another admin. Safe to repeat. */
  async approve(approval: string): Promise<Answer<unknown>> {
    const asked = readApproval(approval);
    if (asked !== null)
      return await this.#http.request(asked.method, asked.path, {
        body: asked.body,
        approval: signedPart(approval),
        key: this.#newKey(),
      });
    return {
      ok: false,
      problem: { code: "invalid_request", status: 400, detail: "The text is not an approval.", facts: {} },
    };
  }

  /** The user of that name, whatever its case; null if there is none. */
  async userNamed(username: string): Promise<Answer<UserRow | null>> {
    const answer = await this.#http.get<Page<UserRow>>(`/api/auth/users${query({ username })}`);
    return answer.ok ? { ...answer, value: answer.value.items[0] ?? null } : answer;
  }

  /** The paths that the game nodes answer, as their own description lists them. */
  async offeredPaths(): Promise<ReadonlySet<string>> {
    const answer = await this.#http.get<{ paths: Record<string, unknown> }>("/api/openapi.json");
    return new Set(answer.ok ? Object.keys(answer.value.paths) : []);
  }
  transferLeadership(nodeId: string): Promise<Answer<unknown>> {
    return this.#http.post("/api/cluster/leader", { body: { nodeId }, key: this.#newKey() });
  }
  /** Queues, connections, snapshots and commit times. `watch` on the event stream gives the same. */
  clusterFigures(): Promise<Answer<ClusterFigures>> {
    return this.#http.get("/api/cluster/figures");
  }
  /** Adds a member without a vote. @param address `host:port` of its Raft transport */
  addLearner(nodeId: string, address: string): Promise<Answer<Cluster>> {
    return this.#http.post("/api/cluster/learners", { body: { nodeId, address }, key: this.#newKey() });
  }
  /** Gives a learner its vote. */
  promoteMember(nodeId: string): Promise<Answer<Cluster>> {
    const path = `/api/cluster/members/${encodeURIComponent(nodeId)}/promote`;
    return this.#http.post(path, { body: {}, key: this.#newKey() });
  }
  /** Removes a member permanently. */
  removeMember(nodeId: string): Promise<Answer<Cluster>> {
    const path = `/api/cluster/members/${encodeURIComponent(nodeId)}`;
    return this.#http.request("DELETE", path, { key: this.#newKey() });
  }
  takeSnapshot(): Promise<Answer<unknown>> {
    return this.#http.post("/api/cluster/snapshot", { body: {}, key: this.#newKey() });
  }
  archive(): Promise<Answer<Archive>> {
    return this.#http.get("/api/cluster/archive");
  }
  /** The file of one segment. @param signal replaces the usual time limit, which a slow line can exceed */
  archiveFile(number: number, signal?: AbortSignal): Promise<Answer<Uint8Array>> {
    return this.#http.get(`/api/cluster/archive/${number}`, { asBytes: true, ...(signal && { signal }) });
  }
  /** Deletes the segments that end before a time, for good. It must be at least 365 days ago. */
  forgetArchive(before: string, reason: string, key: string = this.#newKey()): Promise<Answer<Archive>> {
    return this.#http.post("/api/admin/archive/forget", { body: { before, reason }, key });
  }
}

function verdictOf(result: string | Verdict): Verdict {
  return typeof result === "string" ? { winner: result } : result;
}
