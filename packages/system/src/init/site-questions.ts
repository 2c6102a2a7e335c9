// What `init` asks and says about a site's book.
import {
  COINS_NAME,
  recommendedFor,
  siteHouse,
  USUAL_STAKE_MAX,
  USUAL_STAKE_MIN,
} from "@quorumbook/betting-core/internal";
import { ORIGINS_FORM, parseOrigins } from "@quorumbook/server-kit";
import { CommandError } from "../lib/command-error.ts";
import { readBankroll } from "./bankroll.ts";
import type { Answers, Question } from "./questions.ts";

/** They take the place of the question about the currency. */
export const SITE_QUESTIONS: readonly Question[] = [
  {
    flag: "origins",
    text: "At which addresses are your site's pages, such as https://fans.example?",
    form: ORIGINS_FORM,
    fallback: () => "",
    read: (typed) => parseOrigins(typed)?.join() || undefined,
  },
  {
    flag: "coins",
    text: "What are your coins called, in the plural?",
    form: "1 to 32 printable characters, such as gems",
    fallback: () => "coins",
    read: (typed) => COINS_NAME.exec(typed)?.[0],
  },
  {
    flag: "stake",
    text: "How many of them is a usual stake?",
    form: `a whole number from ${USUAL_STAKE_MIN} to ${USUAL_STAKE_MAX}`,
    fallback: () => "100",
    read(typed) {
      const stake = Number(readBankroll(typed));
      return stake >= USUAL_STAKE_MIN && stake <= USUAL_STAKE_MAX ? String(stake) : undefined;
    },
  },
];

/** @throws CommandError if the options or the folder do not suit the kind */
export function checkSite(
  answers: Answers,
  options: ReadonlyMap<string, string>,
  { hasBook, keptKind }: { readonly hasBook: boolean; readonly keptKind: string | undefined },
): void {
  const isSite = answers.kind === "site";
  const foreign = isSite ? ["currency", "bankroll", "admins"] : SITE_QUESTIONS.map(({ flag }) => flag);
  const wrong = foreign.find((flag) => options.has(flag));
  if (wrong !== undefined) throw new CommandError(`--${wrong} is ${isSite ? "not" : "only"} for --kind site`);
  if (hasBook && isSite !== (keptKind === "site"))
    throw new CommandError(
      "a site's book stays one for life, and no other book becomes one. Run this in an empty folder",
    );
  if (isSite && answers.origins === "")
    throw new CommandError(
      "a site's book needs the addresses of your pages. Add --origins https://fans.example",
    );
}

export function siteInWords({ coins, origins, stake }: Answers): string[] {
  const { bankroll } = siteHouse({ coins, stake: Number(stake) });
  return [
    "Nobody registers here, and a new account gets no gift. Your site signs its users in, and moves their coins.",
    "Anybody who can reach the book can read its questions and odds. Names need a token.",
    `Only the pages of ${origins.replaceAll(",", ", ")} can show its tag, or call it from a browser.`,
    `A bet of ${stake} ${coins} moves the odds by a few percent. The house has ${bankroll} ${coins} for winnings and bonuses.`,
    ...recommendedFor("cashier", true).map(({ does }) => does),
  ];
}
