// The trading desk: prices, stops, results and imports.
import type { Facts, ImportItem, MarketType } from "@quorumbook/client";
import { counted } from "./counted.ts";

export const desk = {
  title: "Trading desk",
  view: "Matches to show",
  views: { today: "Today", ahead: "All days" },
  toSettle: (count: number) => `To settle ${count}`,
  search: "Find any match",
  empty: {
    today: "There are no matches today. “All days” shows the next ones.",
    ahead: "There are no matches yet. Choose “Import matches” to add some.",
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
  firstHalf: (market: string) => `${market}, first half`,
  allMarkets: (count: number) => counted(count, "market"),
  grades: { lost: "Lost", won: "Won", halfWon: "Half won", halfLost: "Half lost" } as Record<string, string>,
  stakesBack: "Stakes go back",
  nobody: "Nobody",
  worst: "Worst score",
  ofMargin: (percent: number) => `${percent}% of the margin`,
  betting: "Betting",
  states: {
    halfTime: "Half-time",
    final: "Final",
    abandoned: "Abandoned",
    postponed: "Postponed",
  } satisfies Record<Facts["state"], string>,
  inPlay: "In play",
  awaitsResult: "Awaits result",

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
  scoreThen: "Score when play stopped",
  halfTime: "Half-time",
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
  moved: "Changed",
  total: (paid: string) => `Pays ${paid} in all. House:`,
  confirm: (action: string, count: number, paid: string) =>
    `${action} ${counted(count, "market")}, pay ${paid}`,
  recordOnly: "Record it; no market changes",
  postpone: "Postpone; bets stand for 48 hours",
  recorded: (match: string, paid: string) => `${match}: recorded, ${paid} paid out.`,
} as const;

type Counts = Record<ImportItem["result"], number>;

export const importing = {
  title: "Import matches",
  paste: "Paste rows of a spreadsheet",
  file: "Or choose a CSV file",
  hint: "One market a row, below a header. Rows with the same ref are one match.",
  example: "Start from an example",
  markets: "Markets",
  more: (count: number) => `and ${count} more`,
  sureWin: "A bettor can win for sure",
  outcome: "Will be",
  results: {
    created: "✓ New",
    changed: "✓ Changed; existing prices stay",
    same: "Unchanged; existing prices stay",
  },
  confirm: ({ created, changed, refused }: Counts) =>
    `Import ${counted(created + changed, "match", "matches")}${refused > 0 ? `, leave out ${refused}` : ""}`,
  done: ({ created, changed, refused }: Counts) =>
    `Imported: ${created} new, ${changed} changed, ${refused} left out.`,
} as const;
