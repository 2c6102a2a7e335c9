// What a server may do under which condition. Servers detect the conditions, and only this table decides what follows.
// docs/reference/conditions.md is generated from it.
//
// A new condition does not compile until every action is decided. Only the entries that begin a leadership, or record
// or end an alarm, are logged without asking the table. It cannot help if a server fails to detect a condition.

/** The columns of the table. The auth server performs the last three, and a node all others. */
export const ACTIONS = [
  ["read", "Respond from the book."],
  ["ready", "Report readiness to gateways, balancers and `quorumbook start`."],
  ["feed", "Serve the change feed."],
  ["write", "Log the command of a request."],
  ["bet", "Log a bet, a pick or a cash-out, which depend on the time."],
  ["jobs", "Log the command of a background job, such as the archive's."],
  ["duties", "Log the leader's commands, which close, settle and price markets."],
  ["announce", "Log a restore, write heartbeats, and take over the backup storage."],
  ["upload", "Upload to the backup."],
  ["prune", "Delete old objects of the backup."],
  ["payout", "Offer, claim or enter a withdrawal."],
  ["notify", "Provide the news for mails and push messages."],
  ["lift", "Accept `lift-hold`."],
  ["manage", "Accept `raise-version` and `accept-store`."],
  ["discard", "Accept `accept-store --discard-missing-entries`."],
  ["signIn", "Sign a user in, or renew a session."],
  ["accounts", "Sign a user up, or change an account."],
  ["apiKey", "Accept an API key."],
] as const;

export type Action = (typeof ACTIONS)[number][0];

const _ = "allow";
const NO = "refuse";
/** Only a book with a cashier sends money that another copy of it could send again. */
const CASH = "refuseWithCashier";
/** Like CASH, unless an admin has confirmed with `lift-hold` that no other site runs the book. */
const LIFT = "refuseUnlessLifted";

export type Rule = typeof _ | typeof NO | typeof CASH | typeof LIFT;

type RowFor<Columns> = { readonly [Column in keyof Columns]: Rule };

/**
 * The first row that refuses an action is given as the reason. So conditions that pass by themselves come after those
 * that need a person, and `leaseIdle`, which is no fault at all, comes last.
 */
// biome-ignore format: the columns are aligned
export const RULES = {
  //                 read ready feed write bet jobs duties announce upload prune payout notify lift manage discard signIn accounts apiKey
  fenced:           [_,   _,    _,   NO,   NO, NO,  NO,    _,       _,     NO,   CASH,  NO,    NO,  NO,    NO,     _,     NO,      _],
  aheadOfLeader:    [NO,  NO,   NO,  NO,   NO, NO,  _,     _,       _,     _,    NO,    _,     _,   _,     _,      _,     _,       _],
  behindBackup:     [NO,  NO,   NO,  NO,   NO, NO,  NO,    NO,      NO,    NO,   CASH,  _,     NO,  NO,    _,      _,     NO,      _],
  rebuilding:       [NO,  NO,   NO,  NO,   NO, NO,  _,     _,       _,     _,    NO,    _,     _,   _,     _,      _,     _,       _],
  outdated:         [NO,  NO,   NO,  NO,   NO, NO,  _,     _,       _,     _,    NO,    NO,    _,   _,     _,      _,     _,       _],
  restoreUnnoted:   [_,   NO,   NO,  NO,   NO, NO,  _,     _,       _,     _,    NO,    NO,    _,   _,     _,      _,     _,       _],
  unreconciled:     [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    NO,    _,     _,   _,     _,      _,     _,       _],
  moneyDiffers:     [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    NO,    _,     _,   _,     _,      _,     _,       _],
  payoutsFrozen:    [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    NO,    _,     _,   _,     _,      _,     _,       _],
  accountsReverted: [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    NO,    _,     _,   _,     _,      _,     _,       _],
  revocationLost:   [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    _,     _,     _,   _,     _,      NO,    NO,      NO],
  entriesLost:      [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    NO,    _,     _,   _,     _,      _,     _,       _],
  forked:           [_,   _,    _,   _,    _,  _,   _,     _,       _,     NO,   CASH,  _,     NO,  _,     _,      _,     _,       _],
  forkedAlike:      [_,   _,    _,   _,    _,  _,   _,     _,       NO,    NO,   CASH,  _,     NO,  _,     _,      _,     _,       _],
  trial:            [_,   _,    _,   _,    _,  _,   _,     _,       NO,    NO,   CASH,  NO,    NO,  _,     _,      _,     _,       _],
  contested:        [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    CASH,  _,     _,   _,     NO,     _,     _,       _],
  storageMissing:   [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    LIFT,  _,     _,   _,     _,      _,     _,       _],
  leaseLost:        [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    LIFT,  _,     _,   _,     _,      _,     _,       _],
  takeoverPending:  [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    LIFT,  _,     _,   _,     _,      _,     _,       _],
  takeoverRecent:   [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    LIFT,  _,     _,   _,     _,      _,     _,       _],
  leasePending:     [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    LIFT,  _,     _,   _,     _,      _,     _,       _],
  unopened:         [_,   NO,   NO,  NO,   NO, NO,  _,     _,       _,     _,    _,     _,     _,   _,     _,      _,     _,       _],
  markerUnread:     [_,   NO,   _,   _,    _,  NO,  _,     _,       _,     _,    _,     _,     _,   _,     _,      _,     _,       _],
  uncompared:       [_,   _,    _,   _,    _,  _,   NO,    NO,      _,     _,    _,     _,     _,   _,     _,      _,     _,       _],
  unjoined:         [_,   _,    _,   NO,   NO, NO,  _,     _,       _,     _,    CASH,  _,     _,   _,     _,      _,     _,       _],
  awaitingLeader:   [_,   NO,   _,   _,    _,  _,   _,     _,       _,     _,    _,     _,     _,   _,     _,      _,     _,       _],
  clockInDoubt:     [_,   _,    _,   _,    NO, _,   _,     _,       _,     _,    _,     _,     _,   _,     _,      _,     _,       _],
  leaseIdle:        [_,   _,    _,   _,    _,  _,   _,     _,       _,     _,    LIFT,  _,     _,   _,     _,      _,     _,       _],
} as const satisfies Record<string, RowFor<typeof ACTIONS>>;

export type Condition = keyof typeof RULES;

export const MEANINGS: Readonly<Record<Condition, string>> = {
  fenced: "A restored book has replaced this one, and its fencing marker is signed with the backup key.",
  aheadOfLeader: "This node has committed entries that its leader lacks.",
  behindBackup: "The backup has later entries of the cluster's own history.",
  rebuilding: "The node rebuilds its book after an entry has failed.",
  outdated:
    "The book's version is too old for this release, and it waits for all members in order to upgrade itself.",
  restoreUnnoted: "The book was restored, and has not logged that yet.",
  unreconciled: "A restore or an accepted loss has not been reconciled.",
  moneyDiffers: "This node's count of the money does not add up.",
  payoutsFrozen: "The book has frozen all payouts after a fault.",
  accountsReverted: "The user database lacks changes that the book has recorded.",
  revocationLost: "The user database lacks a revocation, so no credential can be trusted.",
  entriesLost: "Another node has entries that the book lacks, or the NATS stream was reverted.",
  forked: "Another copy of the cluster has written to the backup.",
  forkedAlike: "The book has forked, and the objects of the two histories cannot be told apart.",
  trial: "The book is a trial restore.",
  contested: "The storage has a fencing marker that is not signed with the backup key, as after `recover`.",
  storageMissing: "The backup storage is empty, or is not the one that the book uses.",
  leaseLost: "The node has failed to read the backup storage for a minute.",
  takeoverPending: "A restored book has not yet fenced the book that it replaces.",
  takeoverRecent: "The replaced book may still pay, because it was fenced less than a minute ago.",
  leasePending: "The node has just started, and has no lease on payouts yet.",
  unopened: "The node has not applied the book's first entry.",
  markerUnread: "A starting node looks for a fencing marker, for up to three seconds.",
  uncompared: "A starting node has not seen its history compared with the backup.",
  unjoined: "A starting node has not seen a leadership that began after that comparison.",
  awaitingLeader: "An unjoined node of a book that is not fenced has waited for less than five seconds.",
  clockInDoubt: "The machine's clock has jumped, and it is not known which time is right.",
  leaseIdle: "An idle node has let its lease lapse. The next payout renews it.",
};

type ColumnOf<Some extends Action, Columns extends typeof ACTIONS = typeof ACTIONS> = {
  [Column in keyof Columns]: Columns[Column] extends readonly [Some, string] ? Column : never;
}[number];

/** The conditions that can refuse one of these actions. A server that performs them must detect them all. */
export type ConditionOf<Some extends Action> = {
  [Row in Condition]: (typeof RULES)[Row][ColumnOf<Some> & keyof (typeof RULES)[Row]] extends typeof _
    ? never
    : Row;
}[Condition];

/** A server's state. It is read again for every decision, and reading it must change nothing. */
export interface Situation<Known extends Condition> {
  has(condition: Known): boolean;
  /** Without this function, or the next, the stricter reading of a rule applies. */
  hasCashier?(): boolean;
  isLifted?(): boolean;
}

/** The cells of each column that can refuse, so that a bet reads only its few conditions. */
const REFUSING = Object.fromEntries(
  ACTIONS.map(([action], column) => [
    action,
    Object.entries(RULES)
      .map(([condition, row]) => ({ condition, rule: row[column] }))
      .filter(({ rule }) => rule !== _),
  ]),
) as Record<Action, { readonly condition: Condition; readonly rule: Rule }[]>;

/** Returns the condition that refuses the action now, or undefined if the action is allowed. */
export function refusalOf<Some extends Action>(
  action: Some,
  situation: Situation<ConditionOf<Some>>,
): ConditionOf<Some> | undefined {
  for (const cell of REFUSING[action]) {
    const condition = cell.condition as ConditionOf<Some>;
    if (!situation.has(condition)) continue;
    if (cell.rule !== NO && situation.hasCashier?.() === false) continue;
    if (cell.rule === LIFT && situation.isLifted?.() === true) continue;
    return condition;
  }
  return undefined;
}
