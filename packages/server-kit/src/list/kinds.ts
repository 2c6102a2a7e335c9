// Every kind of item on the list of what needs a person. A new kind needs a case in test/world/list, or that does not compile.
import type { Finding } from "./finding.ts";

/** The most urgent comes first. Only a fault changes the exit code of `check`, or sends an alarm. */
export const LEVELS = ["fault", "unchecked", "work", "note", "advice"] as const;

export interface KindDeclaration {
  readonly level: (typeof LEVELS)[number];
  /** Programs rely on it. The star stands for the name of a node, a feed or the like. */
  readonly id: `${Finding["subject"]}: ${string}`;
  /** What customers notice. */
  readonly effect: string;
  /** Its place in docs/. */
  readonly manual: string;
  /** The screen of the console on which it is mended. */
  readonly screen?: "inbox" | "matches" | "payments" | "keys" | "site" | "house" | "club";
  /** This advice was released as a note. It stays one, and can be dismissed all the same. */
  readonly isAdvice?: boolean;
}

const UNNOTICED = "Customers notice nothing.";
const UNKNOWN = "It is not known whether customers notice anything.";
const SIGNED_OUT = "Customers who are signed in can keep betting for some minutes.";
const PAYOUTS_WAIT = "Customers can bet, but their withdrawals wait.";
const FIRE_LOSES = "If all machines were lost now, customers could lose their latest bets.";
const NO_NEWS = "Customers get no new matches, prices or results from it.";
const MONEY_WAITS = "Those customers are waiting for their money.";
const BETS_WAIT = "Customers are waiting for their bets to be settled.";

const NOT_CHECKED = "operate/troubleshooting.md#what-was-not-checked";
const INBOX = "guides/console.md#the-inbox";
const SITE = "security/accounts.md#registration";

export const KINDS = {
  // Faults. A cause stands above its consequences, because the list is sorted like this table.
  "no-answer": {
    level: "fault",
    id: "members: no answer",
    effect: "Customers who use this address cannot bet.",
    manual: "operate/outages.md",
  },
  ended: {
    level: "fault",
    id: "backup: ended",
    effect: "Customers can neither bet nor withdraw at this site.",
    manual: "operate/disaster-recovery.md#a-fenced-site",
  },
  "behind-backup": {
    level: "fault",
    id: "backup: cluster is behind",
    effect: "Customers can neither bet nor withdraw at this site.",
    manual: "operate/disaster-recovery.md#the-cluster-is-behind-its-backup",
  },
  "outdated-book": {
    level: "fault",
    id: "members: outdated book",
    effect: "Customers cannot bet at the machines that run this release.",
    manual: "reference/book-versions.md#a-book-before-version-9",
  },
  "history-forked": {
    level: "fault",
    id: "backup: fork",
    effect: PAYOUTS_WAIT,
    manual: "operate/disaster-recovery.md#the-book-has-forked",
  },
  "digests-differ": {
    level: "fault",
    id: "members: digests",
    effect: "Customers may see different balances at different machines.",
    manual: "operate/troubleshooting.md#symptoms",
  },
  "node-fenced": {
    level: "fault",
    id: "members: * is fenced",
    effect:
      "The running book lacks acknowledged writes. Payouts wait until that loss is repaired or accepted.",
    manual: "operate/disaster-recovery.md#a-node-has-entries-that-its-leader-lacks",
  },
  "disk-full": {
    level: "fault",
    id: "disk: *",
    effect: "With less than 64 MiB free, bets are refused.",
    manual: "operate/sizing.md#disk",
  },
  "disk-fails": {
    level: "fault",
    id: "disk: no write",
    effect: "Bets may be slow or refused.",
    manual: "operate/sizing.md#disk",
  },
  "node-silent": {
    level: "fault",
    id: "members: * is silent",
    effect: "Customers can bet only while a quorum of the nodes is running.",
    manual: "operate/outages.md",
  },
  "entry-stands": {
    level: "fault",
    id: "members: entry * stands",
    effect: "Customers can bet only while a voter that is not halted runs.",
    manual: "operate/halts.md#when-only-some-nodes-fail",
  },
  "entry-waits": {
    level: "fault",
    id: "members: entry * waits",
    effect: "Customers cannot bet at a halted node.",
    manual: "operate/halts.md#when-the-nodes-wait-for-you",
  },
  "no-leader": {
    level: "fault",
    id: "members: no leader",
    effect: "Customers can neither bet nor pay.",
    manual: "operate/outages.md",
  },
  "clock-jumped": {
    level: "fault",
    id: "clock: * has jumped",
    effect: "Customers at that node are asked to try again later.",
    manual: "operate/outages.md#a-clock-jumps",
  },
  "clock-wrong": {
    level: "fault",
    id: "clock: * is wrong",
    effect: "Markets may close too early or too late.",
    manual: "operate/outages.md#a-clock-jumps",
  },
  "book-ahead": {
    level: "fault",
    id: "clock: book is ahead",
    effect: "Markets close early, and customers' exclusions end early.",
    manual: "operate/outages.md#a-clock-was-ahead",
  },
  "no-database": {
    level: "fault",
    id: "accounts: no database",
    effect: SIGNED_OUT,
    manual: "operate/outages.md",
  },
  "no-accounts": {
    level: "fault",
    id: "accounts: no answer",
    effect: SIGNED_OUT,
    manual: "operate/outages.md",
  },
  "accounts-lost": {
    level: "fault",
    id: "accounts: lost",
    effect: "Those customers cannot sign in, but the book still has their money.",
    manual: "operate/disaster-recovery.md#lost-accounts",
  },
  "accounts-reverted": {
    level: "fault",
    id: "accounts: reverted",
    effect: "Payouts wait. A continuous backup keeps its newer accounts for QUORUMBOOK_BACKUP_DAYS.",
    manual: "operate/disaster-recovery.md#the-user-database-was-reverted",
  },
  "database-server": {
    level: "fault",
    id: "accounts: database *",
    effect: "Customers can sign in only while the database servers have a quorum.",
    manual: "operate/galera.md#when-a-server-fails",
  },
  "node-lags": {
    level: "fault",
    id: "members: * lags",
    effect: "Customers at that node may see old odds.",
    manual: "operate/monitoring.md#status",
  },
  "write-refused": {
    level: "fault",
    id: "members: *",
    effect: "Customers cannot bet at that node.",
    manual: "reference/errors.md#for-the-operator",
  },
  "no-certificate": {
    level: "fault",
    id: "certificate: none",
    effect: "Customers see their browser's error instead of the page.",
    manual: "operate/install.md#https",
  },
  "no-page": {
    level: "fault",
    id: "members: no page",
    effect: "Customers who reach that machine see an error.",
    manual: "operate/monitoring.md#logs",
  },
  "money-differs": {
    level: "fault",
    id: "payments: money",
    effect: PAYOUTS_WAIT,
    manual: "operate/halts.md#the-money-does-not-add-up",
  },
  freeze: {
    level: "fault",
    id: "payments: freeze *",
    effect: "Customers cannot use what is frozen, and its bets are not paid.",
    manual: "operate/halts.md#release-a-freeze",
    screen: "inbox",
  },
  "nats-down": {
    level: "fault",
    id: "members: NATS",
    effect: "Customers cannot bet at this node.",
    manual: "operate/nats.md#symptoms",
  },
  "nats-server": {
    level: "fault",
    id: "members: NATS server *",
    effect: "Customers can bet only while most of the NATS servers work.",
    manual: "operate/nats.md#replace-a-server",
  },
  "object-store": {
    level: "fault",
    id: "members: object store",
    effect: "Customers notice nothing, but a new node could not start.",
    manual: "operate/nats.md#the-object-store",
  },
  "store-gone": {
    level: "fault",
    id: "backup: store is gone",
    effect: PAYOUTS_WAIT,
    manual: "operate/backup.md#missing-storage",
  },
  "another-store": {
    level: "fault",
    id: "backup: another store",
    effect: PAYOUTS_WAIT,
    manual: "operate/backup.md#move-the-backup",
  },
  "files-lost": {
    level: "fault",
    id: "disk: archive files are lost",
    effect: "Old bets and statements cannot be shown, and a month that needs them cannot be closed.",
    manual: "operate/archive.md#replication-and-repair",
  },
  "backup-partial": {
    level: "fault",
    id: "backup: not on all nodes",
    effect: FIRE_LOSES,
    manual: "operate/backup.md#back-up-continuously",
  },
  "backup-fails": {
    level: "fault",
    id: "backup: fails",
    effect: FIRE_LOSES,
    manual: "operate/backup.md#back-up-continuously",
  },
  "not-yet-safe": {
    level: "fault",
    id: "backup: not yet safe",
    effect: "After a restore, a customer who has just excluded themselves could bet again.",
    manual: "operate/backup.md#accounts-and-safety-decisions",
  },
  "no-sign-of-life": {
    level: "fault",
    id: "backup: no sign of life",
    effect: UNNOTICED,
    manual: "reference/backup-rules.md#storage-requests",
  },
  unreconciled: {
    level: "fault",
    id: "payments: restored",
    effect: PAYOUTS_WAIT,
    manual: "guides/statements.md",
    screen: "payments",
  },
  "payouts-held": {
    level: "fault",
    id: "payments: held",
    effect: PAYOUTS_WAIT,
    manual: "operate/disaster-recovery.md#fencing",
  },
  "claims-fail": {
    level: "fault",
    id: "payments: claims fail",
    effect: PAYOUTS_WAIT,
    manual: "operate/backup.md#payouts-wait-for-the-backup",
  },
  "setting-fails": {
    level: "fault",
    id: "settings: * fails",
    effect: "Customers at that machine do not get the change.",
    manual: "operate/settings.md#when-a-change-fails",
  },
  "setting-differs": {
    level: "fault",
    id: "settings: * differs",
    effect: "Customers may be treated differently from one machine to the next.",
    manual: "operate/settings.md#change-a-setting",
  },
  "setting-misspelt": {
    level: "fault",
    id: "settings: *",
    effect: "Customers get the default instead of what you meant.",
    manual: "reference/settings.md",
  },
  "password-known": {
    level: "fault",
    id: "settings: * is known",
    effect: "Customers notice nothing, but whoever has that machine can use the password.",
    manual: "security/secrets.md#when-a-machine-is-removed",
  },
  "certificate-ends": {
    level: "fault",
    id: "certificate: *",
    effect: "Once it has expired, browsers or other nodes refuse to connect.",
    manual: "operate/separate-programs.md#renew-a-certificate",
  },
  "key-ends": {
    level: "fault",
    id: "keys: *",
    effect: "Once it has expired, the prices, results or payments of its program stop.",
    manual: "security/accounts.md#api-keys",
    screen: "keys",
  },
  "mail-fails": {
    level: "fault",
    id: "accounts: mail fails",
    effect: "Customers get no mail, and cannot reset a password.",
    manual: "security/accounts.md#mail",
  },
  "feed-stopped": {
    level: "fault",
    id: "feeds: * has stopped",
    effect: NO_NEWS,
    manual: "guides/feeds.md#watching",
    screen: "matches",
  },
  "feed-fails": {
    level: "fault",
    id: "feeds: * fails",
    effect: NO_NEWS,
    manual: "guides/feeds.md#watching",
    screen: "matches",
  },
  "job-fails": {
    level: "fault",
    id: "members: * fails",
    effect: "Customers may notice nothing at first.",
    manual: "operate/monitoring.md#background-jobs",
  },

  // What could not be checked.
  "nothing-checked": { level: "unchecked", id: "members: not checked", effect: UNKNOWN, manual: NOT_CHECKED },
  "machine-unchecked": {
    level: "unchecked",
    id: "members: * is not checked",
    effect: UNKNOWN,
    manual: NOT_CHECKED,
  },
  "book-unchecked": { level: "unchecked", id: "payments: not checked", effect: UNKNOWN, manual: NOT_CHECKED },
  "accounts-unchecked": { level: "unchecked", id: "keys: not checked", effect: UNKNOWN, manual: NOT_CHECKED },
  "backup-unchecked": { level: "unchecked", id: "backup: not checked", effect: UNKNOWN, manual: NOT_CHECKED },

  // The daily work.
  "emergency-stop": {
    level: "work",
    id: "feeds: the emergency stop stands",
    effect: "Customers can bet only on what staff have resumed by hand.",
    manual: "operate/outages.md#suspend-all-markets-without-an-account",
  },
  "suspended-by-restore": {
    level: "work",
    id: "feeds: suspended by a restore",
    effect: "Customers cannot bet on them.",
    manual: "operate/disaster-recovery.md#reconcile-what-was-lost",
    screen: "matches",
  },
  "all-suspended": {
    level: "work",
    id: "feeds: all markets are suspended",
    effect: "Customers have nothing to bet on.",
    manual: "operate/outages.md#suspend-all-markets-without-an-account",
    screen: "matches",
  },
  approvals: {
    level: "work",
    id: "payments: approvals wait",
    effect: "What was asked for does not happen until then.",
    manual: "guides/console.md#the-inbox",
    screen: "inbox",
  },
  "late-bets": {
    level: "work",
    id: "payments: late bets wait",
    effect: "Those bets stand unless you void them.",
    manual: INBOX,
    screen: "inbox",
  },
  reviews: {
    level: "work",
    id: "payments: reviews wait",
    effect: MONEY_WAITS,
    manual: "reference/withdrawal-checks.md",
    screen: "inbox",
  },
  gains: {
    level: "work",
    id: "payments: gains wait",
    effect: "Gains beyond the limit cannot be staked or withdrawn.",
    manual: "reference/withdrawal-checks.md#gains-that-need-a-second-person",
    screen: "inbox",
  },
  "failed-deposits": {
    level: "work",
    id: "payments: failed deposits wait",
    effect: "Those customers have money that never arrived.",
    manual: INBOX,
    screen: "inbox",
  },
  "pay-back": {
    level: "work",
    id: "payments: deposits to pay back",
    effect: "The house holds money that an exclusion, a limit or a missing verification forbids.",
    manual: "guides/payments.md#deposits-to-pay-back",
    screen: "inbox",
  },
  payments: {
    level: "work",
    id: "payments: requests wait",
    effect: MONEY_WAITS,
    manual: "guides/payments.md#the-cashier",
    screen: "inbox",
  },
  proposals: {
    level: "work",
    id: "feeds: proposals wait",
    effect: BETS_WAIT,
    manual: "guides/feeds.md#proposals",
    screen: "inbox",
  },
  results: {
    level: "work",
    id: "feeds: results are missing",
    effect: BETS_WAIT,
    manual: "guides/markets.md#results",
    screen: "matches",
  },
  unverified: {
    level: "work",
    id: "accounts: customers wait",
    effect: "They can neither bet nor pay until then.",
    manual: "guides/payments.md#verified-customers",
    screen: "inbox",
  },

  // Notes.
  "disk-slow": {
    level: "note",
    id: "disk: * is slow",
    effect: "Bets are slow if the quorum needs this disk.",
    manual: "operate/sizing.md#disk",
  },
  "other-book": {
    level: "note",
    id: "backup: another book",
    effect: "Customers of the earlier book find neither their accounts nor their bets.",
    manual: "operate/disaster-recovery.md#recover-a-book-on-one-machine",
    isAdvice: true,
  },
  "earlier-backup-key": {
    level: "note",
    id: "backup: needs an earlier key",
    effect: "Without that key, a restore would lack a part of the book.",
    manual: "operate/backup.md#change-the-backup-key",
  },
  "two-backup-keys": {
    level: "note",
    id: "backup: needs two keys",
    effect: "With only one of them, a restore would lack the book or the accounts.",
    manual: "operate/backup.md#change-the-backup-key",
  },
  "news-held": {
    level: "note",
    id: "accounts: notifications are off",
    effect: "Members get no reminders or results, and the club's chat gets no messages.",
    manual: "operate/disaster-recovery.md#what-a-restore-brings-back",
    screen: "club",
  },
  "feed-waits": {
    level: "note",
    id: "feeds: * waits",
    effect: BETS_WAIT,
    manual: "guides/feeds.md#watching",
    screen: "inbox",
  },
  "feed-stale": {
    level: "note",
    id: "feeds: * is stale",
    effect: "Customers may miss matches or results.",
    manual: "guides/feeds.md#a-source-that-is-not-current",
    screen: "matches",
  },
  "files-missing": {
    level: "note",
    id: "members: * lacks files",
    effect: "Old bets may take longer to show.",
    manual: "operate/archive.md#replication-and-repair",
  },
  trial: {
    level: "note",
    id: "backup: trial",
    effect: "Customers must not use this copy.",
    manual: "operate/disaster-recovery.md#rehearse",
  },
  "hold-lifted": {
    level: "note",
    id: "payments: lifted",
    effect: "A second site could pay the same withdrawal again.",
    manual: "operate/disaster-recovery.md#fencing",
  },
  "move-unnoted": {
    level: "note",
    id: "backup: no note at *",
    effect: UNNOTICED,
    manual: "operate/backup.md#move-the-backup",
  },
  "settings-lost": {
    level: "note",
    id: "settings: restored",
    effect: "Customers may miss what those settings gave them.",
    manual: "operate/settings.md#keep-a-copy-for-a-restore",
    isAdvice: true,
  },
  "money-unsaved": {
    level: "fault",
    id: "backup: none for real money",
    effect: "If the disks are lost, so are all balances, and an older copy pays withdrawals again.",
    manual: "operate/backup.md#back-up-continuously",
  },
  "page-unreached": {
    level: "note",
    id: "certificate: out of reach",
    effect: UNKNOWN,
    manual: "operate/balancers.md",
    isAdvice: true,
  },
  "no-backup": {
    level: "note",
    id: "backup: none",
    effect: "If the disks are lost, so are all bets and balances.",
    manual: "operate/backup.md#back-up-continuously",
    isAdvice: true,
  },
  "no-second-admin": {
    level: "note",
    id: "payments: no second admin",
    effect: "One stolen login could take the customers' money.",
    manual: "security/two-admins.md#turn-it-on",
    isAdvice: true,
  },
  "no-alarm": {
    level: "note",
    id: "accounts: no alarm",
    effect: "Customers would notice an outage before you do.",
    manual: "operate/troubleshooting.md#alerts-by-mail",
    isAdvice: true,
  },

  // Advice: what the next failure would cost, and the steps of setting up.
  "backup-on-own-disk": {
    level: "advice",
    id: "backup: on the book's disk",
    effect: "If that disk is lost, the backup is lost with it.",
    manual: "operate/backup.md#move-the-backup",
  },
  "nats-suspect": {
    level: "advice",
    id: "members: NATS server's *",
    effect: "Customers notice nothing, but the book has less redundancy than it seems.",
    manual: "operate/nats.md#replace-a-server",
  },
  "no-pulses": {
    level: "advice",
    id: "members: * lacks pulses",
    effect: "If the leader's machine dies, bets pause for up to a second instead of a quarter of one.",
    manual: "operate/cluster.md#when-a-machine-dies-in-silence",
  },
  "two-voters": {
    level: "advice",
    id: "members: two voters",
    effect: "If either fails, customers cannot bet until it is back.",
    manual: "operate/cluster.md",
  },
  "lone-machine": {
    level: "advice",
    id: "members: one machine",
    effect: "If it fails, customers cannot bet until it is back or restored.",
    manual: "operate/cluster.md",
  },
  "shared-address": {
    level: "advice",
    id: "accounts: many customers at *",
    effect: "They share the limits of one address, so a stranger's wrong passwords can lock them out.",
    manual: "operate/balancers.md#many-customers-at-one-address",
  },
  "older-version": {
    level: "advice",
    id: "settings: version * is available",
    effect: "Customers get the corrections of the new version only once the book has it.",
    manual: "operate/upgrading.md#the-week-to-go-back",
  },
  "recommended-rules": {
    level: "advice",
    id: "settings: lacks *",
    effect: "Customers notice nothing until you adopt them.",
    manual: "operate/troubleshooting.md#recommended-rules",
  },
  "lone-admin": {
    level: "advice",
    id: "accounts: one admin",
    effect: "Results and payments that need two admins cannot be approved.",
    manual: "security/two-admins.md#turn-it-on",
  },
  "no-pay-text": {
    level: "advice",
    id: "payments: no instructions",
    effect: "Customers who want to deposit are not told how to pay.",
    manual: "guides/payments.md#the-cashier",
    screen: "site",
  },
  "no-verification-text": {
    level: "advice",
    id: "accounts: no instructions",
    effect: "New customers cannot bet, and do not learn what to do about it.",
    manual: "guides/payments.md#verified-customers",
    screen: "site",
  },
  "no-terms": {
    level: "advice",
    id: "accounts: no terms",
    effect: "Customers sign up without accepting any terms.",
    manual: SITE,
    screen: "site",
  },
  "no-minimum-age": {
    level: "advice",
    id: "accounts: no minimum age",
    effect: "Customers sign up without confirming their age.",
    manual: SITE,
    screen: "site",
  },
  "no-help-link": {
    level: "advice",
    id: "accounts: no link to help",
    effect: "Customers who gamble too much are not shown where to get help.",
    manual: SITE,
    screen: "site",
  },
  "ambiguous-zone": {
    level: "advice",
    id: "settings: ambiguous time zone",
    effect: "Days, weeks and months may begin at the wrong hour.",
    manual: "guides/reports.md#the-time-zone",
  },
  "new-season": {
    level: "advice",
    id: "settings: new season with match *",
    effect: "Results of the new season can change who wins the old one.",
    manual: "start/club.md#a-new-season",
    screen: "club",
  },
  "default-bankroll": {
    level: "advice",
    id: "payments: default bankroll",
    effect: "Customers may win more than you have set aside.",
    manual: "start/operator.md#set-it-up",
    screen: "house",
  },
} as const satisfies Record<string, KindDeclaration>;

export type Kind = keyof typeof KINDS;
