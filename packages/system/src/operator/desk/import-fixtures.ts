// `quorumbook import`: previews a file of fixtures, then sends it in parts.
import { SPORTS } from "@quorumbook/betting-core";
import {
  type ImportOptions,
  isRefused,
  OpenQuestion,
  previewImport,
  readSport,
  type Report,
  type Sport,
} from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import { formatPreview, printable, refusalLines } from "./format-report.ts";
import { type FileFlags, formAdvice, withListing } from "./input-file.ts";
import { askTerminal } from "../../lib/ask.ts";

type Options = PreviewOptions &
  FileFlags & {
    readonly updatePrices?: true;
    readonly model: boolean;
    readonly numberRounds?: true;
    readonly tournamentRounds?: true;
    readonly skipBlindPrices?: true;
  };

export async function importFixtures(context: Context, file: string, options: Options): Promise<void> {
  const { desk, output } = context;
  await withListing(context, file, options, async (listing, remember) => {
    const { updatePrices, model: pricesFromResults, numberRounds, tournamentRounds } = options;
    const pricesForUnknown = !options.skipBlindPrices;
    const previewAs = (sport: ImportOptions["sport"]) =>
      previewImport(desk.commands, listing, {
        updatePrices,
        pricesFromResults,
        pricesForUnknown,
        numberRounds,
        tournamentRounds,
        sport,
        overrule: options.overrule,
      });
    const canAsk = process.stdin.isTTY && !options.yes;
    const preview = await previewAs(canAsk ? "ask" : undefined).catch(async (error: unknown) => {
      if (!canAsk || !(error instanceof OpenQuestion) || error.needs !== "sport") throw error;
      output.progress(printable([`${file}: ${error.message}.`]));
      return previewAs(await askSport(context, error.suggestion));
    });
    const keepsPrices = preview.rows.some(({ remarks }) =>
      remarks.some(({ code }) => code === "prices_stay"),
    );
    const words = [
      formatPreview(desk, preview, "prices"),
      ...formAdvice(listing),
      ...(keepsPrices ? ["Add --update-prices to take the file's prices."] : []),
      `Preview: ${preview.summary}`,
    ].join("\n");
    let report: Report = preview;
    if (await confirm(output, options, { json: preview, words })) {
      remember();
      report = await preview.apply({
        isReviewed: !options.yes,
        onProgress: (done, total) => output.progress(`${done} of ${total} fixtures sent`),
      });
      output.answer(report, printable([...refusalLines(report.rows), `Imported: ${report.summary}`]));
    }
    const refused = report.rows.filter(isRefused);
    if (refused.length === 0) return;
    const partly = refused.some(({ result }) => result !== "refused") ? ", wholly or in part" : "";
    const { place = refused[0]?.place, text } = refused[0]?.remarks.find(({ isRefusal }) => isRefusal) ?? {};
    const first = `${place}${listing.fixtures === undefined ? ":" : ""} ${text}`;
    throw new CommandError(
      printable([
        `${refused.length} of ${report.items.length} fixtures refused${partly}. Correct them and import the file again`,
        `${refused.length > 1 ? "The first: " : ""}${first}`,
      ]),
    );
  });
}

async function askSport({ output }: Context, suggestion = ""): Promise<Sport> {
  for (;;) {
    output.progress(`The sports are ${SPORTS.join(", ")}.`);
    const sport = readSport(
      (await askTerminal(`Which sport is it? ${suggestion && `[${suggestion}] `}`)) || suggestion,
    );
    if (sport !== undefined) return sport;
  }
}
