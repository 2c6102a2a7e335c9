// `quorumbook payment …`: a person as the cashier.
import type { Payment } from "@quorumbook/client";
import { Argument, type Command, Option } from "commander";
import { readCount } from "../lib/readers.ts";
import { userIdOf } from "./user-id-of.ts";
import { type Context, type OnDesk, withApproval } from "./desk-command.ts";
import { paymentsWords, withDestinations } from "./format-payments.ts";
import { readAmount } from "./typed-values.ts";

const KINDS = ["deposit", "withdrawal", "chargeback"] as const;
const ID = ["<payment>", "its number", readCount] as const;
const REFERENCE = [
  "--reference <text>",
  "the bank's or provider's id of the transfer; it moves money once",
] as const;
/** A payment that is older than this was not booked by the running command. */
const RETRIES_MS = 60_000;

interface Filter {
  readonly state: Payment["state"] | "all";
  readonly kind?: Payment["kind"];
  readonly customer?: string;
  readonly limit: number;
}

export function paymentCommands(program: Command, onDesk: OnDesk): void {
  const payment = program
    .command("payment")
    .description("list, find, claim, confirm, fail or enter deposits and withdrawals");
  onDesk(
    payment
      .command("list", { isDefault: true })
      .description("list the payments that wait, oldest first, or others")
      .addOption(
        new Option("--state <state>")
          .choices(["requested", "confirmed", "failed", "cancelled", "all"])
          .default("requested"),
      )
      .addOption(new Option("--kind <kind>").choices(KINDS))
      .option("--customer <name>", "the user name, or an id as id:17")
      .option("--limit <count>", "how many", readCount, 50),
    list,
  );
  onDesk(
    payment
      .command("find")
      .description("find a payment by the pay reference in the text of a bank transfer")
      .argument("<text...>", "the reference, or the whole text"),
    find,
  );
  onDesk(
    withApproval(payment.command("confirm"))
      .description("the money has arrived, or has left")
      .argument(...ID)
      .requiredOption(...REFERENCE)
      .option(
        "--amount <amount>",
        "what really arrived, such as 45.00, if a deposit differs from its request",
      ),
    confirm,
  );
  onDesk(
    withApproval(payment.command("fail"))
      .description("the money has not moved, or with --returned the bank has sent a withdrawal back")
      .argument(...ID)
      .requiredOption("--reason <text>", "the customer sees it")
      .option("--returned", "the withdrawal was paid, and the bank has returned it")
      .option("--despite-claim", "the provider has said that it will not pay this claimed withdrawal"),
    fail,
  );
  onDesk(
    withApproval(payment.command("claim"))
      .description("keep cashiers from a withdrawal that you pay yourself, and show where to send it")
      .argument(...ID),
    claim,
  );
  onDesk(
    withApproval(payment.command("release"))
      .description("end the claim of a restore or a person: the provider lacks this withdrawal")
      .argument(...ID)
      .requiredOption("--reason <text>", "kept in the audit log"),
    release,
  );
  onDesk(
    withApproval(payment.command("enter"))
      .description("book money that moved without a request")
      .addArgument(new Argument("<kind>").choices(KINDS))
      .argument("<name>", "the user name, or an id as id:17")
      .argument("<amount>", "such as 50.00")
      .requiredOption(...REFERENCE)
      .option("--reason <text>", "the customer sees it")
      .option("--lost", "a restore has lost it: no rule refuses it, and a withdrawal may leave a debt"),
    enter,
  );
}

async function list({ desk, output }: Context, { state, kind, customer, limit }: Filter): Promise<void> {
  const userId = customer === undefined ? undefined : await userIdOf(desk, customer);
  const filter = { ...(state !== "all" && { state }), ...(kind && { kind }), ...(userId && { userId }) };
  const found = await desk.list(
    (commands, cursor) =>
      commands.call("GET /api/admin/payments", { query: { ...filter, ...(cursor && { cursor }) } }),
    limit,
  );
  const items = await withDestinations(desk, found);
  output.answer({ items }, items.length === 0 ? "No payments found." : await paymentsWords(desk, items));
}

async function find({ desk, output }: Context, words: string[]): Promise<void> {
  const query = { payReference: words.join(" ") };
  const found = await desk.ask((commands) => commands.call("GET /api/admin/payments", { query }));
  const items = await withDestinations(desk, found.items);
  output.answer({ items }, await paymentsWords(desk, items));
}

async function confirm(
  { desk, output }: Context,
  id: number,
  { reference, amount }: { reference: string; amount?: string },
): Promise<void> {
  const body = { reference, ...(amount !== undefined && { amount: readAmount(amount, desk.decimals) }) };
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/payments/:id/confirm", { params: { id }, body }, key),
  );
  await show({ desk, output }, done);
}

async function fail(
  { desk, output }: Context,
  id: number,
  { reason, despiteClaim, returned }: { reason: string; despiteClaim?: true; returned?: true },
): Promise<void> {
  const body = { reason, ...(despiteClaim && { despiteClaim }), ...(returned && { returned }) };
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/payments/:id/fail", { params: { id }, body }, key),
  );
  await show({ desk, output }, done);
}

async function claim({ desk, output }: Context, id: number): Promise<void> {
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/payments/:id/claim", { params: { id }, body: {} }, key),
  );
  await show({ desk, output }, done);
}

async function release({ desk, output }: Context, id: number, { reason }: { reason: string }): Promise<void> {
  const done = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/payments/:id/release", { params: { id }, body: { reason } }, key),
  );
  await show({ desk, output }, done);
}

async function enter(
  { desk, output }: Context,
  kind: Payment["kind"],
  name: string,
  typed: string,
  { reference, reason, lost }: { reference: string; reason?: string; lost?: true },
): Promise<void> {
  const amount = readAmount(typed, desk.decimals);
  const body = { userId: await userIdOf(desk, name), kind, amount, reference, ...(reason && { reason }) };
  if (lost) {
    const reported = await desk.ask((commands, key) =>
      commands.call("POST /api/admin/payments/report", { body: { ...body, status: "done" } }, key),
    );
    return output.answer(
      reported,
      await paymentsWords(desk, reported.payment === null ? [] : [reported.payment]),
    );
  }
  const done = await desk.ask((commands, key) => commands.call("POST /api/admin/payments", { body }, key));
  const { decidedAt } = done.payment;
  if (Date.parse(decidedAt ?? "") < Date.now() - RETRIES_MS)
    output.progress(
      `This reference was booked at ${decidedAt}, and moves money once. A further transfer needs its own.`,
    );
  await show({ desk, output }, done);
}

async function show(
  { desk, output }: Pick<Context, "desk" | "output">,
  done: { payment: Payment; balance?: number },
): Promise<void> {
  const shown = await withDestinations(desk, [done.payment]);
  const balance = done.balance === undefined ? "" : `\nBalance: ${desk.money(done.balance)}.`;
  output.answer({ ...done, payment: shown[0] }, (await paymentsWords(desk, shown)) + balance);
}
