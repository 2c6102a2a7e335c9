// What `init` asks, and how it reads the answers.
import { DOMAIN_FORM, parseDomain } from "../config/domain.ts";
import { GAMES } from "../config/recommended.ts";
import { table } from "../lib/table.ts";
import { BACKUP_FORM, BACKUP_QUESTION, readBackupPlace } from "./backup-place.ts";
import { readBankroll } from "./bankroll.ts";
import { defaultReach } from "./default-reach.ts";
import { CLUB_SOURCE, feedsOfNumbers } from "./init-sources.ts";

export type Answers = Record<
  | "name"
  | "kind"
  | "game"
  | "currency"
  | "domain"
  | "host"
  | "feeds"
  | "backup"
  | "admins"
  | "bankroll"
  | "origins"
  | "coins"
  | "stake",
  string
>;

export interface Question {
  readonly flag: keyof Answers;
  /** Lines that explain the answers. They stand before the question. */
  readonly choices?: string;
  readonly text: string;
  readonly form: string;
  fallback(earlier: Partial<Answers>, isPerson?: boolean): string;
  /** It takes the place of the fallback once the input has ended. */
  readonly unanswered?: string;
  /** Returns the answer as it is stored, or undefined if it does not have the form. */
  read(typed: string): string | undefined;
}

export const QUESTIONS: readonly Question[] = [
  {
    flag: "name",
    text: "What is the club's or book's name?",
    form: "1 to 64 printable characters",
    fallback: () => "Quorumbook",
    read: (typed) => /^\P{Cc}{1,64}$/u.exec(typed)?.[0],
  },
  {
    flag: "kind",
    text: "Is it for a club (points or play money), an operator (real money) or a site (its own users and coins)?",
    form: "club, operator or site",
    fallback: () => "club",
    read: (typed) => wordAmong(["club", "operator", "site"], typed),
  },
  {
    flag: "currency",
    text: "Which currency?",
    form: "three letters, such as EUR",
    fallback: () => "EUR",
    read: (typed) => /^[A-Z]{3}$/.exec(typed.toUpperCase())?.[0],
  },
  {
    flag: "domain",
    text: "At which domain, such as bets.example?",
    form: `none, or ${DOMAIN_FORM}`,
    fallback: () => "none",
    read: (typed) => (isNone(typed) ? "" : readDomain(typed)),
  },
  {
    flag: "feeds",
    text: "Where do matches come from?",
    form: "none, a number of the list, or feeds with commas between them, such as openfootball:en.1",
    fallback: ({ kind }, isPerson) =>
      kind === "club" ? CLUB_SOURCE[isPerson ? "ofPerson" : "ofScript"] : "none",
    read(typed) {
      if (isNone(typed) || typed.toLowerCase() === CLUB_SOURCE.ofPerson) return "";
      const feeds = feedsOfNumbers(typed.split(/\s*,\s*/));
      return feeds.every((feed) => /^[\w.:/-]+$/.test(feed ?? "")) ? feeds.join() : undefined;
    },
  },
];

/** Only a person is asked this and the following ones, because a script's answers are counted. */
export const BACKUP: Question = {
  flag: "backup",
  text: BACKUP_QUESTION,
  form: BACKUP_FORM,
  // A book for real money or a site's coins goes without a backup only if somebody types that.
  fallback: ({ kind }) => (kind === "club" ? "none" : ""),
  read: (typed) => (typed !== "" && readBackupPlace(typed) === "" ? "none" : readBackupPlace(typed)),
};

export const ADMINS: Question = {
  flag: "admins",
  text: "One admin alone can take all of a book's money. How many must agree on results and money, 1 or 2?",
  form: "1 or 2",
  fallback: () => "2",
  read: (typed) => /^[12]$/.exec(typed)?.[0],
};

/** It has no default, because only the operator knows the answer. */
export const BANKROLL: Question = {
  flag: "bankroll",
  text: "How much money has the house set aside to pay winners (its bankroll)?",
  form: "a whole amount in the book's currency, such as 50000",
  fallback: () => "",
  read: readBankroll,
};

export const GAME: Question = {
  flag: "game",
  choices: table(Object.entries(GAMES).map(([word, { does }]) => [`  ${word}`, does])),
  text: "Which game does the club play?",
  form: "score, result or money",
  fallback: () => "score",
  // A script that types its answers into a terminal may count on the question about the currency here.
  read: (typed) =>
    wordAmong(Object.keys(GAMES), typed) ??
    Intl.supportedValuesOf("currency").find((code) => code === typed.toUpperCase()),
};

/** A club's organiser gets this instead of the question about the domain. */
export const REACH: Question = {
  flag: "domain",
  choices: table([
    ["  network", "Phones and computers on this network, such as your Wi-Fi. Nothing is encrypted."],
    ["  computer", "Only this computer, to try it out."],
    [
      "  a domain",
      "Everybody, over HTTPS. Type its name, such as club.example. It must point to this computer.",
    ],
  ]),
  text: "Who should reach the club?",
  form: "network, computer, or a domain such as club.example",
  fallback: () => defaultReach(),
  unanswered: "computer",
  // A word without a dot is more likely a typing error than a domain.
  read: (typed) =>
    typed.includes(".")
      ? readDomain(typed)
      : isNone(typed)
        ? "computer"
        : wordAmong(["network", "computer"], typed),
};

/** Turns an answer to {@link REACH} into the two that it stands for. */
export function reachOf(answer: string): Pick<Answers, "domain" | "host"> {
  if (answer === "network") return { domain: "", host: "0.0.0.0" };
  return { domain: answer === "computer" ? "" : answer, host: "" };
}

function wordAmong(words: readonly string[], typed: string): string | undefined {
  return words.find((word) => typed !== "" && word.startsWith(typed.toLowerCase()));
}

function readDomain(typed: string): string | undefined {
  return parseDomain(typed)?.origin.slice("https://".length);
}

function isNone(typed: string): boolean {
  return /^(?:none|no|files?|-|)$/i.test(typed);
}
