// `quorumbook multiple …`: support looks up and voids multiples, and the house moves their fund.
import type { Command } from "commander";
import type { BetStatus, Book, Multiple } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import { userIdOf } from "./user-id-of.ts";
import { type Context, type OnDesk, withApproval } from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { readAmount } from "./typed-values.ts";
import { namesOf } from "./names-of.ts";

type Shown = Multiple & { readonly userId: string };

export function multipleCommands(program: Command, onDesk: OnDesk): void {
  const multiple = program
    .command("multiple")
    .description("look up or void an accumulator, and manage the accumulator fund");
  const about = (name: string, description: string): Command =>
    multiple.command(name).description(description).argument("<multiple>", "its number", readCount);
  onDesk(
    multiple
      .command("list")
      .description("list accumulators, newest first")
      .option("--customer <name>", "the user name, or an id as id:17")
      .option("--game <game>", "only those with a pick in this game", readCount)
      .option("--status <status>", "open, won, lost, void or cashedOut")
      .option("--limit <count>", "how many", readCount, 50),
    list,
  );
  onDesk(about("show", "show an accumulator with its legs"), show);
  const voids = [
    ["void", "give the cost back, and take back any payout"],
    ["void-sale", "take the price of a cash-out back, so that the accumulator stands again"],
  ] as const;
  for (const [name, description] of voids) {
    onDesk(
      withApproval(about(name, description))
        .requiredOption("--reason <text>", "kept in the audit log")
        .option("--public-reason <text>", "shown to the customer")
        .option("--force", "even if the fund then has less than it reserves"),
      (context: Context, id: number, options: VoidOptions) => voidMultiple(context, name, id, options),
    );
  }
  onDesk(
    withApproval(multiple.command("fund"))
      .description("show the fund and what ties it up, or move house money")
      .option("--add <amount>", "move house money into the fund, such as 5000.00")
      .option("--take <amount>", "move free money back to the house")
      .option("--reason <text>", "kept in the audit log"),
    fund,
  );
}

async function list(
  { desk, output }: Context,
  { customer, game, status, limit }: { customer?: string; game?: number; status?: BetStatus; limit: number },
): Promise<void> {
  const filter = {
    ...(customer !== undefined && { userId: await userIdOf(desk, customer) }),
    ...(game !== undefined && { gameId: game }),
    ...(status !== undefined && { status }),
  };
  const items = await desk.list(
    (commands, cursor) =>
      commands.call("GET /api/admin/multiples", { query: { ...filter, ...(cursor !== null && { cursor }) } }),
    limit,
  );
  output.answer({ items }, items.length === 0 ? "No accumulators found." : await listWords(desk, items));
}

async function show({ desk, output }: Context, id: number): Promise<void> {
  const multiple = await desk.ask((commands) =>
    commands.call("GET /api/admin/multiples/:id", { params: { id }, query: {} }),
  );
  output.answer(multiple, await multipleWords(desk, multiple));
}

interface VoidOptions {
  readonly reason: string;
  readonly publicReason?: string;
  readonly force?: true;
}

async function voidMultiple(
  { desk, output }: Context,
  action: "void" | "void-sale",
  id: number,
  { reason, publicReason, force }: VoidOptions,
): Promise<void> {
  const body = { reason, ...(publicReason !== undefined && { publicReason }), ...(force && { force }) };
  const { multiple } = await desk.ask((commands, key) =>
    commands.call(`POST /api/admin/multiples/:id/${action}`, { params: { id }, body }, key),
  );
  output.answer(multiple, await multipleWords(desk, multiple));
}

async function fund(
  { desk, output }: Context,
  { add, take, reason }: { add?: string; take?: string; reason?: string },
): Promise<void> {
  if (add !== undefined && take !== undefined) throw new CommandError("give --add or --take, not both");
  const typed = add ?? take;
  if (typed !== undefined) {
    if (reason === undefined) throw new CommandError("give a --reason for the audit log");
    const amount = readAmount(typed, desk.decimals) * (add === undefined ? -1 : 1);
    const book = await desk.ask((commands, key) =>
      commands.call("POST /api/admin/multiples/fund", { body: { amount, reason } }, key),
    );
    output.answer(book.multiples, fundWords(desk, book));
    return;
  }
  const book = await desk.ask((commands) => commands.book());
  const { results, customers } = await desk.ask((commands) =>
    commands.call("GET /api/admin/multiples/exposure", { query: {} }),
  );
  const parts = [fundWords(desk, book)];
  if (results.length > 0) {
    const rows = results.map(({ question, label, reserved }) => [
      question,
      label ?? "void",
      desk.money(reserved),
    ]);
    parts.push(table([["game", "dearest result", "reserved"], ...rows]));
  }
  if (customers.length > 0) {
    const nameOf = await namesOf(desk, customers);
    const rows = customers.map(({ userId, open, potentialPayout }) => [
      nameOf(userId),
      String(open),
      desk.money(potentialPayout),
    ]);
    parts.push(table([["customer", "open", "could win"], ...rows]));
  }
  output.answer({ ...book.multiples, results, customers }, parts.join("\n\n"));
}

function fundWords(desk: Desk, { multiples }: Book): string {
  return table([
    ...(["fund", "reserved", "free", "staked", "paid"] as const).map((name) => [
      name,
      desk.money(multiples[name]),
    ]),
    ["open accumulators", String(multiples.open)],
    ["games to pay", String(multiples.pending)],
  ]);
}

async function listWords(desk: Desk, multiples: readonly Shown[]): Promise<string> {
  const nameOf = await namesOf(desk, multiples);
  return table([
    ["multiple", "placed", "legs", "lines", "cost", "could win", "status", "paid", "customer"],
    ...multiples.map(({ id, placedAt, legs, lines, cost, status, payout, userId, ...returns }) => [
      String(id),
      placedAt,
      String(legs.length),
      String(lines),
      desk.money(cost),
      desk.money(
        returns.potentialReturn ??
          (status === "open" ? returns.potentialPayoutLeft : undefined) ??
          returns.potentialPayout,
      ),
      status,
      payout === null ? "" : desk.money(payout),
      nameOf(userId),
    ]),
  ]);
}

async function multipleWords(desk: Desk, multiple: Shown): Promise<string> {
  const { legs, stake, folds, corrections = [] } = multiple;
  const rows = legs.flatMap(({ picks, odds, place }, leg) =>
    [
      ...picks.map((pick, at) => ({ ...pick, odds: at === 0 ? odds : undefined })),
      ...(place ? [place] : []),
    ].map((pick) => [
      String(leg + 1),
      pick.question,
      pick.label,
      `${pick.odds ?? ""}${pick.deduction ? ` less ${pick.deduction}%` : ""}`,
      pick.grade ?? "open",
    ]),
  );
  return [
    await listWords(desk, [multiple]),
    table([["leg", "game", "outcome", "odds", "grade"], ...rows]),
    `Each line has a stake of ${desk.money(stake)}. Legs in a line: ${folds.join(", ")}.`,
    ...corrections.map(({ at, amount, reason }) =>
      `Corrected at ${at} by ${desk.money(amount)}. ${reason ?? ""}`.trim(),
    ),
  ].join("\n\n");
}
