// What a file would do to the book. The readers are large, so they are loaded with the first file.
import type { Answer, Problem } from "@quorumbook/client";
import type { FileForm, FormAnswers, KnownForm, Preview, Report, Sport } from "@quorumbook/sources";
import { useEffect, useState } from "preact/hooks";
import { SafeStorage } from "../../api/storage.ts";
import { commands } from "../../client.ts";
import { ownZone } from "../../input/own-zone.ts";
import { usePreview } from "../staff/use-preview.ts";

export interface FileInput extends FormAnswers {
  readonly kind: "import" | "results";
  readonly content: Uint8Array | string;
  readonly name?: string | undefined;
  readonly dateOrder?: "dmy" | "mdy" | undefined;
  /** Of the competitions whose sport neither the file nor the book knows. */
  readonly sport?: Sport | undefined;
  readonly team?: string;
  readonly updatePrices?: boolean;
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

/** @param input is compared by identity; null while there is no file */
export function useFilePreview(input: FileInput | null) {
  // It outlives the preview, so that the questions stay in place while an answer is tried.
  const [reading, setReading] = useState<Reading>();
  useEffect(() => setReading(undefined), [input?.content]);
  return { ...usePreview(input, input && (() => answerOf(() => previewOf(input, setReading)))), reading };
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

async function previewOf(input: FileInput, onRead: (reading: Reading) => void): Promise<Preview> {
  const { kind, content, updatePrices, regularTime, sport = "ask", ...answers } = input;
  const {
    COLUMN_MEANINGS: meanings,
    readSourceFile,
    previewImport,
    previewResults,
    UnclearForm,
  } = await import("@quorumbook/sources");
  const options = { ...answers, zone: ownZone(), knownForms: knownForms.load() };
  const file = await readSourceFile(content, options).catch((error: unknown) => {
    if (error instanceof UnclearForm) onRead({ form: error.form, meanings, isUnclear: true });
    throw error;
  });
  if (file.form) onRead({ form: file.form, meanings, isUnclear: file.resultQuestion !== undefined });
  return kind === "import"
    ? previewImport(commands, file, { updatePrices, sport })
    : previewResults(commands, file, { regularTime });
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
    const code = error instanceof sources.OpenQuestion ? error.needs : "unreadable";
    return refusal({ code, status: 400, detail: sentence(error.message), facts: {} });
  }
}

/** The readers write for the terminal, where a message follows the name of its file. */
export function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1) + (/[.?]$/.test(text) ? "" : ".");
}
