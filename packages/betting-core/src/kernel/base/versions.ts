// The versions of the book. A version fixes the rules of `apply`, the digest and the format of snapshots.

/** The newest version of the book that this program can run. A new book of a game node opens at it. */
export const BOOK_VERSION = 10;

/** The newest version that the previous release runs. An older book goes to it at once, because a rollback still works. */
export const PREVIOUS_BOOK_VERSION = 9;

/** How long a book stays at `PREVIOUS_BOOK_VERSION` before it upgrades itself: a week in which to go back. */
export const UPGRADE_DELAY_MS: number = 7 * 24 * 60 * 60 * 1_000;

/**
 * The version that brought each rule. An older book must decide as it always did, so code asks
 * `state.version >= SINCE.rule`, and never compares a version with a bare number.
 */
export const SINCE = {
  /** Old rows can leave memory, so tables need not begin at row 1, and a bet's row has its key. */
  archive: 2,
  /** The book has rules, which give a game its default pricing and closing time. */
  houseRules: 2,
  /** A bet can be logged by the numbers of its account and outcome. */
  numberedBets: 2,
  /** The leaves of the history have a secret salt. */
  saltedHistory: 2,
  /** Views name the grade of each outcome, and a result can have deductions. */
  grades: 2,
  /** What customers owe is shown, and backs no risk. */
  debts: 2,
  /** A withdrawal is limited to the cash that the book holds, and a refusal names that amount. */
  withdrawableMoney: 2,
  /** A stake that was returned does not count against a customer's limit. */
  returnedStakes: 2,
  /** A bet can be voided after its game's result, and the margin is tested by that result. */
  voidsAfterResult: 2,
  /** A correction takes a preview's hash, and the audit log has its loss beyond the margin. */
  checkedCorrections: 2,
  /** The outcomes of a game must all differ. */
  distinctOutcomes: 2,
  /** A tick stops only a bounded number of games. */
  boundedTicks: 2,

  /** A command's first byte is the version that it needs. */
  versionInFormat: 3,
  /** The book takes multiples, and has a fund for them. */
  multiples: 3,
  /** Money can come and go through a cashier. */
  payments: 3,
  /** A member can claim an allowance. */
  allowance: 3,
  /** Results are summed by day, customer and match, for reports and the table. */
  resultSums: 3,
  /** A command can name the key of the program that sent it. */
  programKeys: 3,
  /** A command can carry the bound on what one admin may do alone. */
  secondPersonBounds: 3,
  /** Only results free a welcome gift. */
  giftIsRiskedFirst: 3,
  /** A waiting bet holds its stake, and an account can have only so many. */
  waitingHoldsStake: 3,
  /** The book remembers each customer's last refused bets. */
  refusedBets: 3,
  /** A bet shows how results and odds were corrected, and a preview what a correction takes back. */
  shownCorrections: 3,
  /** A sale in play waits out the delay, like a bet. */
  salesCanWait: 3,
  /** The default pricing limits the margin of a game. */
  defaultMarginLimit: 3,
  /** Prices take a bounded number of audit rows, and their keys last an hour. */
  boundedPriceRows: 3,
  /** A draw cannot have quoted odds. */
  drawsNeedPrior: 3,
  /** A fixture's times, suspension and live score open, close and outdate its markets. */
  marketsFollowFixture: 3,
  /** A reported match has begun, whatever its start says, so its start can be corrected. */
  reportBeginsPlay: 3,
  /** Betting in play closes by itself, some hours after the start. */
  playHasEnd: 3,
  /** A fixture shows its details, and its exposure by score. */
  fixtureDetails: 3,
  /** A fixture and its sides can get other names. */
  renamedFixtures: 3,
  /** A match model can price the markets of a fixture. */
  matchModel: 3,
  /** An import warns of rows that look wrong. */
  importWarnings: 3,
  /** All facts keep the half-time score that is known, not only a final result. */
  halfTimeIsKept: 3,
  /** The book marks the markets that it voids because a postponed match was not played. */
  postponementLapses: 3,
  /** A runner that is withdrawn leaves all markets of its race. */
  nonRunnersLeaveRace: 3,
  /** A recalled game arrives in the same parts, whichever node recalls it. */
  recallInEqualParts: 3,
  /** Every node knows `dryRun`, so none would carry out a request that only asks. */
  dryRuns: 3,
  /** A void or a correction can have a reason that the customer reads. */
  publicReasons: 3,

  /** Voids by time, the hashes of previews, the archive and `forget` reach legs, waiting requests and sales too. */
  positions: 4,
  /** The gift is a purse of its own, so it locks no deposit. The gains of sales can be held. */
  purses: 4,
  /** The model's prices end with the half, by its added time. A report of the same minute does not set the clock back. */
  phasesEnd: 4,
  /** A goal has the minute and the time that somebody gave it, or none. */
  goalTimes: 4,
  /** Fixtures have teams, a competition and a season, and an import of other teams opens none that has begun. */
  teams: 4,
  /** In a quoted market a bet sells for its worth, less one cut. The model's prices bring their chances for that. */
  salesByWorth: 4,
  /** An admin can undo a sale, and a corrected leg prices the sale of a multiple again. */
  salesCanBeUndone: 4,
  /** Picks depend on each other by their teams, ties and seasons, and not only by equal names. */
  dependentPicks: 4,
  /** The leaf of a bet or a multiple binds the names of its sides, its market and its line. */
  namedReceipts: 4,
  /** A write-off and a failed payment can name what their approval covers. A preview ends with its half-time score. */
  approvedEffects: 4,
  /** Facts can ask to settle only the markets that they decide. */
  partialFacts: 4,
  /** A model says whether it was guessed from results. Rules can refuse such models, and implausible odds. */
  checkedPrices: 4,
  /** The book knows its id and its restores. Payments have lasting ids, and withdrawals can be claimed. */
  claims: 4,
  /** A tick that sells a bet leaves overdue voids to the next one. */
  salesAndVoidsApart: 4,
  /** A start can be provisional, and the real one voids later bets. Feeds propose what they cannot confirm. */
  confirmedStarts: 4,
  /** A club has seasons, sums by match for its rounds, and rules for its picks, time zone and overround. */
  seasons: 4,
  /** Accounts can belong to one person, the house can set breaks, and the book sums each account's net deposits. */
  persons: 4,
  /** The book holds the requests that wait for a second admin, and knows which late bets an admin has seen. */
  inbox: 4,
  /** The suspension after a withdrawal shows the public reason. Earlier books show the reason of the audit log. */
  privateWithdrawals: 4,
  /** A mistake in a command from plain JavaScript is read as it was meant, or refused. Earlier books take it unchecked. */
  mistakesRead: 4,

  /** An entry that no node could apply can be set aside, which freezes what it worked on. */
  settingAside: 5,
  /** A provider's reference can have 255 characters, and not only 64. */
  longReferences: 5,
  /** A market knows the matches that decide it: their starts end its prices, and their real starts void its late bets. */
  decidingMatches: 5,
  /** A void favours no side: neither the final score nor the goals of an abandoned match settle a market for one side only. */
  evenVoids: 5,
  /** What a bet is due follows from its record and the present facts, so a corrected start also brings cash-outs back. */
  dueFromFacts: 5,
  /** A cash-out can name the part of the stake that it sells. */
  partialCashOuts: 5,
  /** The rules `pendingMoney` and `reviewGains`, and the approval of gains. */
  pendingMoney: 5,
  /** Members can propose an overdue result, and stakes that wait for one do not count against the allowance. */
  overdueResults: 5,
  /** The rule `membersOnly`. A disabled member leaves the tables. */
  membership: 5,
  /** The rule `inPlay`. A live score can have red cards, and the lag of its source. */
  lagAndCards: 5,
  /** A restore or a rule that concerns all markets reaches them in slices, so no entry takes long. */
  sweeps: 5,
  /** A fixture can have a stage, a group and neutral ground. */
  stages: 5,
  /** The book keeps the guards, such as the second admin, for all of its servers. */
  guards: 5,
  /** Teams can have ratings. An import can say that its prices are guessed, and then replaces an earlier guess. */
  ratings: 5,
  /** A market keeps its prices from before the start, however often they change in play. */
  closingPrices: 5,
  /** No rule changes. Release 0.3.0 can neither run nor restore such a book, so its backup may be quiet while it is idle. */
  storeBudget: 5,
  /** The machines of a cluster keep their sealed settings in the book. */
  clusterRecords: 5,
  /** A fixture that gets another sport loses its model, and takes the other names and the looks of its teams along. */
  changedSports: 5,
  /** The rule `points`, with picks and jokers. */
  points: 5,
  /** The rule `risk`. */
  risk: 5,
  /** A request about a market without a closing time waits until its start. Before, it waited for 15 minutes. */
  requestsWaitForStart: 5,
  /** The rule `reviewProfit`, and the review of a credited deposit that has failed. */
  paymentReviews: 6,
  /** A postponed match that has picks waits for its new date. Only its markets lapse. */
  picksOutlastMarkets: 6,
  /** A match can take picks before its round opens. */
  picksAhead: 6,
  /** The organiser can give and take points, and a season can break ties by rounds won. */
  adjustedPoints: 6,
  /** In a season for points, a fixture without markets can have 64 participants. */
  largeQuestions: 6,
  /** The rule `sideBets`. */
  sideBets: 6,
  /** The rule `archiveEarly`, and the sums by day that limits then count. */
  earlyArchive: 6,
  /** The model prices a request in play for the end of its wait, and the request keeps that price. */
  keptPrices: 6,
  /** Whether a request in play was late goes by its arrival, and not by its acceptance. */
  lateByArrival: 6,
  /** Lost multiples take no room, riding ones leave room for small stakes, and `risk` replaces the default limit on loads. */
  realRisk: 6,
  /** A feed's price is as old as its source's last confirmation. */
  confirmedPrices: 6,
  /** Money that is both frozen and pending is held back once. */
  frozenOnce: 6,
  /** In an abandoned match, the markets that the score has decided stand, as they did up to version 4. */
  decidedStands: 6,
  /** Without the rule `inPlay`, odds that follow the stakes outlast the start, as they did up to version 4. */
  openAtStart: 6,
  /** A sport rules out some lines and some final scores. Facts can be `confirmed` and `shortened`. */
  possibleScores: 6,
  /** The rows of a settlement are written more slowly while bets arrive. */
  settlingGivesWay: 6,
  /** No rule changes. All nodes of such a book know its backup's store, and write to no other. */
  knownStore: 6,
  /** A result can say that the house drew it, and a book remembers that it had a cashier. */
  houseDraws: 6,

  /** No rule changes. A ledger row, a bet and a result assert what must be true, so a wrong one stops its entry. */
  assertions: 7,
  /** Under `lmsr` and `cpmm`, a cash-out pays one cut instead of a commission on each other outcome. */
  oneCut: 7,
  /** The rule `oddsLadder`. */
  oddsLadder: 7,
  /** The rule `finalWithdrawals`. */
  finalWithdrawals: 7,
  /** A game can say how it will be decided. */
  descriptions: 7,
  /** A tick pays fewer multiples while bets arrive. */
  payingGivesWay: 7,
  /** An admin can credit a customer by hand. */
  credits: 7,
  /** A live score can say that the match waits for a penalty or a video review. */
  stoppages: 7,
  /** The book records each credit, so that an admin can reverse it. */
  creditReversals: 8,
  /** A match records the goals and red cards that were taken back, and a span can be voided in slices. */
  reversedIncidents: 8,
  /** A feed's new score does not end a person's stop for a review. */
  reviewOutlastsGoal: 8,
  /** No rule changes. The snapshot of a large book stores its memory as it is, with its indexes. */
  images: 8,
  /** Each leader logs a random id, so a log position identifies its history. */
  leaderships: 8,
  /** Ticks reach multiples by urgency, and money that a queued correction will take back cannot be paid out. */
  winnersFirst: 8,
  /** Ticks merge the result sums of a large old day, a slice at a time. */
  pacedMerge: 8,
  /** No rule changes. The book records the position of the user database, and every restore of that sets a baseline. */
  witnessedAccounts: 8,

  /** A change of the rules can ask to be held to the book's kind, so that play money and real money never meet. */
  kinds: 9,
  /** A claim can name the person or key that it belongs to. */
  claimHolders: 9,
  /** With a cashier, `refuseImplausibleOdds` refuses every sure win. */
  noSureWins: 9,
  /** The keys of questions, multiples and their sales last as long as these do. Before, they lasted a day. */
  lastingKeys: 9,
  /** A game without bets keeps the results that were replaced too, so a late copy of one can be recognised. */
  replacedResults: 9,
  /** A fixture keeps the start and the result that its sources last listed, and whether its tournament was regrouped. */
  lastListed: 9,
  /** A new season of the same game keeps the picks on matches that have not begun. */
  keptPicks: 9,
  /** A question can be opened with the rules of a prediction market: positions, shares, subsidies and whole call-offs. */
  predictionMarkets: 9,
  /** A new pool with a tick of 1 rounds each payout, and not its dividend. */
  exactPools: 9,
  /** A request or a proposal that waits stops the markets that it would decide, and holds the money that it would take. */
  protections: 9,

  /** Each stop of a market has a cause and an owner, and the emergency stop is a rule of the book. */
  stops: 10,
  /** A feed's report says by a code why a match waits. */
  feedCodes: 10,
  /** All positions on a question can be sold at once. A new question rounds a share once for each position. */
  wholePositions: 10,
  /** A withdrawal stores its holds, and a waiting decision holds what it would take now, instead of a sum. */
  holds: 10,
  /** A sender can close the key of a request that has not arrived. The parts of a request name its key. */
  givingUp: 10,
  /** The preview of a result covers the terms of each multiple, and not the results of its other legs. */
  termsInPreviews: 10,
  /** Each refusal of an approval has a code. */
  approvalCodes: 10,
  /** A deposit that was confirmed by hand can get the reference of its transfer as a second one. */
  matchedTransfers: 10,
  /** In play, the model does not offer an outcome whose chance is below one in a million. */
  hopelessOutcomes: 10,
  /** The rule `site`, and the users of a site's book. */
  sites: 10,
  /** A game without a fixture can have a `ref` and a `competition`. */
  questionRefs: 10,
  /** An edit with `basedOn` is refused if another one has come between. */
  edits: 10,
} as const;

/** The format in which a book of each version writes its snapshots. */
export const SNAPSHOT_FORMATS: Readonly<Record<number, number>> = {
  1: 9,
  2: 10,
  3: 11,
  4: 12,
  5: 13,
  6: 14,
  7: 15,
  8: 16,
  9: 17,
  10: 18,
};

/** The version of the book that wrote a snapshot. Formats 7 and 8 are subsets of format 9. */
export function versionOfSnapshot(format: number): number {
  const found = Object.entries(SNAPSHOT_FORMATS).find(([, newest]) => format <= newest);
  return Number(found?.[0]);
}
