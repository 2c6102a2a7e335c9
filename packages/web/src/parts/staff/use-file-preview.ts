// What a file would do to the book. The readers are large, so they are loaded with the first file.
import type { Answer, Problem } from "@quorumbook/client";
import type {
  FileForm,
  FormAnswers,
  ImportChoices,
  ImportOptions,
  KnownForm,
  Listing,
  Preview,
  Report,
  SourceOptions,
  Sport,
} from "@quorumbook/sources";
import { useEffect, useState } from "preact/hooks";
import { SafeStorage } from "../../api/storage.ts";
import { commands, rules } from "../../page/client.ts";
import { ownZone } from "../../input/own-zone.ts";
import { ENCODING_ADVICE, NEEDS_ENCODING } from "./encoding-choice.tsx";
import { usePreview } from "./use-preview.ts";

export interface FileInput extends FormAnswers, SourceOptions {
  readonly kind: "import" | "results";
  readonly content: Uint8Array | string;
  readonly name?: string | undefined;
  readonly encoding?: string | undefined;
  readonly dateOrder?: "dmy" | "mdy" | undefined;
  /** Of the competitions whose sport neither the file nor the book knows. */
  readonly sport?: Sport | undefined;
  readonly team?: string;
  /** Of a file that names none, or that has the book's matches under another name. */
  readonly competition?: string | undefined;
  readonly updatePrices?: boolean;
  readonly numberRounds?: boolean;
  readonly tournamentRounds?: boolean;
  readonly pricesForUnknown?: boolean;
  readonly ties?: ImportOptions["ties"];
  /** An import takes the file's results too. */
  readonly takesResults?: boolean;
  /** The file's scores are those of regular time. */
  readonly regularTime?: boolean;
}

/** The code of the problem if the file leaves open whether the day or the month comes first. */
export const NEEDS_DATE_ORDER = "dateOrder";

const knownForms = new SafeStorage(() => localStorage).list<KnownForm>("quorumbook.fileForms");

/** How a file is read, and what else its columns could hold. */
export interface Reading {
  readonly form: FileForm;
  readonly meanings: readonly string[];
  readonly isUnclear: boolean;
}

/** What the admin may decide about this file's matches. */
export interface Choices extends Partial<ImportChoices> {
  readonly competition?: boolean;
  /** The file has results that the book lacks, or that differ from its own. */
  readonly results?: boolean;
  /** The preview takes this sport until the admin names another. */
  readonly likelySport?: Sport;
  /** The file names no competition, and its teams play in this one. */
  readonly likelyCompetition?: string | undefined;
}

/** @param input is compared by identity; null while there is no file */
export function useFilePreview(input: FileInput | null) {
  // It outlives the preview, so that the questions stay in place while an answer is tried.
  const [reading, setReading] = useState<Reading>();
  const [choices, setChoices] = useState<Choices>({});
  useEffect(() => {
    setReading(undefined);
    setChoices({});
  }, [input?.content]);
  const offer = (more: Choices): void => setChoices((earlier) => ({ ...earlier, ...more }));
  const preview = usePreview(input, input && (() => answerOf(() => previewOf(input, setReading, offer))));
  return { ...preview, reading, choices };
}

/** This browser then reads the next file of the same form in the same way. */
export async function rememberForm(form: FileForm): Promise<void> {
  const { withForm } = await import("@quorumbook/sources");
  knownForms.save(withForm(knownForms.load(), form));
}

export function applyPreview(
  preview: Preview,
  options: Parameters<Preview["apply"]>[0],
): Promise<Answer<Report>> {
  return answerOf(() => preview.apply(options));
}

async function previewOf(
  input: FileInput,
  onRead: (reading: Reading) => void,
  onChoices: (choices: Choices) => void,
): Promise<Preview> {
  const {
    kind,
    content,
    competition,
    updatePrices,
    numberRounds,
    tournamentRounds,
    pricesForUnknown,
    ties,
    regularTime,
    takesResults,
    overrule,
    isTyped,
    sport = "ask",
    ...answers
  } = input;
  const {
    COLUMN_MEANINGS: meanings,
    OpenQuestion,
    readSourceFile,
    previewImport,
    previewResults,
    UnclearForm,
    withResults,
  } = await import("@quorumbook/sources");
  const options = { ...answers, zone: ownZone(), knownForms: knownForms.load() };
  const file = await readSourceFile(content, options).catch((error: unknown) => {
    if (error instanceof UnclearForm) onRead({ form: error.form, meanings, isUnclear: true });
    throw error;
  });
  if (file.form) onRead({ form: file.form, meanings, isUnclear: file.resultQuestion !== undefined });
  if (kind === "results") return await previewResults(commands, file, { regularTime, overrule });
  const wanted = {
    updatePrices,
    numberRounds,
    tournamentRounds,
    pricesForUnknown,
    ties,
    onChoices,
    overrule,
    isTyped,
  };
  const isRealMoney = rules.value?.payments === "cashier" || rules.value?.hadCashier === true;
  const previewOfMatches = (listing: Listing): Promise<Preview> =>
    previewImport(commands, listing, { ...wanted, sport }).catch((error: unknown) => {
      if (!(error instanceof OpenQuestion)) throw error;
      if (error.needs === "competition") onChoices({ likelyCompetition: error.suggestion });
      if (error.needs !== "sport" || error.suggestion !== "football" || isRealMoney) throw error;
      onChoices({ likelySport: "football" });
      return previewImport(commands, listing, { ...wanted, sport: "football" });
    });
  const previewOfListing = async (listing: Listing): Promise<Preview> => {
    const matches = await previewOfMatches(listing);
    const hasResults = listing.resultQuestion === undefined && listing.matches.some(({ result }) => result);
    if (takesResults !== true || !hasResults) return matches;
    const both = await withResults(matches, () =>
      previewResults(commands, listing, { regularTime, overrule }),
    );
    if (both) onChoices({ results: true });
    return both ?? matches;
  };
  const titles = new Set(file.matches.map((match) => match.competition ?? file.competition));
  if (file.origin === "own" || titles.size !== 1) return await previewOfListing(file);
  // A name that was typed for an earlier file must not replace one that the book accepts.
  const asNamed = titles.has(undefined) ? undefined : await previewOfListing(file);
  if (asNamed && !hasUnknownCompetition(asNamed)) return asNamed;
  onChoices({ competition: true });
  if (!competition) return asNamed ?? (await previewOfListing(file));
  return await previewOfListing(await readSourceFile(content, { ...options, competition }));
}

/** Whether the book has some of these matches in a competition of another name. */
export function hasUnknownCompetition({ rows }: Report): boolean {
  return rows.some(({ remarks }) => remarks.some(({ code }) => code === "competition_unknown"));
}

/** Turns what the readers throw into a refusal. */
export async function answerOf<Value>(work: () => Promise<Value>): Promise<Answer<Value>> {
  const refusal = (problem: Problem) => ({ ok: false, problem }) as const;
  const sources = await import("@quorumbook/sources").catch(() => undefined);
  if (!sources) return refusal({ code: "network_failed", status: 0, detail: "", facts: {} });
  try {
    return { ok: true, value: await work(), index: 0 };
  } catch (error) {
    if (error instanceof sources.BookError) return refusal(error.problem);
    if (!(error instanceof sources.InputError)) throw error;
    if (error instanceof sources.EncodingError && error.remedy)
      return refusal({
        code: NEEDS_ENCODING,
        status: 400,
        detail: sentence(error.message + ENCODING_ADVICE[error.remedy]),
        facts: {},
      });
    const code = error instanceof sources.OpenQuestion ? error.needs : "unreadable";
    return refusal({ code, status: 400, detail: sentence(error.message), facts: {} });
  }
}

/** The readers write for the terminal, where a message follows the name of its file. */
export function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1) + (/[.?]$/.test(text) ? "" : ".");
}
