// Statements of a payment provider. Each has the deposit that the book knows, and payments that it has lost.

import type { Site } from "./site.ts";
import { json, type Uses } from "./use.ts";

interface Compared {
  readonly agreeing: number;
  readonly differences: readonly { reference: string; kind?: string; amount?: number; verdict: string }[];
}

async function annsId(site: Site): Promise<string> {
  const { items } = await site.call<{ items: { userId: string }[] }>("GET /api/admin/payments", site.admin);
  return items[0]?.userId ?? "";
}

/** Reconciles a file in which `ANN` stands for her id. None shows that it covers the lost time, so only its reading is compared. */
function reconciles(rows: readonly string[], ...options: string[]) {
  return async (site: Site) => {
    const file = site.write("statement.csv", `${rows.join("\n")}\n`.replaceAll("ANN", await annsId(site)));
    const { agreeing, differences } = await json<Compared>(
      site,
      "reconcile",
      file,
      "--keep-held",
      ...options,
    );
    return {
      agreeing,
      differences: differences.map(({ reference, kind, amount, verdict }) => ({
        reference,
        kind,
        amount,
        verdict,
      })),
    };
  };
}

export const STATEMENTS: Uses = {
  "a statement with types, states and a fee": reconciles(
    [
      "Date,Reference,Type,Status,Amount,Currency,Customer",
      "2027-08-14,in-1,deposit,paid,200.00,GBP,ANN",
      "2027-08-14,in-2,deposit,paid,31.50,GBP,ANN",
      "2027-08-14,out-1,payout,paid,-12.00,GBP,ANN",
      "2027-08-14,fee-1,fee,paid,-0.30,GBP,",
    ],
    "--dry-run",
  ),
  "a bank's statement with credit and debit, and decimal commas": reconciles(
    [
      "Datum;Referenz;Haben;Soll;Kunde;Verwendungszweck",
      "14.08.2027;in-1;200,00;;ANN;Einzahlung Ann",
      "15.08.2027;in-3;1.250,00;;ANN;Danke",
    ],
    "--dry-run",
  ),
  "a statement in cents, whose columns are named": reconciles(
    ["Code,Kind,Total,Who", "in-1,deposit,20000,ANN", "in-4,deposit,725,ANN"],

    "--column",
    "reference=Code",
    "--column",
    "amount=Total",
    "--column",
    "customer=Who",
    "--units",
    "minor",
    "--dry-run",
  ),
  "a statement with fees and net amounts in columns": reconciles(
    [
      "id,Type,Created,Gross,Fee,Net,Customer",
      "in-1,charge,2027-08-14 10:00,200.00,3.10,196.90,ANN",
      "in-5,charge,2027-08-14 11:00,40.00,0.80,39.20,ANN",
    ],
    "--dry-run",
  ),
  "a statement that says how the customer paid": reconciles(
    [
      "Reference,Type,Amount,Customer,Payment method,Card brand",
      "in-1,deposit,200.00,ANN,card,Visa",
      "in-6,deposit,15.00,ANN,bank,",
    ],
    "--dry-run",
  ),
  "a script enters a lost deposit without a question": reconciles([
    "Reference,Type,Amount,userId",
    "in-1,deposit,200.00,ANN",
    "in-7,deposit,8.00,ANN",
  ]),
};
