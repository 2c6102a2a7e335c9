// `quorumbook customer …` and `bet …`: what support looks up and corrects.
import type { Command } from "commander";
import type { BetCorrection, CustomerTerms, LimitWindows } from "@quorumbook/client";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import {
  confirm,
  type Context,
  type OnDesk,
  type PreviewOptions,
  PUBLIC_REASON,
  withApproval,
  withPreview,
} from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { eraseCustomer } from "./erase-customer.ts";
import { personCommands } from "./person-commands.ts";
import { readAmount, readOdds, readTime } from "./typed-values.ts";
import { userIdOf } from "./user-id-of.ts";
import { betsWords } from "./words.ts";

const PENDING_REASONS = {
  result: "waits for results",
  review: "waits in the inbox",
  approval: "waits for approval, and cannot be staked",
} as const;

const BEFORE = ["--before <time>", "only older ones, such as 2027-08-14", readTime] as const;

export function customerCommands(program: Command, onDesk: OnDesk): void {
  const customer = program
    .command("customer")
    .description("look up a customer, set terms or an exclusion, give a credit, write off a debt");
  const command = (name: string, description: string): Command =>
    customer.command(name).description(description).argument("<name>", "the user name, or an id as id:17");
  onDesk(customer.command("find").description("search by name").argument("<text>", "part of the name"), find);
  onDesk(command("show", "show balance, limits and terms"), show);
  onDesk(
    command("bets", "list bets, newest first")
      .option("--status <status>", "open, won, lost, void or cashedOut")
      .option(...BEFORE)
      .option("--limit <count>", "how many", readCount, 50),
    listBets,
  );
  onDesk(
    command("statement", "list transactions, newest first")
      .option(...BEFORE)
      .option("--limit <count>", "how many", readCount, 50),
    listTransactions,
  );
  onDesk(
    withApproval(command("terms", "replace the terms; an option that you leave out is lifted"))
      .option("--stake-max <amount>", "the largest stake, such as 50.00; 0 stops bets")
      .option("--share-bp <basis points>", "the part of an outcome's cap that one bet may take", readCount)
      .requiredOption("--reason <text>", "kept in the audit log"),
    setTerms,
  );
  onDesk(
    command("verify", "note that the customer's identity was checked; the other terms stay")
      .option("--undo", "take that back")
      .requiredOption("--reason <text>", "kept in the audit log"),
    verify,
  );
  onDesk(command("refused", "list the bets that were refused after waiting, for seven days"), listRefused);
  onDesk(
    withApproval(command("write-off", "let the house pay a negative balance")).requiredOption(
      "--reason <text>",
      "kept in the audit log",
    ),
    writeOff,
  );
  onDesk(
    withApproval(withPreview(command("credit", "give the house's money, such as after a complaint")))
      .argument("<amount>", "such as 25.00")
      .requiredOption("--reason <text>", "kept in the audit log"),
    giveCredit,
  );
  onDesk(
    withApproval(withPreview(command("reverse-credit", "take back a mistaken credit, within 30 days")))
      .argument("<credit>", 'its number in "customer statement"', readCount)
      .argument("<amount>", "how much of it to take back, such as 25.00")
      .requiredOption("--reason <text>", "shown to the customer"),
    reverseCredit,
  );
  personCommands(command, onDesk);
  onDesk(withPreview(command("erase", "disable the account and delete its personal data")), eraseCustomer);

  const bet = program.command("bet").description("look up or correct one bet");
  onDesk(bet.command("show").description("show a bet").argument("<bet>", "its number", readCount), showBet);
  onDesk(
    withApproval(bet.command("void"))
      .description("void a bet, also one that was cashed out, or replace it with one at other odds")
      .argument("<bet>", "its number", readCount)
      .option("--odds <odds>", "take the stake again at these odds", readOdds)
      .requiredOption("--reason <text>", "kept in the audit log")
      .option(...PUBLIC_REASON)
      .option("--force", "even if the house can then lose more than the reserve"),
    voidBet,
  );
  onDesk(
    withApproval(bet.command("void-sale"))
      .description("take the price of a cash-out back, so that the bet stands again")
      .argument("<bet>", "its number", readCount)
      .requiredOption("--reason <text>", "kept in the audit log")
      .option(...PUBLIC_REASON)
      .option("--force", "even if the house can then lose more than the reserve"),
    voidSale,
  );
}

async function find({ desk, output }: Context, text: string): Promise<void> {
  const items = await desk.list((commands, cursor) => commands.findUsers(text, { cursor }));
  const rows = items.map(({ id, username, role, disabled, shownName = "" }) => [
    id,
    username,
    disabled ? "disabled" : role,
    shownName,
  ]);
  const header = ["id", "name", "role", items.some(({ shownName }) => shownName) ? "nickname" : ""];
  output.answer({ items }, rows.length === 0 ? "No users found." : table([header, ...rows]));
}

async function show({ desk, output }: Context, name: string): Promise<void> {
  const id = await userIdOf(desk, name);
  const customer = await desk.ask((commands) => commands.customer(id));
  const { limits } = customer;
  const windows = (limit: LimitWindows): string =>
    Object.entries(limit)
      .map(([window, most]) => `${desk.money(most)} a ${window}`)
      .join(", ") || "none";
  const { heldGains } = customer;
  const rows = [
    ["id", id],
    ["opened", customer.openedAt],
    ["balance", desk.money(customer.balance)],
    ["withdrawable", desk.money(customer.withdrawable)],
    ...(customer.disputed ? [["disputed", desk.money(customer.disputed)]] : []),
    ...(customer.holds ?? []).map(({ amount, text }) => ["on hold", `${desk.money(amount)}: ${text}`]),
    ...(heldGains
      ? [["held gains", `${desk.money(heldGains.amount)}, at most until ${heldGains.until}`]]
      : []),
    ...(customer.pending?.parts ?? []).map(({ reason, amount, until }) => [
      "pending",
      `${desk.money(amount)}, ${PENDING_REASONS[reason]}${until === undefined ? "" : `, at most until ${until}`}`,
    ]),
    ...(customer.payBack ? [["to pay back", desk.money(customer.payBack)]] : []),
    ["open stakes", desk.money(customer.openStake)],
    ...(["deposit", "stake", "loss"] as const).map((kind) => [`${kind} limit`, windows(limits[kind])]),
    ["exclusion until", limits.excludedUntil ?? "none"],
    ...termsRows(desk, customer.terms),
  ];
  output.answer(customer, table(rows));
}

function termsRows(desk: Desk, { stakeMax, shareBp, verified }: CustomerTerms): string[][] {
  return [
    ["largest stake", stakeMax === undefined ? "no limit" : desk.money(stakeMax)],
    ["share of a cap", shareBp === undefined ? "as in the rules" : `${shareBp / 100}%`],
    ...(verified === undefined ? [] : [["verified", verified ? "yes" : "no"]]),
  ];
}

async function listBets(
  { desk, output }: Context,
  name: string,
  { status, before: to, limit }: { status?: string; before?: string; limit: number },
): Promise<void> {
  const id = await userIdOf(desk, name);
  const items = await desk.list(
    (commands, cursor) => commands.customerBets(id, { status, to, cursor }),
    limit,
  );
  output.answer({ items }, await betsWords(desk, items));
}

async function listTransactions(
  { desk, output }: Context,
  name: string,
  { before: to, limit }: { before?: string; limit: number },
): Promise<void> {
  const id = await userIdOf(desk, name);
  const items = await desk.list(
    (commands, cursor) => commands.customerTransactions(id, { to, cursor }),
    limit,
  );
  const rows = items.map(({ at, cause, credit, creditId, amount, balance, betId, multipleId }) => [
    at,
    credit ? "credit" : cause,
    desk.money(amount),
    desk.money(balance),
    multipleId === undefined
      ? String(betId ?? (creditId ? `credit ${creditId}` : ""))
      : `accumulator ${multipleId}`,
  ]);
  output.answer({ items }, table([["time", "cause", "amount", "balance", "bet"], ...rows]));
}

async function setTerms(
  { desk, output }: Context,
  name: string,
  { stakeMax, shareBp, reason }: { stakeMax?: string; shareBp?: number; reason: string },
): Promise<void> {
  const wanted = {
    ...(stakeMax !== undefined && { stakeMax: readAmount(stakeMax, desk.decimals) }),
    ...(shareBp !== undefined && { shareBp }),
  };
  const id = await userIdOf(desk, name);
  const terms = await desk.ask((commands, key) => commands.setCustomerTerms(id, wanted, reason, key));
  output.answer(terms, table(termsRows(desk, terms)));
}

async function verify(
  { desk, output }: Context,
  name: string,
  { undo, reason }: { undo?: true; reason: string },
): Promise<void> {
  const id = await userIdOf(desk, name);
  const terms = await desk.ask((commands, key) =>
    commands.setCustomerTerms(id, { verified: !undo }, reason, key),
  );
  output.answer(terms, table(termsRows(desk, terms)));
}

async function listRefused({ desk, output }: Context, name: string): Promise<void> {
  const params = { id: await userIdOf(desk, name) };
  const { items } = await desk.ask((commands) =>
    commands.call("GET /api/admin/users/:id/bets/refused", { params, query: {} }),
  );
  const rows = items.map(({ at, question, label, stake, code }) => [
    at,
    question,
    label,
    desk.money(stake),
    code,
  ]);
  output.answer({ items }, table([["time", "market", "outcome", "stake", "refusal"], ...rows]));
}

async function writeOff(
  { desk, output }: Context,
  name: string,
  { reason }: { reason: string },
): Promise<void> {
  const id = await userIdOf(desk, name);
  const done = await desk.ask((commands, key) => commands.writeOff(id, reason, key));
  output.answer(done, `Written off: ${desk.money(done.written)}. Balance: ${desk.money(done.balance)}.`);
}

async function giveCredit(
  { desk, output }: Context,
  name: string,
  typed: string,
  options: PreviewOptions & { readonly reason: string },
): Promise<void> {
  const body = { amount: readAmount(typed, desk.decimals), reason: options.reason };
  const params = { id: await userIdOf(desk, name) };
  const words = `The house gives ${desk.money(body.amount)} to ${name}.`;
  if (!(await confirm(output, options, { json: { ...params, ...body }, words }))) return;
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/users/:id/credit", { params, body }, key),
  );
  output.answer(done, `Credited: ${desk.money(body.amount)}. Balance: ${desk.money(done.balance)}.`);
}

async function reverseCredit(
  { desk, output }: Context,
  name: string,
  creditId: number,
  typed: string,
  options: PreviewOptions & { readonly reason: string },
): Promise<void> {
  const body = { creditId, amount: readAmount(typed, desk.decimals), reason: options.reason };
  const params = { id: await userIdOf(desk, name) };
  const words = `The house takes back ${desk.money(body.amount)} of credit ${creditId} from ${name}, who sees the reason.`;
  if (!(await confirm(output, options, { json: { ...params, ...body }, words }))) return;
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/users/:id/reverse-credit", { params, body }, key),
  );
  output.answer(done, `Reversed: ${desk.money(body.amount)}. Balance: ${desk.money(done.balance)}.`);
}

async function showBet({ desk, output }: Context, id: number): Promise<void> {
  const bet = await desk.ask((commands) => commands.customerBet(id));
  output.answer(bet, await betsWords(desk, [bet]));
}

async function voidSale(
  { desk, output }: Context,
  id: number,
  { reason, publicReason, force }: BetCorrection,
): Promise<void> {
  const body = { reason, ...(publicReason && { publicReason }), ...(force && { force }) };
  const bet = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/bets/:id/void-sale", { params: { id }, body }, key),
  );
  output.answer(bet, await betsWords(desk, [bet]));
}

async function voidBet(
  { desk, output }: Context,
  id: number,
  { odds, reason, publicReason, force }: BetCorrection,
): Promise<void> {
  const correction = {
    reason,
    ...(publicReason && { publicReason }),
    ...(odds !== undefined && { odds }),
    ...(force && { force }),
  };
  const bet = await desk.ask((commands, key) => commands.correctBet(id, correction, key));
  output.answer(bet, await betsWords(desk, [bet]));
}
