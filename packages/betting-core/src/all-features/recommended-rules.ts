// The rules that are recommended today. A new book has them by default, and an older one gets those that protect money.

import { needsOf } from "../kernel/base/bytes/layout.ts";
import { withFigures } from "./default-figures.ts";
import { RULES, type Rules, type RulesChange } from "./rules.ts";

type Name = keyof RulesChange;
type Kind = "play" | "club" | "operator" | "site";

const KINDS = { self: "play", none: "club", cashier: "operator" } as const;

export interface Recommendation {
  /** The first of its rules. */
  readonly name: Name;
  readonly kinds: readonly Kind[];
  /** It follows a regulator or a taste, and protects no money. A book that exists does not get it by itself. */
  readonly isPolicy?: true;
  readonly rules: RulesChange;
  /** One sentence, which `init` and the preview print. */
  readonly does: string;
  /** It continues a sentence that begins with the name. */
  readonly prevents: string;
  /** What a book that already has customers must be ready for. */
  readonly caution?: string;
  /** What staff must do once a book has got it by itself. */
  readonly duty?: string;
  /** An older switch, which is turned off when this is adopted. */
  readonly replaces?: Name;
}

export interface LackingRule extends Recommendation {
  /** The book needs this version for it. */
  readonly since: number;
}

export const RECOMMENDED_RULES: readonly Recommendation[] = [
  {
    name: "refuseGuessedPrices",
    kinds: ["operator", "site"],
    rules: { refuseGuessedPrices: true },
    does: "The book refuses prices that were guessed from results.",
    prevents: "keeps customers from beating prices that are only guesses.",
    caution: "Matches whose prices are guessed stop taking bets until they get real ones.",
    duty: "Give real prices to the matches that it has suspended.",
  },
  {
    name: "refuseImplausibleOdds",
    kinds: ["play", "club", "operator", "site"],
    rules: { refuseImplausibleOdds: true },
    does: "The book refuses odds that no bookmaker would offer, such as those with a misplaced point.",
    prevents: "keeps a typing error in the odds from being paid out.",
    duty: "If a program sends odds whose chances sum to under 90 % (with a cashier, 100 %) or over 200 %, correct them, or turn this rule off.",
  },
  {
    name: "oddsLadder",
    isPolicy: true,
    kinds: ["club", "operator"],
    rules: { oddsLadder: true },
    does: "The model's odds above 10 are rounded down to round steps, such as 13 or 67.",
    prevents: "keeps long odds from filling their buttons with decimals.",
  },
  {
    name: "pendingMoney",
    kinds: ["operator", "site"],
    rules: { pendingMoney: true },
    does: "A cash-out can be withdrawn only after its results, or after 24 hours.",
    prevents: "keeps a cash-out at a wrong price from being withdrawn before you can undo it.",
  },
  {
    name: "reviewProfit",
    kinds: ["operator"],
    rules: { reviewProfit: {} },
    does: "A withdrawal waits for an admin's review if it takes out much more than the customer has paid in.",
    prevents: "keeps winnings from rigged prices or results from leaving unseen.",
    caution:
      "Today's balances will count as paid in, so settle any doubts about them first. From then on, somebody must look at the inbox every day.",
    duty: "Look at the inbox every day.",
    replaces: "reviewGains",
  },
  {
    name: "risk",
    kinds: ["operator"],
    rules: { risk: {} },
    duty: "Check its amounts under House.",
    does: "A match has one limit and each person a part of it. An old price takes less than a fresh one.",
    prevents: "keeps one customer or one match from using up the limits of many markets.",
  },
  {
    name: "inPlay",
    kinds: ["operator", "site"],
    rules: { inPlay: {} },
    duty: "If your feed is faster, enter its lag on the desk. The model prices no match in play whose feed reports no red cards: send redCards, take the match over, or turn this rule off.",
    does: "A bet in play waits until a goal or red card would have arrived: 90 seconds, or 10 in a match that a trader has taken over.",
    prevents: "keeps spectators from betting on a goal that the book has not heard of yet.",
  },
  {
    name: "payoutsByClaim",
    kinds: ["operator"],
    rules: { payoutsByClaim: true },
    does: "A cashier's program gets a withdrawal only by claiming it.",
    prevents: "keeps a withdrawal from being paid twice.",
    caution: "A cashier's program that makes no claims gets no more withdrawals.",
    duty: "Update a program that makes no claims, and pay its withdrawals from the inbox until then. For those that already waited, ask the provider first.",
  },
  {
    name: "finalWithdrawals",
    isPolicy: true,
    kinds: ["operator"],
    rules: { finalWithdrawals: true },
    does: "A customer cannot cancel a withdrawal. Staff can still decline one.",
    prevents: "keeps customers from gambling away money that they had decided to take out.",
    caution: "It also holds for the withdrawals that wait for a review now.",
  },
  {
    name: "archiveEarly",
    isPolicy: true,
    kinds: ["operator"],
    rules: { archiveEarly: true },
    does: "Once the book is large, decided singles leave memory after 2 days instead of 30.",
    prevents: "keeps a month of decided bets from filling the memory of a large book.",
    caution: "In a large book, customers' weekly and monthly limits then count by whole days.",
  },
  {
    name: "confirmResults",
    kinds: ["operator"],
    rules: { confirmResults: "twoSources" },
    does: "A feed's result pays once a second source or a person has confirmed it.",
    prevents: "keeps one feed's wrong result from being paid out.",
    caution: "With only one feed, a person must confirm every result.",
    duty: "With only one feed, confirm each result in the inbox.",
  },
  {
    name: "verifiedOnly",
    isPolicy: true,
    kinds: ["operator"],
    rules: { verifiedOnly: true },
    does: "A customer bets and pays only after you have marked them as verified.",
    prevents: "keeps minors and unknown people from betting.",
    caution: "Your present customers can neither bet nor pay until you have verified them.",
  },
  {
    name: "linkAccounts",
    kinds: ["operator"],
    rules: { linkAccounts: true },
    does: "Exclusions and limits hold for all accounts that share an address, an outside login or a reference.",
    prevents: "keeps an excluded customer from returning with a second account.",
    duty: "If two people share an address, as a family may, an admin can unlink their accounts.",
  },
  {
    name: "confirmLoosening",
    isPolicy: true,
    kinds: ["operator"],
    rules: { confirmLoosening: true, promptLimits: true, showNotices: true },
    does: "The page offers a first limit, asks before a limit rises or a self-exclusion ends, and shows the betting rules.",
    prevents: "keeps customers from losing their limits without noticing.",
  },
];

export function recommendedFor(payments: Rules["payments"] = "self", isSite = false): Recommendation[] {
  return RECOMMENDED_RULES.filter(({ kinds }) => kinds.includes(isSite ? "site" : KINDS[payments]));
}

/** A rule that is on counts, whatever figures its owner has chosen. */
export function lackingRules(inForce: Readonly<Partial<Record<Name, unknown>>>): LackingRule[] {
  const isOn = (name: string): boolean => {
    const value = inForce[name as Name];
    return Boolean(value) && value !== "oneSource";
  };
  const { payments, currency, site } = inForce as Partial<Rules>;
  return recommendedFor(payments, site !== undefined)
    .filter(({ rules }) => !Object.keys(rules).every(isOn))
    .map((one) => {
      const { name, does, replaces } = one;
      const rules = currency === undefined ? one.rules : withFigures(one.rules, currency);
      return {
        ...one,
        rules,
        since: needsOf(RULES.layouts[name]!, rules[name]),
        ...(replaces !== undefined &&
          isOn(replaces) && {
            rules: { ...rules, [replaces]: false },
            does: `${does} It replaces ${replaces}, which is turned off.`,
          }),
      };
    });
}

/** The one change that adopts all of these, as the body of a request. */
export function adoptionOf(chosen: readonly LackingRule[]): { readonly reason: string } {
  const change = Object.fromEntries(chosen.flatMap(({ rules }) => Object.entries(rules)));
  return { ...change, reason: "Adopt the recommended rules" };
}
