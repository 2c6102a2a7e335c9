// What a book with a wallet refuses or leaves out. Its own balances only pass stakes on, so no caller may see or move them.

import type { CommandType } from "../../all-features/commands.ts";
import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { isRecord } from "../../kernel/base/arguments.ts";
import type { Bookmaker } from "../bookmaker.ts";
import type { BookmakerOptions } from "../plain-values.ts";
import type { BookChanges } from "../plans/changes.ts";

/** A call that takes a stake: `bet`, `combine`, `ask` with a creator, or `apply` with the command of a bet. */
export interface Order {
  readonly method: "bet" | "combine" | "ask" | "apply";
  readonly argument: unknown;
}

const MOVE_COINS = "Change the coins in your own table instead.";
const READ_COINS = "Read the coins from your own table instead, and the bets from the table of bets.";
const NO_SEASONS = "For a season, query the table of bets by placed_at instead.";
const NO_HOLDS = "Winnings reach the wallet at once, so review or hold them in your own table instead.";
const DUMP = "Back up and restore the whole database instead, so that the coins and the bets stay in step.";

const WORKS = null;

function each<Name extends CommandType>(
  advice: string | null,
  ...names: Name[]
): Record<Name, string | null> {
  return Object.fromEntries(names.map((name) => [name, advice])) as Record<Name, string | null>;
}

const METHODS: Partial<Record<string, string>> = {
  deposit: MOVE_COINS,
  withdraw: MOVE_COINS,
  credit: MOVE_COINS,
  claimAllowance: MOVE_COINS,
  startSeason: NO_SEASONS,
  account: READ_COINS,
  history: READ_COINS,
  save: DUMP,
};

/** The compiler asks for each new command. One works if all the money that it moves belongs to a bet, or to the house. */
const COMMANDS: Readonly<Record<CommandType, string | null>> = {
  ...each(MOVE_COINS, "deposit", "withdraw", "writeOff", "claimAllowance", "creditCustomer", "reverseCredit"),
  ...each(MOVE_COINS, "requestPayment", "enterPayment", "confirmPayment", "cancelPayment", "failPayment"),
  ...each(MOVE_COINS, "claimPayment", "releasePayment", "recoverPayment", "doubtDeposit", "decideDeposit"),
  ...each(NO_HOLDS, "stopPayouts", "watchGains", "approveGains", "approveProfit"),
  ...each("Apply the command itself instead.", "askApproval", "decideApproval"),
  ...each(NO_SEASONS, "startSeason"),
  ...each("Call ask with a creator instead.", "fundQuestion"),
  ...each(WORKS, "sellPosition", "sellAllPositions"),
  ...each(WORKS, "openBook", "openAccount", "createGame", "placeBet", "suspendGame", "resumeGame"),
  ...each(WORKS, "closeGame", "settleGame", "resettleGame", "voidGame", "setLimits", "addBankroll", "expire"),
  ...each(WORKS, "revealSeed", "voidBet", "withdrawOutcome", "cashOut", "putFixture", "changeFixture"),
  ...each(WORKS, "recordFacts", "setPrices", "rescheduleGame", "voidBets", "setTerms", "setRules"),
  ...each(WORKS, "saltHistory", "storeSegment", "recallGame", "forgetArchive", "setMarginMax"),
  ...each(WORKS, "placeMultiple", "cashOutMultiple", "voidMultiple", "fundMultiples", "setLive", "setModel"),
  ...each(WORKS, "setControl", "renameFixture", "withdrawRunner", "releasePrices", "requestCashOut"),
  ...each(WORKS, "reportFeed", "voidFixtureBets", "joinTeams", "partTeam", "describeTeam", "setCompetition"),
  ...each(WORKS, "voidSale", "voidMultipleSale", "nameBook", "closeRestore", "recordStart", "linkAccounts"),
  ...each(WORKS, "partAccounts", "setBreak", "liftBreak", "confirmChoice", "passLateBets", "releaseFreeze"),
  ...each(WORKS, "declineProposal", "pullEmergencyStop", "endEmergencyStop", "holdPayment", "giveUpRequest"),
  ...each(WORKS, "setSiteUser"),
  ...each(WORKS, "putRecord", "setGuards", "proposeResult", "setMemberDisabled", "openRound", "setPick"),
  ...each(WORKS, "setJoker", "rateTeams", "adjustPoints", "describeGame", "beginLeadership"),
};

const RULES = {
  welcome: MOVE_COINS,
  payments: MOVE_COINS,
  allowance: MOVE_COINS,
  site: MOVE_COINS,
  points: "Open another book for a game with points instead.",
  holdSaleGains: NO_HOLDS,
  pendingMoney: NO_HOLDS,
  reviewGains: NO_HOLDS,
  reviewProfit: NO_HOLDS,
};

const QUERIES = new Set<unknown>([
  "account",
  "transactions",
  "totals",
  "countMoney",
  "settledFor",
  "preview",
]);

/** The wallet has only been built and tested for books from this version on. */
const VERSION_MIN = 8;

/** @throws TypeError */
export function checkWalletOptions(
  options: BookmakerOptions & { readonly from?: Uint8Array; readonly shared?: boolean },
): void {
  if (options.from !== undefined)
    throw refused(
      'The option "from"',
      `A wallet begins with a new book, because earlier bets have no debit. ${DUMP}`,
    );
  for (const name of ["welcomeCents", "playMoney", "allowanceCents"] as const)
    if (options[name]) throw refused(`The option "${name}"`, MOVE_COINS);
  if (options.shared === false) throw refused("shared: false", "Leave the option out.");
  if (options.version !== undefined && options.version < VERSION_MIN)
    throw refused(`A version below ${VERSION_MIN}`, "Leave the option out.");
}

/** @throws TypeError */
export function checkWalletCall(method: string, argument: unknown): void {
  const advice = METHODS[method];
  if (advice !== undefined) throw refused(method, advice);
  if (method !== "apply" || !isRecord(argument)) return;
  const { type } = argument;
  const ofCommand = COMMANDS[type as CommandType];
  if (typeof ofCommand === "string") throw refused(`The command ${String(type)}`, ofCommand);
  if (type === "setRules")
    for (const [rule, instead] of Object.entries(RULES))
      if (argument[rule]) throw refused(`The rule ${rule}`, instead);
  if ((type === "setRules" || type === "setLimits") && Object.values(argument).some(hasDepositLimit))
    throw refused("A deposit limit", "Set a stake limit or a loss limit instead.");
}

/**
 * An order is read for the stake and again for the bet. It is a copy, because the caller may change its object in between.
 *
 * @returns undefined unless the call takes a stake
 */
export function orderOf(method: string, given: unknown): Order | undefined {
  const argument = isRecord(given) ? { ...given } : given;
  if (method === "bet" || method === "combine") return { method, argument };
  if (method === "ask" && isRecord(argument) && argument["creator"] !== undefined)
    return { method, argument };
  const type = isRecord(argument) ? argument["type"] : undefined;
  return method === "apply" && (type === "placeBet" || type === "placeMultiple")
    ? { method, argument }
    : undefined;
}

function hasDepositLimit(limits: unknown): boolean {
  const deposit = isRecord(limits) ? limits["deposit"] : undefined;
  return isRecord(deposit) && Object.values(deposit).some((limit) => typeof limit === "number");
}

/** Calls a method, and leaves the book's own balances out of its result. */
export function withoutBalances(
  method: string,
  call: (bookmaker: Bookmaker, given: unknown[]) => unknown,
): typeof call {
  if (method === "changes") return (bookmaker, [query]) => changesOfBets(bookmaker, query as object);
  if (method === "house") return (bookmaker) => withheld(bookmaker.house(), "house()", "customersCents");
  if (method === "apply")
    return (bookmaker, given) => withheld(call(bookmaker, given) as object, "apply()", "balance", "account");
  return call;
}

/**
 * Makes a copy in which these fields throw when they are read. Their types promise a value, so a field that is only missing
 * would turn the app's sums into NaN. They are not enumerable, so the copy can be printed, spread and sent as JSON.
 */
export function withheld<Value extends object>(value: Value, name: string, ...fields: string[]): Value {
  const copy = without(value, ...fields);
  for (const field of fields.filter((each) => each in value))
    Object.defineProperty(copy, field, {
      get() {
        throw refused(`${name}.${field}`, READ_COINS);
      },
    });
  return copy;
}

/** As without a wallet, only the last page can be empty. */
function changesOfBets(bookmaker: Bookmaker, query: object | undefined): BookChanges {
  for (
    let page = bookmaker.changes(query);
    ;
    page = bookmaker.changes({ ...query, cursor: page.nextCursor })
  ) {
    const items = page.items
      .filter(
        ({ bet, question, amountCents }) => (bet ?? question) !== undefined || amountCents === undefined,
      )
      .map((item) => without(item, "balanceCents"));
    if (items.length > 0 || !page.hasMore) return { ...page, items };
  }
}

/** The book behind `query`, without the queries that show balances. */
export function coreWithoutBalances(core: Book): Book {
  const view = new Proxy({} as Book, {
    get(_target, name) {
      if (QUERIES.has(name)) throw refused(`The query ${String(name)}`, READ_COINS);
      const value: unknown = Reflect.get(core, name);
      return typeof value === "function" ? (value.bind(core) as unknown) : value;
    },
  });
  stateOf.set(view, stateOf.get(core)!);
  return view;
}

function without<Value extends object>(value: Value, ...fields: string[]): Value {
  return Object.fromEntries(Object.entries(value).filter(([field]) => !fields.includes(field))) as Value;
}

function refused(what: string, advice: string): TypeError {
  return new TypeError(`${what} does not work in a book with a wallet. ${advice}`);
}
