// All that the kernel knows: its tables, and the counters of the house. Commands change it, and queries read it.

import { LARGE, willChange } from "./base/will-change.ts";
import { AccountsTable } from "./accounts/accounts-table.ts";
import type { Fault } from "./apply/failed-work.ts";
import { FreezesTable } from "./apply/freezes-table.ts";
import { ArchiveTable } from "./archive/archive-table.ts";
import type { ArchiveFiles } from "./archive/archive.ts";
import { SegmentReader } from "./archive/segment-reader.ts";
import { Scatter } from "./base/columns/scatter.ts";
import { invariant } from "./base/errors.ts";
import { Hasher } from "./base/hash/hasher.ts";
import {
  type LogIndex,
  type MinorUnits,
  ROWS_MAX,
  type Sequence,
  trusted,
  type UnixMillis,
} from "./base/units.ts";
import { BOOK_VERSION, SINCE } from "./base/versions.ts";
import { BetKeys } from "./bets/bet-keys.ts";
import { BetOrder } from "./bets/bet-order.ts";
import { BetsTable } from "./bets/bets-table.ts";
import { DeparturesTable } from "./bets/departures-table.ts";
import type { BetToWrite } from "./bets/numbered-bet.ts";
import type { AnyEvent, BalanceCause, BalanceChanged, BookChanged } from "./events.ts";
import type { Features } from "./features.ts";
import type { Deadlines } from "./games/deadlines.ts";
import type { GameRecord } from "./games/game-record.ts";
import { GamesTable } from "./games/games-table.ts";
import { growMargin } from "./games/margin.ts";
import { worstCaseOf } from "./games/risk.ts";
import type { Hooks } from "./hooks.ts";
import type { KernelRules } from "./house/rules.ts";
import { REQUEST_ROWS } from "./keys/request-rows.ts";
import { RequestsTable } from "./keys/requests-table.ts";
import { BettorSums } from "./large-games/bettor-sums.ts";
import { LargeGames } from "./large-games/large-games.ts";
import { AuditTable } from "./ledger/audit-table.ts";
import { LedgerTable } from "./ledger/ledger-table.ts";
import { PendingSettlements } from "./settlement/pending-settlements.ts";
import { accountNow } from "./settlement/unwritten-rows.ts";
import { credit } from "./settlement/write-rows.ts";
import { HistoryTable } from "./snapshot/history-table.ts";
import type { StoredList } from "./snapshot/stored-list.ts";
import type { AuditRow } from "./views.ts";

/** Row numbers have 40 bits. */
const LEDGER_ROWS_MAX = 0x100_0000_0000;

/** Options of `createBook` for one process. They affect no outcome, view or digest. `openBookmaker` takes `BookmakerOptions`. */
export interface BookOptions {
  /**
   * Four random words for the hash indexes. Anyone who knows them can craft keys that collide, so set them if the book
   * takes untrusted commands. The default is public.
   */
  readonly secret?: Uint32Array;
  /** Queries read rows that have left memory from here. It is needed once a `storeSegment` has taken effect. */
  readonly archive?: ArchiveFiles;
}

/**
 * The money of the whole book, in minor units. It only moves between these sums, so after every entry
 *
 *     house + escrow + balances = openingBankroll + deposits − withdrawals − chargebacks
 *
 * With a cashier, the withdrawals that wait count on the left too.
 */
export interface Counters {
  opened: boolean;
  welcomeBalance: number;
  refuseUnsafePricing: boolean;
  /** The house's own money. Welcome gifts and corrections can take it below 0, but a new game cannot. */
  house: number;
  /** The margins and the stakes of all games without a result, and the fund of multiples. */
  escrow: number;
  /** The sum of all stored balances, plus `owed`. */
  balances: number;
  /** The gains of pending settlements that are in no stored balance yet. It is 0 while none is pending. */
  owed: number;
  openingBankroll: number;
  deposits: number;
  withdrawals: number;
  /** The sum of all chargebacks is undefined until the first one, so that older books keep their bytes. */
  chargebacks: number | undefined;
  /** The sum of `worstCase` over all games without a result. */
  exposure: number;
  /** How many games have no result. */
  openGames: number;
}

export class KernelState {
  /** The version of rules, digest and snapshots. A log entry raises it, and nothing lowers it. */
  version = 1;
  /** The log index and time of the current entry, or of the last one. The index always grows, and the time never falls. */
  index: LogIndex = trusted<LogIndex>(0);
  at: UnixMillis = trusted<UnixMillis>(0);
  /** The index of the command before the current one. It is valid only while an entry is applied. */
  previousIndex = 0;
  /** The rules are null in a book that still runs those of version 1. */
  rules: KernelRules | null = null;
  readonly counters: Counters = {
    opened: false,
    welcomeBalance: 0,
    refuseUnsafePricing: false,
    house: 0,
    escrow: 0,
    balances: 0,
    owed: 0,
    openingBankroll: 0,
    deposits: 0,
    withdrawals: 0,
    chargebacks: undefined,
    exposure: 0,
    openGames: 0,
  };

  readonly hasher = new Hasher();
  /** Rows up to the archive's floor are in files. `apply` reads none of them. */
  readonly archive = new ArchiveTable(this.hasher);
  readonly files = new SegmentReader(this.archive);
  /** A stored balance is that of the account's newest written ledger row. Only a correction or a chargeback takes it below 0. */
  readonly accounts: AccountsTable;
  /** A game's sums are those of its bets that were not voided. Its id is its row. */
  readonly games = new GamesTable(this.hasher, this.files);
  /** A bet's row never changes. Its status follows from its game's result and from `departures`. */
  readonly bets = new BetsTable(this.hasher, (bet) => this.archive.kept.find(bet) ?? this.files.bet(bet));
  /** Each change of a balance has one row, which points to the account's row before it. Only settlements leave gaps for a while. */
  readonly ledger = new LedgerTable(this.hasher, this.bets, this.archive, this.files);
  /** The decision of each request with a key, for as long as that key lasts. */
  readonly requests: RequestsTable;
  /** The settlements whose ledger rows are reserved, but not all written. */
  readonly settlements = new PendingSettlements();
  /** The stakes that have left their game before its result, by a void or a cash-out, or have come back. Append only. */
  readonly departures: DeparturesTable = new DeparturesTable(this.hasher, {
    ofBet: (bet) => (this.archive.isArchived(bet) ? this.files.game(this.bets.game.get(bet)) : undefined),
    ofGame: (game) => (this.games.isArchived(game) ? this.files.game(game) : undefined),
  });
  /** What admins and the system did. Append only. */
  readonly audit = new AuditTable(this.hasher, this.files);
  /** The hashes of a Merkle tree, which segments and snapshots store with the ledger. The feature `history` fills it. */
  readonly history = new HistoryTable(this.hasher, this.archive, this.files);
  /** What no rule may touch, because one has thrown on it. It is empty in a healthy book. */
  readonly freezes = new FreezesTable(this.hasher);
  readonly betKeys = new BetKeys(this.hasher);

  // These follow from the tables, so no snapshot or digest has them, and no decision depends on whether they are filled.
  readonly order = new BetOrder(this.bets);
  readonly large: LargeGames = new LargeGames(this);
  /** Large games at fixed odds have their stakes and payouts summed by account here. */
  readonly bettorSums = new BettorSums(this.bets, this.order, this.departures);
  /** These lists have passed a frozen row by. */
  readonly passedBy = new Set<Deadlines>();

  readonly features: Features;
  readonly hooks: Hooks;
  /** The events of the current entry. */
  events: AnyEvent[] = [];
  /** These two keep one object of each shape alive. Otherwise a garbage collection discards the optimized bet code. */
  latestCommand: unknown;
  latestApplied: unknown;
  /** Reads that only warm the CPU's cache end here, so that the engine does not drop them. The number means nothing. */
  ahead = 0;
  /** Whether indexes and digests came from a snapshot, and were not compared with the rows yet. */
  isUnverified = false;
  /** Only tests set this. */
  fault: Fault | undefined = undefined;
  /** From this many ledger rows on, a snapshot has an image (book-image.ts). Only tests change it. */
  imageFromRows = 100_000;

  #lists: readonly StoredList[] | undefined;

  constructor(features: Features, { secret, archive }: BookOptions = {}) {
    this.features = features;
    this.hooks = features.hooks;
    this.files.source = archive;
    willChange(this.counters, { ...this.counters, owed: LARGE });
    const scatter = new Scatter(secret);
    this.accounts = new AccountsTable(this.hasher, scatter);
    this.requests = new RequestsTable(this.hasher, scatter, this.bets, this.archive);
    this.games.onGraded = (id, isFirstResult) => {
      for (const hook of this.hooks.gameGraded) hook(this, id, isFirstResult);
    };
  }

  /** The lists that a snapshot has after the audit log, in their order. */
  get lists(): readonly StoredList[] {
    return (this.#lists ??= this.features.listsOf(this));
  }

  /** Raises the version, and never lowers it. O(1), because the digest of later versions is always up to date. */
  raise(version: number): void {
    invariant(
      version <= BOOK_VERSION,
      `this program runs books up to version ${BOOK_VERSION}, not ${version}`,
    );
    if (version <= this.version) return;
    const before = this.version;
    this.version = version;
    this.bets.parts = undefined;
    this.accounts.hashed = undefined;
    for (const hook of this.hooks.rulesChanged) hook(this, before);
  }

  adoptRules(rules: KernelRules): void {
    this.rules = rules;
    this.counters.welcomeBalance = rules.welcome.amount;
    for (const hook of this.hooks.rulesChanged) hook(this, this.version);
  }

  /**
   * Writes one ledger row and updates the account. The caller books the other side, house or escrow.
   *
   * @param amount signed: what the user gains
   * @param openStakeChange signed
   * @returns the row
   */
  post(account: number, cause: number, reference: number, amount: number, openStakeChange: number): number {
    const { accounts, ledger, settlements } = this;
    if (!settlements.isEmpty) credit(this, account);
    const previous = accounts.lastPosting.get(account);
    const row = ledger.count + 1;
    const balance = this.#move(account, amount, openStakeChange, row);
    ledger.append({ account, cause, reference, balance, previous, at: this.at, index: this.index });
    this.counters.balances += amount;
    for (const hook of this.hooks.posted) hook(this, account, cause, reference, amount);
    return row;
  }

  /**
   * Writes the row of a bet and updates the account. The caller updates escrow and the game's sums.
   *
   * @param lastBet the previous bet on the same game
   * @returns the id of the new bet
   */
  postBet(account: number, bet: BetToWrite, odds: number, lastBet: number): number {
    const { accounts, bets, ledger, requests, settlements } = this;
    if (!settlements.isEmpty) credit(this, account);
    const { stake, gameId, position, hasKey, keyId } = bet;
    const previous = accounts.lastPosting.get(account);
    const posting = ledger.appendStake();
    const balance = this.#move(account, 0 - stake, stake, posting);
    const id = bets.append(
      account,
      gameId,
      position,
      stake,
      odds,
      balance,
      posting,
      previous,
      lastBet,
      this.at,
      this.index,
      hasKey ? bet : undefined,
      keyId === undefined ? 0 : this.betKeys.slotFor(account, keyId, bets.count + 1),
    );
    if (hasKey) requests.recordBet(id);
    this.counters.balances -= stake;
    return id;
  }

  /** Changes an account for the ledger row that is about to be written. @returns the new balance */
  #move(account: number, amount: number, openStakeChange: number, row: number): number {
    const { accounts } = this;
    if (!this.asserts) return accounts.move(account, amount, openStakeChange, row);
    invariant(account >= 1 && account <= accounts.count, "a ledger row must belong to an account");
    invariant(row > accounts.lastPosting.get(account), "a ledger row must come after the account's last one");
    invariant(
      Number.isSafeInteger(amount) && Number.isSafeInteger(openStakeChange),
      "a ledger row must move whole minor units",
    );
    const balance = accounts.move(account, amount, openStakeChange, row);
    // A balance may be below 0, since a correction or a chargeback takes what it is owed. So may an open stake, in a book
    // whose version 3 has sold and voided a bet in one tick.
    invariant(Number.isSafeInteger(balance), "a balance must stay exact");
    return balance;
  }

  /** A failed assertion stops its entry, and all replicas must agree on that. So books before version 7 skip the assertions. */
  get asserts(): boolean {
    return this.version >= SINCE.assertions;
  }

  /** The money inside the book. Bets and results only move it between its three parts. */
  get moneyInside(): number {
    const { house, escrow, balances } = this.counters;
    return house + escrow + balances;
  }

  /**
   * Whether the book refuses bets and deposits. Half of its ledger rows and permanent keys are reserved for settlements
   * and withdrawals.
   */
  get isFull(): boolean {
    const { version, ledger, requests } = this;
    if (version >= SINCE.archive)
      return ledger.count >= LEDGER_ROWS_MAX / 2 || requests.permanent.size >= REQUEST_ROWS / 2;
    return ledger.count >= ROWS_MAX / 2 || requests.permanentCount >= REQUEST_ROWS / 2;
  }

  /** Returns the account's balance, including what pending settlements owe to it. */
  balanceOf(account: number): number {
    return this.settlements.isEmpty ? this.accounts.balance.get(account) : accountNow(this, account).balance;
  }

  ownerOf(bet: number): number {
    return this.bets.account.get(bet);
  }

  /** Emits the account's balance. */
  emitBalance(account: number, cause: BalanceCause): void {
    this.events.push(this.balanceChanged(account, cause));
  }

  balanceChanged(account: number, cause: BalanceCause): BalanceChanged {
    const { accounts } = this;
    return {
      type: "balanceChanged",
      userId: accounts.nameOf(account),
      balance: trusted<MinorUnits>(accounts.balance.get(account)),
      openStake: trusted<MinorUnits>(accounts.openStake.get(account)),
      seq: trusted<Sequence>(accounts.lastPosting.get(account)),
      cause,
    };
  }

  emitBook(): void {
    this.events.push(this.bookChanged());
  }

  bookChanged(): BookChanged {
    const { house, escrow, exposure } = this.counters;
    const type = "bookChanged";
    const { debts } = this.accounts;
    return (
      this.version < SINCE.debts
        ? { type, house, escrow, exposure }
        : { type, house, escrow, exposure, debts }
    ) as BookChanged;
  }

  /** Appends to the audit log. */
  note(action: string, facts: Omit<AuditRow, "index" | "at" | "action">): void {
    this.audit.append({ index: this.index, at: this.at, action, ...facts });
  }

  /** Counts a game's new worst case into the book's exposure, and lets its margin grow to cover that. */
  exposeGame(game: GameRecord): void {
    const worstCase = game.result === null ? worstCaseOf(game) : 0;
    this.counters.exposure += worstCase - game.worstCase;
    game.worstCase = worstCase;
    if (worstCase > game.text.pricing.margin) growMargin(this, game, worstCase);
  }
}
