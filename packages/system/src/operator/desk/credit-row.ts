// `quorumbook reconcile FILE --credit ROW`: a person credits a transfer that the statement has left to them.
import type { RouteAnswer } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import { earlierLines } from "./format-comparison.ts";
import { printable } from "./format-report.ts";

/** It is `payment enter` under the row's reference, so it has the same guards, and credits a row once. */
export async function creditRow(
  { desk, output }: Context,
  { differences }: RouteAnswer<"POST /api/admin/payments/reconcile">,
  number: number,
  options: PreviewOptions & { readonly sameAs?: number },
): Promise<void> {
  const row = differences.find((each) => each.row === number);
  if (row === undefined)
    return output.answer(
      { changed: false },
      `Nothing was credited: row ${number} is booked already, or is no customer's transfer.`,
    );
  const {
    userId,
    amount,
    reference,
    earlier,
    confirms,
    detail = "It needs no person, so run this without --credit.",
  } = row;
  if (earlier === undefined || userId === undefined || amount === undefined)
    throw new CommandError(printable([`row ${number} cannot be credited in this way. ${detail}`]));
  const { sameAs: id } = options;
  if (id !== undefined) {
    if (!earlier.some(({ paymentId }) => paymentId === id))
      throw new CommandError(
        printable([`payment ${id} cannot be the transfer of row ${number}.`, ...earlierLines(desk, row)]),
      );
    const asked = `Row ${number} counts as the transfer of payment ${id}, and can then credit nothing.`;
    if (!(await confirm(output, options, { json: row, words: asked }))) return;
    const request = { params: { id }, body: { amount, reference, sameTransfer: true } } as const;
    const matched = await desk.ask((commands, key) =>
      commands.call("POST /api/admin/payments/:id/confirm", request, key),
    );
    return output.answer(matched, `Matched to payment ${id}. Nothing was credited.`);
  }
  const words = printable([
    `Row ${number} credits ${desk.money(amount)} to customer id:${userId}${confirms ? `, and confirms their deposit ${confirms}` : ""}. ${detail}`,
    ...earlierLines(desk, row),
  ]);
  if (!(await confirm(output, options, { json: row, words }))) return;
  const body = {
    userId,
    kind: "deposit",
    amount,
    reference,
    ...(confirms ? { paymentId: confirms } : { asNew: true as const }),
  } as const;
  const done = await desk.ask((commands, key) => commands.call("POST /api/admin/payments", { body }, key));
  output.answer(done, `Credited as payment ${done.payment.id}. Balance: ${desk.money(done.balance)}.`);
}
