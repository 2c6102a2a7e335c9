// Texts that all pages share: navigation, connection and common words.
import type { Category, GameStatus } from "@quorumbook/client";
import type { OddsFormat } from "../text/odds.ts";

export const frame = {
  skipToContent: "Skip to content",
  nav: {
    round: "Round",
    betting: "Bets",
    table: "Leaderboard",
    label: "Main",
    matches: "Matches",
    games: "Games",
    desk: "Desk",
    signIn: "Sign in",
    join: "Join",
    playMoney: "Play money",
    simulated: "simulated matches",
  },
  connection: {
    offline: (since: string) => `No connection since ${since}.`,
    offlineDetail: "Prices may be old. Your bets wait in the slip.",
    delayed: "Bets are delayed.",
    delayedDetail: "Odds may be old. Placed bets are safe.",
    polling: "Not live",
    pollingDetail: "Prices update every few seconds.",
  },
  settings: {
    title: "Settings",
    oddsFormat: "Odds format",
    oddsFormats: { decimal: "Decimal", fractional: "Fractional", american: "American" } satisfies Record<
      OddsFormat,
      string
    >,
    language: "Language",
    automatic: "Same as the browser",
    shortcuts: "Single-key shortcuts",
    shortcutsHint: "Press / to search, and S for the slip.",
    notifications: "Notify me when a bet is settled",
    notificationsBlocked: "The browser blocks notifications. Allow them in its settings for this site.",
    install: "To install this page as an app, choose “Add to Home Screen” in the browser's menu.",
    account: "Account, limits and self-exclusion",
    status: "Server status",
    notificationsHint:
      "This works while the page is open on a computer. A phone stops a page that is not in front.",
    noNotifications: "This browser shows no notifications here.",
  },
  status: {
    open: "Open",
    suspended: "Suspended",
    closed: "Closed",
    settled: "Settled",
    voided: "Void",
  } satisfies Record<GameStatus, string>,
  category: { real: "Real", virtual: "Virtual" } satisfies Record<Category, string>,
  notFound: { title: "Page not found", back: "Go to the matches" },
  forbidden: "Your account may not open this page.",
  deskOfDemo:
    "The desk needs the admin's account. The terminal that runs this demonstration shows its password.",
  notices: { dismiss: "Dismiss" },
  loading: "Loading …",
  loadMore: "Load more",
  notLoaded: "This page could not be loaded.",
  tryAgain: "Try again",
  unknown: "unknown",
  cancel: "Cancel",
  reason: "Reason",
  refresh: "Refresh",
};
