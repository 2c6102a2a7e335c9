// Gives a stored release and today's book the same commands, each with a slip in one field.
import * as core from "@quorumbook/betting-core";
import { expect } from "vitest";
import { stride } from "@quorumbook/test-support/budget";
import type { RecordedBook } from "../released/books.ts";
import { releasedLibrary, releasesWith, storedText } from "../released/releases.ts";
import { type Library, type Sample, samplesOf, slipsOf } from "../released/slips.ts";

const FAILS = "fails";

/** Lists the slips that the release answered, and that get another answer today. */
export async function slipsAnsweredDifferently(release: string): Promise<string[]> {
  const released = await releasedLibrary<Library>(release, "betting-core");
  const samples = samplesOf(released, booksOf(release)).filter((_, at) => at % stride(11) === 0);
  expect(samples.length).toBeGreaterThan(45 / stride(11));
  return samples.flatMap((sample) =>
    slipsOf(sample).flatMap(([slip, command]) => {
      const name = `${sample.name} ${slip}`;
      const before = answerOf(released, sample, command);
      const now = before === FAILS ? FAILS : answerOf(core, sample, command);
      const isCorrected = now !== FAILS && CORRECTED.some((names) => names.test(name));
      return now === before || isCorrected ? [] : [`${name}: was ${before}, is ${now}`];
    }),
  );
}

/** The short books of a release. 0.2.0 has none, and takes those of the next. */
function booksOf(release: string): RecordedBook[] {
  const recorded = releasesWith("books.json.br");
  const text = storedText(recorded.includes(release) ? release : recorded[0]!, "books.json.br");
  return (JSON.parse(text) as RecordedBook[])
    .filter(({ log }) => log.length < 40)
    .filter((_, at) => at % stride(17) === 0);
}

/** The slips that 0.2.0 answered wrongly, or only by chance. Today's book refuses them, or reads them as they were meant. */
const CORRECTED = [
  // It took money that is no positive number.
  /\.(?:amount|stake|openingBankroll|welcomeBalance) (?:missing|null|NaN|negative)$/,
  // It kept a match without a start, and a live score without a phase.
  /\.(?:startsAt|phase) missing$/,
  // It did not find a payment whose id was text.
  /\.paymentId text$/,
  // Without a game, this is a command of a later version.
  /^voidBets\.gameId missing$/,
];

function answerOf(library: Library, sample: Sample, command: core.Command): string {
  const book = sample.bookOf(library);
  try {
    const { outcome } = book.apply(command, sample.entry);
    library.checkBook(book);
    return outcome.status === "rejected" ? outcome.rejection.code : outcome.status;
  } catch {
    return FAILS;
  }
}
