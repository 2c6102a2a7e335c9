// `quorumbook approve`: shows the request of another admin, and carries it out.
import { type Approval, readApproval, refusalsIn } from "@quorumbook/client";
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { confirm, type Context, type OnDesk, type PreviewOptions, withPreview } from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { type Compared, comparisonLines, isInDoubt } from "./format-comparison.ts";
import { printable } from "./format-report.ts";
import { type Summary, summaryLines } from "./format-summary.ts";
import { namesOf } from "./names-of.ts";

export function approveCommand(program: Command, onDesk: OnDesk): void {
  onDesk(
    withPreview(program.command("approve"))
      .description("carry out the request of another admin, if two people are required")
      .argument("<approval>", "the text that the other admin's command has printed, or the page's link"),
    approve,
  );
}

async function approve({ desk, output }: Context, given: string, options: PreviewOptions): Promise<void> {
  const text = given.replace(/^https?:[^#]*#/, "");
  const asked = readApproval(text);
  if (asked === null) throw new CommandError("this is not an approval. Check that you copied all of it");
  if (asked.lacksBody)
    throw new CommandError(
      "this approval is for a long file. Repeat the other admin's command with that file and --approval",
    );
  const body = { method: asked.method, path: asked.path, body: asked.body };
  const summary = await desk.ask((commands) =>
    commands.call("POST /api/admin/approvals/preview", { query: {}, body }),
  );
  const words = printable(await describe(desk, asked, summary));
  if (!(await confirm(output, options, { json: { ...asked, summary }, words }))) return;
  const done = await desk.ask((commands) => commands.approve(text));
  if (asked.path.startsWith("/api/admin/payments/reconcile"))
    return reportStatement({ desk, output }, done as Compared, asked.body["accept"] !== undefined);
  const refusals = refusalsIn(done);
  if (refusals.length === 0) return output.answer(done, "Approved and carried out.");
  output.answer(
    done,
    printable(["Approved, but the book has refused this:", ...refusals.map((one) => `  ${one}`)]),
  );
  const { length } = (done as { readonly items: readonly unknown[] }).items;
  throw new CommandError(
    `${refusals.length} of ${length} items refused. They no longer wait for approval, so ask for them again`,
  );
}

/** As `quorumbook reconcile` reports it. */
function reportStatement(
  { desk, output }: Pick<Context, "desk" | "output">,
  done: Compared,
  isAccepted: boolean,
): void {
  const isLeft = isInDoubt(done) && !isAccepted;
  const lines = [
    isLeft ? "Approved, but not all of it could be carried out." : "Approved and carried out.",
    ...(isAccepted && done.differences.length === 0 ? [] : comparisonLines(desk, done, false)),
    ...(done.hold === null ? [] : [done.hold]),
  ];
  output.answer(done, lines.join("\n"));
  if (isLeft)
    throw new CommandError(
      "deal with what is listed above, and run quorumbook reconcile again",
      exitCodes.incomplete,
    );
}

async function describe(desk: Desk, approval: Approval, summary: Summary): Promise<string[]> {
  const { by, byKey, why, body, previewHashes } = approval;
  const nameOf = await namesOf(desk, [{ userId: by }]);
  const bound =
    previewHashes ?? ((body["results"] ?? [body]) as Approval["body"][]).map((each) => each["previewHash"]);
  const hasChanged = summary.previewHashes?.some((hash, place) => hash !== null && hash !== bound[place]);
  return [
    `${nameOf(by)}${byKey ? `, by the key ${byKey.id} "${byKey.name}",` : ""} asks: ${approval.method} ${approval.path}`,
    ...(why === undefined ? [] : [why]),
    ...(await summaryLines(desk, summary)),
    ...(hasChanged
      ? ["The request was not made for this preview: the book has changed since. Ask for a new one."]
      : []),
  ];
}
