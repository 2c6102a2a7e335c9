// Asks once what the rows of a bank's statement mean, and remembers that for its layout.
import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import type { RouteAnswer, RouteRequest } from "@quorumbook/client";
import { configFolder, readDisposable, writeDisposableSync } from "@quorumbook/raft-store/platform";
import { incomingOf, type KnownLayout, layoutKey, withLayout } from "@quorumbook/sources";
import { type Context, type PreviewOptions } from "./desk-command.ts";
import { printable } from "./format-report.ts";
import { askTerminal } from "../../lib/ask.ts";

type Body = RouteRequest<"POST /api/admin/payments/reconcile">["body"];
type Compared = RouteAnswer<"POST /api/admin/payments/reconcile">;

export interface BankOptions extends PreviewOptions {
  readonly incoming?: string[];
  readonly bank?: true;
  readonly remembered?: true;
  readonly forget?: true;
}

/** Adds the answers to a request. A script neither reads nor writes remembered ones, unless it asks to. */
export async function withBankAnswers(
  context: Context,
  given: Body,
  options: BankOptions,
  preview: (body: Body) => Promise<Compared>,
): Promise<Body> {
  const { bank, incoming = bank && [], remembered, forget, yes } = options;
  const body = { ...given, ...(incoming && { incoming }) };
  const mayAsk = process.stdin.isTTY && !yes;
  if (!mayAsk && !remembered && !forget) return body;

  // With `meanings`, a preview lists the columns even of a file that it cannot read.
  const first = await preview({ meanings: {}, ...body });
  const key = layoutKey(first);
  if (forget) {
    remember(context, { key, kinds: {} });
    context.output.progress("The answers for this layout are forgotten.");
  }
  const known = forget ? undefined : knownLayouts(context).find((layout) => layout.key === key);
  // After a restore, remembered answers must not change a file that the strict reading understands.
  if (first.file?.kinds === undefined && (known === undefined || first.restore?.comparedAt === null))
    return body;

  const meanings = body.meanings ?? known?.meanings ?? {};
  const kinds = { ...known?.kinds, ...Object.fromEntries(incoming?.map((id) => [id, true]) ?? []) };
  const answered = (): Body => ({ ...body, meanings, incoming: incomingOf(kinds) });
  const { file } = known === undefined ? first : await preview(answered());
  if (known !== undefined)
    context.output.progress("Using your remembered answers for this layout. --forget drops them.");
  for (const { id, row, rows, example } of mayAsk ? (file?.kinds ?? []) : []) {
    if (id in kinds) continue;
    context.output.progress(printable([`Rows like row ${row}, ${rows} in all: ${example}`]));
    const typed = await askTerminal(
      "Is that money that came in and is booked, and no refund or return? [y/n, Enter to skip] ",
    );
    if (/^(y(es)?|no?)$/i.test(typed)) kinds[id] = /^y/i.test(typed);
  }
  if ((mayAsk || remembered) && Object.keys(kinds).length > 0) remember(context, { key, kinds, meanings });
  return answered();
}

function fileOf({ env }: Context): string | undefined {
  const config = configFolder(env);
  return config && join(config, "quorumbook", "bank-layouts.json");
}

/** A missing or damaged list is empty, so the questions come again. */
function knownLayouts(context: Context): KnownLayout[] {
  try {
    return (readDisposable<KnownLayout[]>(fileOf(context) ?? "") ?? []).filter(
      ({ key }) => typeof key === "string",
    );
  } catch {
    return [];
  }
}

function remember(context: Context, layout: KnownLayout): void {
  try {
    const file = fileOf(context);
    if (file === undefined) throw new Error("set HOME or XDG_CONFIG_HOME");
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeDisposableSync(file, JSON.stringify(withLayout(knownLayouts(context), layout), undefined, 2));
  } catch (error) {
    context.output.progress(
      `The remembered answers cannot be changed: ${error instanceof Error ? error.message : ""}`,
    );
  }
}
