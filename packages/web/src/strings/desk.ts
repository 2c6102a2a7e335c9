// The trading desk: prices, stops, results and imports.
import type { Facts, MarketType } from "@quorumbook/client";
import { counted } from "./counted.ts";

export const desk = {
  title: "Desk",
  view: "What to show",
  views: { live: "Live", today: "Today", ahead: "All days" },
  toSettle: (count: number, awaited: number) =>
    `To settle (${count})${awaited > 0 ? ` · ${awaited} awaiting approval` : ""}`,
  search: "Find any match",
  empty: {
    live: "No matches starting in the next 12 hours. See “All days” for upcoming matches.",
    today: "No matches today. See “All days” for upcoming matches.",
    ahead: "No matches yet. Add one, import a file, or follow a league with “quorumbook feed”.",
    toSettle: "Nothing is awaiting a result.",
  },
  noHit: (query: string) => `No matches found for “${query}”.`,
  atWorst: (first: number | undefined) =>
    `${first === undefined ? "these" : `first ${first}`} matches at worst`,
  types: {
    "1x2": "Result",
    doubleChance: "Double chance",
    drawNoBet: "Draw no bet",
    total: "Total",
    handicap: "Handicap",
    europeanHandicap: "European handicap",
    bothScore: "Both teams to score",
    correctScore: "Correct score",
    halfFull: "Half-time / full-time",
    outright: "Winner",
    winner: "To win",
  } satisfies Record<MarketType, string>,
  top: (places: number) => `Top ${places}`,
  periods: { firstHalf: "first half", withOvertime: "including overtime", sets: "sets" },
  allMarkets: (count: number) => counted(count, "market"),
  grades: { lost: "Lost", won: "Won", halfWon: "Half won", halfLost: "Half lost" } as Record<string, string>,
  stakesBack: "Stakes refunded",
  nobody: "Nobody",
  worst: "Worst case",
  ifScore: (score: string) => `if ${score}`,
  ofMargin: (percent: number) => `${percent}% of limit`,
  ofLimit: (percent: number) => `${percent}% of limit`,
  ofOldPrices: (percent: number) => `${percent}% of reduced limit`,
  oldPrices: "The limit is reduced because the prices are old. Send new prices to restore it.",
  betting: "Betting",
  states: {
    halfTime: "Half-time",
    final: "Finished",
    abandoned: "Abandoned",
    postponed: "Postponed",
  } satisfies Record<Facts["state"], string>,
  inPlay: "In-play",
  provisional: "Start time TBC",
  awaitsResult: "Awaiting result",
  lacking: (count: number, things: string) =>
    `${count === 1 ? "1 market" : `${count} markets`} awaiting ${things}`,
  voidsAt: (time: string) => `Auto-void: ${time}`,
  leg: (leg: number, bestOf: number | undefined) =>
    bestOf ? `Game ${leg}, best of ${bestOf}` : `Leg ${leg} of 2`,

  keys: "Select a price. Use the arrow keys to move, digits or +/− to edit, Enter to send and Esc to undo.",
  cell: (staked: string, cap: string, book: string) => `staked ${staked} · max stake ${cap} · book ${book}`,
  send: "Send",
  undo: "Undo",
  notOffered: "not offered",
  sureWin: (book: string) =>
    `Not sent: with the book at ${book}, customers could lock in a profit. Send again to confirm.`,
  overtaken: "Not sent: someone else has changed this market's prices. Send again to overwrite them.",

  tick: (match: string) => `Select ${match}`,
  tickAll: "Select all matches shown",
  ticked: (action: string, count: number) => `${action} ${count} selected`,
  stopReason: "Suspend due to",
  reasons: ["Prices under review", "Goal", "Penalty", "Red card", "Video review", "Team news", "Feed down"],
  suspended: (reason: string | undefined) => (reason ? `Suspended: ${reason}` : "Suspended"),
  someSuspended: (count: number) => `${counted(count, "market")} suspended`,
  stillSuspended: (match: string, count: number, why: string) =>
    `${match}: ${counted(count, "market")} still suspended. ${why}`,
  stops: {
    staff: "Suspended by staff. Open the match to resume individual markets.",
    staffBy: (name: string) => `Suspended by ${name}.`,
    nonRunner: "A runner was withdrawn. Set new prices, and resume each market.",
    freeze: "Frozen after a fault. Check the prices, and resume each market.",
    restore: "Suspended after a restore.",
    silentFeed: (feed: string) => `The feed ${feed} is silent. Resume overrules that.`,
    feed: (feed: string) => `The feed ${feed} has stopped it. Resume overrules the feed.`,
    emergency: "The emergency stop stands.",
    disputedStart: "A source gives an earlier start. Correct the start, or resume to keep yours.",
    decided: "The score has decided the market.",
    request: (id: number) => `Request ${id} is waiting in the inbox.`,
    proposal: (feed: string) => `A proposal from ${feed} is waiting in the inbox.`,
    sureWin: "The odds are a sure win for customers. Set new prices.",
    noPrices: "There are no prices yet.",
    oldPrices: "The prices are out of date.",
    markets: (count: number) => `(${counted(count, "market")})`,
  },
  suspendAll: "Suspend all",
  suspendAllHint:
    "This is the emergency stop. It suspends betting on every match and market, including any that are added later, until you or an admin end it. Customers will see the reason.",
  suspendAllReason: "Back shortly",
  suspendedAll: (count: number) => `${count} suspended.`,
  stop: {
    stands: (since: string, reason: string) =>
      `Emergency stop since ${since} (“${reason}”). Betting is suspended, also on new markets.`,
    exceptions: (names: readonly string[], count: number) =>
      `Resumed despite the stop: “${names.join("”, “")}”${count > names.length ? ` and ${count - names.length} more` : ""}.`,
    resumeTitle: "Resume during the emergency stop?",
    resumeHint:
      "The emergency stop stands. This takes bets again while everything else stays suspended. All staff will see the exception.",
    resumeAnyway: "Resume anyway",
    keepSuspended: "Keep suspended",
    addOwn: "Add my own stop",
    whoEnds: "An admin can end it.",
    notLasting:
      "Everything is suspended, but the stop was not recorded, so new markets would take bets. Try again.",
    end: "End the stop",
    endHint:
      "Reopens what the stop has suspended. Anything that was suspended for another reason stays suspended.",
  },
  resumedAll: (count: number) => `${count} resumed.`,
  someFailed: (count: number, why: string) => `${counted(count, "request")} failed. ${why}`,

  changeStart: "Change start time",
  changeStartHint:
    "Applies to all markets. Any that closed because of the old start time or a postponement will reopen.",
  takesBetsInPlay: "Allow in-play betting",
  delay: "In-play delay (seconds)",
  badDelay: "The delay must be between 0 and 30 seconds.",
} as const;

export const result = {
  open: "Result",
  correct: "Correct",
  title: (match: string) => `Result: ${match}`,
  correctionHint:
    "A correction reverses the original payouts and resettles the bets. Balances may go negative.",
  score: "Full time",
  scoreHint: "The score after regular time, excluding extra time and penalties.",
  scoreThen: "Score when play stopped",
  halfTime: "Half-time",
  withOvertime: "Including overtime",
  sets: "Sets",
  winner: "Overall winner",
  drawn: "Draw or tie",
  byScore: "Based on score",
  places: "Places",
  ending: "Match status",
  endings: {
    final: "Finished",
    abandoned: "Abandoned",
    postponed: "Postponed",
    halfTime: "First half complete",
  } satisfies Record<Facts["state"], string>,
  needsScore: "Enter a score such as 2-1, home team first. You can review the payout before confirming.",
  needsPlaces: "Enter 1, 2, 3… for all paid places. Give tied runners the same place.",
  wrongPlace: (expected: number, found: number) => `The next place must be ${expected}, not ${found}.`,
  wins: "Winner",
  pays: "Payout",
  unchanged: { open: "Undecided", same: "No change" },
  lacks: {
    score: "the score",
    halfTime: "the half-time score",
    order: "more finishing positions",
    sets: "the score in sets",
    winner: "the winner",
    tie: "the rest of the tie",
    confirmation: "score confirmation",
  },
  confirmScore: "This score is unusual for this sport. I confirm it is correct.",
  shortened: "The match was shortened, so undecided markets on runs are void",
  waitsFor: (thing: string) => `Awaiting ${thing}`,
  voidLater:
    "Markets still missing result data after 72 hours are voided. They are resettled if the data arrives later.",
  replace: "Replace",
  early: (start: string) =>
    `This match is not due to be over yet (start: ${start}). Check that it is the right one.`,
  complete: "Complete",
  qualifier: "Qualifying team",
  moved: "Changed",
  total: (paid: string) => `Total payout: ${paid}. House P&L:`,
  confirm: (action: string, count: number, paid: string) =>
    `${action} ${counted(count, "market")}, pay ${paid}`,
  takesBack: (amount: string, customers: number) =>
    `This reclaims ${amount} from ${counted(customers, "customer")}.`,
  recordOnly: "Save (no markets affected)",
  postpone: "Postpone (bets stand for 48 hours)",
  recorded: (match: string, paid: string) => `${match}: result saved, ${paid} paid out.`,
} as const;

type Counts = Readonly<{
  changed: number;
  readonly refused: number;
}>;

const leftOut = (refused: number): string => (refused > 0 ? `, skip ${refused}` : "");

export const importing = {
  titles: { import: "Import matches", results: "Import results" },
  paste: "Paste spreadsheet rows",
  file: "Or choose a file: CSV, Excel, JSON or a calendar",
  otherFile: "Choose a file to replace this one",
  hint: {
    import:
      "Include a header row, then the home team, away team and start time of each match. Published fixture lists can be imported unchanged.",
    results:
      "Each result needs the score after regular time, plus either the teams and date or your match ID (ref).",
  },
  example: "Load an example",
  competition: "Name of the competition",
  competitionExample: "e.g. Premier League",
  otherName: {
    type: "The book has these matches under another competition's name. If it is the same competition, type that name above. If not, see “quorumbook competition --help” on the server.",
    decide:
      "The book has some of these matches under another competition's name. Use that name in the file, or see “quorumbook competition --help” on the server.",
  },
  partOf: (competition: string) => `Are these matches part of ${competition}?`,
  isPart: "Yes",
  isNoPart: "No, they are a separate competition",
  ties: "Are these cup ties single matches?",
  tieKinds: {
    "": "Choose…",
    single: "Yes: ask who goes through",
    legs: "No, or not all: there are second legs",
  },
  repriced: "Its guessed odds follow the latest results.",
  tournamentRounds: "Make three rounds of the group matches, and one of each knock-out stage",
  numberRounds: "Group new matches into rounds in which no team plays twice",
  leaveUnpriced: "Guess no odds for two unknown teams, so every result is worth the same",
  updatePrices: "Also update prices for existing matches",
  regularTime: "These are regular-time scores",
  sport: "Sport for these matches",
  team: "Whose fixtures are these?",
  dateOrder: "Date format",
  dateOrders: { "": "Choose…", dmy: "Day first: 31/12", mdy: "Month first: 12/31" },
  form: {
    columns: "Column mapping",
    titles: "Team names in event titles",
    remembered: "This browser will remember your choices for files with the same layout.",
    unknown: "Not recognised",
    meanings: {
      ignore: "Ignore this column",
      ref: "Your match ID",
      home: "Home team",
      away: "Away team",
      startsAt: "Date and time",
      date: "Date",
      time: "Start time",
      competition: "Competition",
      score: "Score after regular time",
      sides: "Both teams (e.g. North v South)",
      opponent: "Opponent",
      team: "Team (paired with Opponent)",
      homeOrAway: "Home or away",
      winner: "Winner",
      homeGoals: "Home goals",
      awayGoals: "Away goals",
      halfTime: "Half-time score",
      overtime: "Score after extra time",
      state: "Status (e.g. postponed)",
      "1": "Odds: home win",
      X: "Odds: draw",
      "2": "Odds: away win",
    } as Readonly<Record<string, string>>,
    patterns: "Title patterns (one per line)",
    patternHint:
      "For example, {competition}: {home} - {away}. Use {*} to skip words, and {home=North} for a team missing from the title.",
  },
  detail: "Source data",
  amounts: { stakeMax: "max stake", paid: "pays", takenBack: "reclaims" },
  more: (count: number) => `${counted(count, "more row")} not shown.`,
  outcome: "Status",
  results: {
    created: "✓ New",
    changed: "✓ Changed",
    settled: "✓ Settles",
    corrected: "✓ Corrects",
    same: "Unchanged",
    skipped: "Skipped",
    refused: "✗ Rejected",
  },
  confirm: {
    import: ({ changed, refused }: Counts) =>
      `Import ${counted(changed, "match", "matches")}${leftOut(refused)}`,
    results: ({ changed, refused }: Counts) => `Record ${counted(changed, "result")}${leftOut(refused)}`,
  },
  keep: "Keep the book’s values",
  overrule: "Use the file’s value",
  takeResults: "Also take the results in this file",
  confirmBoth: ({ changed, results, refused }: Counts & { results: number }) =>
    `Import ${changed > results ? `${counted(changed - results, "match", "matches")} and ` : ""}${counted(results, "result")}${leftOut(refused)}`,
  bothForPoints: ({ changed, results, refused }: Counts & { results: number }) =>
    `New or changed matches: ${changed - results}. New or corrected results: ${results}. Rejected: ${refused}.`,
  matchesForPoints: ({ changed, refused }: Counts) =>
    `New or changed matches: ${changed}. Rejected: ${refused}.`,
  resultsForPoints: ({ changed, refused }: Counts) =>
    `New or corrected results: ${changed}. Rejected: ${refused}.`,
  progress: (done: number, total: number) => `${done} of ${total}…`,
  partly: "More rows were rejected than the preview showed. See the table for details.",
} as const;

export const addMatch = {
  title: "Add a match",
  confirm: "Add match",
  added: "Match added.",
  hint: "Customers get exactly the odds you enter.",
  hintForPoints:
    "Leave the odds empty if members pick scores. If they pick results, odds are optional: without them, every correct pick earns the same points.",
  sport: "Sport",
  model: "Also open the other standard markets at model prices",
  inPlayHint:
    "Manual odds do not move in-play. Update them yourself, or switch to model prices on the match page.",
  incomplete: "Complete the form to see a preview.",
  noModel:
    "The other markets cannot be priced from these odds. Check the odds, or add the match without those markets.",
  fields: {
    home: "Home team",
    away: "Away team",
    competition: "Competition",
    round: "Round",
    homeOdds: "Home win",
    drawOdds: "Draw",
    awayOdds: "Away win",
    over25: "Over 2.5",
    under25: "Under 2.5",
  },
} as const;
