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
    offlineDetail: "Odds may be out of date. Your selections are saved.",
    delayed: "Bets are delayed.",
    delayedDetail: "Odds may be out of date. Bets already placed are safe.",
    polling: "Not live",
    pollingDetail: "Odds update every few seconds.",
  },
  settings: {
    title: "Settings",
    oddsFormat: "Odds format",
    oddsFormats: { decimal: "Decimal", fractional: "Fractional", american: "American" } satisfies Record<
      OddsFormat,
      string
    >,
    language: "Language",
    automatic: "Browser default",
    shortcuts: "Single-key shortcuts",
    shortcutsHint: "Press / to search or S to open the bet slip.",
    notifications: "Notify me when a bet is settled",
    notificationsBlocked: "Notifications are blocked. Allow them for this site in your browser settings.",
    install: "To install this page as an app, choose “Add to Home Screen” from your browser menu.",
    account: "Account, limits and self-exclusion",
    status: "Server status",
    notificationsHint:
      "Keep this page open on a computer to receive notifications. Mobile browsers pause background tabs.",
    noNotifications: "Notifications are not available in this browser.",
  },
  status: {
    open: "Open",
    suspended: "Suspended",
    closed: "Closed",
    settled: "Settled",
    voided: "Void",
  } satisfies Record<GameStatus, string>,
  category: { real: "Real-world event", virtual: "Virtual" } satisfies Record<Category, string>,
  notFound: { title: "Page not found", back: "Back to matches" },
  forbidden: "You do not have access to this page.",
  deskOfDemo:
    "Sign in as the admin to use the desk. The password is shown in the terminal running this demo.",
  notices: { dismiss: "Dismiss" },
  loading: "Loading…",
  loadMore: "Load more",
  notLoaded: "This page could not be loaded.",
  tryAgain: "Try again",
  unknown: "unknown",
  cancel: "Cancel",
  reason: "Reason",
  refresh: "Refresh",
};
