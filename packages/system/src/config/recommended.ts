// The settings that `init` gives a club, unless it gets `--no-recommended`. The nodes give a real-money book its own.
import type { RulesChange } from "@quorumbook/betting-core";
import { recommendedFor } from "@quorumbook/betting-core/internal";

export interface Habit {
  readonly kinds: readonly ("club" | "operator" | "site")[];
  /** One sentence, which `init` prints. */
  readonly does: string;
  /** Rules for the new book. One that older books should adopt too belongs in `RECOMMENDED_RULES`. */
  readonly rules?: RulesChange;
  /** Lines for the file of settings. */
  readonly variables?: Readonly<Record<`QUORUMBOOK_${string}`, string>>;
}

const OWN_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;
/** An engine that cannot tell the machine's zone names none, or one that it does not know itself. */
const TIME_ZONE = Intl.supportedValuesOf("timeZone").includes(OWN_ZONE) ? OWN_ZONE : "UTC";

/** A book that exists keeps its nodes, so it does not get this one. */
export const ONE_NODE: Habit = {
  kinds: ["club", "operator", "site"],
  variables: { QUORUMBOOK_NODES: "1" },
  does: "This machine runs one node, in one small process.",
};

/** A book that exists may have money, so it does not get this one. */
export const LONG_SESSIONS: Habit = {
  kinds: ["club"],
  variables: { QUORUMBOOK_LONG_SESSIONS: "1" },
  does: "Members stay signed in for a year, and a reset link that you make for one lasts a day.",
};

/** The games of a club, by their words for `init --game`. */
export const GAMES: Readonly<Record<"result" | "score" | "money", Habit>> = {
  score: {
    kinds: ["club"],
    rules: { points: { pick: "score" }, sideBets: false },
    does: "Members pick each score: 4 points if it is exact, 3 for the winning margin, 2 for the winner or a draw.",
  },
  result: {
    kinds: ["club"],
    rules: { points: { pick: "result", cap: 4 }, sideBets: false },
    does: "Members pick each result. A right pick gives its odds as points, up to 4, and a joker doubles one match of a round.",
  },
  money: {
    kinds: ["club"],
    does: "Members bet with play money, and the table ranks them by what they have won.",
  },
};

const RULES_OF_BETS = ["refuseImplausibleOdds", "oddsLadder", "overroundBp"];

const POLICY = recommendedFor("cashier").filter(({ isPolicy }) => isPolicy);

/** A real-money book has these rules unless it names them. So leaving them out takes a line. */
export const NO_POLICY: Habit = {
  kinds: ["operator"],
  rules: Object.fromEntries(POLICY.flatMap(({ rules }) => Object.keys(rules).map((name) => [name, false]))),
  does: `These rules are off: ${POLICY.map(({ name }) => name).join(", ")}.`,
};

/** What the nodes give a new real-money book. */
export function realMoneyInWords(hasPolicy: boolean): string[] {
  return [
    "A new account gets no gift, and staff need a passkey.",
    "A session ends within 30 minutes once its page is closed.",
    ...recommendedFor("cashier").flatMap(({ isPolicy, does }) => (isPolicy && !hasPolicy ? [] : does)),
  ];
}

/** The sentences that `init` prints. A club that plays for points gets one for all the rules of bets. */
export function habitsInWords(habits: readonly Habit[], game: Habit | undefined): string[] {
  if (!game?.rules?.points) return habits.map(({ does }) => does);
  const others = habits.filter(({ rules = {} }) => !RULES_OF_BETS.some((name) => name in rules));
  return [
    ...others.map(({ does }) => does),
    "If you turn on side bets later, their odds are checked, and almost fair.",
  ];
}

export const RECOMMENDED: readonly Habit[] = [
  ONE_NODE,
  GAMES.result,
  LONG_SESSIONS,
  {
    kinds: ["club"],
    variables: { QUORUMBOOK_TOURNAMENT_ROUNDS: "1" },
    does: "If a feed brings a tournament, its groups make three rounds, and each knock-out stage makes one.",
  },
  {
    kinds: ["club"],
    variables: { QUORUMBOOK_WHOLE_ROUNDS: "1" },
    does: "In a points game, a feed brings a tournament's known matches at once, and a league's in whole rounds.",
  },
  ...recommendedFor("none").map(({ rules, does }): Habit => ({ kinds: ["club"], rules, does })),
  {
    kinds: ["club"],
    rules: { overroundBp: 100, saleCutBp: 100, multiples: { builderCutBp: 100 } },
    does: "Prices and cash-outs keep only 1 %, so playing does not cost a member their rank.",
  },
  {
    kinds: ["club"],
    rules: { showPicks: true, timeZone: TIME_ZONE },
    does: `Members see each other's picks once a match has begun. Weeks begin in the time zone ${TIME_ZONE}.`,
  },
];
