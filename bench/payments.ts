// `payments`: the memory and the disk that a cashier's payments take, in the book alone.
import { mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { amount, DEFAULT_PRICING, odds, outcomeKey, SYSTEM, userId } from "@quorumbook/betting-core";
import { ArchiveFolder } from "@quorumbook/node-server/archive";
import { memory } from "./core/measure.ts";
import { sized } from "./lib/brief.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { DAY_MS, Desk } from "./years/desk.ts";

/** With fewer, the tables' first pages and the compiled code would count as a sixth of a payment. */
const CUSTOMERS = sized(25_000, 200);
const PAYMENTS = 10 * CUSTOMERS;
/** By then every payment is closed for good, and so is the key of its request. */
const DAYS_LATER = 90;

export async function benchPayments(): Promise<Row[]> {
  const path = await mkdtemp(join(tmpdir(), "quorumbook-payments-"));
  try {
    const folder = new ArchiveFolder(path);
    const desk = new Desk(folder, Date.UTC(2027, 0, 1), {
      rules: { payments: "cashier" },
    });
    for (let customer = 0; customer < CUSTOMERS; customer++)
      desk.accept({ type: "openAccount", actor: userId(`${customer}`) });
    const empty = await memory();
    const first = await season(desk, 0);
    // Tables keep the room of their fullest day, so only the second season shows what stays for good.
    const second = await season(desk, PAYMENTS);
    let files = 0;
    for (const segment of desk.book.archive.segments) files += (await stat(folder.pathOf(segment))).size;
    return [
      rowOf("payments.bytes.in_memory", "bytes", [(first.fresh - empty) / PAYMENTS]),
      rowOf("payments.bytes.archived", "bytes", [(second.archived - first.archived) / PAYMENTS]),
      rowOf("payments.bytes.on_disk", "bytes", [files / (2 * PAYMENTS)]),
    ];
  } finally {
    await rm(path, { recursive: true });
  }
}

/** @returns the memory after the payments, and after they have gone to the archive */
async function season(desk: Desk, before: number) {
  for (let number = before; number < before + PAYMENTS; number++) {
    pay(desk, number);
    // The history's leaves go to the archive with the next bet, so a book without bets would keep them.
    if (number % CUSTOMERS === CUSTOMERS - 1) bet(desk);
  }
  const fresh = await memory();
  desk.now += DAYS_LATER * DAY_MS;
  desk.accept({ type: "expire", actor: SYSTEM });
  desk.tick();
  await desk.archive();
  return { fresh, archived: await memory() };
}

/** A customer requests a payment, and a cashier confirms it. Every third round of the customers is withdrawals. */
function pay(desk: Desk, number: number): void {
  const isWithdrawal = Math.floor(number / CUSTOMERS) % 3 === 2;
  const { payment } = desk.accept({
    type: "requestPayment",
    actor: userId(`${number % CUSTOMERS}`),
    key: `request-${number}`,
    kind: isWithdrawal ? "withdrawal" : "deposit",
    amount: amount(2_000 + (number % 997)),
  });
  const reference = `psp_${String(number).padStart(24, "0")}`;
  desk.accept({ type: "confirmPayment", actor: userId("cashier"), paymentId: payment.id, reference });
  desk.book.history.hash(Number.POSITIVE_INFINITY);
}

function bet(desk: Desk): void {
  const actor = userId("0");
  const { gameId } = desk.accept({
    type: "createGame",
    actor,
    question: "Who wins?",
    category: "real",
    outcomes: ["1", "2"],
    pricing: DEFAULT_PRICING,
  });
  const slip = { gameId, outcome: outcomeKey(0), stake: amount(100), odds: odds(10_100) };
  desk.accept({ type: "placeBet", actor, key: `bet-${gameId}`, accept: "any", ...slip });
}
