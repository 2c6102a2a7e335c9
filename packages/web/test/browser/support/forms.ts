// Every form that changes stored settings. side-by-side.test.ts opens each twice, and forms.test.ts finds one that is missing.

/** A text is typed or chosen, and a boolean ticks a box. */
export type Typed = string | boolean;

export interface Form {
  /** Its file in `src`. */
  readonly source: string;
  /** `{customer}`, `{match}` and `{game}` stand for ids. */
  readonly path: string;
  /** The button that opens it, unless it is part of its screen. */
  readonly button?: string;
  readonly submit?: string;
  /** A field, and three values. The first two are saved in turn, and the third then meets the second. A switch has one. */
  readonly field: readonly [name: string, ...values: Typed[]];
  /** Another field, which the colleague changes meanwhile. */
  readonly other?: readonly [name: string, value: Typed];
  readonly isForClubs?: true;
}

export const FORMS: readonly Form[] = [
  {
    source: "views/site.tsx",
    path: "/admin/site",
    field: ["payText", "Bank A", "Bank B", "Bank C"],
    other: ["notice", "Closed"],
  },
  {
    source: "parts/house/house-rules.tsx",
    path: "/admin/house",
    button: "Edit rules",
    field: ["margin", "11.00", "12.00", "13.00"],
    other: ["stakeMin", "0.50"],
  },
  {
    source: "parts/house/risk-rules.tsx",
    path: "/admin/house",
    button: "Edit risk limits",
    field: ["dayMax", "11.00", "12.00", "13.00"],
    other: ["matchMax", "900.00"],
  },
  {
    source: "parts/house/in-play-rules.tsx",
    path: "/admin/house",
    button: "Edit bet delay",
    field: ["feedLagMs", "11", "12", "13"],
    other: ["handLagMs", "20"],
  },
  {
    source: "parts/persons/care-rules.tsx",
    path: "/admin/payments",
    button: "Edit safer gambling settings",
    field: ["confirmLoosening", true],
    other: ["promptLimits", true],
  },
  {
    source: "parts/payments/payment-rules.tsx",
    path: "/admin/payments",
    button: "Edit payment and club settings",
    field: ["personMax", "11.00", "12.00", "13.00"],
    other: ["finalWithdrawals", true],
  },
  {
    source: "parts/customers/customer-terms.tsx",
    path: "/admin/customers/{customer}",
    button: "Edit terms",
    field: ["stakeMax", "13.00", "12.00", "11.00"],
    other: ["share", "50"],
  },
  {
    source: "parts/winners/betting.tsx",
    path: "/admin/winners/{customer}",
    button: "Tighten terms",
    field: ["stakeMax", "9.00", "8.00", "7.00"],
    other: ["share", "40"],
  },
  {
    source: "parts/customers/customer-access.tsx",
    path: "/admin/customers/{customer}",
    button: "Edit access",
    field: ["role", "support", "trader", "cashier"],
    other: ["disabled", true],
  },
  {
    source: "views/teams.tsx",
    path: "/admin/teams",
    button: "Edit",
    field: ["shortName", "One", "Two", "Three"],
    other: ["colours", "#112233 #ffffff"],
  },
  {
    source: "views/desk-match.tsx",
    path: "/admin/matches/{match}",
    button: "Change start time",
    field: ["delay", "11", "12", "13"],
    other: ["startsAt", "2099-01-01T12:00"],
  },
  {
    source: "parts/games/game-actions.tsx",
    path: "/admin/games/{game}",
    button: "Reschedule",
    submit: "Reschedule",
    field: ["closesAt", "2099-01-01T11:00", "2099-01-01T10:00", "2099-01-01T09:00"],
    other: ["startsAt", "2099-01-02T12:00"],
  },
  {
    source: "parts/games/describe-game.tsx",
    path: "/games/{game}",
    button: "Edit description",
    field: ["description", "One", "Two", "Three"],
  },
  {
    source: "parts/club/club-rules.tsx",
    path: "/admin/payments",
    button: "Edit club rules",
    field: ["timeZone", "Europe/Rome", "Europe/Oslo", "Europe/Riga"],
    other: ["showPicks", true],
    isForClubs: true,
  },
  {
    source: "parts/club/game-choice.tsx",
    path: "/admin/payments",
    button: "Choose the game",
    field: ["cap", "11", "12", "13"],
    other: ["through", "4"],
    isForClubs: true,
  },
];

/** The files that change stored settings without being such a form, each with the reason why it can lose nothing. */
export const NO_FORMS: Readonly<Record<string, string>> = {
  "parts/staff/edit-dialog.tsx": "is the forms' dialog",
  "parts/staff/rules-button.tsx": "is the dialog of the rules",
  "parts/organiser/change-match.ts": "sends the edit of its caller",
  "parts/club/new-season.tsx":
    "saves the fields of game-choice.tsx in the same way, and its dialog works once",
  "parts/live-desk/match-limit.tsx": "is one cell, which has a test of its own",
  "parts/organiser/match-actions.tsx": "sends one field, with the value that it shows",
  "parts/organiser/move-matches.ts": "sends only the new round or competition",
  "parts/organiser/question-dialog.tsx": "creates a question",
  "parts/organiser/season-questions.tsx": "ends a question",
  "parts/organiser/join-services.ts": "adds an alias",
  "parts/organiser/privacy.tsx": "is one switch",
  "parts/organiser/side-bets.tsx": "is one switch",
  "parts/payments/verified.tsx": "is one switch",
  "parts/inbox/unverified-entry.tsx": "is one switch",
  "parts/room/guest-list.tsx": "is one switch",
  "parts/room/manage-room.tsx": "is one switch",
  "parts/room/host-quiz.ts": "starts a countdown",
  "parts/list/adopt-rules.tsx": "turns on rules that are off",
  "parts/list/needs-you.tsx": "hides advice, which a lost change only shows again",
  "parts/organiser/season-turn.tsx": "hides advice, which a lost change only shows again",
  "parts/persons/person-panel.tsx": "sets a reference that nobody can read back",
  "parts/overdue/missing-results.tsx": "saves the member's own proposal",
  "parts/payments/destination.tsx": "saves the customer's own account",
  "matches/match-runner.ts": "reports a live score, under the match's own version",
};
