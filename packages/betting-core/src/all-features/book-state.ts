// The tables of all features, on top of those of the kernel.

import type { ArrivingGame } from "../features/archive/arriving-game.ts";
import { ArchivedTable } from "../features/archived-rows/archived-table.ts";
import { type ClusterRecord, RECORDS } from "../features/cluster-settings/records-table.ts";
import { CREDITS } from "../features/credits/credits-table.ts";
import { TermsTable } from "../features/customers/terms-table.ts";
import { TERMS } from "../features/customers/terms.ts";
import { type DescriptionPart, DESCRIPTIONS } from "../features/descriptions/descriptions-table.ts";
import { drawsList, DrawsTable, revealDeadlines } from "../features/draws/draws-table.ts";
import { VOIDED_SPANS, type VoidedSpan } from "../features/due/voided-spans.ts";
import { FEEDS, FeedsTable } from "../features/feeds/feeds-table.ts";
import type { DecisionHooks } from "../features/fixtures/decision-hooks.ts";
import { FIXTURES, FixturesTable } from "../features/fixtures/fixtures-table.ts";
import { KnownSides } from "../features/fixtures/known-sides.ts";
import type { Freeze } from "../features/freezes/freeze.ts";
import { GUARDS, type GuardsView } from "../features/guards/guards.ts";
import { FORMER_NAMES, FormerNamesTable } from "../features/history/former-names-table.ts";
import { historySize } from "../features/history/tree.ts";
import type { RefusedBet } from "../features/in-play/refused-bets.ts";
import { waitingList, WaitingTable } from "../features/in-play/waiting-table.ts";
import { type ApprovalRecord, APPROVALS, PASSED_LATE_BETS } from "../features/inbox/approvals-table.ts";
import { type Break, BREAKS } from "../features/limits/breaks.ts";
import { DaySums } from "../features/limits/day-sums.ts";
import { LimitUsage } from "../features/limits/limit-usage.ts";
import { NET_DEPOSITS, type NetDepositRow } from "../features/limits/net-deposits.ts";
import type { ProposalRecord } from "../features/matches/propose-result.ts";
import { FundTable } from "../features/multiples/fund-table.ts";
import { type MultipleGameRecord, MultiplesIndex } from "../features/multiples/multiples-index.ts";
import { MULTIPLE_GAMES, MultiplesTable, NEWEST_MULTIPLES } from "../features/multiples/multiples-tables.ts";
import type { CashierHooks } from "../features/payments/hooks.ts";
import { FORMER_CASHIER, type Payer, PaymentsTable } from "../features/payments/payments-table.ts";
import { RECOVERED, REFERENCES, ReferencesTable } from "../features/payments/references-table.ts";
import { PERSONS, PersonsTable } from "../features/persons/persons-table.ts";
import { ADJUSTMENTS, AdjustmentsTable } from "../features/points/adjustments-table.ts";
import { ChoicesTable, COUPONS, CouponsTable, JOKERS, PICKS } from "../features/points/picks-tables.ts";
import { OwnerTallies } from "../features/positions/owner-tallies.ts";
import { type Pricer, PRICERS, WATCH, WatchTable } from "../features/pricers/pricers-table.ts";
import { ProtectionIndex } from "../features/protections/protection-index.ts";
import { LockedGifts } from "../features/purses/locked-gifts.ts";
import { PENDING, PendingTable } from "../features/purses/pending-table.ts";
import { PURSES, PursesTable } from "../features/purses/purses-table.ts";
import { QuestionKeysTable } from "../features/question-keys/question-keys-table.ts";
import { SUBSIDIES, type Subsidy } from "../features/subsidies/subsidies-table.ts";
import { BookNamesTable } from "../features/restores/book-names-table.ts";
import { LeadershipsTable } from "../features/restores/leaderships-table.ts";
import { ResultsTable } from "../features/results/results-table.ts";
import {
  type BetMark,
  OFFSETS,
  OffsetsTable,
  PICKS_SHOWN,
  SEASON_SUMS,
  SEASONS,
  SeasonsTable,
} from "../features/results/seasons-table.ts";
import { type HourSums, type ProfitRow, PROFITS, WEEK_PROFIT } from "../features/reviews/paid-in.ts";
import { DayWinsTable } from "../features/risk/day-wins.ts";
import { RiskIndex } from "../features/risk/risk-index.ts";
import { SweepsTable } from "../features/sweeps/sweeps-table.ts";
import { COMPETITIONS, NAMED_FIXTURES, NamesTable, TEAMS } from "../features/teams/names-table.ts";
import type { CommandList } from "../kernel/apply/command-list.ts";
import type { FreezesTable } from "../kernel/apply/freezes-table.ts";
import type { MinorUnits, UnixMillis } from "../kernel/base/units.ts";
import { SINCE } from "../kernel/base/versions.ts";
import { type Features, forKernel } from "../kernel/features.ts";
import type { Deadlines } from "../kernel/games/deadlines.ts";
import type { AuditTable } from "../kernel/ledger/audit-table.ts";
import { RecordTable, type StoredTable } from "../kernel/snapshot/record-table.ts";
import { departuresList, tableList } from "../kernel/snapshot/stored-list.ts";
import { type BookOptions, KernelState } from "../kernel/state.ts";
import type { WalkMark } from "../queries/house-statement.ts";
import type { Command } from "./commands.ts";
import { type AuditAction, type AuditView, COMMANDS } from "./declared.ts";
import { type BookEvent, PERSONAL_EVENTS } from "./events.ts";
import { CASHIER_HOOKS, DECISION_HOOKS, HOOKS } from "./hooks.ts";
import type { Rules } from "./rules.ts";
import { FOLLOW_UPS, TICK_WORK } from "./tick-work.ts";
import { EmergencyTable, MarketStopsTable } from "../features/stops/stops-tables.ts";
import { COMPETITION_SUMS, QuestionRefsTable } from "../features/question-refs/question-refs.ts";
import { SITE_NAMES } from "../features/site-book/site-users.ts";

const FEATURES: Features<BookState, Command> = {
  commands: COMMANDS,
  hooks: HOOKS,
  tickWork: TICK_WORK,
  followUps: FOLLOW_UPS,
  personalEvents: PERSONAL_EVENTS,
  listsOf: (state) => [
    drawsList(state),
    departuresList(state),
    ...state.storedTables.map(tableList),
    waitingList(state),
  ],
  indexesOf: (state) => [state.multiplesIndex, state.risk, ...state.archivedTables.map(({ ends }) => ends)],
};

export class BookState extends KernelState {
  declare rules: Rules | null;
  declare events: BookEvent[];
  declare readonly audit: AuditTable<AuditView>;
  declare readonly freezes: FreezesTable<Freeze>;
  readonly commands: CommandList<BookState, Command> = COMMANDS;
  readonly cashierHooks: CashierHooks = CASHIER_HOOKS;
  readonly decisionHooks: DecisionHooks = DECISION_HOOKS;

  readonly draws = new DrawsTable(this.hasher);
  readonly fixtures = new FixturesTable(this.hasher, FIXTURES);
  readonly terms = new TermsTable(this.hasher, TERMS);
  /** Rows are fixtures: the `marginMax` that a trader has given to the whole match. */
  readonly fixtureLimits = new RecordTable<MinorUnits>(this.hasher, {
    tag: 40,
    section: 20,
    digestPart: "games",
  });
  readonly multiples = new MultiplesTable(this.hasher, this.files);
  readonly multipleGames = new RecordTable<MultipleGameRecord>(this.hasher, MULTIPLE_GAMES);
  readonly newestMultiples = new RecordTable<{ readonly id: number }>(this.hasher, NEWEST_MULTIPLES);
  readonly voidedSpans = new RecordTable<readonly VoidedSpan[]>(this.hasher, VOIDED_SPANS);
  readonly multiplesFund: FundTable = new FundTable(this);
  /** Rows are accounts, and each list has the newest first. */
  readonly refusedBets = new RecordTable<readonly RefusedBet[]>(this.hasher, {
    tag: 41,
    section: 21,
    digestPart: "bets",
    isPacked: true,
  });
  readonly results = new ResultsTable({ tag: 42, section: 22, digestPart: "bets" });
  readonly payments: PaymentsTable = new PaymentsTable(this.hasher, this.files);
  readonly references = new ReferencesTable(this.hasher, REFERENCES);
  readonly recovered = new ReferencesTable(this.hasher, RECOVERED);
  readonly bookNames = new BookNamesTable(this.hasher);
  readonly leaderships = new LeadershipsTable(this.hasher);
  /** Both tables have a row for each account. `allowances` stores when the account got its last allowance. */
  readonly payers = new RecordTable<Payer>(this.hasher, {
    tag: 46,
    section: 26,
    digestPart: "accounts",
    isPacked: true,
  });
  readonly allowances = new RecordTable<UnixMillis>(this.hasher, {
    tag: 47,
    section: 27,
    digestPart: "accounts",
  });
  readonly purses = new PursesTable(this.hasher, PURSES);
  readonly formerNames = new FormerNamesTable(this.hasher, FORMER_NAMES);
  readonly feeds = new FeedsTable(this.hasher, FEEDS);
  readonly approvals = new RecordTable<ApprovalRecord>(this.hasher, APPROVALS);
  readonly passedLateBets = new RecordTable<UnixMillis>(this.hasher, PASSED_LATE_BETS);
  readonly teams = new NamesTable(this.hasher, TEAMS);
  readonly competitions = new NamesTable(this.hasher, COMPETITIONS);
  readonly namedFixtures = new RecordTable<{ readonly upTo: number }>(this.hasher, NAMED_FIXTURES);
  readonly seasons = new SeasonsTable(this.hasher, SEASONS);
  readonly seasonSums = new ResultsTable(SEASON_SUMS);
  readonly offsets = new OffsetsTable(this.hasher, OFFSETS);
  readonly formerCashier = new RecordTable<{ readonly until: number }>(this.hasher, FORMER_CASHIER);
  /** It has one row while members see each other's picks. Only later bets are shown. */
  readonly picksShown = new RecordTable<BetMark>(this.hasher, PICKS_SHOWN);
  readonly persons = new PersonsTable(this.hasher, PERSONS);
  /** Both tables have rows by account. */
  readonly breaks = new RecordTable<readonly Break[]>(this.hasher, BREAKS);
  readonly netDeposits = new RecordTable<NetDepositRow>(this.hasher, NET_DEPOSITS);
  readonly pending = new PendingTable(this.hasher, PENDING);
  readonly pricers = new RecordTable<readonly Pricer[]>(this.hasher, PRICERS);
  readonly guards = new RecordTable<GuardsView>(this.hasher, GUARDS);
  readonly watch = new WatchTable(this.hasher, WATCH);
  /** Rows are fixtures. A row ends when its fixture gets facts. */
  readonly proposedResults = new RecordTable<readonly ProposalRecord[]>(this.hasher, {
    tag: 210,
    section: 210,
    digestPart: "games",
  });
  /** Rows are accounts. */
  readonly disabledMembers = new RecordTable<{ readonly fromSeason: number }>(this.hasher, {
    tag: 211,
    section: 211,
    digestPart: "accounts",
  });
  readonly coupons = new CouponsTable(this.hasher, COUPONS);
  /** A choice is the code of a pick in the first table, and a coupon in the second. */
  readonly picks = new ChoicesTable(this.hasher, PICKS);
  readonly jokers = new ChoicesTable(this.hasher, JOKERS);
  readonly adjustments = new AdjustmentsTable(this.hasher, ADJUSTMENTS);
  readonly sweeps = new SweepsTable(this.hasher);
  readonly clusterRecords = new RecordTable<readonly ClusterRecord[]>(this.hasher, RECORDS);
  readonly profits = new RecordTable<ProfitRow>(this.hasher, PROFITS);
  readonly weekProfit = new RecordTable<HourSums>(this.hasher, WEEK_PROFIT);
  readonly dayWins = new DayWinsTable();
  readonly daySums = new DaySums(this.hasher);
  readonly waiting = new WaitingTable(this.hasher);
  readonly descriptions = new RecordTable<readonly DescriptionPart[]>(this.hasher, DESCRIPTIONS);
  readonly questionKeys = new QuestionKeysTable(this.hasher);
  readonly subsidies = new RecordTable<Subsidy>(this.hasher, SUBSIDIES);
  readonly marketStops = new MarketStopsTable(this.hasher);
  readonly emergency = new EmergencyTable(this.hasher);
  readonly siteNames = new RecordTable<{ readonly name: string }>(this.hasher, SITE_NAMES);
  readonly questionRefs = new QuestionRefsTable(this.hasher);
  readonly competitionSums = new ResultsTable(COMPETITION_SUMS);
  readonly credits = new ArchivedTable(this.hasher, this.files, CREDITS);

  // These follow from the tables, so no digest has them. Only those of `indexesOf` are ever stored.
  readonly multiplesIndex: MultiplesIndex = new MultiplesIndex(this);
  readonly risk: RiskIndex = new RiskIndex(this);
  readonly protections: ProtectionIndex = new ProtectionIndex(this);
  readonly sides: KnownSides = new KnownSides(this);
  readonly revealing: Deadlines = revealDeadlines(this);
  readonly gifts = new LockedGifts();
  readonly owners = new OwnerTallies();
  readonly limitUsage: LimitUsage = new LimitUsage(this);
  /** Large games are rebuilt here while the parts of their recall arrive. */
  readonly arrivingGames = new Map<number, ArrivingGame>();
  /** Places at which a walk along the house's statement can resume. */
  readonly houseMarks = new Map<number, WalkMark>();

  /** The tables in the order in which a snapshot has them. Append only. */
  get storedTables(): StoredTable[] {
    return [
      this.fixtures,
      this.terms,
      this.fixtureLimits,
      this.multiples,
      this.multipleGames,
      this.newestMultiples,
      this.voidedSpans,
      this.multiplesFund,
      this.refusedBets,
      this.results,
      this.payments,
      this.references,
      this.recovered,
      this.bookNames,
      this.payers,
      this.allowances,
      this.purses,
      this.formerNames,
      this.feeds,
      this.approvals,
      this.passedLateBets,
      this.teams,
      this.competitions,
      this.namedFixtures,
      this.seasons,
      this.seasonSums,
      this.offsets,
      this.formerCashier,
      this.picksShown,
      this.persons,
      this.breaks,
      this.netDeposits,
      this.freezes,
      this.pending,
      this.pricers,
      this.guards,
      this.watch,
      this.proposedResults,
      this.disabledMembers,
      this.coupons,
      this.picks,
      this.jokers,
      this.adjustments,
      this.sweeps,
      this.clusterRecords,
      this.profits,
      this.weekProfit,
      this.dayWins,
      this.daySums,
      this.betKeys,
      this.descriptions,
      this.leaderships,
      this.credits,
      this.questionKeys,
      this.subsidies,
      this.marketStops,
      this.emergency,
      this.siteNames,
      this.questionRefs,
      this.competitionSums,
    ];
  }

  constructor(options?: BookOptions) {
    super(forKernel(FEATURES), options);
    this.fixtures.onChange = (before, after) => {
      this.protections.money.followFixture(before, after);
      if (this.version >= SINCE.namedReceipts)
        this.formerNames.keep(before.id, before, after, historySize(this));
    };
    this.waiting.onCount = (record, sign) => this.risk.countWaiting(record, sign);
  }

  get archivedTables(): ArchivedTable<object>[] {
    return this.storedTables.filter((table) => table instanceof ArchivedTable);
  }

  override note(action: AuditAction, facts: Omit<AuditView, "index" | "at" | "action">): void {
    super.note(action, facts);
  }

  /** Another book with the same features, and nothing in it. */
  emptyCopy(): BookState {
    return new BookState();
  }
}
