// `quorumbook score` and `scores`: one preview of all results, one confirmation, then one log entry a fixture.
import {
  type Listing,
  previewResults,
  type Report,
  type Result,
  resultOf,
  type Score,
} from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { confirm, type Context, type PreviewOptions } from "./desk-command.ts";
import { formatPreview, printable, refusalInWords } from "./format-report.ts";
import { type FileFlags, formAdvice, withBookErrors, withListing } from "./input-file.ts";

type Options = PreviewOptions & {
  readonly reason?: string;
  readonly publicReason?: string;
  readonly regularTime?: true;
};
type Typed = Partial<
  Pick<Result, "state" | "halfTime" | "order" | "sets" | "winner" | "confirmed" | "shortened">
> & {
  readonly overtime?: Score;
};

/** A line of progress follows so many results. */
const PROGRESS_EVERY = 50;

export async function enterScore(
  context: Context,
  ref: string,
  score: Score | undefined,
  options: Options & Typed,
): Promise<void> {
  const result = resultOf({ ...options, score, scoreAfterOvertime: options.overtime });
  if (result === undefined)
    throw new CommandError("give a score, --half-time, --order or --state, or name the --winner");
  const { confirmed, shortened } = options;
  const matches = [{ place: "", ref, participants: [], result: { ...result, confirmed, shortened } }];
  await withBookErrors(
    settle(context, { format: "", origin: "own", matches, hasHalfTime: true, notes: [] }, options),
  );
}

export async function enterScores(
  context: Context,
  file: string,
  options: Options & FileFlags,
): Promise<void> {
  await withListing(context, file, options, (listing, remember) =>
    settle(context, listing, options, remember),
  );
}

/** A fixture that is refused stops no other. Entering the same results again changes nothing. */
async function settle(
  { desk, output }: Context,
  listing: Listing,
  options: Options,
  remember?: () => void,
): Promise<void> {
  const isTyped = listing.format === "";
  const preview = await previewResults(desk.commands, listing, { ...options, isTyped });
  const shown = formatPreview(desk, isTyped ? { ...preview, notes: [] } : preview, "result");
  const words = [shown, ...formAdvice(listing), preview.summary].join("\n");
  // A person who confirms a difference decides it for the book.
  const asks = process.stdin.isTTY && !options.yes;
  let report: Report = preview;
  if (preview.items.length === 0 && !(asks && preview.rows.some(({ canOverrule }) => canOverrule))) {
    if (!isTyped) output.answer(preview, words);
  } else if (await confirm(output, options, { json: preview, words })) {
    remember?.();
    const onProgress = (done: number, total: number): void => {
      if (done % PROGRESS_EVERY === 0) output.progress(`${done} of ${total} matches done`);
    };
    report = await preview.apply({
      reason: options.reason,
      publicReason: options.publicReason,
      onProgress,
      isReviewed: !options.yes,
    });
    output.answer(report, report.summary.replace("Results:", "Results recorded:"));
  }
  const refusals = report.rows.flatMap(({ place, ref, name, remarks }) =>
    remarks
      .filter(({ isRefusal }) => isRefusal)
      .map((remark) => {
        const where = remark.problem === undefined ? (remark.place ?? place) : "";
        return `${[where, ref || name].filter(Boolean).join(", ")}: ${refusalInWords(remark)}`;
      }),
  );
  if (refusals.length > 0) throw new CommandError(printable(refusals));
  if (report.items.length === 0 && report.rows.some(({ remarks }) => remarks[0]?.code === "not_offered")) {
    const isOpen = report.rows.some(({ remarks }) => remarks[0]?.code === "no_result");
    const which = isOpen ? "the matches that have a result in this file" : "these matches";
    throw new CommandError(`the book has none of ${which}. "quorumbook fixtures" lists those that it has`);
  }
}
