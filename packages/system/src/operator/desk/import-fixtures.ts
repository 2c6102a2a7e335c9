// `quorumbook import`: previews a file of fixtures, then sends it in parts.
import { SPORTS } from "@quorumbook/betting-core";
import {
  type ImportOptions,
  isRefused,
  type Listing,
  OpenQuestion,
  type Preview,
  previewImport,
  readSport,
  type Report,
  type Sport,
} from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import { formatPreview, printable, refusalLines } from "./format-report.ts";
import { type FileFlags, formAdvice, withListing } from "./input-file.ts";
import { askTerminal, askYesOrNo, canAsk } from "../../lib/ask.ts";

type Options = PreviewOptions &
  FileFlags & {
    readonly updatePrices?: true;
    readonly model: boolean;
    readonly ties?: "single" | "legs";
    readonly numberRounds?: true;
    readonly tournamentRounds?: true;
    readonly skipBlindPrices?: true;
  };

export async function importFixtures(context: Context, file: string, options: Options): Promise<void> {
  const { desk, output } = context;
  await withListing(context, file, options, async (listing, remember) => {
    const {
      updatePrices,
      model: pricesFromResults,
      numberRounds,
      tournamentRounds,
      ties,
      overrule,
    } = options;
    const pricesForUnknown = !options.skipBlindPrices;
    const wanted = {
      updatePrices,
      pricesFromResults,
      pricesForUnknown,
      numberRounds,
      tournamentRounds,
      ties,
      overrule,
    };
    const preview =
      canAsk() && !options.yes
        ? await previewAsking(context, file, listing, { ...wanted, sport: "ask" })
        : await previewImport(desk.commands, listing, wanted);
    const keepsPrices = preview.rows.some(({ remarks }) =>
      remarks.some(({ code }) => code === "prices_stay"),
    );
    const words = [
      formatPreview(desk, preview, "prices"),
      ...formAdvice(listing),
      ...(keepsPrices ? ["Add --update-prices to take the file's prices."] : []),
      ...(mayHaveLegs(preview) ? ["If these ties are single matches, add --ties single."] : []),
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

/** Asks a person what the list leaves open, one question at a time. */
async function previewAsking(
  context: Context,
  file: string,
  listing: Listing,
  options: ImportOptions,
): Promise<Preview> {
  const again = (next: Listing, more: ImportOptions = {}) =>
    previewAsking(context, file, next, { ...options, ...more });
  const say = (text: string): void => context.output.progress(printable([`${file}: ${text}.`]));
  let preview: Preview;
  try {
    preview = await previewImport(context.desk.commands, listing, options);
  } catch (error) {
    if (!(error instanceof OpenQuestion)) throw error;
    const { needs, message, suggestion = "" } = error;
    if (needs !== "competition" && (needs !== "sport" || options.sport !== "ask")) throw error;
    say(message);
    if (needs === "sport") return await again(listing, { sport: await askSport(context, suggestion) });
    const competition = await askCompetition(suggestion);
    return await again({ ...listing, matches: listing.matches.map((match) => ({ ...match, competition })) });
  }
  if (!mayHaveLegs(preview)) return preview;
  say("the list does not show whether its cup ties have a second leg");
  return await again(listing, { ties: (await askYesOrNo("Are they single matches?")) ? "single" : "legs" });
}

function mayHaveLegs({ rows }: Report): boolean {
  return rows.some(({ remarks }) => remarks.some(({ code }) => code === "may_be_leg"));
}

async function askCompetition(likely: string): Promise<string> {
  for (;;) {
    const answer = await askTerminal(printable([`Are these matches part of ${likely}? [y/n] `]));
    if (/^y(es)?$/i.test(answer)) return likely;
    if (/^no?$/i.test(answer)) return (await askTerminal("Which competition is it? [Matches] ")) || "Matches";
  }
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
