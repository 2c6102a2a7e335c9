// The trading desk: prices, stops, results and imports.
import type { Facts, MarketType } from "@quorumbook/client";
import { counted } from "./counted.ts";

export const desk = {
  title: "Trading desk",
  view: "Matches to show",
  views: { live: "Live", today: "Today", ahead: "All days" },
  toSettle: (count: number) => `To settle ${count}`,
  search: "Find any match",
  empty: {
    live: "No match starts within twelve hours. “All days” shows the next ones.",
    today: "There are no matches today. “All days” shows the next ones.",
    ahead: "There are no matches yet. Add one, import a file, or follow a league with “quorumbook feed”.",
    toSettle: "No match is waiting for its result.",
  },
  noHit: (query: string) => `No match has the words “${query}”.`,
  onlyFirst: (count: number) => `First ${count} matches only`,
  allAtWorst: "at worst",
  types: {
    "1x2": "Result",
    doubleChance: "Double chance",
    drawNoBet: "Draw no bet",
    total: "Total",
    handicap: "Handicap",
    europeanHandicap: "European handicap",
    bothScore: "Both score",
    correctScore: "Correct score",
    halfFull: "Half-time / full-time",
    outright: "Winner",
    winner: "To win",
  } satisfies Record<MarketType, string>,
  top: (places: number) => `Top ${places}`,
  periods: { firstHalf: "first half", withOvertime: "with overtime", sets: "sets" },
  allMarkets: (count: number) => counted(count, "market"),
  grades: { lost: "Lost", won: "Won", halfWon: "Half won", halfLost: "Half lost" } as Record<string, string>,
  stakesBack: "Stakes go back",
  nobody: "Nobody",
  worst: "Worst score",
  ofMargin: (percent: number) => `${percent}% of the margin`,
  ofLimit: (percent: number) => `${percent}% of the limit`,
  ofOldPrices: (percent: number) => `${percent}% for old prices`,
  betting: "Betting",
  states: {
    halfTime: "Half-time",
    final: "Final",
    abandoned: "Abandoned",
    postponed: "Postponed",
  } satisfies Record<Facts["state"], string>,
  inPlay: "In play",
  provisional: "Start not confirmed",
  awaitsResult: "Awaits result",
  lacking: (count: number, things: string) =>
    `${count === 1 ? "1 market waits" : `${count} markets wait`} for ${things}`,
  voidsAt: (time: string) => `Void on ${time}`,
  leg: (leg: number, bestOf: number | undefined) =>
    bestOf ? `Game ${leg}, best of ${bestOf}` : `Leg ${leg} of 2`,

  keys: "Choose a price. Arrows move; digits, + and − change it; Enter sends; Esc undoes.",
  cell: (staked: string, cap: string, book: string) =>
    `staked ${staked} · largest stake ${cap} · book ${book}`,
  send: "Send",
  undo: "Undo",
  notOffered: "not offered",
  sureWin: (book: string) =>
    `Not sent: with a book of ${book} a bettor can win for sure. Send again to confirm.`,
  overtaken: "Not sent: somebody else has changed this market's prices. Send again to set yours.",

  tick: (match: string) => `Tick ${match}`,
  tickAll: "Tick all matches shown",
  ticked: (action: string, count: number) => `${action} ${count} ticked`,
  stopReason: "Suspend for",
  reasons: ["Prices under review", "Goal", "Penalty", "Red card", "Video review", "Team news", "Feed down"],
  suspended: (reason: string | undefined) => (reason ? `Suspended: ${reason}` : "Suspended"),
  someSuspended: (count: number) => `${counted(count, "market")} suspended`,
  stillSuspended: (match: string, count: number) =>
    `${match}: ${counted(count, "market")} still suspended. Open the match to resume single markets.`,
  suspendAll: "Suspend all",
  suspendAllHint: "This stops betting on every match and game, on all days. Bettors see the reason.",
  suspendAllReason: "Back shortly",
  suspendedAll: (count: number) => `${count} suspended.`,
  resumeAll: (count: number) => `Resume the ${count} that you stopped`,
  resumedAll: (count: number) => `${count} resumed.`,
  someFailed: (count: number, why: string) => `${counted(count, "request")} failed. ${why}`,

  changeStart: "Change the start",
  changeStartHint: "All markets move with it. Those that the old start or a postponement closed open again.",
  takesBetsInPlay: "Take bets in play",
  delay: "Seconds that a bet waits in play",
  badDelay: "A bet can wait from 0 to 30 seconds.",
} as const;

export const result = {
  open: "Result",
  correct: "Correct",
  title: (match: string) => `Result of ${match}`,
  correctionHint: "A correction takes back the old payouts and makes new ones. Balances can go below zero.",
  score: "Full time",
  scoreHint: "The score after regular time, without extra time or penalties.",
  scoreThen: "Score when play stopped",
  halfTime: "Half-time",
  withOvertime: "With overtime",
  sets: "Sets",
  winner: "Who won in the end",
  byScore: "The score says it",
  places: "Places",
  ending: "How it ended",
  endings: {
    final: "Finished",
    abandoned: "Abandoned",
    postponed: "Postponed",
    halfTime: "Only the first half is over",
  } satisfies Record<Facts["state"], string>,
  needsScore: "Enter a score such as 2-1, home side first. You will see what it pays before you confirm.",
  needsPlaces: "Enter 1, 2, 3 … for all places that are paid. Runners who tie get the same place.",
  wrongPlace: (expected: number, found: number) => `The next place must be ${expected}, not ${found}.`,
  wins: "Wins",
  pays: "Pays",
  unchanged: { open: "Not decided yet", same: "No change" },
  lacks: {
    score: "the score",
    halfTime: "the half-time score",
    order: "more places",
    sets: "the sets",
    winner: "the winner",
    tie: "the rest of the tie",
  },
  waitsFor: (thing: string) => `Waits for ${thing}`,
  voidLater: "Markets that still lack a fact after 72 hours become void. Later facts settle them even then.",
  complete: "Complete",
  qualifier: "Goes through",
  moved: "Changed",
  total: (paid: string) => `Pays ${paid} in all. House:`,
  confirm: (action: string, count: number, paid: string) =>
    `${action} ${counted(count, "market")}, pay ${paid}`,
  takesBack: (amount: string, customers: number) =>
    `This takes ${amount} back from ${counted(customers, "customer")}.`,
  recordOnly: "Record it; no market changes",
  postpone: "Postpone; bets stand for 48 hours",
  recorded: (match: string, paid: string) => `${match}: recorded, ${paid} paid out.`,
} as const;

type Counts = Readonly<{
  changed: number;
  readonly refused: number;
}>;

const leftOut = (refused: number): string => (refused > 0 ? `, leave out ${refused}` : "");

export const importing = {
  titles: { import: "Import matches", results: "Import results" },
  paste: "Paste rows of a spreadsheet",
  file: "Or choose a file: CSV, Excel, JSON or a calendar",
  hint: {
    import:
      "A match needs home, away and a start, below a header. Published lists of fixtures are read as they are.",
    results: "A result needs the sides and the day, or a ref, and the score after regular time.",
  },
  example: "Start from an example",
  updatePrices: "Also move the prices of known matches",
  regularTime: "These scores are those of regular time",
  dateOrder: "Dates in this file",
  dateOrders: { "": "Choose …", dmy: "Day first: 31/12", mdy: "Month first: 12/31" },
  form: {
    columns: "What the columns hold",
    titles: "Where the titles have the sides",
    remembered: "This browser remembers your answers for the next file of the same form.",
    unknown: "Not understood",
    meanings: {
      ignore: "Ignore this column",
      ref: "Your id of the match",
      home: "Home side",
      away: "Away side",
      startsAt: "Date and time",
      date: "Date",
      time: "Time of day",
      competition: "Competition",
      score: "Score after regular time",
      homeGoals: "Goals of the home side",
      awayGoals: "Goals of the away side",
      halfTime: "Score at half-time",
      overtime: "Score after extra time",
      state: "State, such as postponed",
      "1": "Odds: home wins",
      X: "Odds: draw",
      "2": "Odds: away wins",
    } as Readonly<Record<string, string>>,
    patterns: "Patterns of the titles, one a line",
    patternHint:
      "Such as {competition}: {home} - {away}. {*} skips words. {home=North} names a side that the title leaves out.",
  },
  detail: "In the file",
  amounts: { stakeMax: "largest stake", paid: "pays", takenBack: "takes back" },
  more: (count: number) => `${count} more rows are not shown.`,
  outcome: "Will be",
  results: {
    created: "✓ New",
    changed: "✓ Changed",
    settled: "✓ Settled",
    corrected: "✓ Corrected",
    same: "Unchanged",
    skipped: "Skipped",
    refused: "✗ Left out",
  },
  confirm: {
    import: ({ changed, refused }: Counts) =>
      `Import ${counted(changed, "match", "matches")}${leftOut(refused)}`,
    results: ({ changed, refused }: Counts) => `Record ${counted(changed, "result")}${leftOut(refused)}`,
  },
  progress: (done: number, total: number) => `${done} of ${total} …`,
  partly: "The book refused more than the preview showed. The table says what was done.",
} as const;

export const addMatch = {
  title: "Add a match",
  confirm: "Add the match",
  added: "The match is added, with all the usual markets.",
  duplicate: "These sides already meet within a day of this start. Press again to add the match anyway.",
  hint: "The model derives all markets of a football match from these prices. With the total, they are more exact.",
  fields: {
    home: "Home side",
    away: "Away side",
    competition: "Competition",
    homeOdds: "Home wins",
    drawOdds: "Draw",
    awayOdds: "Away wins",
    over25: "Over 2.5",
    under25: "Under 2.5",
  },
} as const;
