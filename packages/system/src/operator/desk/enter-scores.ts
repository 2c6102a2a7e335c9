// `quorumbook score` and `scores`: one preview of all results, one confirmation, then one log entry a fixture.
import type { Facts, FactsPreview, FactsRecorded, Fixture } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { Refused } from "../online/api.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { findFixture } from "./find-fixture.ts";
import { readInputFile } from "./input-file.ts";
import { factsOf, readScores, type Score, type TypedFacts } from "./read-scores.ts";
import { formatFacts } from "./words.ts";

type Options = PreviewOptions & { readonly reason?: string };
type Previewed = FactsPreview & { readonly fixture: Fixture; readonly facts: Facts };

export async function enterScore(
  context: Context,
  ref: string,
  score: number[] | undefined,
  options: Options & TypedFacts,
): Promise<void> {
  const facts = factsOf({ ...options, score });
  if (facts === undefined) throw new CommandError("give a score, --half-time, --order or --state");
  await settle(context, [{ ref, facts }], options);
}

export async function enterScores(context: Context, file: string, options: Options): Promise<void> {
  await settle(context, await readInputFile(file, readScores), options);
}

/** A fixture that is refused stops no other. Entering the same results again changes nothing. */
async function settle({ desk, output }: Context, scores: readonly Score[], options: Options): Promise<void> {
  const refusals: string[] = [];
  const unlessRefused = <Value>(ref: string, answer: Promise<Value>): Promise<Value | undefined> =>
    answer.catch((error: unknown) => {
      if (!(error instanceof Refused) || error.code === "unauthenticated") throw error;
      refusals.push(`${ref}: ${error.message}`);
      return undefined;
    });

  const previews: Previewed[] = [];
  for (const { ref, facts } of scores) {
    const fixture = await findFixture(desk, ref);
    if (facts === undefined) output.progress(`${ref}: skipped, because it has no result`);
    const preview =
      facts &&
      (await unlessRefused(
        ref,
        desk.ask((commands) => commands.previewFacts(fixture.id, facts)),
      ));
    if (preview) previews.push({ ...preview, fixture, facts });
  }

  const words = [formatPreview(desk, previews), ...refusals].join("\n");
  if (previews.length > 0 && (await confirm(output, options, { json: { items: previews }, words }))) {
    const items: FactsRecorded[] = [];
    for (const preview of previews) {
      const recorded = await unlessRefused(preview.fixture.ref, record(desk, preview, options));
      if (recorded) items.push(recorded);
    }
    output.answer({ items }, formatTotal(desk, items));
  }
  if (refusals.length > 0) throw new CommandError(refusals.join("\n"));
}

function record(
  desk: Desk,
  { fixture, facts, previewHash }: Previewed,
  { reason }: Options,
): Promise<FactsRecorded> {
  const confirmation = { previewHash, ...(reason !== undefined && { reason }) };
  return desk.ask((commands, key) => commands.recordFacts(fixture.id, facts, confirmation, key));
}

function formatPreview(desk: Desk, previews: readonly Previewed[]): string {
  return table([
    ["ref", "fixture", "result", "markets", "paid", "house"],
    ...previews.map(({ fixture, facts, markets, paid, bookResult }) => [
      fixture.ref,
      fixture.name,
      formatFacts(facts),
      formatChanges(markets),
      desk.money(paid),
      desk.money(bookResult),
    ]),
  ]);
}

function formatTotal(desk: Desk, items: readonly FactsRecorded[]): string {
  const total = (field: "paid" | "bookResult") =>
    desk.money(items.reduce((sum, item) => sum + item[field], 0));
  const markets = formatChanges(items.flatMap((item) => item.markets));
  return `Results recorded: ${items.length}. Markets: ${markets}. Paid: ${total("paid")}. House: ${total("bookResult")}.`;
}

function formatChanges(markets: FactsPreview["markets"]): string {
  const groups = [...Map.groupBy(markets, ({ change }) => change)];
  return groups.map(([change, { length }]) => `${length} ${change}`).join(", ") || "none";
}
