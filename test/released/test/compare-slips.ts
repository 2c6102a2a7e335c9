// Gives the previous release and today's book the same commands, each with a slip in one field.
import * as core from "@quorumbook/betting-core";
import { expect } from "vitest";
import { stride } from "@quorumbook/test-support/budget";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import type { RecordedBook } from "../books.ts";
import { releasedLibrary, storedText } from "../releases.ts";
import { type Library, type Sample, samplesOf, slipsOf } from "../slips.ts";

const FAILS = "fails";

/** Lists the slips that the release answered, and that get another answer today. */
export async function slipsAnsweredDifferently(): Promise<string[]> {
  const released = await releasedLibrary<Library>("betting-core");
  const samples = samplesOf(released, shortBooks()).filter((_, at) => at % stride(11) === 0);
  expect(samples.length).toBeGreaterThan(45 / stride(11));
  return samples.flatMap((sample) =>
    slipsOf(sample).flatMap(([slip, command]) => {
      const name = `${sample.name} ${slip}`;
      const before = answerOf(released, sample, command);
      const now = before === FAILS ? FAILS : answerOf(core, sample, command);
      return now === before ? [] : [`${name}: was ${before}, is ${now}`];
    }),
  );
}

function shortBooks(): RecordedBook[] {
  return (JSON.parse(storedText(PREVIOUS_RELEASE, "books.json.br")) as RecordedBook[])
    .filter(({ log }) => log.length < 40)
    .filter((_, at) => at % stride(17) === 0);
}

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
