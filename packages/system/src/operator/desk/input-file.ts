// The file of `import` and `scores`: its options, and refusals that name it.
import { createReadStream } from "node:fs";
import { basename } from "node:path";
import { buffer } from "node:stream/consumers";
import { type Command, InvalidArgumentError, Option } from "commander";
import { SPORTS } from "@quorumbook/betting-core";
import {
  BookError,
  COLUMN_MEANINGS,
  EncodingError,
  FILE_BYTES_MAX,
  InputError,
  type Listing,
  OpenQuestion,
  readSourceFile,
  type Sport,
  UnclearForm,
} from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { refusalOf } from "../online/refused.ts";
import type { Context } from "./desk-command.ts";
import { printable } from "./format-report.ts";
import { readKnownForms, rememberForm } from "./known-forms.ts";

export interface FileFlags {
  readonly encoding?: string;
  readonly zone?: string;
  readonly dates?: "dmy" | "mdy";
  readonly competition?: string;
  readonly sport?: Sport;
  readonly team?: string;
  readonly column?: Readonly<Record<string, string>>;
  readonly title?: readonly string[];
  readonly forget?: true;
  readonly overrule?: readonly string[];
}

const ENCODING_ADVICE = {
  name: "Or name its encoding, such as --encoding windows-1252 for Excel's plain CSV in western countries",
  nameOther: "Or name another encoding with --encoding",
  dropName: "Leave --encoding out. If a script needs that option for other files, save those as UTF-8 too",
  nameUtf8: "Its XML declaration is wrong, so pass --encoding utf-8",
};

const ADVICE = {
  zone: "Name it with --zone, such as --zone Europe/London or --zone UTC",
  dateOrder: "Add --dates dmy or --dates mdy",
  sport: `Name it with --sport: ${SPORTS.join(", ")}`,
  competition: "Name it with --competition. For matches outside any competition, pass --competition Matches",
  team: 'Name the team with --team, such as --team "North End"',
  columns: 'Say what a column holds with --column, such as --column "Hosts=home" --column "#3=away"',
  titles: 'Give the pattern of its titles with --title, such as --title "{competition}: {home} - {away}"',
};

export const ENCODING_FLAG = [
  "--encoding <name>",
  "of a text file that is not UTF-8, such as windows-1252",
] as const;

export function withFileFlags(command: Command): Command {
  return command
    .option(...ENCODING_FLAG)
    .option("--zone <zone>", "the zone of times that name none, such as Europe/London")
    .addOption(
      new Option("--dates <order>", "the order in a date such as 01/02/2027").choices(["dmy", "mdy"]),
    )
    .addOption(new Option("--sport <sport>", "the sport of matches that name none").choices(SPORTS))
    .option("--team <name>", "whose matches these are, in a sheet that lists only the opponents")
    .option(
      "--column <title=meaning>",
      `what a sheet's column holds: ${COLUMN_MEANINGS.join(", ")}`,
      readColumn,
    )
    .option(
      "--title <pattern>",
      'where a calendar\'s titles have the sides, such as "{competition}: {home} - {away}"',
      (text, earlier: string[] | undefined) => [...(earlier ?? []), text],
    )
    .option("--forget", "drop what --column and --title have said about earlier files of this form");
}

export function withOverrule(command: Command): Command {
  return command.option(
    "--overrule <ref>",
    'take the start or result of the file for a fixture that would keep its own, or for "all"; may be repeated',
    (text, earlier: string[] | undefined) => [...(earlier ?? []), text],
  );
}

function readColumn(text: string, earlier: FileFlags["column"]): FileFlags["column"] {
  const at = text.lastIndexOf("=");
  if (at < 1) throw new InvalidArgumentError("Must be a title and its meaning, such as Hosts=home.");
  return { ...earlier, [text.slice(0, at).trim()]: text.slice(at + 1) };
}

/** How to go on, if the file has columns or titles that are not understood. */
export function formAdvice({ form, notes }: Listing): string[] {
  if (notes.some((note) => note.startsWith("These columns are not read"))) return [`${ADVICE.columns}.`];
  return form?.examples && notes.some((note) => note.startsWith("Events that")) ? [`${ADVICE.titles}.`] : [];
}

/**
 * Reads a file as its source publishes it, and works with it. Errors in the file name it.
 *
 * @param work calls `remember` once the user has accepted the preview
 */
export async function withListing(
  context: Context,
  file: string,
  { zone, dates, competition, sport, team, column, title, forget, encoding }: FileFlags,
  work: (listing: Listing, remember: () => void) => Promise<void>,
): Promise<void> {
  await withBytes(file, async (bytes) => {
    const options = { name: basename(file), zone, overrideZone: true, dateOrder: dates, competition, sport };
    const knownForms = forget ? [] : readKnownForms(context.env);
    const listing = await readSourceFile(bytes, {
      ...options,
      encoding,
      team,
      columns: column,
      titles: title,
      knownForms,
    });
    const remember = (): void => {
      if (listing.form && (column ?? title ?? forget)) rememberForm(context, listing.form);
    };
    await work(listing, remember);
  });
}

/** Reads a file, and works with its bytes. Errors in the file name it. */
export async function withBytes(file: string, work: (bytes: Uint8Array) => Promise<void>): Promise<void> {
  try {
    // One byte more than a file may have is enough to refuse it.
    await withBookErrors(work(await buffer(createReadStream(file, { end: FILE_BYTES_MAX }))));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const message = [`${file}: ${error.message}`, ...adviceOn(error)].join(". ");
    throw new CommandError(printable([message]), undefined, { cause: error });
  }
}

export function adviceOn(error: InputError): string[] {
  if (error instanceof EncodingError) return error.remedy ? [ENCODING_ADVICE[error.remedy]] : [];
  if (error instanceof UnclearForm) return [error.form.header ? ADVICE.columns : ADVICE.titles];
  return error instanceof OpenQuestion ? [ADVICE[error.needs]] : [];
}

export async function withBookErrors(work: Promise<void>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof BookError)) throw error;
    if (error.problem.status >= 400 && error.problem.status < 500) throw refusalOf(error.problem);
    throw new CommandError(`${error.message}. The work may be done in part. It is safe to retry the command`);
  }
}
