// What a file will do to a book, or has done. The terminal and the page show the same.
import type { Problem } from "@quorumbook/client";
import type { Fault, Match, Result, Score } from "../match.ts";

export interface Remark {
  /** A code of the book's refusals or warnings, or one that `quorumbook import --help` lists. */
  readonly code: string;
  readonly text: string;
  /** Set if something was refused: the match, or one of its markets. */
  readonly isRefusal?: true;
  /** The row and column, if they are more exact than the row's `place`. */
  readonly place?: string | undefined;
  /** The book's own answer. It may have an approval for a second admin. */
  readonly problem?: Problem;
}

export interface PreviewRow {
  /** Where the match stands in the file: `row 2`. */
  readonly place: string;
  readonly ref: string;
  readonly name: string;
  /** The fixture's competition, or the row's if the book has no fixture for it. */
  readonly competition?: string | undefined;
  readonly startsAt?: string | undefined;
  /** The round that the import has numbered for it. */
  readonly round?: string;
  readonly result: "created" | "changed" | "same" | "settled" | "corrected" | "skipped" | "refused";
  /** The prices or the score, in words. */
  readonly detail: string;
  readonly remarks: readonly Remark[];
  /** The largest stake that every outcome of the first market takes at its opening. Amounts are in minor units. */
  readonly stakeMax?: number | undefined;
  readonly paid?: number | undefined;
  readonly takenBack?: number | undefined;
  /** The book keeps a start or a result that differs from the file's, unless a person overrules that. */
  readonly canOverrule?: true;
  /** Nothing changes but its guessed prices. */
  readonly isRepriced?: true;
  /** The house's result. */
  readonly house?: number | undefined;
}

export interface Report<Item = unknown> {
  /** What holds for the whole file: its format, its zone, columns that are not read. */
  readonly notes: readonly string[];
  /** Refusals come first, then rows with remarks, and skipped rows last. */
  readonly rows: readonly PreviewRow[];
  readonly summary: string;
  /** The book's answers, in the order of the file. */
  readonly items: readonly Item[];
}

export interface ApplyOptions {
  /** Required to correct a result. */
  readonly reason?: string | undefined;
  /** What the customers see on the bets that a corrected result changes. */
  readonly publicReason?: string | undefined;
  /** A person has read the preview. So where the book could not tell which value is newer, its own stays from now on. */
  readonly isReviewed?: boolean | undefined;
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

export interface Preview<Item = unknown, Applied = Item> extends Report<Item> {
  /** Does what the preview shows. A repeat is safe. @throws BookError if the book does not answer */
  apply(options?: ApplyOptions): Promise<Report<Applied>>;
}

export function refusal(code: string, text: string, place?: string): Remark {
  return { code, text, isRefusal: true, place };
}

export function refusalOfFault({ place, text, code }: Fault): Remark {
  return refusal(code ?? "unreadable", text, place);
}

export function isRefused({ remarks }: PreviewRow): boolean {
  return remarks.some(({ isRefusal }) => isRefusal);
}

export function worstFirst(rows: readonly PreviewRow[]): PreviewRow[] {
  const rank = (row: PreviewRow): number => {
    if (isRefused(row)) return 0;
    if (row.canOverrule) return 1;
    if (row.result === "skipped") return 4;
    if (row.remarks.length > 0) return 1;
    return row.result === "same" ? 3 : 2;
  };
  return rows.toSorted((a, b) => rank(a) - rank(b));
}

export function nameOf({ name, participants }: Pick<Match, "name" | "participants">): string {
  return name ?? participants.join(" – ");
}

/** `2027-08-14 14:00 UTC`. */
export function timeInWords(time: string): string {
  return `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`;
}

/** `final 1-1 (1-0), 2-1 with overtime`. An order of finish is given by name. */
export function resultInWords(result: Result, participants: readonly string[]): string {
  const { state, score, halfTime, scoreAfterOvertime, sets, winner, order } = result;
  const words = (goals: Score | undefined, before = "", after = "") =>
    goals && `${before}${goals.join("-")}${after}`;
  const parts = [
    [state, words(score), words(halfTime, "(", ")")].filter(Boolean).join(" "),
    String(scoreAfterOvertime) !== String(score) && words(scoreAfterOvertime, "", " with overtime"),
    words(sets, "", " in sets"),
    winner && `won by ${participants[winner - 1]}`,
    order?.map((tied) => tied.join(" = ")).join(", then "),
    result.shortened && "shortened",
    result.confirmed && "confirmed",
  ];
  return parts.filter(Boolean).join(", ");
}
