// The file of `import` and `scores`: its options, and refusals that name it.
import { createReadStream } from "node:fs";
import { basename } from "node:path";
import { buffer } from "node:stream/consumers";
import { type Command, Option } from "commander";
import {
  BookError,
  FILE_BYTES_MAX,
  InputError,
  type Listing,
  OpenQuestion,
  readSourceFile,
  type Sport,
} from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { refusalOf } from "../online/refused.ts";

export interface FileFlags {
  readonly zone?: string;
  readonly dates?: "dmy" | "mdy";
  readonly competition?: string;
  readonly sport?: Sport;
}

const ADVICE = {
  zone: "Name it with --zone, such as --zone Europe/London or --zone UTC",
  dateOrder: "Add --dates dmy or --dates mdy",
};

export function withFileFlags(command: Command): Command {
  return command
    .option("--zone <zone>", "the zone of times that name none, such as Europe/London")
    .addOption(
      new Option("--dates <order>", "the order in a date such as 01/02/2027").choices(["dmy", "mdy"]),
    );
}

/** Reads a file as its source publishes it, and works with it. Errors in the file name it. */
export async function withListing(
  file: string,
  { zone, dates, competition, sport }: FileFlags,
  work: (listing: Listing) => Promise<void>,
): Promise<void> {
  try {
    // One byte more than a file may have is enough to refuse it.
    const bytes = await buffer(createReadStream(file, { end: FILE_BYTES_MAX }));
    const options = { name: basename(file), zone, overrideZone: true, dateOrder: dates, competition, sport };
    await withBookErrors(work(await readSourceFile(bytes, options)));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const advice = error instanceof OpenQuestion ? `. ${ADVICE[error.needs]}` : "";
    throw new CommandError(`${file}: ${error.message}${advice}`, undefined, { cause: error });
  }
}

export async function withBookErrors(work: Promise<void>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!(error instanceof BookError)) throw error;
    if (error.problem.status >= 400 && error.problem.status < 500) throw refusalOf(error.problem);
    throw new CommandError(
      `${error.message}. The work may be done in part. It is safe to repeat the command`,
    );
  }
}
