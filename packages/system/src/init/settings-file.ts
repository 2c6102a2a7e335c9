// Turns the answers of `init` into the file of settings. The rules of a real-money book are not in it: the nodes add them.
import { envLine } from "../config/env-file.ts";
import { GAMES, type Habit, RECOMMENDED } from "../config/recommended.ts";
import { bankrollSettings, decimalsOf } from "./bankroll.ts";
import { answersIn, rulesIn, type Settings } from "./kept-answers.ts";
import type { Answers } from "./questions.ts";

/** A club's member starts with this much, and may be lifted to it once a week. */
const ALLOWANCE_MAJOR_UNITS = 100;
const CLUB_DOORS = { QUORUMBOOK_REGISTRATION: "invited", QUORUMBOOK_SHOW_NAMES: "1" };
const OF_A_CLUB = [
  CLUB_DOORS,
  ...RECOMMENDED.filter(({ kinds }) => !kinds.includes("operator")).map(({ variables = {} }) => variables),
].flatMap(Object.keys);
/** These would suit only one of the two, if a file changes between a site's book and another kind. */
const OF_ONE_KIND = /^QUORUMBOOK_(?:REGISTRATION|BANKROLL|FUND|SECOND_PERSON)$/;
const OF_A_NEW_BOOK = new Set(["QUORUMBOOK_BANKROLL", "QUORUMBOOK_FUND", "QUORUMBOOK_RULES"]);

interface Choices {
  readonly answers: Answers;
  readonly habits: readonly Habit[];
  /** The keys of sources, and the settings of the backup and the database. */
  readonly others: Settings;
  /** The settings of the file that is replaced. */
  readonly old: Settings;
  readonly hasBook: boolean;
}

export function fileOf(choices: Choices): string {
  const lines = Object.entries(settingsOf(choices)).flatMap(([name, value]) =>
    value ? [{ isForNewBook: OF_A_NEW_BOOK.has(name), text: envLine(name, value) }] : [],
  );
  return [
    "# The settings of this book. docs/reference/settings.md lists all. A variable of the environment wins over a line here.",
    ...lines.flatMap(({ isForNewBook, text }) => (isForNewBook ? [] : text)),
    "",
    "# Only a new book takes these. Afterwards an admin changes them on the page.",
    ...lines.flatMap(({ isForNewBook, text }) => (isForNewBook ? text : [])),
    "",
  ].join("\n");
}

/** An empty value stands for no line. */
function settingsOf({ answers, habits, others, old, hasBook }: Choices): Settings {
  const { name, kind, currency, domain, host, feeds, admins, bankroll } = answers;
  const before = answersIn(old);
  const isSameKind = kind === before.kind;
  const wasClub = before.kind === "club" && !isSameKind;
  const isOutdated = (setting: string): boolean =>
    (wasClub && OF_A_CLUB.includes(setting)) ||
    (!isSameKind && [kind, before.kind].includes("site") && OF_ONE_KIND.test(setting));
  return {
    ...(kind === "club" && !isSameKind && CLUB_DOORS),
    ...Object.fromEntries(Object.entries(old).filter(([setting]) => !isOutdated(setting))),
    ...(kind === "site" && { QUORUMBOOK_REGISTRATION: "closed", QUORUMBOOK_API_ORIGINS: answers.origins }),
    QUORUMBOOK_SITE_NAME: name,
    QUORUMBOOK_DOMAIN: domain,
    QUORUMBOOK_BIND: host,
    QUORUMBOOK_FEEDS: feeds,
    QUORUMBOOK_BACKUP_URL: "",
    QUORUMBOOK_BACKUP_KEY: "",
    QUORUMBOOK_NO_BACKUP: kind !== "club" && answers.backup === "none" ? "1" : "",
    ...others,
    ...(admins !== "" && admins !== before.admins && { QUORUMBOOK_SECOND_PERSON: guardOf(answers, hasBook) }),
    ...Object.fromEntries(habits.flatMap(({ variables = {} }) => Object.entries(variables))),
    ...((bankroll !== "" || (kind === "club" && !isSameKind && !old["QUORUMBOOK_BANKROLL"])) &&
      bankrollSettings(bankroll, currency)),
    QUORUMBOOK_RULES: JSON.stringify(rulesOf(answers, habits, isSameKind ? old : undefined)),
  };
}

/** A new real-money book takes two admins by itself, and any other book one. */
function guardOf({ kind, admins }: Answers, hasBook: boolean): string {
  if (kind === "operator" && !hasBook) return admins === "1" ? "none" : "";
  return admins === "2" ? "settle,void,bankroll" : "";
}

function rulesOf(
  { kind, currency: code, coins, stake }: Answers,
  habits: readonly Habit[],
  old?: Settings,
): object {
  if (kind === "site") return { ...(old && rulesIn(old)), site: { coins, stake: Number(stake) } };
  const exponent = decimalsOf(code);
  const amount = ALLOWANCE_MAJOR_UNITS * 10 ** exponent;
  const kept = old && rulesIn(old);
  const isNewCurrency = code !== kept?.currency?.code;
  const ofKind =
    kind === "club"
      ? { payments: "none", table: true, welcome: { amount }, allowance: { amount, everyDays: 7 } }
      : { payments: "cashier" };
  const hasOtherUnits = isNewCurrency && kept?.currency?.code && decimalsOf(kept.currency.code) !== exponent;
  return {
    ...(kept ?? ofKind),
    ...(isNewCurrency && { currency: { code, exponent } }),
    ...(hasOtherUnits && ofKind),
    ...(habits.includes(GAMES.money) && { points: undefined, sideBets: undefined }),
    ...Object.fromEntries(habits.flatMap(({ rules = {} }) => Object.entries(rules))),
  };
}
